import Analysis
import DSDesignKit
import Diagnostics
import SystemGraph
import Testing

struct RegionFailoverTests {
  @Test(
    arguments: ["[eu/a, us/a]", "[eu/a, eu/b, us/a]"],
    [("cross_region: true", true), ("cross_region: false", false), ("region_mode: never", false)])
  func `a store survives the loss of its region only if it may fail over to another`(
    replicas: String, policy: (keys: String, crosses: Bool)
  ) throws {
    let text = """
      dsdesign: 1
      system: Shop
      topology: {regions: {eu: {zones: [a, b]}, us: {zones: [a]}}}
      stores: {db: {product: postgresql, replicas: \(replicas), failover: {mode: automatic, \(policy.keys)}}}
      data: {orders: {store: db}}
      operations: {order: {writes: [orders], requirements: {survive: region}}}
      """
    let analysis = try Session().analyze([SourceFile(name: "system.yaml", text: text)]).analysis
    #expect(
      (analysis.requirements.stated[0].results[0].checked.status == .notMet) != policy.crosses)
  }
}
