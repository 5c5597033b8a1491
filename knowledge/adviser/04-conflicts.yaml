# Conflicts: how concurrent writes to one item are merged.

- table: merge
  title: Concurrent writes
  question: conflicts
  subject: item
  for: item.merges
  options:
    - id: reject
      title: Reject a concurrent write
      only_if: item.conflict == 'reject'
      answer: Reject the later edit
      because: "`conflict: reject`"
      rank: 73
      lead: Reject an edit of {subject} whose base version is no longer current.
      step: "**Apply an edit of {subject} only if its base version is current,** and otherwise return it to its author."
      edits:
        # A spec's `reject` means that no replica accepts an edit alone. Here, the application returns it afterward.
        - replace: {data: {"{item}": {conflict: application}}}
      sources: [{cite: klep17}]

    - id: union
      title: Union of records
      benchmark: {fault: concurrent-updates, rival: last-writer-wins, option: union}
      only_if: item.conflict != 'last-writer-wins' && item.type in ['unknown', 'log', 'blob'] || item.appended
      unless:
        - if: "!item.appended && !(item.class in ['messages', 'comments'] && item.updates.all(w, w.kind in ['append', 'modify']))"
          fact: values are replaced
      answer: Union of records
      because: records are only added
      rank: 36
      lead: Merge {subject} by union, because records are only added.
      step:
        - say: "**Give each record of {subject} a unique ID where it is created,** and merge by union."
        - if: item.modified
          also: Store an edit as a new record that names the version it replaces.
      failures:
        duplicate: A record with a known ID changes nothing.
      edits:
        - replace: {data: {"{item}": {conflict: merge, type: "{item.type == 'register' ? 'log' : ''}"}}}
      sources: [{cite: shapiro11}]

    - id: maximum
      title: Keep the maximum
      benchmark:
        none: A union cannot represent a value that is replaced, so it cannot run the same updates.
      only_if: "'monotonic' in item.invariants && item.conflict in ['unknown', 'merge'] && !item.counted && !item.has_transitions"
      implements: [{invariants: "item.invariants == ['monotonic']"}]
      answer: Keep the greater value
      because: "`monotonic`"
      rank: 57
      lead: Merge {subject} by keeping the greater value.
      why: Last writer wins could replace a value with a lower one.
      step: "**Merge {subject} by keeping the greater value.**"
      edits:
        - set: {data: {"{item}": {conflict: merge}}}
      sources: [{cite: shapiro11}]

    - id: last-writer-wins
      title: Last write wins
      benchmark:
        none: A union cannot represent a value that is replaced, so it cannot run the same updates.
      unless:
        - {if: "item.conflict == 'application'", fact: "`conflict: application`"}
        - {if: "item.conflict != 'last-writer-wins' && (item.type == 'counter' || item.class == 'counter' || item.counted)", fact: concurrent increments must add up}
        - {if: "item.conflict != 'last-writer-wins' && (item.type in ['set', 'graph'] || item.class == 'cart')", fact: concurrent additions must survive}
        - {if: "item.conflict != 'last-writer-wins' && (item.type == 'sequence' || item.class == 'collaborative-document')", fact: concurrent insertions must survive}
        - {if: "item.conflict == 'merge'", fact: "`conflict: merge`"}
        - {if: "item.conflict == 'unknown' && item.has_transitions", fact: a status has allowed transitions}
        - {if: "item.conflict == 'unknown' && item.type == 'map'", fact: edits to different fields must survive}
        - {if: "item.conflict == 'unknown' && item.type != 'register' && item.modified", fact: an edit depends on what was read}
        - {if: "item.conflict == 'unknown' && (item.large || item.loss == 0.0 && item.type != 'register' || item.precious && item.class != 'identity')", fact: a lost write is costly}
      answer: Last writer wins
      because:
        - {if: "item.conflict == 'last-writer-wins'", say: "`conflict: last-writer-wins`"}
        - say: values are overwritten
      rank: 57
      lead: Keep the last write to {subject}, by hybrid logical clock.
      step: "**Keep the write to {subject} with the highest hybrid logical timestamp,** breaking ties by replica ID."
      fork:
        ask: May one of two concurrent writes to {subject} be lost?
        if_yes: [{set: {data: {"{item}": {conflict: last-writer-wins}}}}]
        if_no: [{set: {data: {"{item}": {conflict: application}}}}]
        if: item.conflict == 'unknown'
        key: conflict
        text: >-
          If one of two concurrent writes may be lost, that is enough. If not, detect them with version vectors, and keep both. If each
          write is a new record, merge by union.
        assumption: This assumes that one of two concurrent writes may be lost.
      gap: Last writer wins silently loses one of two concurrent writes to {subject}.
      edits:
        - replace: {data: {"{item}": {conflict: last-writer-wins, timestamps: hybrid}}}
      admits: [no-lost-update, newest-edit-replaces-the-other, plain-count-drifts, last-writer-drops-members]
      sources: [{cite: shapiro11}, {cite: hlc14}]

    - id: counter
      title: Counter CRDT
      benchmark: {fault: concurrent-updates, rival: last-writer-wins, option: counter}
      only_if: >-
        item.conflict != 'application' && (item.type == 'counter' || item.class == 'counter' || item.counted ||
        item.bounded && item.type in ['unknown', 'register'] && !(item.class in ['cart', 'collaborative-document']))
      answer: PN-counter
      rank: 76
      lead: Make {subject} a counter CRDT, so that concurrent increments add up.
      why: Last writer wins would lose one of two concurrent increments.
      step: >-
        **Make {subject} a PN-counter.** Each replica keeps its own totals of increments and decrements, and a merge takes the maximum
        of each.
      gap:
        - if: item.replaced
          say: A PN-counter cannot be set or reset. For {subject}, have one replica start a new epoch with the new value.
        - if: "!item.bounded && item.writers.exists(o, item in o.reads)"
          also: >-
            A limit that is checked against {subject} is approximate: in a partition, each side can use all of it. For a hard limit, give
            each replica a share (`escrow`).
      failures:
        duplicate: Merging the same state twice changes nothing.
      edits:
        - replace: {data: {"{item}": {conflict: merge, type: "{item.type == 'register' ? 'counter' : ''}"}}}
      sources: [{cite: shapiro11}]

    - id: set
      title: Set CRDT
      benchmark: {fault: concurrent-updates, rival: last-writer-wins, option: set}
      only_if: item.conflict != 'application' && (item.type in ['set', 'graph'] || item.class == 'cart')
      answer: Add-wins set
      rank: 76
      lead: Make {subject} an add-wins set CRDT, so that concurrent additions survive.
      why: Last writer wins on the whole set would lose one of two concurrent changes.
      step: >-
        **Make {subject} an observed-remove set.** Each addition has a unique tag, and a removal deletes only the tags that it has seen.
      edits:
        - replace: {data: {"{item}": {conflict: merge, type: "{item.type == 'register' ? 'set' : ''}"}}}
      sources: [{cite: shapiro11}, {cite: bieniusa12}]

    - id: sequence
      title: Sequence CRDT
      benchmark: {fault: concurrent-updates, rival: last-writer-wins, option: sequence}
      only_if: item.conflict != 'application' && (item.type == 'sequence' || item.class == 'collaborative-document')
      answer: Sequence CRDT
      rank: 77
      lead: Merge {subject} with a sequence CRDT, so that concurrent insertions survive.
      why: Last writer wins on the whole sequence would lose one of two concurrent edits.
      step: >-
        **Merge {subject} with a sequence CRDT from an existing library,** exchanging edits instead of whole values. If entries move, it
        needs a move operation.
      edits:
        - replace: {data: {"{item}": {conflict: merge, type: "{item.type == 'register' ? 'sequence' : ''}"}}}
      sources: [{cite: roh11}, {cite: yjs}]

    - id: fields
      title: Merge by field
      benchmark: {fault: concurrent-updates, rival: last-writer-wins, option: fields}
      only_if: item.conflict == 'merge' && !item.has_transitions || item.conflict == 'unknown' && item.type == 'map'
      answer: A CRDT for each field
      rank: 76
      lead: Merge {subject} with a CRDT for each field, and detect concurrent edits with version vectors.
      why: Last writer wins on the whole item would lose one of two concurrent edits.
      step: >-
        **Merge {subject} field by field,** with an existing library. Use a sequence CRDT for text. For any other field, keep both
        concurrent values, and show the same one on every replica until a user chooses.
      edits:
        - replace: {data: {"{item}": {conflict: merge, type: "{item.type == 'register' ? 'map' : ''}"}}}
      sources: [{cite: klep17j}, {cite: automerge}]

    - id: siblings
      title: Keep both versions
      benchmark: {fault: concurrent-updates, rival: last-writer-wins, option: siblings}
      answer: Keep both versions
      rank: 75
      lead: Detect concurrent writes to {subject} with version vectors, and keep both.
      why: Last writer wins would silently lose one of them.
      step:
        - say: "**Keep concurrent versions of {subject},** and resolve them in the application by a rule that ignores their order of arrival."
        - if: item.has_transitions
          also: Follow the allowed transitions of the status, and send two incompatible ones to a person.
      edits:
        - set: {data: {"{item}": {conflict: application}}}
      sources: [{cite: dynamo07}, {cite: dvv10}]

- note: merged-limit
  question: conflicts
  subject: item
  for: item.merges && item.bounded
  gives_up: [invariants]
  rank: 86
  conflict: >-
    **The limit on {subject} against merging.** Two offline changes can each be valid and together pass the limit. Accept both, and
    clamp the displayed value. To keep the limit exact, give each replica a share (`escrow`).
  admits: [inferred-model-not-provided, required-model-not-provided]
  sources: [{cite: bailis15}]

- note: overwritten-against-data-loss
  question: conflicts
  subject: item
  for: item.merge == 'last-writer-wins' && item.conflict == 'last-writer-wins' && item.loss == 0.0
  gives_up: [data_loss]
  affected: item.writers.filter(o, o.data_loss == 0.0)
  rank: 86
  lead: Last writer wins loses acknowledged writes to {subject}, so `data_loss` cannot hold.
  conflict: >-
    **`conflict: last-writer-wins` against `data_loss: none` for {subject}.** One of two concurrent writes is dropped. To lose neither,
    detect them with version vectors and keep both (`conflict: application`).
  sources: [{cite: dynamo07}]

- note: incomplete-input
  question: conflicts
  subject: operation
  for: operation.trigger in ['schedule', 'poll'] && operation.reads.exists(i, i.at_edge || i.authority == 'multi-leader')
  rank: 62
  step:
    - say: >-
        **In {subject}, track how far each origin has delivered {operation.reads.filter(i, i.at_edge || i.authority == 'multi-leader')},**
        by the server's clock. Close a period only once every origin has passed its end, or apply late records as corrections. Silence
        means only that an origin is unreachable.
  gap:
    - if: system.outage > operation.deadline
      say: >-
        An origin can be cut off for {time(system.outage)}, so {subject} cannot react to its data within {time(operation.deadline)}. Do
        urgent checks at the origin.
  sources: [{cite: klep17}]

- note: early-event
  question: conflicts
  subject: operation
  for: operation.trigger == 'message' && operation.reads.exists(i, (i.at_edge || i.merges) && i.writers.exists(w, w in operation.producers || size(operation.producers) == 0))
  gap: An event can reach {subject} before the change that it announces. Put the data in the event, or retry until the change has arrived.
  admits: [event-overtakes-synchronization, read-your-writes, convergence]
  sources: [{cite: klep17}]

- note: last-write-at-leader
  question: conflicts
  subject: item
  for: item.conflict == 'last-writer-wins' && item.primary && !item.merges && size(item.writers) > 0
  gap: With `last-writer-wins`, an unguarded write to {subject} can silently replace one that its author has not seen.
  admits: [newest-edit-replaces-the-other]

- note: tombstones
  question: conflicts
  subject: item
  for: item.merges && (item.merge in ['set', 'sequence', 'fields'] || item.updates.exists(w, w.kind == 'delete'))
  step:
    - say: "**Keep deletions from {subject} as versioned tombstones** until every replica has seen them."
    - if: system.outage > 0.0
      also: That can take longer than {time(system.outage)}.
    - also: A replica that was away for longer must reload and then reapply its unsent changes, or deleted entries return.
  edits:
    - set: {data: {"{item}": {tombstones: "{notation(max_of([2592000.0, 2.0 * system.outage]))}"}}}
  sources: [{cite: demers87}]

- note: stale-permissions
  question: conflicts
  subject: item
  for: item.merges && item.class in ['identity', 'session']
  rank: 60
  gap: If access depends on {subject}, a cut-off replica keeps granting it after a revocation. Bound that with a short expiry.
  sources: [{cite: gl12}]

- subject: item
  traits:
    shared:
      means: Users edit it here, the changes go to a third party, and that party sends its own edits back.
      is:
        - "!item.merges && !item.has_states && !item.appended && !item.large && !(item.class in ['money', 'order', 'booking', 'inventory', 'messages'])"
        - >-
          merged(item.writers.filter(o, o.trigger == 'webhook').map(o, o.senders)).exists(s,
          s.operations.exists(c, ([c] + c.producers).exists(p, p.trigger == 'request' && item in p.writes)))

- note: two-way-synchronization
  question: conflicts
  subject: item
  for: item.shared
  answer: One owning side for each field
  because: a third party changes it too
  rank: 60
  lead: A third party also edits {subject}, so give each field one owning side.
  step: >-
    **Resolve a third party's edits of {subject} field by field.** Give each field one owning side. For a shared field, compare with the
    last synchronized value, because the two clocks are not comparable. Ignore the echo of your own change, and do not send back one that
    came from there.
  sources: [{cite: klep17}]
