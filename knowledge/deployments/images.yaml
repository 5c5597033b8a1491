# Stores that run from a known image, in Kubernetes or Compose. The names that are not defined here are in
# containers.yaml.

let:
  # The text of the mounted configuration files whose paths match `config_pattern`.
  file_settings: >-
    merge(config_files.filter(f, f.path.matches(config_pattern)
    || f.path.endsWith('*') && !f.path.matches('secret|tls|cert|ssl|initdb')).map(f, config(f.text)))
  operator_fix: "'Run at least three instances with automatic failover, for example with an operator, or use a managed service.'"

mappings:
  - id: postgresql-image
    kind: container
    when: image_name.matches('^(postgres(ql)?|postgis|timescaledb(-ha)?|pgvector)$') && is_server && !is_follower
    let:
      server: "'postgres|docker-entrypoint.sh'"
      count: replicated_count
      is_official: "!is_variant && image_name in ['postgres', 'postgis', 'pgvector', 'timescaledb'] && !self.image.contains('bitnami')"
      major: >-
        int((self.tag.contains('pg') ? self.tag.split('pg').last() : image_name.matches('^postg') ? self.tag : null).version().split('.')[0])
      has_major: known(major) && major != null
      # The directory moved in version 18.
      declared_volume: "!is_official || !has_major ? null : major < 18 ? '/var/lib/postgresql/data' : '/var/lib/postgresql'"
      data_directory: >-
        !is_official || self.options.data_directory.or(self.options.D) != null ? null
        : self.env.PGDATA.or(!has_major ? null : major < 18 ? declared_volume : declared_volume + '/' + string(major) + '/docker')
      has_own_directory: known(self.env.PGDATA) && self.env.PGDATA != null
      data_paths: >-
        [has_own_directory ? self.env.PGDATA : self.image.contains('bitnami') ? '/bitnami/postgresql'
         : image_name == 'timescaledb-ha' ? '/home/postgres/pgdata' : declared_volume.or('/var/lib/postgresql/data'),
         '/var/lib/postgresql', '/var/lib/pgsql', '/home/postgres/pgdata'].filter(p, known(p))
      data_place: >-
        data_paths[0] == '/var/lib/postgresql/data' && !has_major && !has_own_directory
        ? '`/var/lib/postgresql/data` up to version 17, or at `/var/lib/postgresql` from version 18' : '`' + data_paths[0] + '`'
      config_pattern: "'postgres.*\\\\.conf$'"
      # The official image reads only the file that `config_file` names, or the one in the data directory.
      named_file: self.options.config_file.or(self.options['config-file'])
      own_file: >-
        named_file == null ? merge(config_files.filter(f, f.path.matches('^/var/lib/postgresql/.*/postgresql.conf$')).map(f, config(f.text)))
        : config_files.filter(f, f.path == named_file).map(f, config(f.text)).first().or(unknown)
      settings: "merge(open_settings, is_official ? own_file : file_settings, self.options)"
    store:
      product: postgresql
      version: "= image_name.matches('^postgres') && !is_variant ? self.tag.version() : null"
      replicas: = placed_nodes
      failover: "= size(followers) > 0 ? 'manual' : null"
      backups: = workload_backups
      settings: = settings
      deployment:
        "...": = container_deployment
        replicates: = replicates
        memory: "= settings.shared_buffers.matches('B$') ? settings.shared_buffers.bytes().inBytes() : null"
    spec: {services: = client_pools}
    fixes:
      "...": = container_fixes
      single-instance-store: = operator_fix
      unflushed-writes: = at('Set `fsync=on` and `synchronous_commit=on`.', settings.fsync.or(settings.synchronous_commit))
    sources: [{title: The postgres image, url: "https://github.com/docker-library/docs/tree/master/postgres"}]
    examples:
      - files:
          compose.yaml: |
            services:
              db: {image: "postgres:16", command: postgres -c fsync=off, volumes: ["./data:/var/lib/postgresql/data"]}
              dump: {image: "postgres:16", command: pg_dump -h db}
        finds: [unflushed-writes]
        not: [single-instance-store, anonymous-volume]
      - files:
          db.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: db}
            spec:
              replicas: 2
              template:
                metadata: {labels: {app: db}}
                spec:
                  containers: [{name: db, image: "postgres:16", volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]}]
                  volumes: [{name: data, persistentVolumeClaim: {claimName: db}}]
        finds: [independent-replicas, overlapping-store-rollout]
        not: [ephemeral-storage]
      - files:
          compose.yaml: |
            services:
              db: {image: "postgres:16", volumes: ["data:/var/lib/postgresql/data"]}
              api: {image: shop, scale: 6, environment: {DATABASE_URL: "postgres://shop:hunter2@db/shop", DB_POOL: 25}}
        finds: [connection-limit-exceeded]
        not: [anonymous-volume]
      - files: {compose.yaml: "services: {db: {image: 'postgres:17', volumes: ['data:/var/lib/postgresql']}}"}
        finds: [anonymous-volume]
      - files: {compose.yaml: "services: {db: {image: 'pgvector/pgvector:pg18', volumes: ['data:/var/lib/postgresql/data']}}"}
        finds: [anonymous-volume]
      - files:
          compose.yaml: "services: {db: {image: 'postgres:18', volumes: ['data:/var/lib/postgresql', './a.conf:/etc/postgresql.conf']}}"
          a.conf: fsync = off
        not: [anonymous-volume, unflushed-writes]
      - files:
          db.yaml: &plain-database |
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db}
            spec:
              volumeClaimTemplates: [{metadata: {name: data}}]
              template:
                metadata: {labels: {app: db}}
                spec: {containers: [{name: db, image: "postgres:17", volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]}]}
        finds: [replication-instead-of-backup]
      - files:
          db.yaml: *plain-database
          job.yaml: |
            apiVersion: batch/v1
            kind: CronJob
            metadata: {name: export}
            spec:
              schedule: 0 3 1,15 * *
              jobTemplate: {spec: {template: {spec: {containers: [{name: a, image: "postgres:17", command: [pg_dump, -h, db]}]}}}}
        finds: [infrequent-backup]
        not: [replication-instead-of-backup]

  - id: mysql-image
    kind: container
    when: image_name.matches('^(mysql(-server)?|mariadb|percona(-server)?)$') && is_server && !is_follower
    let:
      count: replicated_count
      server: "'mysqld|mariadbd|docker-entrypoint.sh'"
      data_paths: "[self.image.contains('bitnami') ? '/bitnami/' + image_name : '/var/lib/mysql']"
      config_pattern: "'\\\\.cnf$'"
      settings: merge(open_settings, file_settings, self.options)
    store:
      product: "= image_name == 'mariadb' ? at('mariadb', self.image) : at('mysql', self.image)"
      version: = self.tag.version()
      replicas: = placed_nodes
      failover: "= size(followers) > 0 ? 'manual' : null"
      backups: = workload_backups
      settings: = settings
      deployment:
        "...": = container_deployment
        replicates: = replicates
        memory: = settings.innodb_buffer_pool_size.or(settings['innodb-buffer-pool-size']).bytes().inBytes()
    spec: {services: = client_pools}
    fixes:
      "...": = container_fixes
      single-instance-store: = operator_fix
      unflushed-writes: Set `innodb_flush_log_at_trx_commit=1`.
    sources: [{title: The mysql and mariadb images, url: "https://github.com/docker-library/docs"}]
    examples:
      - files:
          compose.yaml: |
            services:
              db: {image: "mariadb:11.4", volumes: ["data:/var/lib/mysql", "./my.cnf:/etc/mysql/conf.d/my.cnf"]}
          my.cnf: "[mysqld]\ninnodb_flush_log_at_trx_commit = 2\n"
        finds: [unflushed-writes]

  - id: redis-image
    kind: container
    when: image_name in ['redis', 'valkey'] && is_server && !is_follower && !(self.command_line + self.hosts[0]).contains('sentinel')
    let:
      count: replicated_count
      server: "'redis-server|valkey-server|docker-entrypoint.sh'"
      is_bitnami: self.image.contains('bitnami')
      data_paths: "[is_bitnami ? '/bitnami/' + image_name + '/data' : known(settings.dir) ? settings.dir.or('/data') : '/data']"
      named_file: self.command.filter(w, w.endsWith('.conf')).first()
      # The server reads only the file that its command names.
      from_file: >-
        named_file == null ? null
        : config_files.filter(f, f.path == named_file).map(f, config(f.text)).first().or(unknown)
      from_image: >-
        !is_bitnami ? null
        : size(config_files) > 0 ? unknown
        : merge({'appendonly': variables.AOF_ENABLED.or('yes')}, options(variables.EXTRA_FLAGS.words()))
      variables: merge(self.env.prefixed('REDIS_'), self.env.prefixed('VALKEY_'))
      settings: merge(open_settings, from_image, from_file, self.options)
      has_sentinel: self.pod.containers.exists(c, c.name.contains('sentinel')) || clients.exists(c, name(c).contains('sentinel'))
      is_sharded: settings['cluster-enabled'] == 'yes'
      keeps_data: settings.appendonly == 'yes' || settings.save != '' && self.mounts.exists(m, m.storage == 'persistent')
    store:
      product: = at(image_name, self.image)
      version: = self.tag.version()
      role: = redis_role
      replicas: = placed_nodes
      failover: >-
        = count == 1 ? null : has_sentinel || is_sharded && count >= 6 ? 'automatic' : size(followers) > 0 ? 'manual' : unknown
      settings: = redis_settings
      deployment:
        "...": = [container_deployment, redis_memory]
        replicates: = replicates
    fixes:
      "...": = [container_fixes, redis_fixes]
      unflushed-writes: >-
        = known(self.env.REDIS_ARGS) && self.env.REDIS_ARGS.or('').contains('appendonly') && written_name == 'redis' && !is_bitnami
        ? 'Pass `--appendonly yes` in the command, because this image ignores `REDIS_ARGS`. '
          + 'On a running server, use `CONFIG SET` first, so that it keeps its data.'
        : redis_fixes['unflushed-writes']
      no-automatic-failover: Run Sentinel on three nodes, or use a managed service.
      single-instance-store: Run a primary and two replicas with Sentinel, or use a managed service.
    sources:
      - {title: The redis image, url: "https://github.com/docker-library/docs/tree/master/redis"}
      - {title: REDIS_ARGS in env is being ignored, url: "https://github.com/redis/docker-library-redis/issues/489"}
    examples:
      - files:
          compose.yaml: |
            services:
              redis: {image: "redis:7", mem_limit: 512m, command: redis-server --maxmemory 1gb --maxmemory-policy allkeys-lru}
              worker: {image: shop, environment: {CELERY_BROKER_URL: "redis://redis:6379/0"}}
        finds: [store-memory-exceeds-limit, evicting-data-store, anonymous-volume]
      - files:
          compose.yaml: |
            services:
              cache: {image: "redis:7", command: redis-server --maxmemory 1gb --maxmemory-policy allkeys-lru}
        not: [evicting-data-store, unflushed-writes, anonymous-volume, unbounded-host-memory]
      - files:
          compose.yaml: |
            services:
              redis: {image: "redis:7"}
              worker: {image: shop, volumes: ["./shop.yml:/shop.yml"]}
          shop.yml: "redis: {address: redis:6379}"
        finds: [anonymous-volume]
      - files:
          compose.yaml: |
            services:
              queue: {image: "redis:7", command: redis-server /etc/redis.conf, volumes: ["data:/data", "./missing.conf:/etc/redis.conf"]}
        not: [unflushed-writes, unbounded-host-memory]
      - files:
          compose.yaml: |
            services:
              queue: {image: "redis:7", entrypoint: [/bin/sh, /start.sh], volumes: ["data:/data"]}
              worker: {image: shop, environment: {CELERY_BROKER_URL: "redis://queue:6379/0"}}
        finds: [no-restart-policy]
        not: [unflushed-writes]

  - id: memcached-image
    kind: container
    when: image_name == 'memcached' && is_server
    let: {server: "'memcached'", data_paths: "['/']"}
    store:
      product: memcached
      role: cache
      deployment:
        platform: = self.platform
        memory: = (self.options.m.or(self.options['memory-limit']) * 1048576).inBytes()
        memory_limit: = self.memory_limit.inBytes()
    sources: [{title: The memcached image, url: "https://github.com/docker-library/docs/tree/master/memcached"}]
    examples:
      - files: {compose.yaml: "services: {cache: {image: memcached, command: memcached -m 1024, mem_limit: 512m}}"}
        finds: [store-memory-exceeds-limit]

  - id: kafka-image
    kind: container
    when: image_name in ['kafka', 'cp-kafka', 'cp-server'] && is_server && is_broker && (is_cluster || brokers[0] == self)
    let:
      server: "'run|run.sh|kafka-server-start(.sh)?|start-kafka.sh'"
      data_directory: variables.LOG_DIRS.split(',').first()
      data_paths: >-
        (has_exact_directory ? [data_directory] : [])
        + ['/var/lib/kafka/data', '/bitnami/kafka', '/kafka', '/tmp/kraft-combined-logs', '/tmp/kafka-logs']
      config_pattern: "'server\\\\.properties$'"
      variables: merge(self.env.prefixed('KAFKA_'), self.env.prefixed('KAFKA_CFG_'))
      is_broker: "!known(variables.PROCESS_ROLES) || variables.PROCESS_ROLES != 'controller'"
      brokers: >-
        find('container', 'image', self.image).filter(c, known(c)).filter(c,
        c.env.exists(k, known(k) && k.matches('^KAFKA_.*(LISTENERS|BROKER_ID|NODE_ID|ZOOKEEPER_CONNECT)')) == true
        && c.env.KAFKA_PROCESS_ROLES.or(c.env.KAFKA_CFG_PROCESS_ROLES) != 'controller'
        && c.env.KAFKA_ZOOKEEPER_CONNECT == self.env.KAFKA_ZOOKEEPER_CONNECT).filter(c, known(c)) + [self]
      count: "is_cluster ? instance_count : max(size(brokers) - 1, 1)"
      settings: merge(open_settings, file_settings, variables, self.options)
      offsets: settings.OFFSETS_TOPIC_REPLICATION_FACTOR.or(settings['offsets.topic.replication.factor'])
    store:
      product: kafka
      role: broker
      replicas: = placed_nodes
      settings: {"...": = settings, acks: all}
      deployment:
        "...": = container_deployment
        metadata_replicas: = offsets
        voters: "= is_cluster && variables.PROCESS_ROLES.contains('controller') ? count : null"
    fixes: {"...": "= [container_fixes, kafka_fixes]"}
    sources: [{title: Kafka broker configuration, url: "https://kafka.apache.org/documentation/#brokerconfigs"}]
    examples:
      - files:
          kafka.yaml: |
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: kafka}
            spec:
              replicas: 3
              template:
                metadata: {labels: {app: kafka}}
                spec:
                  containers:
                    - {name: kafka, image: apache/kafka, env: [{name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}]}
        finds: [unreplicated-metadata, unreplicated-data, ephemeral-storage, colocated-replicas]

  - id: rabbitmq-image
    kind: container
    when: image_name == 'rabbitmq' && is_server
    let:
      server: "'rabbitmq-server|docker-entrypoint.sh'"
      data_paths: "[self.image.contains('bitnami') ? '/bitnami/rabbitmq/mnesia' : '/var/lib/rabbitmq']"
      config_pattern: "'rabbitmq.*\\\\.conf$'"
      settings: merge(open_settings, file_settings)
      is_named: self.stable_hostname || self.env.RABBITMQ_NODENAME != null || self.image.contains('bitnami')
    store:
      product: rabbitmq
      version: = self.tag.version()
      role: broker
      replicas: = placed_nodes
      settings: = rabbitmq_settings
      deployment:
        "...": = container_deployment
        memory: = rabbitmq_memory
        stable_identity: "= storage == 'persistent' ? at(is_named, self) : null"
        stops_in_minority: "= self.tag.version().startsWith('3') ? settings.cluster_partition_handling.or('ignore').startsWith('pause') : null"
    fixes:
      "...": = [container_fixes, rabbitmq_fixes]
      unstable-node-name: Set `hostname` or `RABBITMQ_NODENAME` to a fixed value. Drain the queues first, because the name changes once more.
    sources: [{title: The rabbitmq image, url: "https://github.com/docker-library/docs/tree/master/rabbitmq"}]
    examples:
      - files: {compose.yaml: "services: {mq: {image: 'rabbitmq:4', volumes: ['data:/var/lib/rabbitmq']}}"}
        finds: [unstable-node-name]
        not: [unflushed-writes]
      - files: {compose.yaml: "services: {mq: {image: 'rabbitmq:4', hostname: mq, volumes: ['data:/var/lib/rabbitmq']}}"}
        not: [unstable-node-name]

  - id: coordination-image
    kind: container
    when: image_name in ['zookeeper', 'cp-zookeeper', 'etcd'] && is_server
    let:
      server: "'etcd|zkServer.sh|start-zookeeper|run'"
      data_paths: "image_name == 'etcd' ? [self.options['data-dir'].or(self.env.ETCD_DATA_DIR).or('/var/lib/etcd'), '/bitnami/etcd'] : ['/data', '/var/lib/zookeeper', '/bitnami/zookeeper']"
    store:
      product: "= at(image_name == 'etcd' ? 'etcd' : 'zookeeper', self.image)"
      role: coordination
      replicas: = placed_nodes
      deployment: {"...": = container_deployment, voters: = instance_count}
    fixes: {"...": = container_fixes, single-instance-store: Run three members.}
    sources: [{title: The zookeeper image, url: "https://github.com/docker-library/docs/tree/master/zookeeper"}]
    examples:
      - files:
          zk.yaml: |
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: zk}
            spec: {replicas: 3, template: {metadata: {labels: {app: zk}}, spec: {containers: [{name: zk, image: zookeeper}]}}}
        finds: [evictions-break-quorum, colocated-replicas]

  - id: search-image
    kind: container
    when: image_name in ['elasticsearch', 'elasticsearch-oss', 'opensearch'] && is_server && holds_data
    let:
      roles: self.env['node.roles'].or(self.env.ELASTICSEARCH_NODE_ROLES).or(self.env.OPENSEARCH_NODE_ROLES)
      holds_data: "!known(roles) || roles == null || roles.matches('data|master|cluster_manager')"
      server: "'elasticsearch|eswrapper|opensearch|docker-entrypoint.sh'"
      product: image_name.replace('-oss', '')
      data_paths: "['/usr/share/' + product + '/data', '/bitnami/' + product]"
      # Nodes with particular roles are one of several workloads.
      has_roles: self.env.exists(k, k.matches('(?i)(^|_)node[._](roles|master|data)$')) || size(config_files) > 0
      other_roles: >-
        find('container', 'image', self.image).filter(c, c != self)
        .map(c, c.env['node.roles'].or(c.env.ELASTICSEARCH_NODE_ROLES).or(c.env.OPENSEARCH_NODE_ROLES).or('data'))
      holds_all_data: >-
        roles.or('').contains('data') && roles.matches('master|cluster_manager')
        && !other_roles.exists(r, r.matches('data|master|cluster_manager'))
      count: "self.env['discovery.type'] == 'single-node' ? instance_count : has_roles && !holds_all_data ? unknown : instance_count"
    store:
      product: = at(product, self.image)
      role: search-index
      version: = self.tag.version()
      replicas: = placed_nodes
      deployment: {"...": = container_deployment, voters: = count}
    fixes: {"...": = container_fixes, single-instance-store: Run three nodes.}
    sources: [{title: The elasticsearch image, url: "https://github.com/docker-library/docs/tree/master/elasticsearch"}]
    examples:
      - files:
          compose.yaml: |
            services:
              search: {image: "elasticsearch:8.15.0", mem_limit: 1g, environment: {ES_JAVA_OPTS: -Xms1g -Xmx1g}}
        finds: [store-memory-exceeds-limit]

  # For these products, the files show only the storage and the number of instances.
  - id: other-store-image
    kind: container
    when: image_name in known_images && is_server
    let:
      known_images: >-
        {'mongo': ['mongodb', '/data/db'], 'mongodb': ['mongodb', '/bitnami/mongodb'],
         'cassandra': ['cassandra', '/var/lib/cassandra'], 'minio': ['minio', '/data'],
         'clickhouse': ['clickhouse', '/var/lib/clickhouse'], 'clickhouse-server': ['clickhouse', '/var/lib/clickhouse']}
      server: "'mongod|cassandra|minio|server|clickhouse-server|docker-entrypoint.sh'"
      product: known_images[image_name][0]
      data_paths: "[known_images[image_name][1], '/bitnami/' + product]"
      declared_volume: "image_name == 'mongo' ? '/data/db' : null"
      data_directory: "self.options.dbpath.or(self.options.config).or(self.options.f) == null ? declared_volume : null"
    store:
      product: = at(product, self.image)
      role: "= product == 'minio' ? 'blob' : null"
      replicas: = placed_nodes
      backups: "= product == 'mongodb' ? workload_backups : null"
      settings: = unknown
      deployment:
        "...": = container_deployment
        voters: "= product == 'mongodb' && self.options.replSet != null && instance_count > 2 ? instance_count : null"
    fixes: {"...": = container_fixes}
    sources: [{title: The mongo and cassandra images, url: "https://github.com/docker-library/docs"}]
    examples:
      - files:
          db.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: db}
            spec: {template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "mongo:7"}]}}}
        finds: [ephemeral-storage, single-instance-store]
      - files: {compose.yaml: "services: {db: {image: 'mongo:8', volumes: ['files:/data']}}"}
        finds: [anonymous-volume]
      - files: {compose.yaml: "services: {db: {image: 'mongo:8', volumes: ['files:/data/db']}}"}
        not: [anonymous-volume]
