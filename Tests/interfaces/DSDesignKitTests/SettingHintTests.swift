import DSDesignKit
import Testing

@Suite struct SettingHintTests {
  private func diagnostics(store: String, operation: String = "") throws -> [Diagnostic] {
    let text = """
      dsdesign: 1
      system: {name: Depot}
      topology: {regions: {r: {zones: [a, b, c]}}}
      stores: {main: {replicas: [r/a, r/b, r/c], \(store)}}
      operations: {load: {\(operation)}}
      """
    return try Session().validate([SourceFile(name: "system.yaml", text: text)]).diagnostics
  }

  @Test(arguments: [
    ("kafka", "acks: 1"), ("kafka", "min_insync_replicas: 1"), ("kafka", "replication_factor: 3"),
    ("postgresql:16", "synchronous_standby_names: 'ANY 1 (a, b)'"), ("redis", "appendonly: yes"),
    ("mongodb", "w: majority"), ("mysql", "sync_binlog: 0"),
  ])
  func `a setting on its store is read as that setting`(product: String, entry: String) throws {
    let found = try diagnostics(store: "product: '\(product)', \(entry)")
    #expect(found.map(\.severity) == [.warning])
    let snippet = try #require(found.first?.message.firstMatch(of: /as `settings\.(.*)`/)?.1)
    let standard = "product: '\(product)', settings: {\(snippet)}"
    #expect(try diagnostics(store: standard).map(\.message) == [])
  }

  @Test func `a setting on an operation is read, but not another product's setting`() throws {
    let reading = try diagnostics(store: "product: kafka", operation: "acks: 1").first?.message
    #expect(reading?.contains("`settings.acks: 1`") == true)
    #expect(
      try diagnostics(store: "product: redis, acks: 1").first?.help?.contains("settings") == false)
  }

  @Test(arguments: [
    ("synchronous_standby_names: 'ANY 1 (a, b)'", "replication: async", true),
    ("synchronous_standby_names: 'ANY 1 (a, b)'", "replication: sync", false),
    ("synchronous_standby_names: ''", "replication: sync", true),
    ("fsync: off", "flush: each-write", true), ("max_connections: 50", "replication: sync", false),
    ("default_transaction_isolation: serializable", "isolation: read-committed", true),
    ("default_transaction_isolation: serializable", "isolation: serializable", false),
  ])
  func `guarantees get a warning only if a stated setting contradicts them`(
    setting: String, guarantee: String, warns: Bool
  ) throws {
    let found = try diagnostics(
      store: "product: postgresql, settings: {\(setting)}, guarantees: {\(guarantee)}")
    #expect(found.map(\.label) == (warns ? ["overrides the settings"] : []), "\(found.map(\.help))")
  }
}
