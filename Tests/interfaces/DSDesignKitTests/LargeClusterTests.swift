import DSDesignKit
import Testing

@Suite struct LargeClusterTests {
  @Test func `the order of the replicas does not change the latency of a large cluster`() throws {
    func p99(_ regions: [String]) throws -> Double {
      let replicas = regions.flatMap { Array(repeating: $0, count: 6) }
      let text = """
        dsdesign: 1
        system: Notes
        topology:
          regions: {us: {}, ca: {}, au: {}}
          links:
            - {between: [us, ca], rtt: 10ms}
            - {between: [us, au], rtt: 200ms}
            - {between: [ca, au], rtt: 200ms}
        stores: {db: {product: cometbft, replicas: [\(replicas.joined(separator: ", "))]}}
        data: {note: {store: db}}
        operations: {save: {from: [us], writes: [note]}}
        """
      let analysis = try Session().analyze([SourceFile(name: "system.yaml", text: text)]).analysis
      return try #require(analysis.numbers.operations[0].latency).milliseconds(atQuantile: 0.99)
    }
    #expect(try abs(p99(["us", "ca", "au"]) / p99(["au", "us", "ca"]) - 1) < 0.02)
  }
}
