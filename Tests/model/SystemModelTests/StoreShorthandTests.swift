import SystemModel
import Testing

/// A store's `replicas` can be a count, and its `replication` needs no `guarantees`.
struct StoreShorthandTests {
  private func spec(_ store: String, regions: String? = nil) -> String {
    description(
      with: (regions.map { "topology: {regions: {\($0)}}\n" } ?? "")
        + "stores: {db: {product: sql, \(store)}}")
  }

  private func places(_ store: String, regions: String?) throws -> [String] {
    let replicas = try #require(read(spec(store, regions: regions)).0?.stores["db"]).value.replicas
    return replicas.values.flatMap {
      Array(repeating: $0.place.value.description, count: $0.count?.value ?? 1)
    }
  }

  @Test(arguments: [
    ("replicas: 3", "eu: [a, b, c]", ["eu/a", "eu/b", "eu/c"]),
    ("replicas: 3", "eu: [a, b]", ["eu/a", "eu/a", "eu/b"]),
    ("replicas: 3", "eu: [a, b], us: [a]", ["eu/a", "us/a", "eu/b"]),
    ("replicas: 2", "eu: {}, phone: {kind: device}", ["eu", "eu"]),
    ("replicas: 2, per: region", "eu: [a, b], us: [a, b]", ["eu/a", "eu/b", "us/a", "us/b"]),
    ("replicas: 2", nil, ["main", "main"]),
  ])
  func `a count is spread over the regions and their zones`(
    store: String, regions: String?, expected: [String]
  ) throws {
    #expect(try places(store, regions: regions) == expected)
  }

  @Test(arguments: ["0", "-1", "1001"]) func `a count out of range is an error`(count: String) {
    #expect(problems(spec("replicas: \(count)")).contains { $0.contains("replicas") })
  }

  @Test func `replication joins the other guarantees`() throws {
    let text = spec("replication: quorum, guarantees: {quorum: {read: 1, write: 2}}")
    let guarantees = try #require(read(text).0?.stores["db"]?.value.guarantees).value
    #expect(guarantees.replication?.value.rawValue == "quorum")
    #expect(guarantees.quorum != nil)
  }

  @Test func `two different kinds of replication are an error`() {
    #expect(problems(spec("replication: raft, guarantees: {replication: raft}")) == [])
    #expect(
      problems(spec("replication: raft, guarantees: {replication: async}")).contains {
        $0.hasSuffix("`replication` is specified twice")
      })
  }
}
