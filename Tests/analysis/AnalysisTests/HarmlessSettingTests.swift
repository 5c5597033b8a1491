import Testing

@testable import Knowledge

/// Calling a setting harmless is a claim about the product.
struct HarmlessSettingTests {
  /// The products whose lists have not been checked against their documentation. Add none.
  private static let unchecked: Set<String> = [
    "aurora", "azure-mysql", "azure-postgresql", "azure-sql", "bullmq", "celery", "citus",
    "cloud-sql", "cloud-tasks", "cloudnativepg", "cockroachdb", "cometbft", "consul", "documentdb",
    "elasticsearch", "etcd", "galera", "mariadb", "opensearch", "qdrant", "rabbitmq", "rds",
    "rds-postgresql-cluster", "rds-sqlserver", "s3", "sidekiq", "spanner", "sqlite", "sqs",
    "vitess", "zookeeper",
  ]

  @Test func `a product that lists harmless settings cites their source`() {
    func entries(_ product: Product) -> Int { product.tuning.count + product.parts.harmless.count }
    let unsourced = ProjectKnowledge.base.products.filter {
      entries($0) > $0.base.map(entries) ?? 0 && $0.harmlessSources.isEmpty
    }
    #expect(Set(unsourced.map(\.id)).subtracting(Self.unchecked) == [])
  }

  @Test(arguments: [
    ("postgresql", "commit_delay", "1000", "1001"),
    ("postgresql", "wal_writer_delay", "200ms", "10s"),
    ("postgresql", "checkpoint_timeout", "5min", "1d"),
    ("postgresql", "wal_receiver_status_interval", "10", "0"),
    ("postgresql", "max_standby_archive_delay", "30s", "-1"),
    ("postgresql", "data_directory", "/tmpdata/pg", "/dev/shm/pg"),
    ("patroni", "consul.consistency", "default", "stale"),
    ("patroni", "commit_delay", "0", "100000"),
    ("rds", "binlog_group_commit_sync_delay", "0", "1000000"),
    ("mysql", "replica_net_timeout", "60", "60min"),
    ("redis", "cluster-migration-barrier", "1", "0"),
    ("postgresql", "max_worker_processes", "64", "2"),
    ("valkey", "repl-diskless-load", "disabled", "swapdb"),
    ("valkey", "dir", "./", "/tmp"),
    ("kafka", "fetch.max.wait.ms", "500", "nan"),
    ("cassandra", "speculative_retry", "99p", "NONE"),
    ("scylladb", "data_file_directories", "/a, /b", "/a, /tmp/b"),
    ("mongodb", "priority", "0.5", "0"),
    ("dynamodb", "RecoveryPeriodInDays", "35", "1"),
  ])
  func `a setting that can weaken a guarantee is harmless only at some values`(
    id: String, name: String, harmless: String, other: String
  ) throws {
    let product = try #require(ProjectKnowledge.base.product(id: id))
    #expect(product.isHarmless(name, at: harmless))
    #expect(!product.isHarmless(name, at: other))
  }
}
