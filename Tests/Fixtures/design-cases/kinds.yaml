# Each item gets the kind of store, the region and the mechanism that its own needs call for.

busy disposable rows leave the database, although a rare operation writes both:
  spec:
    data:
      presence: {type: register, items: 40k, expires_after: 1m, data_loss: any}
      members: {class: identity}
    operations:
      beat: {writes: {presence: {update: overwrite}}, rate: 1500/s, tolerates: [loss, duplicate]}
      leave: {writes: {members: {update: delete}, presence: {update: delete}}, rate: 2/min}
  stores: {presence: memory, members: sql}
  uses: [commit-then-apply@leave]

a few disposable writes need no second store:
  spec:
    data: {presence: {type: register, items: 400, expires_after: 1m, data_loss: any}}
    operations: {beat: {writes: {presence: {update: overwrite}}, rate: 15/s}}
  stores: {presence: sql}

a search by location in memory:
  spec:
    data: {scooters: {type: register, key: scooter-id, items: 9k, expires_after: 45s, data_loss: any}}
    operations:
      move: {writes: {scooters: {update: overwrite}}, rate: 2k/s, tolerates: [loss, duplicate]}
      find: {reads: {scooters: {query: location}}, rate: 500/s, requirements: {staleness: 20s}}
  uses: [geo-cells@scooters]
  figures: {geo-cells: [45 s]}

an archive stays in the home regions:
  spec:
    topology: &two-regions
      regions: {eu: {zones: [a, b, c], provider: "aws:eu-west-1"}, us: {zones: [a, b, c], provider: "aws:us-west-2"}}
    data: {visits: {class: audit-log, type: log, size: 40TB, keep_for: 4y, written_in: [eu, us], home: per-item, resident: true}}
    operations: {record: {writes: [visits], from: [eu, us], rate: 300/s}}
  stores: {visits-archive: [objects, home-regions]}
  target: {data: {visits-archive: {resident: true}}, stores: {files: {backups: {at: absent}}}}
  needs: {data.visits.resident: met}
  broken: [{set: {stores.files.per: absent}, finds: copy-outside-residency}]

sessions follow their users, and the directory is read locally:
  spec:
    topology: *two-regions
    data:
      handles: {class: uniqueness, invariants: [unique]}
      players: {class: identity, written_in: [eu, us], home: per-item}
      tokens: {class: session, expires_after: 7d, data_loss: any}
    operations:
      claim: {writes: {handles: {update: insert}}, from: [eu, us], rate: 2/s}
      enter: {reads: [handles, players], writes: [tokens], from: [eu, us], rate: 90/s, requirements: {on_partition: continue}}
  stores: {tokens: [any, home-regions], handles: [sql, remote-replicas]}
  uses: [replica-read@enter]
  needs: {operations.enter.requirements.on_partition: met}

monotonic reads do not wait for the primary:
  spec:
    topology: *two-regions
    data: {scores: {class: content, written_in: [eu]}}
    operations:
      post: {writes: [scores], from: [eu], rate: 1/s}
      watch: {reads: [scores], from: [eu, us], rate: 50/s, requirements: {on_partition: continue, session: [monotonic-reads]}}
  target: {operations: {watch: {session_by: sticky, reads_from: nearest}}}
  needs: {operations.watch.requirements.on_partition: met}

a ledger orders a linearizable read, and holds the hashes of objects:
  spec:
    requirements: {byzantine: true}
    topology: {trust: multi-organization, fault_model: byzantine, regions: {w: {}, x: {}, y: {}, z: {}}}
    data: {deeds: {class: order}, scans: {class: blob, size: 1TB}}
    operations:
      register: {writes: {scans: {update: insert}, deeds: {update: insert}}, from: [w], rate: 1/s}
      verify: {reads: [deeds], from: [w, x], rate: 5/s, requirements: {consistency: linearizable}}
  uses: [hashed-objects@scans]
  target: {stores: {ledger: {deployment: absent}}}
  needs: {requirements.byzantine: metIf, operations.verify.requirements.consistency: met}
  broken: [{set: {stores.files.integrity: absent}}]

a product of another cloud stays as it is declared:
  spec:
    stores: {profiles-db: {product: firestore}}
    data: {profiles: {store: profiles-db}, photos: {class: blob, size: 1TB}}
    operations: {edit: {writes: [profiles], rate: 1/s}, upload: {writes: [photos], rate: 1/s}}
  stores: {photos: objects}
  target: {stores: {profiles-db: {product: firestore, replicas: absent}}}

read-your-writes as a consistency model keeps the writes local:
  spec:
    topology: *two-regions
    data: {notes: {class: content, type: log}}
    operations:
      add: {writes: [notes], from: [eu, us], rate: 9/s, requirements: {on_partition: continue}}
      show: {reads: [notes], from: [eu, us], rate: 90/s, requirements: {consistency: read-your-writes}}
  stores: {notes: [any, every-region]}
  target: {operations: {show: {session_by: sticky}}}

content for clients that no region is near:
  spec:
    topology:
      regions: {eu: {zones: [a, b, c], provider: "aws:eu-west-1"}, asia: {kind: clients}}
      links: [{between: [eu, asia], rtt: 200ms}]
    data: {articles: {class: content, size: 9GB}}
    operations:
      save: {writes: [articles], from: [eu], rate: 1/s}
      read: {reads: [articles], from: [asia], rate: 300/s, requirements: {staleness: 10m, latency: {p50: 80ms}}}
  uses: [cdn@read]
  target: {stores: {cdn: {cache: {ttl: 5m}}}}

no cloud is assumed inside a residency:
  spec:
    topology: {regions: {campus: {zones: [a, b, c]}}}
    team: {operators: 3}
    constraints: {residency: [campus]}
    data: {grades: {class: order}}
    operations: {put: {writes: [grades], rate: 5/s}}
  target: {stores: {db: {product: patroni}}}

a busy outbox has several relays:
  spec:
    constraints: {required: [kafka]}
    data: {bids: {class: order, size: 50GB}}
    operations: {bid: {writes: {bids: {update: insert}}, publishes: [Bid], rate: 7k/s}}
  figures: {events-in-log: [4 partitions]}

a merged item without a type still has a CRDT:
  spec:
    topology: *two-regions
    data: {trolleys: {class: cart}}
    operations: {add: {writes: [trolleys], from: [eu, us], rate: 9/s, requirements: {on_partition: continue}}}
  approach: [or-map@trolleys]

long jobs get a queue beside the log:
  spec:
    data: {clicks: {class: analytics, size: 30TB}, exports: {class: blob, size: 1TB, expires_after: 30d}}
    operations:
      track: {writes: [clicks], rate: 20k/s}
      ask: {publishes: [Asked], rate: 1/s}
      render: {consumes: [Asked], writes: [exports], duration: 2m}
  uses: [lifecycle-rule@exports]
  target: {operations: {render: {consumes: {Asked: {from: queue}}}, track: {publishes: {track-event: {to: bus}}}}}

an index in each region has a feed:
  spec:
    topology: *two-regions
    requirements: {survive: region, data_loss: 1h, recovery_time: 4h}
    data: {manuals: {class: content, size: 300GB}}
    operations:
      save: {writes: [manuals], from: [eu], rate: 1/s}
      find: {reads: {manuals: {query: text}}, from: [eu], rate: 900/s, requirements: {staleness: 1m}}
  uses: [feed-copy@manuals-index]
  stores: {manuals-index: [search, independent]}
