# Answers to the failure-resilience checklist, maintained by 'dsdesign checklist'.
# You can edit this file: comments and unknown keys are preserved. dsdesign writes the
# 'rests_on' section, which records the facts at the time of each answer.
dsdesign_checklist: 1
answers:
  network-splits:
    answer: yes
    answered: 2027-01-02
  message-lost:
    answer: no
    answered: 2027-01-02
rests_on:
  network-splits:
    operations.reserve.is_write: true
    operations.reserve.needs.partition: refuse
    operations.reserve.stores: db
    operations.reserve.written_stores: db
    operations.show.needs.partition: either
    operations.show.stores: db
    stores.db.minority_writes: refuse
  message-lost:
    operations.reserve.consumes: nothing
    operations.reserve.is_write: true
    operations.reserve.retries: not stated
    operations.reserve.safe_to_repeat: not stated
    operations.reserve.timeout: not stated
    operations.show.calls: nothing
    operations.show.is_write: false
