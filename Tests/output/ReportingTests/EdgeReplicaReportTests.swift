import ReportBuilder
import Testing

struct EdgeReplicaReportTests {
  @Test(arguments: [true, false])
  func `a write at a site is lost with it, and waits for no quorum`(isLocal: Bool) throws {
    let text = try Sample.failures(
      Sample.report(
        """
        dsdesign: 1
        system: {name: Test}
        topology: {regions: {eu: {zones: [a, b, c]}, shop: {kind: site}}}
        services: {till: {runs_in: [shop]}, api: {runs_in: [eu/a, eu/b, eu/c], instances: 3}}
        stores:
          db: {product: sql, replicas: [eu/a, eu/b, eu/c], replication: raft}
          local: {product: postgresql, replicas: [shop]}
        data: {sales: {stores: [db, local], class: order, type: log, conflict: merge}}
        operations:
          sell: {service: \(isLocal ? "till" : "api"), from: [shop], writes: {sales: {update: append}}}
          list: {service: till, from: [shop], reads: [sales]}
        """))
    #expect(text.contains("that were not yet sent") == isLocal, "\(text)")
    #expect(text.contains("`sell` must not lose data") == !isLocal, "\(text)")
  }
}
