# Kubernetes workloads and Compose services: the expressions that the image mappings share, and the mapping for
# applications. docs/reference/scan.md describes the format and the attributes of a container.

shared:
  # A mapping for an image defines `server` (a pattern for its commands) and `data_paths`.
  written_name: self.image.split('/').last()
  # A variant of a store's image is treated as the store's own image.
  image_name: >-
    written_name.matches('^redis-stack(-server)?$') ? at('redis', self.image)
    : written_name.matches('^postgres(ql)?-') && !written_name.matches('exporter|backup|dump|client|operator|upgrade|init|ha$|repmgr')
      && self.env.exists(k, k in ['POSTGRES_DB', 'POSTGRES_PASSWORD']) ? at('postgres', self.image)
    : !written_name.matches(store_images) && self.is_main != false
      && self.mounts.exists(m, known(m.path) && m.path == '/usr/share/elasticsearch/data/') ? at('elasticsearch', self.image)
    : written_name
  is_variant: image_name != written_name
  store_images: >-
    '^(postgres(ql)?|postgis|timescaledb(-ha)?|pgvector|mysql(-server)?|mariadb|percona(-server)?|mongo(db)?|redis|valkey|memcached|(cp-)?kafka|cp-server|(cp-)?zookeeper|rabbitmq|etcd|elasticsearch(-oss)?|opensearch|cassandra|clickhouse(-server)?|minio)$'
  is_cluster: self.platform == 'cluster'
  is_long_running: self.controller != 'CronJob' && self.replicas != 0 || !known(self.replicas)
  has_default_command: size(self.command) == 0 || self.command[0].startsWith('-')
  starts_server: has_default_command || self.command.exists(w, w.matches('(^|/)(' + server + ');?$'))
  # The image of a store is also used for clients, migrations and backups.
  is_server: is_long_running && (starts_server || self.controller == 'StatefulSet' && self.is_main || owns_data)
  # A script can start the server. No other container of the image could be serving this data.
  owns_data: data_mounts.exists(m, m.storage == 'persistent') && size(find('container', 'image', self.image)) == 1
  config_files: flatten(self.mounts.map(m, m.files))
  # A script or a derived image can change any setting.
  hidden_settings: "!starts_server || self.custom_image || is_variant || size(self.pod.initContainers.filter(c, c.image == self.container.image)) > 0"
  open_settings: "hidden_settings ? unknown : null"

  # The stores of other resources define `hosts` themselves.
  hosts: self.hosts
  clients: find('container', 'connects_to', hosts).filter(c, c != self)
  # `init --from` links these services to the store.
  linked_services: (clients + find('container', 'depends_on', hosts)).filter(c, known(c)).map(c, name(c))
  peers: >-
    (clients + flatten(self.connects_to.map(h, find('container', 'hosts', h)))).filter(c, c != self && c.image == self.image
    && c.controller != 'CronJob' && !c.command_line.matches('^([^ ]*/)?(crond?|supercronic)( -[^ ;&]+)*$'))
  # Other workloads of the same image may be replicas of this one.
  instance_count: >-
    size(peers) > 0 || self.hosts[0].matches('(^|-)(master|primary|replicas?|slave|standby)$') ? unknown
    : self.max_replicas.or(self.replicas)
  count: instance_count

  # A workload that is configured to follow a primary of the same image is part of the primary's store.
  mode_variables: "['REDIS', 'VALKEY', 'POSTGRESQL', 'POSTGRES', 'MYSQL', 'MARIADB'].map(p, p + '_REPLICATION_MODE')"
  follower_modes: "['slave', 'replica']"
  is_follower: >-
    (self.replica_of != null ? [self.replica_of]
    : mode_variables.exists(k, known(self.env[k]) && self.env[k] in follower_modes) ? self.connects_to : [])
    .exists(h, find('container', 'hosts', h).exists(c, known(c) && c != self && c.image == self.image && c.replica_of == null))
  followers: >-
    clients.filter(c, known(c)).filter(c, known(c.image) && c.image == self.image
    && (c.replica_of != null ? c.replica_of in hosts : mode_variables.exists(k, known(c.env[k]) && c.env[k] in follower_modes)))
  replicated_count: "size(followers) > 0 ? self.replicas + sum(followers.map(c, c.replicas)) : instance_count"

  # A mapping defines `data_directory` if it knows exactly where the server writes. Docker puts an anonymous volume at
  # the image's `declared_volume`, which hides a mount of a parent directory.
  data_directory: "null"
  declared_volume: "null"
  has_exact_directory: known(data_directory) && data_directory != null && known(hidden_settings) && !hidden_settings
  hides_parents: "!is_cluster && declared_volume != null && (data_directory + '/').startsWith(declared_volume + '/')"
  data_mounts: >-
    has_exact_directory
    ? self.mounts.filter(m, (data_directory + '/').startsWith(m.path) && (!hides_parents || m.path.startsWith(declared_volume + '/')))
    : self.mounts.filter(m, data_paths.exists(p, (p + '/').startsWith(m.path) || m.path.startsWith(p + '/')))
  # Otherwise, a persistent volume elsewhere may be a relocated data directory.
  storage: >-
    data_mounts.exists(m, m.storage == 'persistent') ? 'persistent'
    : !has_exact_directory
      && self.mounts.exists(m, m.storage == 'persistent' && !m.path.matches('initdb|backup|dump|/log|cert|secret|ssl|\\.[a-z]+/$')) ? unknown
    : data_mounts.exists(m, m.storage == 'ephemeral') ? data_mounts.filter(m, m.storage == 'ephemeral').first().storage
    : is_cluster ? at('ephemeral', self) : at('anonymous', self)
  data_place: "'`' + data_paths[0] + '`'"
  rolls: >-
    self.controller in ['Deployment', 'DeploymentConfig'] && self.spec.strategy.type != 'Recreate'
    && !(self.spec.strategy.rollingUpdate.maxSurge in [0, '0%'])

  pod: self.pod
  spread: >-
    pod.nodeName != null || pod.nodeSelector['kubernetes.io/hostname'] != null ? 'same-machine'
    : pod.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution != null
      || pod.topologySpreadConstraints.exists(c, c.whenUnsatisfiable != 'ScheduleAnyway') ? 'required'
    : pod.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution != null
      || pod.topologySpreadConstraints != null ? at('preferred', pod.affinity.or(pod.topologySpreadConstraints))
    : at(default_spread, self)
  default_spread: "'none'"

  # The `count` replicas, in zones if the scheduler must spread them. Anti-affinity puts each in its own zone. A spread
  # constraint uses the cluster's zones, which are assumed to be three unless the pod may be limited to some of them.
  placed_nodes: >-
    nodes(count, !(count > 1 && has_one_pod_template) ? null : separates_zones ? count : balances_zones ? 3 : null)
  has_one_pod_template: "true"
  zone_keys: "['topology.kubernetes.io/zone', 'failure-domain.beta.kubernetes.io/zone']"
  # The topology key of the required anti-affinity that an operator generates.
  operator_topology_key: "null"
  # An operator sets the labels of its pods, so only a workload's own labels can be checked.
  pod_labels: self.spec.template.metadata.labels
  zone_terms: >-
    flatten([pod.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution, pod.topologySpreadConstraints])
    .filter(t, t.topologyKey in zone_keys && t.labelSelector != null && (pod_labels == null
    || t.labelSelector.matchLabels.all(k, pod_labels[k] == t.labelSelector.matchLabels[k])
    && t.labelSelector.matchExpressions.all(e, e.operator == 'In' && pod_labels[e.key] in e.values)))
  separates_zones: operator_topology_key in zone_keys || zone_terms.exists(t, t.maxSkew == null)
  balances_zones: >-
    zone_terms.exists(t, t.maxSkew == 1 && t.whenUnsatisfiable != 'ScheduleAnyway')
    && !zone_keys.exists(k, pod.nodeSelector[k] != null)
    && !pod.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms
    .exists(t, t.matchExpressions.exists(e, e.key in zone_keys))

  # Kubernetes rounds both percentages up.
  budget: self.disruption_budget
  # A workload with a budget but without `replicas` is usually scaled by something outside the files.
  budget_size: "self.spec.replicas == null && self.max_replicas == null ? unknown : self.replicas"
  budget_value: budget.maxUnavailable.or(budget.minAvailable)
  budget_count: "budget_value.endsWith('%') ? ceil(number(budget_value.replace('%', '')) * budget_size / 100) : number(budget_value)"
  max_unavailable: >-
    budget_value == null ? null
    : at(budget.maxUnavailable != null ? budget_count : max(budget_size - budget_count, 0), budget_value)

  java_options: >-
    flatten(['JAVA_OPTS', 'JAVA_TOOL_OPTIONS', 'JVM_OPTS', 'ES_JAVA_OPTS', 'OPENSEARCH_JAVA_OPTS', 'KAFKA_HEAP_OPTS']
    .filter(k, known(self.env[k])).map(k, self.env[k].words()))
  java_heap: (java_options + self.command).filter(w, known(w) && w.startsWith('-Xmx')).last().replace('-Xmx', '').bytes()

  container_deployment: >-
    {'platform': self.platform, 'storage': storage, 'memory_limit': self.memory_limit.inBytes(),
     'memory': java_heap.inBytes(), 'restarts': self.restarts,
     'overlaps': is_cluster ? rolls && data_mounts.exists(m, m.storage == 'persistent' && m.shared) : null,
     'spread': is_cluster ? spread : null, 'disruption_budget': is_cluster ? budget != null : null,
     'max_unavailable': max_unavailable}
  mount_fix: "'Mount a ' + (is_cluster ? 'PersistentVolumeClaim' : 'named volume') + ' at ' + data_place + '.'"
  container_fixes: >-
    {'ephemeral-storage': mount_fix,
     'ephemeral-index': mount_fix,
     'anonymous-volume': mount_fix,
     'replication-instead-of-backup': 'Schedule a dump or a volume snapshot, and keep it outside the cluster. If backups are configured elsewhere, scan those files too.',
     'infrequent-backup': 'Run the backup job at least daily.',
     'no-automatic-failover': 'Use an operator or a managed service that promotes a replica.',
     'no-restart-policy': 'Add `restart: unless-stopped`.',
     'overlapping-store-rollout': 'Set `spec.strategy.type: Recreate`, or use a StatefulSet.',
     'colocated-replicas': anti_affinity_fix, 'soft-anti-affinity': anti_affinity_fix,
     'evictions-break-quorum': 'Use a PodDisruptionBudget with `maxUnavailable: 1`.'}
  anti_affinity_fix: >-
    'Add a `podAntiAffinity` rule under `requiredDuringSchedulingIgnoredDuringExecution` with `topologyKey: kubernetes.io/hostname`.'
  # A Deployment of an unmodified image cannot set up replication.
  replicates: >-
    self.controller == 'Deployment' && has_default_command && !hidden_settings && size(config_files) == 0
    && !self.env.exists(k, k.matches('(?i)replic|cluster|master|sentinel'))
    && !self.command_line.matches('replica|slave|cluster|wsrep') ? false : null

  # The connections that the applications of a database open.
  pool_variables: >-
    ['DB_POOL', 'DB_POOL_SIZE', 'DB_POOL_MAX', 'DATABASE_POOL', 'DATABASE_POOL_SIZE', 'DATABASE_POOL_MAX',
     'SPRING_DATASOURCE_HIKARI_MAXIMUM_POOL_SIZE', 'SPRING_DATASOURCE_HIKARI_MAXIMUMPOOLSIZE']
  client_pools: >-
    clients.filter(c, c.controller != 'CronJob' && c.is_main != false && c.replicas != 0 && size(c.env.only(pool_variables)) > 0)
    .toMap(c, name(c), {'pools': {name(self): pool_variables.map(k, c.env[k]).filter(v, v != null).first()}})
  # A dump or a volume snapshot can back up a database whose own resource configures no backup.
  dump_commands: "['pg_dump', 'pg_dumpall', 'pg_basebackup', 'mysqldump', 'mariadb-dump', 'mongodump']"
  dump_jobs: find('container', 'command', dump_commands).filter(c, known(c))
  has_snapshots: >-
    size(flatten(['velero.io/Schedule', 'k8up.io/Schedule', 'volsync.backube/ReplicationSource', 'longhorn.io/RecurringJob',
    'stash.appscode.com/BackupConfiguration', 'snapscheduler.backube/SnapshotSchedule', 'config.kio.kasten.io/Policy',
    'gkebackup.gke.io/ProtectedApplication'].map(k, resources(k)))) > 0
  has_backup_tool: >-
    size(dump_jobs) > 0 || clients.exists(c, c.controller == 'CronJob') || has_snapshots
  # The backups of a database that runs as a plain workload. A Compose host can have its own backup jobs.
  may_have_backup_job: >-
    self.pod.containers.exists(c, (c.name + ' ' + c.image).matches('backup|dump|wal-?g|backrest|barman|litestream'))
    || clients.exists(c, known(c) && (c.hosts[0] + ' ' + c.image).matches('backup|dump'))
    || resources('batch/CronJob').exists(j, j.metadata.name.matches('backup|dump|snapshot'))
    || self.command_line.matches('archive_(mode|command)')
  own_dump_jobs: dump_jobs.filter(j, hosts.exists(h, h in j.command || h in j.connects_to))
  backup_days: >-
    has_snapshots || size(own_dump_jobs) == 0 || size(own_dump_jobs) < size(dump_jobs) ? null
    : min(own_dump_jobs.map(j, j.spec.schedule.or(size(j.spec.schedules) == 1 ? j.spec.schedules[0] : unknown).daysBetweenRuns()))
  workload_backups: >-
    !is_cluster || storage != 'persistent' ? null
    : known(backup_days) && backup_days != null ? {'every': at(string(backup_days) + 'd', backup_days)}
    : has_backup_tool || may_have_backup_job ? null : at('none', self)

mappings:
  - id: application
    kind: container
    when: is_long_running && self.is_main != false && !(known(self.image) && image_name.matches(store_images))
    let:
      liveness: self.container.livenessProbe
      schedules: >-
        self.command.exists(w, w.endsWith('celery')) && self.command.exists(w, w in ['beat', '-B', '--beat'])
        && !self.command_line.contains('redbeat')
    service:
      instances: "= self.max_replicas == null ? self.replicas : at({'min': self.replicas, 'max': self.max_replicas}, self.max_replicas)"
      # Spring Boot's main health endpoint includes every database and broker.
      health_check: >-
        = liveness.httpGet.path.matches('/actuator/health/?$') && size(self.uses) > 0
        ? {'depth': at('deep', liveness.httpGet.path), 'on_failure': 'restart'} : null
      deployment:
        platform: = self.platform
        max_unavailable: = max_unavailable
        memory: = java_heap.inBytes()
        memory_limit: "= java_heap == null ? null : self.memory_limit.inBytes()"
        singleton: "= schedules ? true : null"
    fixes:
      liveness-check-includes-dependencies: Point the liveness probe at `/actuator/health/liveness`.
      service-memory-exceeds-limit: Lower `-Xmx` to at most 75% of the memory limit, or raise the limit.
    sources:
      - {title: Specifying a Disruption Budget for your Application, url: "https://kubernetes.io/docs/tasks/run-application/configure-pdb/"}
      - {title: Celery periodic tasks, url: "https://docs.celeryq.dev/en/3.1/userguide/periodic-tasks.html"}
    examples:
      - files:
          app.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: worker}
            spec:
              template:
                metadata: {labels: {app: worker}}
                spec:
                  containers: [{name: worker, image: shop, command: [celery, worker, --beat]}]
            ---
            apiVersion: autoscaling/v2
            kind: HorizontalPodAutoscaler
            metadata: {name: worker}
            spec: {scaleTargetRef: {name: worker}, minReplicas: 2, maxReplicas: 5}
            ---
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: worker}
            spec: {minAvailable: 75%, selector: {matchExpressions: [{key: app, operator: In, values: [worker, beat]}]}}
        finds: [replicated-scheduler, service-blocks-drains]
      - files:
          compose.yaml: |
            services:
              api: {image: shop, mem_limit: 1g, environment: [JAVA_OPTS=-Xms1g -Xmx2g]}
        finds: [service-memory-exceeds-limit]

  - id: cron-job
    kind: batch/CronJob
    when: "!self.spec.suspend && self.spec.jobTemplate != null"
    let:
      minutes: self.spec.schedule.minutesBetweenRuns()
      deadline: self.spec.jobTemplate.spec.activeDeadlineSeconds.or(self.spec.jobTemplate.spec.template.spec.activeDeadlineSeconds)
      policy: self.spec.concurrencyPolicy.or(at('Allow', self.spec.schedule))
    service:
      deployment:
        platform: cluster
        runs_every: = string(minutes) + 'm'
        overlaps: = policy == 'Allow' && !(deadline <= minutes * 60)
        has_deadline: = deadline != null || policy == 'Replace'
    fixes:
      overlapping-runs: "Set `spec.concurrencyPolicy: Forbid` and `spec.jobTemplate.spec.activeDeadlineSeconds`."
      unbounded-runs: "Set `spec.concurrencyPolicy: Forbid` and `spec.jobTemplate.spec.activeDeadlineSeconds`."
      job-without-deadline: Set `spec.jobTemplate.spec.activeDeadlineSeconds`.
    sources: [{title: CronJob, url: "https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/"}]
    examples:
      - files:
          job.yaml: |
            {apiVersion: batch/v1, kind: CronJob, metadata: {name: sync}, spec: {schedule: "2-59/5 * * * *", jobTemplate: {spec: {}}}}
        finds: [overlapping-runs]
      - files:
          job.yaml: |
            apiVersion: batch/v1
            kind: CronJob
            metadata: {name: sync}
            spec: {schedule: "*/5 * * * *", concurrencyPolicy: Forbid, jobTemplate: {spec: {}}}
        finds: [job-without-deadline]
        not: [overlapping-runs]
