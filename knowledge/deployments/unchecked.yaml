# The files and resources that may hold a store but that a scan cannot check. They make the verdict incomplete. The first
# entry that matches gives the reason. docs/reference/scan.md describes the format.

let:
  store_words: >-
    'postgres|pgsql|mysql|mariadb|percona|xtradb|mssql|sqlserver|oracle|mongo|redis|valkey|keydb|dragonfly|memcache|kafka|redpanda|'
    + 'rabbit|activemq|artemis|pulsar|nats|emqx|mosquitto|zookeeper|etcd|consul|elasticsearch|opensearch|solr|meilisearch|typesense|'
    + 'cassandra|scylla|cockroach|yugabyte|tidb|tikv|vitess|clickhouse|couchdb|couchbase|influx|questdb|timescale|neo4j|arangodb|'
    + 'qdrant|weaviate|milvus|minio|seaweed|ceph|spilo|patroni|hazelcast|foundationdb|surrealdb|ferretdb'
  # Text that suggests a store. Unchecked items whose path or name matches are listed first.
  store_pattern: >-
    '(^|[^a-z#])(' + store_words + '|database|dynamo|aurora|cosmos|elasticache|(db|rds|sql|sqs|queues?)($|[^a-z]))'
  # The attributes by which a database or a table refers to the resource that contains it.
  parent_keys: >-
    ['instance', 'server_id', 'server_name', 'managed_instance_id', 'account_name', 'cassandra_keyspace_id', 'cluster', 'dataset_id']
  companion_words: "'operator|exporter|crds?$|(^|[-_/])(ui|admin|cli|client|proxy|backups?|dump|connect|console|commander|express|init)($|[-_/])|insight|bouncer'"

unchecked:
  - id: bicep
    files: [.bicep]
    reason: Bicep, which a scan cannot read; describe its stores in a spec
  - id: azure-resource-manager
    files: [.json]
    contains: [/deploymentTemplate.json, /subscriptionDeploymentTemplate.json]
    reason: an Azure Resource Manager template, which a scan cannot read; describe its stores in a spec
  - id: cdk
    files: [/cdk.json]
    reason: a CDK program; run 'cdk synth' and scan 'cdk.out'
  - id: cdk-dependency
    files: [/package.json, /requirements.txt, /pyproject.toml, /Pipfile, /pom.xml, /build.gradle, /build.gradle.kts, /go.mod, .csproj]
    contains: [aws-cdk-lib, "@aws-cdk/core", aws-cdk.core, software.amazon.awscdk, aws-cdk-go, Amazon.CDK]
    reason: a CDK program; run 'cdk synth' and scan 'cdk.out'
  - id: cdk-for-terraform
    files: [/cdktf.json, /cdk8s.yaml]
    reason: a program that generates deployment files; run its 'synth' command and scan the output
  - id: pulumi
    files: [/Pulumi.yaml, /Pulumi.yml, /sst.config.ts]
    reason: a Pulumi program, which a scan cannot read; describe its stores in a spec
  - id: jsonnet
    files: [.jsonnet, /cue.mod/module.cue]
    reason: Jsonnet or CUE; evaluate it and pipe the output to 'dsdesign scan -'
  - id: nomad
    files: [.nomad, .nomad.hcl]
    reason: a Nomad job, which a scan cannot read; describe its stores in a spec
  - id: hosting-platform
    files: [/fly.toml, /render.yaml, /heroku.yml, /.platform/services.yaml, /.upsun/config.yaml, /.do/app.yaml, /wrangler.toml]
    reason: the configuration of a hosting platform, which a scan cannot read; describe its stores in a spec
  - id: template
    files: [.erb, .j2, .jinja, .jinja2, .tpl, .tftpl, .gotmpl, .mustache, .ejs, .yaml.in, .yml.in]
    contains: ["apiVersion:", "\nservices:", "releases:"]
    reason: a template; render it and pipe the output to 'dsdesign scan -'
  - id: ansible
    files: [.yaml, .yml]
    contains: ["\n- hosts:", "\n  hosts: all", "\n  roles:\n    - role:", "\n  become: ", "\n  gather_facts:", "- import_playbook:"]
    reason: an Ansible playbook, which a scan cannot read; describe its stores in a spec
  - id: ansible-project
    files: [/ansible.cfg, /playbook.yaml, /playbook.yml]
    reason: an Ansible playbook, which a scan cannot read; describe its stores in a spec
  - id: chart-values
    files: [.yaml, .yml]
    when: >-
      self.path.contains('values') && self.path.matches('(^|[-_./])values([-_.][^/]*|/[^/]*)$')
      && !self.in_chart && !self.path.contains('.github/')
      && self.text.lower().matches('(?m)^[^#\\n]*' + store_pattern)
    reason: Helm values that mention a store but belong to no scanned release; pipe the output of 'helm template' to 'dsdesign scan -'
  - id: application-settings
    files: [settings.py, /celeryconfig.py, /celery.py, /sidekiq.yml, /application.yaml, /application.yml, /application.properties]
    contains: [CELERY_, broker_url, ":queues:", datasource, kafka]
    incomplete: false
    reason: application settings, such as acknowledgments and pools; describe the operations in a spec

  - id: unknown-chart
    kind: ^chart$
    when: >-
      !known(self.chart) || !self.chart.matches('operator|crds?$|exporter|controller|ingress|csi|autoscaler|'
      + '^(common|base|cert-manager.*|trust-manager|external-dns|external-secrets|sealed-secrets|metrics-server|traefik|cilium|calico|coredns|'
      + 'metallb|kube-vip|istio.*|gateway.*|envoy.*|linkerd.*|karpenter|keda|kyverno.*|gatekeeper|reloader|reflector|descheduler|kured|flux2?|'
      + 'argo-(cd|rollouts)|velero|volsync|k8up|cloudnative-pg|plugin-barman-cloud|oauth2-proxy|fluent-?(bit|d)|promtail|alloy|vector|datadog|'
      + 'opentelemetry.*|kube-state-metrics|node-.*|.*-device-plugin|kubernetes-dashboard|nginx|cloudflared)$')
    reason: a Helm chart whose values a scan cannot interpret; pipe the output of 'helm template' to 'dsdesign scan -'
  - id: unknown-image
    kind: ^container$
    when: "!known(self.image) && !self.custom_image && is_long_running && self.is_main != false"
    reason: an image that is not known, or whose variables are nested more than 8 deep; pass --var or --var-file
  - id: stateful-image
    kind: ^container$
    when: >-
      is_long_running && self.is_main != false && !image_name.matches(store_images) && !image_name.matches(companion_words)
      && (self.image.matches(store_words) || self.mounts.exists(m, m.storage == 'persistent'
      && (self.controller == 'StatefulSet' || m.path.matches('^/(var/lib|bitnami)/(' + store_words + ')'))))
    reason: a stateful workload whose image has no mapping; add a mapping, or describe the store in a spec
  - id: nested-stack
    kind: ^AWS::(CloudFormation::Stack|Serverless::Application)$
    reason: a stack whose template is not in the scanned files, or is nested more than 16 deep; scan its template
  - id: remote-module
    kind: "^module:"
    when: >-
      kind(self).matches(store_pattern + '|storage|bucket')
      || !kind(self).matches('(^|[-_/:])(vpc|vnet|network|subnets?|security-group|iam|acm|route53|dns|alb|elb|lb|cloudfront|cdn|waf|kms|ecr|eks|gke|aks|'
      + 'kubernetes-engine|label|naming|regions|tags|project-factory|service-accounts?|cloud-nat|cloud-router|cloudwatch|notify-slack|key-pair|allow-?list)($|[.]git$|[-_/])')
    reason: a module whose source is not in the scanned files, or is nested more than 16 deep; scan the output of 'terraform show -json'
  - id: cloud-resource
    kind:
      - ^aws_(neptune_cluster|redshift_cluster|redshiftserverless_workgroup|docdbelastic_cluster|dsql_cluster|efs_file_system|keyspaces_table|timestream.*_(table|instance)|msk_serverless_cluster|opensearchserverless_collection|dax_cluster|lightsail_database|cloudwatch_event_bus)$
      - ^AWS::(Neptune::DBCluster|Redshift::Cluster|EFS::FileSystem|Cassandra::Table|Timestream::Table|MSK::ServerlessCluster|OpenSearchServerless::Collection|DAX::Cluster|DSQL::Cluster|Events::EventBus|ElastiCache::ServerlessCache)$
      - ^google_(alloydb_cluster|bigtable_instance|spanner_database|firestore_database|pubsub_topic|redis_cluster|memorystore_instance|memcache_instance|filestore_instance|storage_bucket|cloud_tasks_queue|managed_kafka_cluster)$
      - ^azurerm_((postgresql|mysql|mariadb)(_flexible)?_server|mssql_(database|managed_instance)|sql_database|cosmosdb_(account|postgresql_cluster)|mongo_cluster|redis_(cache|enterprise_cluster)|managed_redis|servicebus_(queue|topic)|eventhub|eventgrid_topic|storage_account|search_service|kusto_cluster)$
      - ^(digitalocean_database_cluster|linode_database_.*|scaleway_(rdb_instance|redis_cluster)|ovh_cloud_project_database|exoscale_(dbaas|database)|vultr_database|heroku_addon|neon_project|planetscale_database|supabase_project|cockroach_cluster|ec_deployment|cloudamqp_instance|confluent_kafka_cluster|rediscloud_subscription|clickhouse_service|cloudfoundry_service_instance|ibm_database|kubectl_manifest|kubernetes_(manifest|stateful_set(_v1)?))$
      - ^(aiven_(pg|mysql|kafka|redis|valkey|opensearch|clickhouse)|mongodbatlas_(advanced_)?cluster|cloudflare_(d1_database|r2_bucket|queue)|upstash_redis_database|alicloud_(db|kvstore)_instance|oci_(mysql_mysql_db_system|psql_db_system|database_autonomous_database)|yandex_mdb_.*_cluster|openstack_db_instance_v1)$
      - ^aws_(fsx_.*_file_system|glacier_vault|s3tables_table|s3vectors_index|neptunegraph_graph|prometheus_workspace|cloudsearch_domain|kendra_index|timestreaminfluxdb_db_cluster|rds_shard_group)$
      - ^AWS::(RedshiftServerless::Workgroup|DocDBElastic::Cluster|NeptuneGraph::Graph|APS::Workspace|Kendra::Index|Timestream::InfluxDB(Instance|Cluster))$
      - ^google_((lustre|parallelstore)_instance|netapp_volume|healthcare_(fhir|dicom|hl7_v2)_store|vertex_ai_(index|featurestore|feature_online_store)|eventarc_message_bus)$
      - ^azurerm_(storage_(container|share|data_lake_gen2_filesystem)|netapp_volume|synapse_sql_pool|eventgrid_(domain|namespace)|mssql_virtual_machine|iothub)$
    reason: &unmapped a resource type that has no mapping; add a mapping, or describe the store in a spec
  # Any provider's types whose last word is a kind of store, except those that hold no data or are part of a scanned server.
  - id: data-resource
    kind:
      - ^[a-z0-9]+_([a-z0-9_]+_)?(queue|topic|stream|bucket|database|db|table|keyspace|dataset|cache|file_?system|ledger|kv_namespace)$
      - ^[a-z0-9]+_([a-z0-9_]+_)?(cluster|instance|server|service|container|collection|graph)$
      - ^AWS::[A-Za-z0-9]+::[A-Za-z]*(Queue|Topic|Stream|Bucket|Database|Table|Keyspace|Cache|FileSystem|Ledger)$
      - (\.services\.k8s\.aws|\.upbound\.io|\.crossplane\.io|\.cnrm\.cloud\.google\.com|\.azure\.com|objectbucket\.io)/[A-Za-z]*(Queue|Topic|Stream|Bucket|BucketClaim|Table|Dataset|FileSystem|StorageAccount|ReplicationGroup|CacheCluster|DatabaseAccount|FlexibleServer|SpannerInstance)$
    when: >-
      (!kind(self).matches('_(cluster|instance|server|service|container|collection|graph)$')
      || kind(self).matches('(^|_)(' + store_words + '|cosmosdb|database|dbaas|rdb|rds)'))
      && !kind(self).lower().matches('rout(e|ing)_?table|(log|metric|change|activity)_?stream|job_?queue|glue|athena|catalog|connect|convert|'
      + 'gateway|(backend|export)_bucket|global_(cluster|table)|cluster_instance|(system|notification)_topic|_(linked|endpoint|migration|reserved|backup)_|'
      + 'source_representation|^(postgresql|mysql|mssql)_database$|^azurerm_(ms)?sql_server$|^consul_|^google_datastream_|tiered_cache|'
      + '^azurerm_(api_management|log_analytics|data_factory|data_share|stream_analytics)_')
      && !parent_keys.exists(k, known(self[k]) && isResource(self[k]))
      && (known(self.name) || !kind(self).endsWith('_database')
      || ['', '_server', '_database_instance'].all(s, size(resources(kind(self).replace('_database', s))) == 0))
    reason: *unmapped
  - id: disk
    kind: ^(aws_ebs_volume|AWS::EC2::Volume|google_compute_(region_)?disk|azurerm_managed_disk|(digitalocean|hcloud|linode)_volume|openstack_blockstorage_volume_v3)$
    incomplete: false
    reason: a disk whose contents a scan cannot see; if it holds a store, describe the store in a spec
  - id: custom-resource
    kind: \.[a-z]+/
    when: >-
      kind(self).lower().matches(store_words + '|stackgres|kubedb|kubeblocks|pingcap|planetscale|min\\.io|(sql|rds|db)[^/]*/[a-z]*(instance|cluster|server)$')
      && !kind(self).matches('(User|Role|Topic|Database|Backup|Restore|Schedule|Config|Configuration|Policy|Pool|Pooler|Binding|Exchange|Vhost|Permission|Grant|'
      + 'Connect|Connector|Connection|Bridge|MirrorMaker2?|Rebalance|Catalog|Group|Sentinel|Schema|Secret|Template|Job|Publication|Subscription|Shovel|Federation|Kibana|Profile|Class)s?$')
      || kind(self) == 'nais.io/Application' && self.spec.gcp.sqlInstances != null
    reason: a custom resource that has no mapping; add a mapping, or describe the store in a spec
