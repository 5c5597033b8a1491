# Ratings for node, site and link failures, and for failures of dependencies, leases, messages and changes. Only
# clients of the library read them, through `KnowledgeBase.computedFailure`.
# All other failures are in failure-modes.yaml.
#
# `topics` lists the decisions that affect a failure. `milestones` lists the milestones whose findings affect it;
# if omitted, all findings about the same subject count. `often` is the frequency, rated 1 to 5, used when the
# spec gives none. `found_by` lists finding categories that describe the same failure: if such a finding is fixed
# in one of the milestones, it does not produce a separate failure mode.

part-lost:
  topics: &copies [replication, consensus, voter-placement, failure-detection]
  milestones: &losses [placement, replication, failure-detection, failover, fencing]

power-lost:
  often: {rating: 1, words: no published rate; given the lowest rating}
  topics: *copies
  milestones: *losses

link-cut:
  topics: [cap-stance, degradation, replication]
  milestones: *losses

# Additional mitigations for failures that destroy every replica.
every-copy-lost:
  topics: [backup]
  milestones: [recovery]

callee-silent:
  topics: [slow-callee, degradation, transaction-pattern]
  milestones: [timeouts-and-retries, overload]

holder-late:
  topics: [leader-election]

message-again:
  often: {rating: 5, words: "routine: on restarts, rebalances and slow responses"}
  found_by: [non-idempotent-retry]
  topics: [delivery]
  milestones: [idempotency]

# The figure is from chapter 1 of Google's SRE book (sre16).
change-bad:
  often: {rating: 4, words: changes caused 70% of outages at Google}
  topics: [rollout]
