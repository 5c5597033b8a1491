- id: service-recovers-with-what-needs-it
  title: "Circular dependency: service recovery depends on the service"
  category: circular-dependency
  severity: high
  for: service
  when: size(service.circular_recovery) > 0
  message: >-
    Recovering {service.name} requires {names(service.circular_recovery)}, which {pick(service.circular_recovery,
    'depends', 'depend')} on {service.name}. The tools needed to restore it therefore go down with it.
  why: >-
    Tools, monitoring and authentication that run on a system are down exactly when that system is. A cold start then
    deadlocks, with each side waiting for the other.
  instead: >-
    Provide an out-of-band way to repair {service.name} without {names(service.circular_recovery)}: networking, name
    resolution, credentials and phones that do not depend on it. Practice a cold start using only that path.
  decision: which independent tools replace {names(service.circular_recovery)} during a recovery
  record: .recovers_with
  points: [service.recovers_with, service.depends_on]
  sources: [{cite: awsstatic}, {cite: sre16}]
  examples:
    caught:
      - {services: {network: {recovers_with: [console]}, console: {depends_on: [network]}}, operations: {serve: {service: network}}}
      - {services: {names: {recovers_with: [dashboards]}, dashboards: {depends_on: [agents]}, agents: {depends_on: [names]}}, operations: {look-up: {service: names}}}
    allowed:
      - {services: {network: {recovers_with: [console]}, console: {depends_on: [second-network]}, second-network: {}}, operations: {serve: {service: network}}}
      - {services: {shop: {depends_on: [sign-in]}, sign-in: {recovers_with: [console]}, console: {}}, operations: {serve: {service: shop}}}

- id: store-recovers-with-what-needs-it
  title: "Circular dependency: store recovery depends on the store"
  category: circular-dependency
  severity: high
  for: store
  when: size(store.circular_recovery) > 0
  message: >-
    Recovering {store.name} requires {names(store.circular_recovery)}, which {pick(store.circular_recovery, 'depends',
    'depend')} on {store.name}. The tools needed to restore it therefore go down with it.
  why: >-
    The tools that monitor, deploy or unlock {store.name} lose visibility or access when {store.name} is down, which is
    when they are needed.
  instead: >-
    Make {names(store.circular_recovery)} work without {store.name} for the duration of an outage, using a local copy or
    a second path. Practice a cold start in that state.
  decision: which tools can recover {store.name} while it is down
  record: .recovers_with
  points: [store.recovers_with, store.depends_on]
  sources: [{cite: awsstatic}, {cite: sre16}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {names: {product: consul, role: coordination, replicas: [r/a, r/b, r/c], recovers_with: [dashboards]}}, services: {dashboards: {depends_on: [agents]}, agents: {depends_on: [names]}}, operations: {look-up: {}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {secrets: {product: custom, replicas: [r/a], recovers_with: [secrets]}}, operations: {unlock: {}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {names: {product: consul, role: coordination, replicas: [r/a, r/b, r/c], recovers_with: [dashboards]}}, services: {dashboards: {}, agents: {depends_on: [names]}}, operations: {look-up: {}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a], depends_on: [disk]}}, services: {disk: {}}, operations: {place-order: {}}}

- id: services-wait-for-each-other
  title: "Startup deadlock: two services depend on each other"
  category: circular-dependency
  severity: high
  for: service
  let:
    # Report once, on the service whose name sorts first.
    partners: >-
      system.services.filter(s, s.name in service.depends_on && s.name in service.needed_by && service.name < s.name)
  when:
    - size(service.depends_on) > 0 && size(partners) > 0
    # Covered by `service-recovers-with-what-needs-it`.
    - size(service.circular_recovery) == 0
  message: >-
    After a full outage, {service.name} waits for {partners[0].name}, which in turn waits for {service.name}. Neither
    can start, nor can anything that depends on them.
  why: >-
    The cycle goes unnoticed while both services are running, because each finds the other. The first time both are down
    is during an outage, when operators must find a workaround while everything waits.
  instead: >-
    Make one of the two services able to start without the other, by giving it a protected, up-to-date local copy of the
    data it needs. Practice a cold start of both.
  decision: which of the two services starts first
  # The outer `map` evaluates `partners` once, and not for each dependency.
  record: ".depends_on: [{[partners.map(p, p.name)].map(names, service.depends_on.filter(d, !(d in names)))[0]}]"
  points: [service.depends_on]
  sources: [{cite: awsstatic}, {cite: sre16}]
  examples:
    caught:
      - {services: {secrets: {depends_on: [sign-in]}, sign-in: {depends_on: [secrets]}}, operations: {read-secret: {service: secrets}}}
      - {services: {names: {depends_on: [config, network]}, config: {depends_on: [names]}, network: {}}, operations: {look-up: {service: names}}}
    allowed:
      - {services: {secrets: {depends_on: [sign-in]}, sign-in: {}}, operations: {read-secret: {service: secrets}}}
      - {services: {secrets: {depends_on: [sign-in]}, sign-in: {depends_on: [names]}, names: {}}, operations: {read-secret: {service: secrets}}}

- id: alarm-fails-with-what-it-watches
  title: "Circular dependency: alerting depends on the system it monitors"
  category: circular-dependency
  severity: high
  for: failure_detection
  let:
    watched: >-
      failure_detection.watched_services.map(s, s.name) + failure_detection.watched_stores.map(s, s.name)
    fallen: >-
      system.services.filter(s, failure_detection.watched_services.exists(w, s.name in w.relied_on_by) ||
      failure_detection.watched_stores.exists(w, s.name in w.relied_on_by))
    # Paging operations read telemetry and then make a call.
    calls_for_help: >-
      system.operations.filter(o, known(o.service) && size(o.calls) > 0 &&
      o.reads.exists(d, known(d.class) && d.class == 'telemetry'))
    stands_elsewhere: >-
      known(failure_detection.runs_in) && failure_detection.runs_in.exists(p,
      !failure_detection.watched_services.exists(s, s.regions.exists(r, (p + '/').startsWith(r + '/'))) &&
      !failure_detection.watched_stores.exists(s, s.regions.exists(r, (p + '/').startsWith(r + '/'))))
  when:
    - failure_detection.on_suspect == 'alert'
    - size(calls_for_help) > 0
    - calls_for_help.all(o, o.service in fallen && size(o.external_calls) == 0)
    - none: stands_elsewhere
  harm: An outage of {watched[0]} can go unnoticed until users report it.
  message: >-
    If {watched[0]} fails, no one is paged, because {calls_for_help[0].service.name}, which sends the pages, depends on
    it.
  why: >-
    With no alerts, the system appears to be healthy. Users notice first, and responders find that their own tools are
    down.
  instead: >-
    Add a small monitor outside {watched[0]} that watches it and pages on-call by phone or text message. It should also
    page when the regular alerting system stops sending heartbeats (a dead man's switch).
  decision: which other region hosts the monitor, or which external service sends the pages
  record: .runs_in; operations.{calls_for_help}.calls
  points: [failure_detection.watches]
  sources: [{cite: awsstatic}, {cite: sre16}]
  examples:
    caught:
      - services: &clustered {cluster: {}, chat: {depends_on: [cluster]}, alerts: {depends_on: [cluster]}}
        data: &metrics {metric: {class: telemetry}}
        operations: &paging {tell-staff: {service: alerts, reads: [metric], calls: [chat]}}
        failure_detection: &alerting {cluster-health: {watches: cluster, method: health-check, on_suspect: alert}}
      - services: {radio-network: {}, text-messages: {depends_on: [radio-network]}, control-room: {depends_on: [radio-network]}}
        stores: {readings: {product: custom}}
        data: {mast-reading: {store: readings, class: telemetry}}
        operations: {check-masts: {service: control-room, reads: [mast-reading], calls: [text-messages]}}
        failure_detection: {masts: {watches: radio-network, method: heartbeat, on_suspect: alert}}
    allowed:
      - services: {cluster: {}, chat: {depends_on: [cluster]}, alerts: {depends_on: [cluster]}, telephone: {external: true}}
        data: *metrics
        operations: {tell-staff: {service: alerts, reads: [metric], calls: [chat, telephone]}}
        failure_detection: *alerting
      - {services: *clustered, operations: {tell-staff: {service: alerts, calls: [chat]}}, failure_detection: *alerting}
      - {services: {cluster: {}, chat: {}, alerts: {}}, data: *metrics, operations: *paging, failure_detection: *alerting}
      - topology: {regions: {r: {zones: [a]}, far: {zones: [x]}}}
        services: {cluster: {runs_in: [r/a]}, chat: {depends_on: [cluster]}, alerts: {depends_on: [cluster]}}
        data: *metrics
        operations: *paging
        failure_detection: {cluster-health: {watches: cluster, runs_in: [far/x], method: health-check, on_suspect: alert}}

- id: service-rests-on-one-zone
  title: "Single-zone dependency: one zone outage stops a multi-zone service"
  category: hidden-site-dependency
  severity: high
  for: service
  let:
    must_survive_a_zone: >-
      service.operations.exists(o, o.requirements.survive in ['zone', 'region'] || o.requirements.availability >= 0.999)
    rests_on_one_zone:
      any:
        - system.stores.exists(s, s.name in service.single_site_dependencies && s.role != 'cache' && s.is_in_one_zone)
        - system.services.exists(s, s.name in service.single_site_dependencies && s.is_in_one_zone)
    lone_services: service.single_site_services.filter(s, s.zone_count == 1)
    lone_stores: service.single_site_stores.filter(s, s.zone_count == 1)
  when:
    - must_survive_a_zone
    - service.zone_count > 1 && service.zones.all(z, z.contains('/'))
    - size(service.single_site_dependencies) > 0 && rests_on_one_zone
  message: >-
    {service.name} runs in {service.zone_count} zones, but it depends on {names(service.needs_in_one_zone)}, which
    {pick(service.needs_in_one_zone, 'runs', 'each run')} in only one. A single zone outage can therefore stop the whole
    service.
  why: >-
    A service cannot survive a failure that one of its dependencies does not survive. Such dependencies are often
    missing from diagrams and are first discovered during an outage.
  instead: >-
    Spread {names(service.needs_in_one_zone)} across at least three zones. Alternatively, make {service.name} work
    without the dependency for several hours, using cached responses, a queue or a degraded mode. Then verify the fix by
    taking the zone offline.
  edit:
    - if: >-
        size(lone_stores) == 0 && service.zone_count >= 3 && lone_services.all(s, s.is_own && (!known(s.instances) ||
        s.instances >= service.zone_count))
      say: "services.{lone_services}.runs_in: [{service.zones}]"
  decision: which zones host {names(service.needs_in_one_zone)}
  record: services.{lone_services}.runs_in; stores.{lone_stores}.replicas
  points: [service.depends_on]
  sources: [{cite: awsstatic}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {shop: {runs_in: [r/a, r/b, r/c], depends_on: [tokens]}, tokens: {runs_in: [r/c], instances: 3}}, operations: {browse: {service: shop, requirements: {survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {config: {product: postgresql, replicas: [r/a]}}, services: {shop: {runs_in: [r/a, r/b, r/c], depends_on: [gate]}, gate: {runs_in: [r/a, r/b], depends_on: [config]}}, operations: {browse: {service: shop, requirements: {availability: 99.95%}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {shop: {runs_in: [r/a, r/b, r/c], depends_on: [tokens]}, tokens: {runs_in: [r/a, r/b, r/c], instances: 3}}, operations: {browse: {service: shop, requirements: {survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {pages: {product: memcached, role: cache, replicas: [r/a]}}, services: {shop: {runs_in: [r/a, r/b, r/c], depends_on: [pages]}}, operations: {browse: {service: shop, requirements: {survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {batch: {runs_in: [r/a, r/b], depends_on: [tokens]}, tokens: {runs_in: [r/c]}}, operations: {report: {service: batch}}}

- id: service-rests-on-one-region
  title: "Single-region dependency: the service cannot survive region loss"
  category: hidden-site-dependency
  severity: high
  failure: region
  for: service
  let:
    rests_on_one_region:
      any:
        - >-
          system.stores.exists(s, s.name in service.single_site_dependencies && s.role != 'cache' && s.region_count == 1
          && s.zone_count > 1)
        - >-
          system.services.exists(s, s.name in service.single_site_dependencies && s.region_count == 1 && s.zone_count >
          1)
    lone_services: service.single_site_services.filter(s, s.region_count == 1)
    lone_stores: service.single_site_stores.filter(s, s.region_count == 1)
  when:
    - service.operations.exists(o, o.requirements.survive == 'region')
    - service.region_count > 1
    - size(service.single_site_dependencies) > 0 && rests_on_one_region
  harm: A single region outage can take down {service.name} in every region.
  message: >-
    {service.name} runs in {service.region_count} regions and must survive a region outage, but it depends on
    {names(service.needs_in_one_region)}, which {pick(service.needs_in_one_region, 'runs', 'each run')} in only one
    region.
  why: Once that region is down, the other regions cannot serve any request that needs the dependency.
  instead: >-
    Deploy {names(service.needs_in_one_region)} in every region that must be able to serve independently. Alternatively,
    document what {service.name} can still do without the dependency, and test that mode.
  edit:
    - if: >-
        size(lone_stores) == 0 && lone_services.all(s, s.is_own && (!known(s.instances) || s.instances >=
        service.region_count))
      say: "services.{lone_services}.runs_in: [{service.regions}]"
  decision: which other regions host {names(service.needs_in_one_region)}
  record: services.{lone_services}.runs_in; stores.{lone_stores}.replicas
  points: [service.depends_on]
  sources: [{cite: awsstatic}]
  examples:
    caught:
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, services: {shop: {runs_in: [east/a, east/b, west/a], depends_on: [tokens]}, tokens: {runs_in: [east/a, east/b]}}, operations: {browse: {service: shop, requirements: {survive: region}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, stores: {orders: {product: etcd, replicas: [east/a, east/b, east/b]}}, services: {shop: {runs_in: [east/a, west/a], depends_on: [orders]}}, operations: {browse: {service: shop, requirements: {survive: region}}}}
    allowed:
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, services: {shop: {runs_in: [east/a, east/b, west/a], depends_on: [tokens]}, tokens: {runs_in: [east/a, west/a]}}, operations: {browse: {service: shop, requirements: {survive: region}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, services: {shop: {runs_in: [east/a, east/b, west/a], depends_on: [tokens]}, tokens: {runs_in: [east/a, east/b]}}, operations: {browse: {service: shop, requirements: {survive: zone}}}}

- id: regions-rest-on-one
  title: "Single-region dependency: one region outage stops all regions"
  category: hidden-site-dependency
  severity: medium
  failure: region
  for: service
  let:
    needed: >-
      system.stores.filter(s, s.name in service.single_site_dependencies && s.is_original && s.region_count == 1)
    callers: service.operations.filter(o, size(o.from) > 2)
    # Covered by `service-rests-on-one-region`.
    somebody_says_what_to_survive: service.operations.exists(o, known(o.requirements.survive))
  when:
    - "!service.external && service.region_count > 2"
    - size(service.single_site_dependencies) > 0 && size(needed) > 0 && size(callers) > 0
    - none: somebody_says_what_to_survive
  unless: service.operations.exists(o, known(o.fallback) && o.fallback)
  harm: An outage of {needed[0].regions[0]} can take down {service.name} in every region.
  message: >-
    If {needed[0].regions[0]} is down, {names(callers)} {pick(callers, 'fails', 'fail')} for all users in all
    {service.region_count} regions, because {service.name} depends on {needed[0].name}, which runs only there.
  why: >-
    Each region appears able to serve independently, but none can. The more regions there are, the more users a single
    outage affects.
  instead: >-
    Keep the other regions running on local data: replicate the data they read into each region, and defer writes.
    Alternatively, run a standby of {needed[0].name} in a second region, and practice promoting it.
  decision: which other regions get a replica of {needed[0].name}, or what works without it
  record: stores.{needed}.replicas; operations.{callers}.fallback
  except: Not a problem if a simultaneous outage of all regions is acceptable.
  points: [service.depends_on]
  sources: [{cite: awsstatic}]
  examples:
    caught:
      - {topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}, asia: {zones: [a]}}}, stores: {accounts: {product: mysql, replicas: [us/a]}}, services: {game: {runs_in: [us, eu, asia], depends_on: [accounts]}}, data: {player: {store: accounts}}, operations: {join: {service: game, reads: [player], from: [us, eu, asia]}}}
      - {topology: {regions: {us: {zones: [a, b]}, eu: {zones: [a]}, asia: {zones: [a]}}}, stores: {rights: {product: postgresql, replicas: [us/a, us/b]}}, services: {video: {runs_in: [us, eu, asia], depends_on: [rights]}}, data: {right: {store: rights}}, operations: {play: {service: video, reads: [right], from: [us, eu, asia]}}}
    allowed:
      - {topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}, asia: {zones: [a]}}}, stores: {accounts: {product: mysql, replicas: [us/a, eu/a]}}, services: {game: {runs_in: [us, eu, asia], depends_on: [accounts]}}, data: {player: {store: accounts}}, operations: {join: {service: game, reads: [player], from: [us, eu, asia]}}}
      - {topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}, asia: {zones: [a]}}}, stores: {accounts: {product: mysql, replicas: [us/a]}}, services: {game: {runs_in: [us, eu, asia], depends_on: [accounts]}}, data: {player: {store: accounts}}, operations: {join: {service: game, reads: [player], from: [us, eu, asia], fallback: guests may play}}}

- id: near-read-rests-on-one-region
  title: "Single-region dependency: a local read needs another region"
  category: hidden-site-dependency
  severity: medium
  for: operation
  let:
    single: operation.read_stores.filter(s, s.is_original && s.region_count == 1)
    others: operation.client_regions.filter(r, r in operation.service.regions && !(r in single[0].regions))
  when:
    - known(operation.reads_from) && operation.reads_from == 'nearest' && !operation.is_write
    - known(topology.longest_outage) && known(operation.service.regions)
    - operation.read_stores.exists(s, s.is_original && s.region_count > 1)
    - size(single) > 0 && size(others) > 0
    # Covered by the rules for those requirements.
    - none: known(operation.requirements.survive) && operation.must_survive_region || known(operation.requirements.on_partition)
  unless: known(operation.fallback) && operation.fallback
  harm: If {single[0].regions[0]} is down or partitioned, users in {names(others)} cannot use {operation.name}.
  message: >-
    {operation.name} reads its other data from nearby replicas, but {single[0].name} is deployed only in
    {single[0].regions[0]}.
  why: The regions appear to be independent, but one of them depends on another.
  instead: Replicate {single[0].name} to {names(others)}, or make {operation.name} work in {names(others)} when that store is unreachable.
  decision: whether to pay for a replica in {names(others)}, or declare a `fallback`
  record:
    - if: single[0].replicas.all(r, !known(r.role) && r.count == 1)
      say: "stores.{single[0].name}.replicas: [{single[0].replicas.map(r, r.place)}, {others}]"
    - say: stores.{single[0].name}.replicas
  points: [operation.reads]
  sources: [{cite: awsregional}]
  examples:
    caught:
      - topology: {regions: {us: {}, eu: {}}, links: [{between: [us, eu], rtt: 80ms, outage: 20m}]}
        services: {web: {runs_in: [us, eu]}}
        stores: {db: {product: postgresql, replicas: [us, eu]}, files: {product: s3, role: blob, replicas: [us]}}
        data: {page: {store: db}, picture: {store: files}}
        operations: {show: {service: web, from: [us, eu], reads: [page, picture], reads_from: nearest}}
      - topology: {regions: {us: {}, eu: {}}, links: [{between: [us, eu], rtt: 80ms, outage: 20m}]}
        services: {web: {runs_in: [us, eu]}}
        stores: {db: {product: postgresql, replicas: [us, eu]}, rights: {product: mysql, replicas: [eu]}}
        data: {page: {store: db}, right: {store: rights}}
        operations: {show: {service: web, from: [us, eu], reads: [page, right], reads_from: nearest}}
    allowed:
      - topology: {regions: {us: {}, eu: {}}, links: [{between: [us, eu], rtt: 80ms, outage: 20m}]}
        services: {web: {runs_in: [us, eu]}}
        stores: {db: {product: postgresql, replicas: [us, eu]}, files: {product: s3, role: blob, replicas: [us]}}
        data: {page: {store: db}, picture: {store: files}}
        operations: {show: {service: web, from: [us, eu], reads: [page, picture], reads_from: nearest, fallback: text only}}
      - topology: {regions: {us: {}, eu: {}}, links: [{between: [us, eu], rtt: 80ms, outage: 20m}]}
        services: {web: {runs_in: [us, eu]}}
        stores: {db: {product: postgresql, replicas: [us, eu]}}
        data: {page: {store: db}}
        operations: {show: {service: web, from: [us, eu], reads: [page], reads_from: nearest}}

- id: repair-tool-only-in-the-lost-site
  title: "Single-site dependency: the recovery tool fails with its site"
  category: hidden-site-dependency
  severity: high
  for: service
  let:
    must_survive_a_site: service.operations.exists(o, known(o.must_survive_zone) && o.must_survive_zone)
    tools: >-
      system.services.filter(t, t.name in service.recovers_with && t.name != service.name &&
      !(known(t.external) && t.external) && (service.zone_count > 1 && known(t.is_in_one_zone) && t.is_in_one_zone &&
      t.zones.all(z, z in service.zones) || service.region_count > 1 && known(t.region_count) && t.region_count == 1 &&
      t.regions.all(r, r in service.regions)))
  when:
    - must_survive_a_site
    - size(tools) > 0
  harm: An outage of {tools[0].zones[0]} can keep {service.name} down even though other sites are healthy.
  message: >-
    An outage of {tools[0].zones[0]} also takes down {tools[0].name}, which is needed to recover {service.name}.
    Operators then cannot fail over to the remaining sites.
  why: >-
    A system survives a failure only if the recovery path works without the failed site. A tool that is used only in
    emergencies is easily overlooked when everything else is made redundant.
  instead: Run {tools[0].name} at every site where {service.name} runs, and use it from each site in a drill.
  edit:
    - if: tools.all(t, !known(t.instances) || t.instances >= size(service.runs_in))
      say: "services.{tools}.runs_in: [{service.runs_in}]"
  decision: whether {tools[0].name} can run as several instances
  record: "services.{tools}.runs_in: [{service.runs_in}]; services.{tools}.instances: {service.zone_count}"
  points: [service.recovers_with]
  sources: [{cite: awsstatic}, {cite: sre16}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b]}}}, services: {app: {runs_in: [r/a, r/b], recovers_with: [switch-tool]}, switch-tool: {runs_in: [r/a], instances: 4}}, operations: {serve: {service: app, requirements: {survive: zone}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, services: {app: {runs_in: [east, west], recovers_with: [console]}, console: {runs_in: [east/a, east/b]}}, operations: {serve: {service: app, requirements: {survive: region}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b]}}}, services: {app: {runs_in: [r/a, r/b], recovers_with: [switch-tool]}, switch-tool: {runs_in: [r/a, r/b], instances: 4}}, operations: {serve: {service: app, requirements: {survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {app: {runs_in: [r/a, r/b], recovers_with: [switch-tool]}, switch-tool: {runs_in: [r/c]}}, operations: {serve: {service: app, requirements: {survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b]}}}, services: {app: {runs_in: [r/a, r/b], recovers_with: [switch-tool]}, switch-tool: {runs_in: [r/a], instances: 4}}, operations: {serve: {service: app, requirements: {survive: node}}}}

- id: single-node-must-survive
  title: "Single point of failure: a single-node store must survive failures"
  category: spof
  cause: single-node
  severity: high
  for: store
  let:
    must_survive_a_failure: >-
      store.required_by.exists(o, o.requirements.survive in ['node', 'zone', 'region'] ||
      known(o.requirements.tolerate_faults) && o.requirements.tolerate_faults > 0)
  when:
    - store.is_a_lone_node
    - must_survive_a_failure
    # Each instance has its own copy of read-only data.
    - none: known(store.per) && store.per == 'zone' && size(store.replicas) > 1 && size(store.writers) == 0
  message: >-
    The spec requires the system to survive a failure, but {store.name} has only one node, in {store.zones[0]}. While
    that node is down, {names(store.required_by)} {pick(store.required_by, 'is', 'are')} unavailable.
  why: With a single node, every failure, restart and upgrade is an outage, and a disk failure requires a restore.
  instead:
    - if: store.stands_at_each_site
      say: >-
        Add a second machine at each site, with its own disk and power supply. Replicate each commit to both machines,
        and have failover power off the old primary first.
    - if: store.required_by.exists(o, o.requirements.survive == 'region')
      say: >-
        Add more nodes, including some in other regions. Whether commits must wait for them depends on how much data
        loss is acceptable if {names(store.regions)} is lost.
    - if: topology.regions.exists(r, r.name in store.regions && size(r.zones) == 2)
      say: >-
        Add a node in the other zone and a voter at a third site, with each commit replicated and failover decided by a
        majority. Two zones alone cannot keep a majority after the loss of either one.
    - say: >-
        Add two nodes in other zones, with each commit replicated to one of them and failover decided by a majority.
        Alternatively, use a managed database that does this.
  decision: where the additional {store.name} nodes run
  record: .replicas; .failover
  points: [store.replicas]
  sources: [{cite: awsstatic}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: node}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {jobs: {product: redis, role: broker, replicas: [r/b]}}, data: {job: {store: jobs}}, operations: {take-job: {reads: [job], requirements: {tolerate_faults: 1}}}}
      - {topology: {regions: {sites: {zones: [field]}}}, stores: {local: {product: custom, per: zone, replicas: [sites/field], guarantees: {replication: none, flush: each-write, fails_over: none}}}, data: {setpoint: {store: local}}, operations: {regulate: {writes: [setpoint], requirements: {survive: node}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a, r/b]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {survive: node}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {pages: {product: memcached, role: cache, replicas: [r/a]}}, data: {page: {store: pages}}, operations: {read-page: {reads: [page], requirements: {survive: node}}}}

- id: single-node-under-an-availability-target
  title: "Single point of failure: a high availability SLO depends on one node"
  category: spof
  cause: single-node
  severity: medium
  for: store
  threatens: [availability]
  let:
    demanding_operations: >-
      store.required_by.filter(o, known(o.requirements.availability) && o.requirements.availability >= 0.999)
    is_only_read: >-
      store.role != 'broker' && demanding_operations.all(o, o.is_write && o.read_stores.exists(s, s.name == store.name) &&
      !o.written_stores.exists(s, s.name == store.name))
  when:
    - store.is_a_lone_node
    - store.required_by.exists(o, o.requirements.availability >= 0.999)
  message: >-
    {store.name} has a single node, so every failure, restart and upgrade counts against the availability SLO of
    {names(demanding_operations)}.
  why: >-
    One failure that takes hours to repair, such as a disk failure followed by a restore, exhausts the annual error
    budget.
  instead:
    - if:
        - is_only_read
        - demanding_operations.all(o, o.writes.all(d, known(d.class) && d.class == 'counter'))
      say: >-
        Have {names(demanding_operations)} cache the data read from {store.name}, and fail open when a store is down or
        slow, because a missed count costs less than an outage.
      decision: whether stale data is acceptable while {store.name} is down
      record: "operations.{demanding_operations}.optional: [{store.name}]"
    - if: is_only_read
      say: >-
        Have {names(demanding_operations)} cache the data read from {store.name}, and use the cached data while
        {store.name} is down. If only the latest state is acceptable, add a standby in another zone.
      decision: whether stale data is acceptable while {store.name} is down
      record: "operations.{demanding_operations}.optional: [{store.name}]"
    - if: store.embedded
      say: Forward writes from {store.name} to a store elsewhere, or lower the SLO to what a single node can provide.
      decision: which replicated store takes over the data, or which lower SLO is acceptable
      record: data.{store.data}.store; operations.{demanding_operations}.requirements.availability
    - if: store.stands_at_each_site
      say: >-
        Add a standby at the same site, with a separate disk and power supply, and practice promoting it. Alternatively,
        lower the SLO to what a single node can provide.
    - say: >-
        Add a standby in another zone and practice promoting it, or lower the SLO to what a single node can provide.
  decision: where the standby runs, or which lower SLO is acceptable
  record: .replicas; operations.{demanding_operations}.requirements.availability
  points: [store.replicas]
  sources: [{cite: sre16, at: ch. 3}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {availability: 99.95%}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {files: {product: custom, replicas: [r/b], guarantees: {replication: none, flush: each-write, fails_over: none}}}, data: {file: {store: files}}, operations: {read-file: {reads: [file], requirements: {availability: 99.9%}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {availability: 99%}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], optional: [orders], requirements: {availability: 99.95%}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a, r/b]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {availability: 99.95%}}}}

- id: one-instance-without-failover
  title: "Single point of failure: one instance with no automatic failover"
  category: spof
  severity: medium
  for: service
  let:
    needed_by_demanding_services: >-
      system.services.exists(s, s.name in service.needed_by && !(service.name in s.single_site_dependencies) &&
      s.operations.exists(o, o.must_stay_up))
    is_always_needed:
      any:
        - service.operations.exists(o, o.must_stay_up)
        - service.required_by.exists(o, o.must_stay_up)
        - size(service.needed_by) > 0 && needed_by_demanding_services
    operations_that_must_stay_up: >-
      distinct((service.operations + service.required_by +
      system.operations.filter(o, known(o.service.name) && o.service.name in service.needed_by)).filter(o,
      known(o.must_stay_up) && o.must_stay_up).map(o, o.name))
    region: topology.regions.filter(r, r.name in service.regions)[0]
    spare_zones: region.zones.map(z, region.name + '/' + z).filter(z, !(z in service.zones))
    is_stateless: >-
      size(service.operations) > 0 && !(known(service.deployment.singleton) && service.deployment.singleton) &&
      service.operations.all(o, !known(o.every) && !known(o.polls) && size(o.consumes) == 0 && !(known(o.guard) && o.guard
      == 'single-writer') && !o.stores.exists(s, known(s.per) || s.embedded || s.in_process))
  when:
    - "!service.external && service.instances == 1"
    - is_always_needed
    # Otherwise covered by `stopped-by-a-loss-to-be-survived`.
    - known(service.failover.mode) || !service.operations.exists(o, known(o.requirements.survive))
  unless: known(service.failover.mode) && service.failover.mode == 'automatic'
  message: >-
    {service.name} has a single instance, so every failure, restart and upgrade is an outage.
    {names(operations_that_must_stay_up)} must survive a failure or be at least 99.9% available.
  why: Any failure of the instance or its machine, and every upgrade, is a full outage.
  instead: >-
    Run two or more instances in different zones, behind a health check. If only one may be active, elect it with a
    lease and a fencing token.
  edit:
    - if: is_stateless && service.zone_count > 1
      say: ".instances: 2"
    - if: is_stateless && service.is_in_one_zone && size(spare_zones) > 0
      say: ".instances: 2; .runs_in: [{service.runs_in}, {spare_zones[0]}]"
  decision: whether two instances of {service.name} may be active at once
  record: ".instances: 2"
  points: [service.instances, service.failover.mode]
  sources: [{cite: awsstatic}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {shop: {runs_in: [r/a], instances: 1, failover: {mode: manual}}}, operations: {browse: {service: shop, requirements: {availability: 99.95%}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {shop: {runs_in: [r/a], instances: 1, failover: {mode: none}}}, operations: {browse: {service: shop, requirements: {survive: node}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {shop: {runs_in: [r/a], instances: 4, depends_on: [tokens]}, tokens: {runs_in: [r/a], instances: 1, failover: {mode: manual}}}, operations: {browse: {service: shop, requirements: {availability: 99.95%}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {shop: {runs_in: [r/a, r/b], instances: 4}, prices: {runs_in: [r/a], instances: 1, failover: {mode: manual}}}, operations: {browse: {service: shop, calls: [prices], requirements: {survive: node}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {shop: {runs_in: [r/a], instances: 4, depends_on: [tokens]}, tokens: {runs_in: [r/a], instances: 1, failover: {mode: manual}}}, operations: {browse: {service: shop, requirements: {availability: 99%}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {shop: {runs_in: [r/a, r/b], instances: 4}, prices: {runs_in: [r/a], instances: 1, failover: {mode: manual}}}, operations: {browse: {service: shop, calls: [prices], fallback: prices of the day before, requirements: {survive: node}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {shop: {runs_in: [r/a], instances: 1, failover: {mode: automatic, fencing: token}}}, operations: {browse: {service: shop, requirements: {availability: 99.95%}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {shop: {runs_in: [r/a], instances: 1, failover: {mode: manual}}}, operations: {browse: {service: shop, requirements: {availability: 99%}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {shop: {runs_in: [r/a, r/b], instances: 4, failover: {mode: none}}}, operations: {browse: {service: shop, requirements: {availability: 99.95%}}}}

- id: service-in-the-zone-to-be-survived
  title: "Single point of failure: all instances are in one zone"
  category: spof
  severity: high
  for: service
  let:
    must_survive_a_region: >-
      service.operations.exists(o, known(o.requirements.survive) && o.requirements.survive == 'region')
    region: topology.regions.filter(r, r.name in service.regions)[0]
    spare_zones: region.zones.map(z, region.name + '/' + z).filter(z, !(z in service.zones))
  when:
    - service.is_in_one_zone && service.instances > 1 && !service.external
    - service.operations.exists(o, o.requirements.survive == 'zone')
    # Covered by service-in-the-region-to-be-survived.
    - none: must_survive_a_region
  harm: An outage of {service.zones[0]} takes down {service.name}.
  message: >-
    {service.name} must survive a zone outage, but all {service.instances} of its instances run in {service.zones[0]},
    so an outage there stops it.
  why: Instances in one zone share power, networking and cooling. Adding more instances in that zone does not help.
  instead:
    - if: size(spare_zones) == 1
      say: Run {service.name} in {spare_zones[0]} as well. Keep enough capacity to handle peak load when one zone is down.
      edit: ".runs_in: [{service.runs_in}, {spare_zones}]"
    - say: >-
        Spread {service.name} across at least two more zones. Keep enough capacity to handle peak load when one zone is
        down.
  edit:
    - if: size(spare_zones) > 1 && service.instances == 2
      say: ".runs_in: [{service.runs_in}, {spare_zones[0]}, {spare_zones[1]}]; .instances: 3"
    - if: size(spare_zones) > 1
      say: ".runs_in: [{service.runs_in}, {spare_zones[0]}, {spare_zones[1]}]"
  decision: which zones to add
  record: topology.regions.{region.name}.zones; .runs_in
  points: [service.runs_in]
  sources: [{cite: awsstatic}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {shop: {runs_in: [r/a], instances: 6}}, operations: {browse: {service: shop, requirements: {survive: zone}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, services: {shop: {runs_in: [east/b], instances: 2}}, operations: {browse: {service: shop, requirements: {survive: zone}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {shop: {runs_in: [r/a, r/b], instances: 6}}, operations: {browse: {service: shop, requirements: {survive: zone}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {shop: {runs_in: [r/a], instances: 6}}, operations: {browse: {service: shop, requirements: {survive: node}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, services: {shop: {runs_in: [east/b], instances: 2}}, operations: {browse: {service: shop, requirements: {survive: region}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {writer: {runs_in: [r/a], instances: 1, failover: {mode: automatic, fencing: token}}}, operations: {commit: {service: writer, requirements: {survive: zone}}}}

- id: service-in-the-region-to-be-survived
  title: "Single point of failure: all instances are in one region"
  category: spof
  severity: high
  failure: region
  for: service
  let:
    must_survive_a_region:
      any:
        - service.operations.exists(o, o.requirements.survive == 'region')
        - service.required_by.exists(o, o.requirements.survive == 'region')
    operations_that_must_survive_it: >-
      distinct((service.operations + service.required_by).filter(o,
      known(o.requirements.survive) && o.requirements.survive == 'region').map(o, o.name))
    # A service in another region that is declared as the standby, or that has a failover test and no callers.
    has_a_standby: >-
      size(service.runs_in) > 0 &&
      system.services.exists(s, s.name != service.name && size(s.regions) > 0 && s.regions.all(r, !(r in
      service.regions)) && (known(s.stands_in_for) ? s.stands_in_for == service.name : size(s.operations) == 0 &&
      size(s.callers) == 0 && known(s.failover_tested)))
    other_regions: topology.regions.filter(r, !known(r.kind) && !(r.name in service.regions))
    regions_in_use: >-
      other_regions.filter(r, service.operations.exists(o, o.stores.exists(s, r.name in s.regions)) ||
      service.callers.exists(o, known(o.service.regions) && r.name in o.service.regions))
  when:
    - must_survive_a_region
    - none: has_a_standby
    - service.region_count == 1 && !service.external
    - none: topology.regions.exists(r, known(r.kind) && r.kind == 'device' && r.name in service.regions)
    - none: known(service.instances) && service.instances == 1
  unless: known(service.failover.cross_region) && service.failover.cross_region
  harm: An outage of {service.regions[0]} takes down {service.name}.
  message: >-
    {names(operations_that_must_survive_it)} must survive a region outage, but {service.name} runs only in
    {service.regions[0]}.
  why: >-
    Even if the data is replicated to other regions, no instance is left to serve it. Messages wait or are lost with
    their broker, and callers get no response.
  instead: >-
    Run {service.name} in a second region as well. Keep enough capacity in each region to handle peak load. Alternatively,
    declare that a region outage stops {names(operations_that_must_survive_it)}.
  edit:
    - if: size(regions_in_use) > 0
      say: ".runs_in: [{service.runs_in}, {regions_in_use[0].name}]"
  decision: which second region hosts {service.name}
  record:
    - if: size(other_regions) > 0
      say: ".runs_in: [{service.runs_in}, {other_regions[0].name}]"
    - say: topology.regions; .runs_in
  points: [service.runs_in]
  sources: [{cite: awsstatic}]
  examples:
    caught:
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, services: {shop: {runs_in: [east/b], instances: 2}}, operations: {browse: {service: shop, requirements: {survive: region}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}, north: {zones: [a]}}}, stores: {jobs: {product: etcd, replicas: [east/a, east/b, west/a, west/b, north/a]}}, data: {job: {store: jobs}}, services: {worker: {runs_in: [east/a, east/b], instances: 4}}, operations: {work: {service: worker, writes: [job], requirements: {survive: region}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, services: {shop: {runs_in: [east, west]}, prices: {runs_in: [east]}}, operations: {browse: {service: shop, calls: [prices], requirements: {survive: region}}}}
      - {topology: {regions: {east: {zones: [a, b]}, office: {zones: [a]}}}, services: {shop: {runs_in: [east], instances: 4}, shop-reports: {runs_in: [office], instances: 1}}, operations: {browse: {service: shop, requirements: {survive: region}}}}
    allowed:
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, services: {shop: {runs_in: [east/b, west/a], instances: 2}}, operations: {browse: {service: shop, requirements: {survive: region}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, services: {shop: {runs_in: [east/a, east/b], instances: 2}}, operations: {browse: {service: shop, requirements: {survive: zone}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, services: {shop: {runs_in: [east, west]}, prices: {runs_in: [east]}}, operations: {browse: {service: shop, calls: [prices], fallback: prices of the day before, requirements: {survive: region}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, services: {shop: {runs_in: [east/a, east/b], instances: 4, failover: {mode: manual, cross_region: true}}}, operations: {browse: {service: shop, requirements: {survive: region}}}}
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}}}, services: {shop: {runs_in: [east/a, east/b], instances: 4}, shop-standby: {runs_in: [west/a], instances: 4, stands_in_for: shop}}, operations: {browse: {service: shop, requirements: {survive: region}}}}
