topic: legacy-path
title: Legacy components
for: system
let:
  old: system.stores.filter(s, s.legacy).map(s, s.name) + system.services.filter(s, s.legacy).map(s, s.name)
  is_yours: system.stores.exists(s, s.legacy) || system.services.exists(s, s.legacy && !s.external)
  moves_at_once: >-
    system.changes.exists(c, c.reaches_legacy && c.scope == 'global' && c.of in ['code', 'data', 'schema'])
  moves_in_steps: >-
    system.changes.exists(c, c.reaches_legacy && c.scope in ['cell', 'canary', 'instance', 'zone'])
when: system.stores.exists(s, s.legacy) || system.services.exists(s, s.legacy)
asks:
  - if: is_yours
    say: How can {names(old)} be replaced without a big-bang cutover?
  - say: How can the rest of the system stay unchanged when a third party replaces {names(old)}?
current: "moves_at_once ? 'one-cut-over' : moves_in_steps ? 'strangler' : ''"
options:
  wrap-and-leave:
    title: Facade over the legacy component
    summary: The legacy component stays, behind a facade with its own contract. No new code depends on its internals.
    learn: [migration]
  strangler:
    title: Strangler fig migration
    summary: >-
      A facade routes operations to the new component one at a time. The two components are compared until they agree,
      and exactly one is the source of truth at any time.
    costs:
      - Both components run in parallel for months.
      - The bridge between them is throwaway code.
    revisit:
      - Two consecutive operations each take more than three months to migrate. In that case, look for a common cause.
    simpler: wrap-and-leave
    learn: [migration, debezium]
  one-cut-over:
    title: Big-bang cutover
    summary: The new component is built in full, and everything is migrated on a single day.
    excluded:
      - if: system.operations.exists(o, o.requirements.availability >= 0.999)
        why: >-
          {names(system.operations.filter(o, known(o.requirements.availability >= 0.999) && o.requirements.availability
          >= 0.999))} cannot tolerate the hours of downtime that a failed cutover causes.
        sources: [{cite: fowler04}]
    costs:
      - There is an outage for at least as long as it takes to copy the data.
      - Rollback is possible only until the first write to the new system.
    revisit:
      - The dry run takes longer than the allowed downtime.
    simpler: wrap-and-leave
    learn: [migration]
