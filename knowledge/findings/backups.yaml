- id: replication-instead-of-backup
  title: "No backup: deleted or corrupted data cannot be restored"
  category: replication-not-backup
  severity: high
  for: store
  let:
    has_one_copy: known(store.nodes) && store.nodes == 1 && !store.is_service
    # Most specs omit backups. Report a finding, not just a question, if scripts modify the data or a mirror is the only protection.
    is_at_stake:
      any:
        - store.changed_by.exists(c, known(c.of) && c.of == 'data') && store.holds_irreplaceable_data
        - size(system.priorities) > 0 && system.priorities[0] == 'durability' && known(store.nodes) && store.data_nodes == 2
        # A spec that declares backups for other stores would have declared these too.
        - has_one_copy && store.role == 'blob' && system.stores.exists(s, known(s.backups.every))
  when: store.needs_backup
  unless: "is_at_stake ? store.has_backup : store.backups.taken"
  message:
    - if: known(store.deployment.platform)
      say: No backup is configured for {store.name}. Replicas do not protect against deletion or corruption.
    - if: has_one_copy
      say: >-
        {store.name} stores {names(store.data)} but has no backup. A disk failure or a single operator error loses the
        data permanently.
    - say: >-
        {store.name} stores {names(store.data)} but has no backup. A mistaken deletion or update reaches every replica.
  why:
    - if: has_one_copy
      say: >-
        {store.name} has only one copy of its data. Disks fail, and every store eventually suffers an accidental delete
        or a bad release. When that happens, there is nothing to restore from.
    - say: >-
        Replication propagates an accidental delete, a bad release or a corrupt write within milliseconds. Losing all
        replicas is rare, but a mistake that reaches all of them is not.
  instead:
    - if: store.history == 'itself' && store.role != 'blob'
      say: Continuously copy the {store.name} log to a backup, and rebuild a store from that backup every 90 days.
    - if: store.history in ['log', 'service', 'itself']
      say: >-
        Back up {store.name} daily, along with every change between backups, so that you can restore to any point in the last
        few weeks. Test a restore every 90 days.
    - say: >-
        Back up {store.name} daily, and keep its changes or input events for replay if the RPO is shorter than the backup
        interval. Test a restore every 90 days.
    - also: Keep backups at another site, where the store's own credentials cannot delete them.
  edit:
    - if: store.history in ['log', 'service', 'itself']
      say: ".backups: {{every: 1d, point_in_time: true, isolated: true}}"
    - say: ".backups: {{every: 1d, isolated: true}}"
  except: Not a problem if all of the data can be rebuilt from another store that is backed up.
  points: [store.backups]
  sources: [{cite: sre16, at: "ch. 26"}]
  examples:
    caught:
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: postgresql, replicas: [r/a, r/b, r/c], backups: none}}
        data: {order: {store: db}}
      - stores: {volumes: {product: custom, role: blob, backups: none}}
        data: {volume: {store: volumes}}
      - stores: {cluster: {product: etcd, role: coordination, backups: none}}
        data: {cluster-state: {store: cluster, class: configuration}}
    presumed:
      - stores: {db: {product: postgresql}}
        data: {invoice: {store: db, class: money}}
        operations: {bill: {writes: [invoice]}}
        changes: {corrections: {of: data, affects: [db]}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: postgresql, backups: {every: 24h}}, files: {product: custom, role: blob, replicas: [r/a]}}
        data: {entry: {store: db}, scan: {store: files, class: blob}}
        operations: {file: {writes: [entry, scan]}}
    allowed:
      - stores: {db: {product: postgresql, backups: {every: 24h}}}
        data: {order: {store: db}}
      - stores: {search: {product: elasticsearch, role: search-index, backups: none}}
        data: {hit: {store: search}}
      - stores: {events: {product: etcd, backups: none}}
        data: {event: {store: events, class: telemetry}}
      - stores: {locks: {product: etcd, role: coordination, backups: none}}
        data: {lock: {store: locks, class: coordination}}

- id: mirror-instead-of-backup
  title: "Mirroring is not a backup: it also replicates mistakes"
  category: replication-not-backup
  severity: medium
  for: store
  let:
    lasting: >-
      store.data.filter(d, known(d.class) && d.class in ['blob', 'content', 'collaborative-document', 'audit-log'] &&
      !known(d.expires_after))
    saved: system.stores.filter(s, s.name != store.name && known(s.backups.taken) && s.backups.taken)
    keeps_old_versions: store.settings.exists(k, k.matches('(?i)(version|lock|snapshot|retention)'))
  when:
    - store.role in ['blob', 'source-of-truth']
    - store.region_count > 1
    - size(lasting) > 0
    # The spec declares backups for other stores, but not for this one.
    - "!known(store.backups.taken) && size(saved) > 0"
    - "!(known(store.history) && store.history in ['itself', 'service'])"
    - none: keeps_old_versions
  message: >-
    If {lasting[0].name} is accidentally deleted or overwritten, the mistake reaches all of its regions
    ({names(store.regions)}). The spec declares a backup for {saved[0].name}, but not for {store.name}.
  why: >-
    A second site protects against a fire at the first. But a mirror also replicates mistakes, such as an accidental
    deletion, a bad release, or files encrypted by an intruder.
  instead: >-
    Retain previous versions of the data in {store.name} for several weeks at one site, locked against early deletion.
    Alternatively, take a separate backup under different credentials, and test a restore every 90 days.
  edit: ".backups: {{point_in_time: true, isolated: true}}"
  except: Not a problem if deleted and overwritten items are retained. In that case, declare `backups`.
  points: [store.replicas]
  sources: [{cite: sre16, at: "ch. 26"}]
  examples:
    caught:
      - topology: {regions: {clinic: {zones: [a]}, annex: {zones: [a]}}}
        stores: {images: {product: custom, role: blob, replicas: [clinic/a, annex/a]}, patients: {product: postgresql, backups: {every: 24h}}}
        data: {x-ray: {store: images, class: blob}, patient: {store: patients, class: identity}}
      - topology: {regions: {head-office: {}, branch: {}}}
        stores: {contracts: {product: custom, replicas: [head-office, branch]}, mail: {product: custom, backups: {every: 24h}}}
        data: {contract: {store: contracts, class: content}, letter: {store: mail, class: messages}}
    allowed:
      - topology: {regions: {clinic: {zones: [a]}, annex: {zones: [a]}}}
        stores: {images: {product: custom, role: blob, replicas: [clinic/a, annex/a], backups: {every: 24h}}, patients: {product: postgresql, backups: {every: 24h}}}
        data: {x-ray: {store: images, class: blob}, patient: {store: patients, class: identity}}
      - topology: {regions: {clinic: {zones: [a]}, annex: {zones: [a]}}}
        stores: {images: {product: s3, role: blob, settings: {versioning: enabled}, replicas: [clinic, annex]}, patients: {product: postgresql, backups: {every: 24h}}}
        data: {x-ray: {store: images, class: blob}, patient: {store: patients, class: identity}}
      - topology: {regions: {clinic: {zones: [a]}, annex: {zones: [a]}}}
        stores: {previews: {product: custom, role: derived, replicas: [clinic/a, annex/a]}, patients: {product: postgresql, backups: {every: 24h}}}
        data: {preview: {store: previews, class: blob}, patient: {store: patients, class: identity}}
      - topology: {regions: {east: {zones: [a]}, west: {zones: [a]}}}
        stores: {posts: {product: mysql, replicas: [east/a, west/a]}}
        data: {post: {store: posts, class: content}}
        operations: {delete-post: {writes: [post]}}
      - topology: {regions: {clinic: {zones: [a]}, annex: {zones: [a]}}}
        stores: {images: {product: custom, role: blob, replicas: [clinic/a, annex/a]}}
        data: {x-ray: {store: images, class: blob}}

- id: backup-shares-the-fate
  title: "Shared fate: one disaster takes out the store and its backups"
  category: replication-not-backup
  severity: high
  for: store
  let:
    share_a_zone:
      - store.zone_count == 1 && store.backups.at.all(p, p in store.zones)
      # A regional service has no single zone.
      - none: known(store.zone_loss_stops) && !store.zone_loss_stops
    share_a_region: >-
      store.region_count == 1 && store.operations.exists(o, known(o.must_survive_region) && o.must_survive_region) &&
      store.backups.at.all(p, p == store.regions[0] || p.startsWith(store.regions[0] + '/'))
    share_a_fate: >-
      topology.shared_fate.exists(g, store.zones.all(z, z in g.places) && store.backups.at.all(p, p in
      g.places))
    other_regions: &other_regions >-
      topology.regions.filter(r, !known(r.kind) && !(r.name in store.all_regions) && !topology.shared_fate.exists(g,
      g.places.exists(p, (p + '/').startsWith(r.name + '/'))))
    may_use_another: &may_use_another >-
      size(other_regions) > 0 && size(system.constraints.residency) == 0 && !store.data.exists(d, known(d.resident) &&
      d.resident)
  when:
    - store.role in ['source-of-truth', 'blob', 'coordination']
    - store.zone_count > 0
    - size(store.backups.at) > 0
    - any: [share_a_zone, share_a_region, share_a_fate]
  message:
    - if: share_a_region
      say: "{store.name} and all of its backups are in {store.regions[0]}, whose loss it must survive."
    - say: >-
        {store.name} runs in {names(store.zones)}, and its backups are in {names(store.backups.at)}. A single fire, flood
        or power outage takes out both.
  why: >-
    You need a backup most when the store is destroyed. A backup in the same building can be destroyed with it, and a
    backup that shares its power or network is unreachable just when you need it.
  instead:
    - if: size(system.constraints.residency) > 0
      say: Copy each backup of {store.name} to another site or provider within {names(system.constraints.residency)}.
    - say: Copy each backup of {store.name} to another region or provider.
    - also: Test that you can restore it there without relying on anything in {names(store.zones)}.
  edit:
    - if: may_use_another
      say: ".backups.at: [{store.backups.at + [other_regions[0].name]}]"
  decision: which other site keeps the backups of {store.name}
  record:
    - if: size(system.constraints.residency) > 0
      say: .backups.at
    - say: "topology.regions.offsite.zones: [a]; .backups.at: [{store.backups.at + ['offsite']}]"
  points: [store.backups]
  sources: [{cite: sre16, at: "ch. 26"}]
  examples:
    caught:
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: postgresql, replicas: [r/a], backups: {every: 24h, at: [r/a]}}}
      - topology: {regions: {r: {zones: [a, b, c]}}, shared_fate: [{of: power, places: [r/a, r/b, r/c]}]}
        stores: {db: {product: postgresql, replicas: [r/a, r/b], backups: {every: 24h, at: [r/c]}}}
    allowed:
      - topology: {regions: {r: [a, b, c]}}
        stores: {db: {product: dynamodb, replicas: [r], backups: {every: 1d, at: [r]}}}
      - topology: {regions: {r: {zones: [a, b]}, far: {zones: [x]}}}
        stores: {db: {product: postgresql, replicas: [r/a], backups: {every: 24h, at: [far/x]}}}
      - topology: {regions: {r: {zones: [a, b, c]}}, shared_fate: [{of: power, places: [r/a, r/b]}]}
        stores: {db: {product: postgresql, replicas: [r/a, r/b], backups: {every: 24h, at: [r/c]}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: postgresql, replicas: [r/a, r/b, r/c], backups: {every: 24h, at: [r/a]}}}

- id: only-copies-in-one-disaster-area
  title: "Site loss: one disaster can destroy every replica, and possibly the backups"
  category: replication-not-backup
  severity: medium
  for: store
  let:
    one_disaster_takes_all: >-
      store.zone_loss_loses_all || topology.shared_fate.exists(g, store.zones.all(z, z in g.places))
    other_regions: *other_regions
    may_use_another: *may_use_another
  when:
    - store.role in ['source-of-truth', 'blob']
    - size(store.data) > 0
    - store.nodes > 0
    - one_disaster_takes_all
    - store.backups.taken
  unless:
    - size(store.backups.at) > 0
    - known(store.backups.isolated) && store.backups.isolated
    # The files of a cluster show neither its region nor that of its backups.
    - known(store.deployment.platform) && store.deployment.platform == 'cluster' && !known(store.backups.isolated)
  harm: A single disaster can permanently destroy the data in {store.name}.
  message: >-
    {store.name} runs entirely in {names(store.zones)}, so a single disaster can destroy it. The spec does not say that
    its backups are stored anywhere else.
  why: >-
    Automatic backups are often stored in the same location as the store. You may not learn whether they survive the
    loss of the site until it happens.
  instead:
    - if: size(system.constraints.residency) > 0
      say: Keep one backup of {store.name} at another site within {names(system.constraints.residency)}.
    - say: Keep one backup of {store.name} in another region.
    - also: Declare the location in `backups.at`, and test a restore from there.
  edit:
    - if: may_use_another
      say: ".backups.at: [{store.backups.at + [other_regions[0].name]}]"
  decision: which other site keeps the backups of {store.name}
  record:
    - if: size(system.constraints.residency) > 0
      say: .backups.at
    - say: "topology.regions.offsite.zones: [a]; .backups.at: [{store.backups.at + ['offsite']}]"
  points: [store.backups]
  sources: [{cite: sre16, at: "ch. 26"}]
  examples:
    caught:
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: custom, replicas: [r/a], backups: {every: 24h}}}
        data: {order: {store: db}}
      - topology: {regions: {r: {zones: [a, b]}}, shared_fate: [{of: building, places: [r/a, r/b]}]}
        stores: {db: {product: custom, replicas: [r/a, r/b], backups: {every: 1h, restore_tested: true}}}
        data: {order: {store: db}}
    allowed:
      - topology: {regions: {r: {zones: [a, b]}, far: {zones: [x]}}}
        stores: {db: {product: custom, replicas: [r/a], backups: {every: 24h, at: [far]}}}
        data: {order: {store: db}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: custom, replicas: [r/a], backups: {every: 24h, isolated: true}}}
        data: {order: {store: db}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b, r/c], backups: {every: 24h}}}
        data: {order: {store: db}}

- id: backups-in-the-same-region
  title: "Shared fate: the backups are not isolated from the data"
  category: replication-not-backup
  severity: medium
  failure: region
  for: store
  let:
    backup_regions: topology.regions.filter(r, store.backups.at.exists(p, (p + '/').startsWith(r.name + '/')))
    # Covered by `backup-shares-the-fate`.
    one_place_is_told: >-
      store.zone_count == 1 && store.backups.at.all(p, p in store.zones) ||
      store.operations.exists(o, known(o.must_survive_region) && o.must_survive_region)
    other_regions: *other_regions
    may_use_another: *may_use_another
  when:
    - store.role in ['source-of-truth', 'blob']
    - store.holds_irreplaceable_data
    - store.region_count == 1 && size(store.backups.at) > 0
    - size(backup_regions) == 1 && backup_regions.all(r, r.name in store.regions)
    - none: one_place_is_told
  unless: known(store.backups.isolated) && store.backups.isolated
  message:
    - if: store.backups.at.all(p, p in store.zones)
      say: >-
        Every backup of {store.name} shares a zone with the data ({names(store.backups.at)}). A regional disaster, or an
        attacker with access to both, can destroy them together and leave nothing to restore.
    - say: >-
        {store.name} and all its backups are in {store.regions[0]}. A regional disaster, or an attacker with access to
        both, can destroy them together and leave nothing to restore.
  why: >-
    Multiple zones protect against a fire in one building. They do not protect against stolen credentials, a faulty
    script or a region-wide event.
  instead:
    - if: size(system.constraints.residency) > 0
      say: >-
        Copy each backup to a second account at another site within {names(system.constraints.residency)}, as data
        residency requires. Lock the copy against early deletion.
    - if: topology.regions.exists(r, known(r.provider))
      say: Copy each backup to a second account in another region, and lock it against early deletion.
    - say: Copy each backup to another site, under different credentials, and lock it against early deletion.
  edit:
    - if: may_use_another
      say: ".backups.at: [{store.backups.at + [other_regions[0].name]}]; .backups.isolated: true"
  decision: which other site keeps the backups of {store.name}
  record:
    - if: size(system.constraints.residency) > 0
      say: ".backups.at; .backups.isolated: true"
    - say: "topology.regions.offsite.zones: [a]; .backups.at: [{store.backups.at + ['offsite']}]; .backups.isolated: true"
  except: "Not a problem if the backups are in a separate account. In that case, set `isolated: true` under `backups`."
  points: [store.backups.at, store.backups]
  sources: [{cite: sre16, at: "ch. 26"}]
  examples:
    caught:
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: postgresql, replicas: [r/a, r/b], backups: {every: 24h, at: [r]}}}
        data: {order: {store: db, class: order}}
      - topology: {regions: {r: {zones: [a, b, c]}, far: {zones: [x]}}}
        stores: {db: {product: mysql, replicas: [r/a, r/b], backups: {every: 1h, at: [r/c]}}}
        data: {booking: {store: db, class: booking}}
    allowed:
      - topology: {regions: {r: {zones: [a, b, c]}, far: {zones: [x]}}}
        stores: {db: {product: postgresql, replicas: [r/a, r/b], backups: {every: 24h, at: [r, far]}}}
        data: {order: {store: db, class: order}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: postgresql, replicas: [r/a, r/b], backups: {every: 24h, at: [r], isolated: true}}}
        data: {order: {store: db, class: order}}

- id: backup-within-reach
  title: "No backup isolation: one mistake can delete the store and its backups"
  category: replication-not-backup
  severity: medium
  for: store
  when:
    - store.relies_on_backups
    - store.backups.taken
  unless: store.backups.isolated
  message: Anything that can delete {store.name} can also delete its backups.
  why: A script, operator or intruder with permission to delete {store.name} can destroy the backups as well.
  instead: >-
    Keep at least one backup of {store.name} in a separate account, with permission to add backups but not to delete
    them. Set a retention period that cannot be shortened.
  edit: ".backups.isolated: true"
  points: [store.backups]
  sources: [{cite: sre16, at: "ch. 26"}]
  examples:
    caught:
      - stores: {db: {product: postgresql, backups: {every: 24h, isolated: false}}}
      - stores: {files: {product: custom, role: blob, backups: {every: 1h, isolated: false, restore_tested: true}}}
    allowed:
      - stores: {db: {product: postgresql, backups: {every: 24h, isolated: true}}}
      - stores: {db: {product: postgresql, backups: none}}

- id: backup-may-not-exist
  title: "Unverified backups: no restore test and no monitoring"
  category: backup-unverified
  severity: high
  for: store
  when:
    - store.relies_on_backups
    - store.backups.taken
  unless:
    - store.backups.restore_tested
    - store.backups.monitored
  message: >-
    A restore of {store.name} has never been tested, and a failed backup raises no alert. Backups could have been
    failing unnoticed for weeks.
  why: >-
    A job that writes an empty file, or no file, appears to work until the backup is needed. A test restore or an alert
    would reveal the failure, but neither is in place.
  instead: >-
    Restore the latest backup of {store.name} to a clean environment this week, and compare it with the source. Then
    alert on the age and size of the last complete backup, measured at the backup destination. Repeat the restore every
    90 days.
  test: whether the latest backup of {store.name} restores completely
  record: ".backups.restore_tested: true; .backups.monitored: true"
  points: [store.backups]
  sources: [{cite: sre16, at: "ch. 26"}]
  examples:
    caught:
      - stores: {db: {product: postgresql, backups: {every: 24h, restore_tested: false, monitored: false}}}
      - stores: {files: {product: custom, role: blob, backups: {every: 1h, isolated: true, restore_tested: false, monitored: false}}}
    allowed:
      - stores: {db: {product: postgresql, backups: {every: 24h, restore_tested: false, monitored: true}}}
      - stores: {db: {product: postgresql, backups: {every: 24h, restore_tested: true, monitored: false}}}

- id: restore-never-tested
  title: "Untested restore: the backups may be unusable"
  category: backup-unverified
  severity: medium
  for: store
  let:
    is_all_there_is: known(store.nodes) && store.nodes == 1 && !store.is_service && store.holds_irreplaceable_data
  when:
    - store.relies_on_backups
    - store.backups.taken
    # If backups are also unmonitored, `backup-may-not-exist` covers both problems.
    - "!(known(store.backups.monitored) && !store.backups.monitored)"
    # If unspecified, this is more than a question only when the backup is the only other copy.
    - known(store.backups.restore_tested) || is_all_there_is
  unless: store.backups.restore_tested
  message: >-
    The backups of {store.name} may be empty, incomplete or unreadable. Without a restore test, you will not find out
    until you need them.
  why: >-
    Backups fail silently because of an empty file, a missing key, omitted data or a slow link. Such problems show up at
    the first restore, so that restore should be a test.
  instead: >-
    Restore {store.name} to a clean environment now and every 90 days. Compare the result with the source, and record
    how long it took.
  test: whether the latest backup of {store.name} restores completely
  record: ".backups.restore_tested: true"
  points: [store.backups]
  sources: [{cite: sre16, at: "ch. 26"}]
  examples:
    caught:
      - stores: {db: {product: postgresql, backups: {every: 24h, restore_tested: false}}}
      - stores: {files: {product: custom, role: blob, backups: {every: 1h, point_in_time: true, restore_tested: false}}}
    allowed:
      - stores: {db: {product: postgresql, backups: {every: 24h, restore_tested: true}}}
      - stores: {db: {product: postgresql, backups: {every: 24h}}}
      - stores: {db: {product: postgresql, backups: {every: 24h, restore_tested: false, monitored: false}}}

- id: backup-failure-unnoticed
  title: "Unmonitored backups: a failed backup raises no alert"
  category: backup-unverified
  severity: medium
  for: store
  when:
    - store.relies_on_backups
    - store.backups.taken
    # If the restore is also untested, `backup-may-not-exist` covers both problems.
    - "!(known(store.backups.restore_tested) && !store.backups.restore_tested)"
  unless: store.backups.monitored
  message: >-
    No alert fires when a backup of {store.name} fails. The last good backup may be much older than it should be.
  why: >-
    Backup jobs stop for trivial reasons, such as a full disk or a changed password, and nothing else in the system
    shows any symptom.
  instead: Alert on the age and size of the last complete backup of {store.name}, measured at the backup destination.
  edit: ".backups.monitored: true"
  points: [store.backups]
  sources: [{cite: sre16, at: "ch. 26"}]
  examples:
    caught:
      - stores: {db: {product: postgresql, backups: {every: 24h, monitored: false}}}
      - stores: {db: {product: postgresql, backups: {every: 90d, restore_tested: true, monitored: false}}}
    allowed:
      - stores: {db: {product: postgresql, backups: {every: 24h, monitored: true}}}
      - stores: {db: {product: postgresql, backups: none}}

- id: backup-too-rare
  title: "RPO violation: backups are too infrequent"
  category: backup-unverified
  threatens: [data_loss]
  severity: high
  for: store
  let:
    stricter_writers: >-
      store.writers.filter(o, known(o.requirements.data_loss) && store.backups.every > o.requirements.data_loss)
  when:
    - store.nodes == 1
    # A managed service can keep replicas that the spec does not list.
    - "!store.is_service || known(store.replication) && store.replication == 'none'"
    - store.role in ['source-of-truth', 'blob'] || known(store.backups.taken)
    - store.backups.taken
    - store.writers.exists(o, store.backups.every > o.requirements.data_loss)
  unless: store.backups.point_in_time
  harm: A disk failure can lose up to {store.backups.every} of writes to {store.name}.
  message: >-
    {store.name} has only one copy of its data and is backed up every {store.backups.every}. A disk failure would lose
    more data than the RPO of {names(stricter_writers)} allows.
  why: With a single copy, only the backup survives a disk failure. Everything written since that backup is lost.
  instead: >-
    Archive the {store.name} write log continuously, or add a second replica, so that only seconds of data can be lost.
    Alternatively, set `data_loss` to {store.backups.every}.
  edit: ".backups.point_in_time: true"
  points: [store.backups]
  sources: [{cite: sre16, at: "ch. 26"}]
  examples:
    caught:
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: postgresql, replicas: [r/a], backups: {every: 24h, point_in_time: false, at: [r/b]}}}
        data: {order: {store: db}}
        operations: {buy: {writes: [order], requirements: {data_loss: 1h}}}
      - topology: {regions: {r: {zones: [a, b]}}}
        requirements: {data_loss: 24h}
        stores: {db: {product: custom, replicas: [r/a], backups: {every: 90d, point_in_time: false, at: [r/b]}}}
        data: {order: {store: db}}
        operations: {buy: {writes: [order]}}
    allowed:
      - topology: {regions: {r: {}}}
        stores: {db: {product: aurora-dsql, replicas: [r], backups: {every: 24h, point_in_time: false}}}
        data: {orders: {store: db}}
        operations: {order: {writes: [orders], requirements: {data_loss: 1h}}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: postgresql, replicas: [r/a], backups: {every: 1h, point_in_time: false}}}
        data: {order: {store: db}}
        operations: {buy: {writes: [order], requirements: {data_loss: 1h}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b, r/c], backups: {every: 24h, point_in_time: false}}}
        data: {order: {store: db}}
        operations: {buy: {writes: [order], requirements: {data_loss: none}}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: postgresql, replicas: [r/a], backups: {every: 24h, point_in_time: true}}}
        data: {order: {store: db}}
        operations: {buy: {writes: [order], requirements: {data_loss: 1m}}}

- id: mistake-costs-more-than-allowed
  title: "Backup gap: an accidental delete loses recent writes"
  category: backup-unverified
  severity: medium
  for: store
  threatens: []
  let:
    stricter_writers: >-
      store.writers.filter(o, known(o.requirements.data_loss) && store.backups.every > o.requirements.data_loss)
    exceeds_any_limit: store.writers.exists(o, store.backups.every > o.requirements.data_loss)
    exceeds_stated_loss: >-
      store.writers.exists(o, o.requirements.data_loss > duration('0s') && store.backups.every >
      o.requirements.data_loss)
    # Every write comes from a log with a retention period, which is longer than the backup interval.
    can_replay: >-
      size(store.writers) > 0 && store.writers.all(o, size(o.consumes) > 0 && o.consumes.all(c, known(c.from) &&
      c.from.known_product && known(c.from.deletes_handled) && !c.from.deletes_handled && known(c.from.keeps_for) &&
      c.from.keeps_for > store.backups.every && c.from.keeps_for < duration('87600h')))
  when:
    - store.nodes != 1 || store.is_service && !(known(store.replication) && store.replication == 'none')
    - store.role in ['source-of-truth', 'blob']
    - store.history != 'itself'
    - store.backups.taken
    - exceeds_any_limit
    # A `data_loss` of none usually refers to node loss. It applies here if PITR is declared absent or half a day is at risk.
    - any:
        - exceeds_stated_loss || !store.backups.point_in_time
        - store.goes_back_to_a_backup && store.backups.every >= duration('12h')
  unless: >-
    known(store.backups.point_in_time) && store.backups.point_in_time ||
    can_replay && store.writers.all(o, known(o.safe_to_repeat) && o.safe_to_repeat)
  harm: Restoring the last backup after an operator error can lose up to {store.backups.every} of writes to {store.name}.
  message:
    - if: can_replay
      say: >-
        The writes since the last backup of {store.name} can be recovered by replaying the messages that
        {names(store.writers)} consumed, but only until those messages expire. Without a replay, more is lost than
        {names(stricter_writers)} may lose in an outage.
    - if: known(store.backups.point_in_time)
      say: >-
        An accidental delete reaches every replica of {store.name} immediately, and the last backup can be
        {store.backups.every} old. That is more than {names(stricter_writers)} may lose in an outage.
    - say: >-
        The spec does not mention point-in-time recovery for {store.name}. Without it, recovering from an accidental
        delete loses every write since the last backup, which can be {store.backups.every} old. That is more than
        {names(stricter_writers)} may lose in an outage.
  why: >-
    Replicas protect against node loss. Only a backup protects against mistakes, and everything written after the backup
    is lost.
  instead:
    - if: store.history == 'service'
      say: "Enable point-in-time recovery for {store.name}, and set `point_in_time: true` under `backups`."
    - if: store.history == 'log'
      say: >-
        Enable point-in-time recovery for {store.name} by archiving its log continuously, so that you can restore to the
        moment just before a mistake.
    - if: can_replay
      say: >-
        Test restoring {store.name} and then replaying the retained messages through {names(store.writers)}. The replay
        must start before the messages expire, and must skip the writes that the backup already has.
      test: whether a replay recovers every write since the backup
      record: ".backups.point_in_time: true"
    - say: >-
        Archive the changes or input events of {store.name}, so that you can replay them after restoring the last
        backup.
    - also: Alternatively, specify how much data loss is acceptable after an operator error.
  edit:
    - if: store.history != '' || !store.known_product
      say: ".backups.point_in_time: true"
  decision: where the changes to {store.name} are archived for replay
  record: ".backups.point_in_time: true"
  except: "Not a problem if you can restore to any point between two backups. In that case, set `point_in_time: true`."
  points: [store.backups]
  sources: [{cite: sre16, at: "ch. 26"}]
  examples:
    caught:
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: postgresql, replicas: [r/a, r/b], backups: {every: 24h, point_in_time: false}}}
        data: {issue: {store: db}}
        operations: {report: {writes: [issue], requirements: {data_loss: 1h}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b, r/c], backups: {every: 6h, isolated: true, point_in_time: false}}}
        data: {issue: {store: db}}
        operations: {report: {writes: [issue], requirements: {data_loss: 5m}}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b], backups: {every: 24h}}}
        data: {issue: {store: db}}
        operations: {report: {writes: [issue], requirements: {data_loss: 4h}}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: postgresql, replicas: [r/a, r/b], backups: {every: 24h, point_in_time: false}}}
        data: {entry: {store: db}}
        operations: {book: {writes: [entry], requirements: {data_loss: none}}}
      - stores: {db: {product: mongodb, backups: {every: 24h}}}
        data: {page: {store: db, class: content}}
        operations: {save: {writes: [page], requirements: {data_loss: none}}}
    allowed:
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: postgresql, replicas: [r/a, r/b], backups: {every: 24h, point_in_time: true}}}
        data: {issue: {store: db}}
        operations: {report: {writes: [issue], requirements: {data_loss: 1h}}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: postgresql, replicas: [r/a, r/b], backups: {every: 30m, point_in_time: false}}}
        data: {issue: {store: db}}
        operations: {report: {writes: [issue], requirements: {data_loss: 1h}}}

- id: restore-forgets-money
  title: "Data loss on restore: payments since the backup are lost"
  category: backup-unverified
  severity: medium
  for: store
  let:
    # A declared RPO is covered by backup-too-rare and mistake-costs-more-than-allowed.
    money: >-
      store.data.filter(d, known(d.class) && d.class == 'money' &&
      d.writers.exists(o, !known(o.requirements.data_loss)))
  when:
    - store.goes_back_to_a_backup
    - store.backups.every >= duration('12h')
    - size(money) > 0
  harm: After a restore, the most recent financial transactions are missing from {names(money)}.
  message:
    - if: known(store.backups.point_in_time)
      say: >-
        A restore rolls {store.name} back to the last backup and loses up to {store.backups.every} of changes to
        {names(money)}.
    - say: >-
        The spec does not mention point-in-time recovery for {store.name}, and without it, a restore rolls back to the
        last backup and loses up to {store.backups.every} of changes to {names(money)}.
  why: >-
    The payments did happen, but with no record of them, customers can be billed again or spend the same money twice.
    Replicas do not protect against operator error, because they replicate it.
  instead:
    - if: store.history == 'service'
      say: "Enable point-in-time recovery for {store.name}, and set `point_in_time: true` under `backups`."
    - if: store.history == 'log'
      say: >-
        Archive the {store.name} log continuously along with the backups, so that you can restore to any point in time.
    - say: >-
        Record each financial transaction in a second location, so that those made after the backup can be re-entered.
      decision: where the second record of each transaction is kept
      record: ".backups.point_in_time: true"
  edit: ".backups.point_in_time: true"
  except: >-
    Not a problem if you can restore to any point in time (`point_in_time: true`), or if the loss is acceptable
    (`data_loss`).
  points: [store.backups]
  sources: [{cite: pg-archive}]
  examples:
    caught:
      - stores: {db: {product: postgresql, backups: {every: 24h}}}
        data: {balance: {store: db, class: money}}
        operations: {pay: {writes: [balance]}}
      - stores: {db: {product: mysql, backups: {every: 7d, point_in_time: false}}}
        data: {fee: {store: db, class: money}}
        operations: {collect: {writes: [fee]}}
    allowed:
      - stores: {db: {product: postgresql, backups: {every: 24h, point_in_time: true}}}
        data: {balance: {store: db, class: money}}
        operations: {pay: {writes: [balance]}}
      - stores: {db: {product: postgresql, backups: {every: 24h}}}
        data: {balance: {store: db, class: money}}
        operations: {pay: {writes: [balance], requirements: {data_loss: 24h}}}
      - stores: {db: {product: postgresql, backups: {every: 24h}}}
        data: {page: {store: db, class: content}}
        operations: {edit: {writes: [page]}}

- id: restore-gives-numbers-again
  title: "ID reuse: a restore reissues sequence numbers"
  category: backup-unverified
  severity: medium
  for: store
  let:
    numbers: >-
      store.data.filter(d, size(d.writers) > 0 && ('sequential-id' in d.invariants ||
      known(d.type) && d.type == 'counter' && intersects(d.invariants, ['unique', 'monotonic'])))
  when:
    - store.goes_back_to_a_backup
    - size(numbers) > 0
    # With three replicas, a restore is rarely needed.
    - none: known(store.nodes) && store.data_nodes > 2
  harm: After a restore, two different {names(numbers)} records can have the same number.
  message:
    - if: known(store.backups.point_in_time)
      say: >-
        Restoring {store.name} rolls the sequence for {names(numbers)} back by up to {store.backups.every}, so the
        numbers from that period are issued again.
    - say: >-
        The spec does not mention point-in-time recovery for {store.name}, and without it, a restore rolls the sequence
        for {names(numbers)} back by up to {store.backups.every}, so the numbers from that period are issued again.
  why: >-
    The store has no record of those numbers and sees no duplicates, but users, files and other systems still hold them.
  instead:
    - if: store.history in ['log', 'service']
      say: >-
        Enable point-in-time recovery for {store.name}. As part of the restore, advance the sequence for {names(numbers)}
        past the highest number ever issued before allowing any writes.
      edit: ".backups.point_in_time: true"
    - say: >-
        As part of the restore, advance the sequence for {names(numbers)} past the highest number ever issued before
        allowing any writes. Alternatively, archive every change along with the backups.
  decision: whether to rely on the restore procedure to skip the issued numbers
  record: accepted_risks
  points: [store.backups]
  sources: [{cite: etcd-recovery}, {cite: pg-archive}]
  examples:
    caught:
      - stores: {db: {product: postgresql, backups: {every: 24h}}}
        data: {release: {store: db, type: counter, invariants: [monotonic]}}
        operations: {publish: {writes: [release]}}
      - stores: {db: {product: mysql, backups: {every: 6h, point_in_time: false}}}
        data: {invoice: {store: db, invariants: [sequential-id]}}
        operations: {issue: {writes: [invoice]}}
    allowed:
      - stores: {db: {product: postgresql, backups: {every: 24h, point_in_time: true}}}
        data: {invoice: {store: db, invariants: [sequential-id]}}
        operations: {issue: {writes: [invoice]}}
      - stores: {db: {product: postgresql, backups: {every: 24h}}}
        data: {handle: {store: db, invariants: [unique]}}
        operations: {sign-up: {writes: [handle]}}

- id: restore-too-slow
  title: "Slow restore: recovery from an operator error takes too long"
  category: backup-unverified
  severity: medium
  for: store
  let:
    late_operations: >-
      store.operations.filter(o, known(o.requirements.recovery_time) &&
      store.backups.restore_takes > o.requirements.recovery_time)
  when:
    - store.relies_on_backups
    - store.zone_count != 1
    - store.operations.exists(o, store.backups.restore_takes > o.requirements.recovery_time)
    # A system that only has to survive a zone outage still needs a restore after operator error, which matters for money.
    - store.operations.exists(o, o.must_survive_disaster) || store.data.exists(d, known(d.class) && d.class == 'money')
  harm: After an operator error, {store.name} can be unavailable for {store.backups.restore_takes}.
  message: >-
    No failover repairs corrupted data, and restoring {store.name} takes {store.backups.restore_takes}. For an outage,
    {late_operations[0].name} allows only {late_operations[0].requirements.recovery_time}.
  why: >-
    Corruption that has reached every replica can be repaired only from a backup. The result of `recovery_time` covers
    outages, and not that case.
  instead:
    - if: store.is_service
      say: >-
        Split or archive the data in {store.name} until its most important part can be restored within
        {late_operations[0].requirements.recovery_time}.
    - if: known(store.named_isolation) && store.named_isolation != ''
      say: >-
        Run a delayed standby of {store.name} or use disk snapshots, because a {store.backups.restore_takes} restore
        misses the {late_operations[0].requirements.recovery_time} RTO.
    - say: Restore {store.name} in parallel chunks, starting with the most important data.
    - also: Alternatively, declare a longer RTO for this kind of failure.
  test: how long the faster restore takes
  record: >-
    .backups.restore_takes: {times(duration('1s'), min_of(late_operations.map(o, seconds(o.requirements.recovery_time))))}
  points: [store.backups]
  sources: [{cite: sre16, at: "ch. 26"}]
  examples:
    caught:
      - stores: {db: {product: postgresql, backups: {every: 24h, restore_takes: 6h}}}
        data: {order: {store: db}}
        operations: {buy: {writes: [order], requirements: {recovery_time: 15m}}}
      - requirements: {recovery_time: 1h}
        stores: {db: {product: custom, backups: {every: 24h, restore_takes: 61m}}}
        data: {order: {store: db}}
        operations: {look: {reads: [order]}}
    allowed:
      - stores: {db: {product: postgresql, backups: {every: 24h, restore_takes: 20m}}}
        data: {order: {store: db}}
        operations: {buy: {writes: [order], requirements: {recovery_time: 1h}}}
      - stores: {db: {product: postgresql, backups: {every: 24h, restore_takes: 50m}}}
        data: {order: {store: db}}
        operations: {buy: {writes: [order], requirements: {survive: zone, recovery_time: 2m}}}
      - stores: {db: {product: postgresql, backups: {every: 24h, restore_takes: 6h}}}
        data: {order: {store: db}}
        operations: {buy: {writes: [order], requirements: {data_loss: none}}}

- id: recovery-procedure-too-slow
  title: "RTO violation: the recovery procedure takes too long"
  category: backup-unverified
  severity: high
  for: operation
  threatens: [recovery_time]
  let:
    limit: operation.requirements.recovery_time
    takes_too_long:
      any:
        - operation.steps.exists(s, s.duration > limit)
        - sum(operation.steps.map(s, seconds(s.duration))) > seconds(limit)
  when:
    - operation.is_write
    - size(operation.client_regions) == 0
    - operation.written_stores.exists(s, s.role in ['source-of-truth', 'blob'] && s.backups.taken)
    - takes_too_long
  message: >-
    {operation.name} must complete within {limit}, but its steps ({names(operation.steps.map(s, s.name))}) take longer.
  why: >-
    No client calls {operation.name} and no service runs it. Operators perform it step by step during an incident. An
    RTO cannot be met if the procedure itself takes longer.
  instead: >-
    Run a full-scale drill of {operation.name}, and declare how long it takes. Automate or parallelize the slowest
    steps. If the rest of the system still works, restore only the affected tenant or part.
  test: the `duration` of each step at full scale
  record: .steps
  points: [operation.requirements.recovery_time, operation.steps]
  sources: [{cite: sre16, at: "ch. 26"}]
  examples:
    caught:
      - stores: {db: {product: postgresql, backups: {every: 1h, restore_tested: true}}}
        data: {site: {store: db}}
        operations:
          bring-back:
            steps: [{do: load, reads: [site], duration: 6h}, {do: copy, writes: [site], duration: 24h}]
            requirements: {recovery_time: 6h}
      - stores: {db: {product: custom, backups: {every: 24h}}}
        data: {site: {store: db}}
        operations:
          rebuild:
            steps: [{do: load, writes: [site], duration: 40m}, {do: check, reads: [site], duration: 30m}]
            requirements: {recovery_time: 1h}
    allowed:
      - stores: {db: {product: postgresql, backups: {every: 1h, restore_tested: true}}}
        data: {site: {store: db}}
        operations:
          bring-back:
            steps: [{do: load, reads: [site], duration: 1h}, {do: copy, writes: [site], duration: 2h}]
            requirements: {recovery_time: 6h}
      - topology: {regions: {r: {zones: [a]}}}
        services: {jobs: {runs_in: [r/a]}}
        stores: {db: {product: custom, backups: {every: 24h}}}
        data: {report: {store: db}}
        operations:
          nightly:
            service: jobs
            steps: [{do: build, writes: [report], duration: 2h}]
            requirements: {recovery_time: 1h}
