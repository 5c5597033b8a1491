# Redis operators, and what they share with the Redis image.

shared:
  # A mapping defines `settings` and `keeps_data`. Without evidence of another use, Redis is a cache.
  queue_words: "'(?i)queue|broker|celery|sidekiq|resque|bull|job|task|(^|[_-])rq([_-]|$)'"
  redis_users: (clients + find('container', 'depends_on', hosts) + find('container', 'configured_hosts', hosts)).filter(c, known(c))
  redis_variables: flatten(redis_users.map(c, c.uses.filter(u, u.host in hosts).map(u, u.variable))).filter(v, known(v))
  runs_jobs: >-
    redis_users.exists(c, c.command_line.matches('(?i)sidekiq|celery|resque|rqworker|rq worker|dramatiq|horizon|queue:work')
    || c.controller != 'CronJob' && name(c).split(' ')[0].matches('(?i)sidekiq|celery|worker'))
  redis_role: >-
    name(self).split(' ')[0].matches(queue_words) || redis_variables.exists(v, v.matches(queue_words)) ? 'broker'
    : name(self).split(' ')[0].matches('(?i)cache') || size(redis_variables) > 0 && redis_variables.all(v, v.matches('(?i)cache')) ? 'cache'
    : runs_jobs ? 'broker'
    : known(keeps_data) && keeps_data && !(known(settings['maxmemory-policy']) && settings['maxmemory-policy'].startsWith('allkeys')) ? 'source-of-truth'
    : 'cache'
  max_memory: settings.maxmemory.bytes('decimal')
  # Nothing is evicted without a memory limit.
  redis_settings: "merge(settings, {'messaging': 'streams'}, max_memory.or(0) == 0 ? {'maxmemory-policy': 'noeviction'} : null)"
  redis_memory: "{'memory': max_memory > 0 ? max_memory.inBytes() : null, 'bounds_memory': max_memory > 0}"
  redis_fixes: >-
    {'unflushed-writes': at('Set `appendonly yes`. On a running server, use `CONFIG SET` first, so that it keeps its data.', settings.appendonly),
     'evicting-data-store': at('Set `maxmemory-policy noeviction`, and move cached data to a separate instance.', settings['maxmemory-policy']),
     'store-memory-exceeds-limit': 'Lower `maxmemory` to at most 75% of the memory limit, or raise the limit.',
     'unbounded-memory': 'Set `maxmemory` to at most 75% of the memory limit. For a cache, also set `maxmemory-policy allkeys-lru`.',
     'unbounded-host-memory': 'Set `maxmemory`. For a cache, also set `maxmemory-policy allkeys-lru`.',
     'asynchronous-failover': 'Redis cannot prevent this. Set `min-replicas-to-write 1` to limit the loss, and keep data that must not be lost in a database.'}

mappings:
  - id: spotahome-redis
    kind: databases.spotahome.com/RedisFailover
    let:
      hosts: "['rfs-', 'rfr-', 'rfrm-'].map(p, p + self.metadata.name)"
      pod: self.spec.redis
      count: pod.replicas.or(3)
      default_spread: "pod.affinity == null ? 'preferred' : 'none'"
      settings: merge(pod.customConfig.map(line, config(line)))
      keeps_data: pod.storage.persistentVolumeClaim != null
    store:
      product: redis
      role: = redis_role
      replicas: = placed_nodes
      failover: automatic
      settings: = redis_settings
      deployment:
        "...": = redis_memory
        platform: cluster
        storage: "= keeps_data ? 'persistent' : 'ephemeral'"
        memory_limit: = pod.resources.limits.memory.bytes('decimal').inBytes()
        spread: = spread
        voters: = self.spec.sentinel.replicas.or(3)
    fixes:
      "...": = redis_fixes
      ephemeral-storage: Add `spec.redis.storage.persistentVolumeClaim`.
      single-instance-store: "Set `spec.redis.replicas: 3`."
      two-voter-quorum: "Set `spec.sentinel.replicas: 3`."
      single-voter: "Set `spec.sentinel.replicas: 3`."
    sources: [{title: Spotahome Redis operator, url: "https://github.com/spotahome/redis-operator"}]
    examples:
      - files:
          redis.yaml: |
            apiVersion: databases.spotahome.com/v1
            kind: RedisFailover
            metadata: {name: jobs}
            spec: {sentinel: {replicas: 2}, redis: {customConfig: [maxmemory 2gb], resources: {limits: {memory: 1Gi}}}}
        finds: [two-voter-quorum, ephemeral-storage, store-memory-exceeds-limit, asynchronous-failover]

  - id: opstree-redis
    kind: [redis.redis.opstreelabs.in/Redis, redis.redis.opstreelabs.in/RedisReplication, redis.redis.opstreelabs.in/RedisCluster]
    let:
      hosts: "['', '-master', '-leader', '-headless'].map(s, self.metadata.name + s)"
      pod: self.spec.redisLeader.or(self.spec)
      is_sharded: kind(self).endsWith('Cluster')
      is_replicated: kind(self).endsWith('Replication')
      count: "is_sharded ? pod.replicas.or(self.spec.clusterSize) + followers : is_replicated ? self.spec.clusterSize : 1"
      has_one_pod_template: "!is_sharded"
      keeps_data: self.spec.storage.volumeClaimTemplate != null && self.spec.persistenceEnabled != false
      extra: pod.redisConfig.additionalRedisConfig
      extra_text: "extra == null ? null : find('ConfigMap', 'metadata.name', extra).first().data['redis-additional.conf'].or(unknown)"
      settings: >-
        merge({'appendonly': keeps_data ? 'yes' : 'no', 'cluster-enabled': is_sharded ? 'yes' : 'no'},
        self.spec.redisConfig.maxMemoryPercentOfLimit == null ? null : {'maxmemory': unknown},
        config(extra_text), merge(self.spec.redisConfig.dynamicConfig.map(line, config(line))))
      followers: self.spec.redisFollower.replicas.or(self.spec.clusterSize)
      sentinels: >-
        self.spec.sentinel.size.or(find('redis.redis.opstreelabs.in/RedisSentinel',
        'spec.redisSentinelConfig.redisReplicationName', self.metadata.name).first().spec.clusterSize)
    store:
      product: redis
      role: = redis_role
      replicas: = placed_nodes
      failover: "= is_sharded ? (followers > 0 ? 'automatic' : 'none') : !is_replicated ? null : sentinels == null ? unknown : 'automatic'"
      settings: = redis_settings
      deployment:
        "...": = redis_memory
        platform: cluster
        storage: "= self.spec.storage.volumeClaimTemplate != null ? 'persistent' : 'ephemeral'"
        memory_limit: = self.spec.kubernetesConfig.resources.limits.memory.bytes('decimal').inBytes()
        spread: = spread
        voters: = sentinels
    fixes:
      "...": = redis_fixes
      ephemeral-storage: Add `spec.storage.volumeClaimTemplate`.
      single-instance-store: Use a RedisReplication of three nodes with Sentinel.
    sources: [{title: OpsTree Redis operator, url: "https://github.com/OT-CONTAINER-KIT/redis-operator"}]
    examples:
      - files:
          redis.yaml: |
            apiVersion: redis.redis.opstreelabs.in/v1beta2
            kind: Redis
            metadata: {name: queue}
            spec: {kubernetesConfig: {resources: {limits: {memory: 1Gi}}}}
        finds: [ephemeral-storage, single-instance-store, unbounded-memory]
