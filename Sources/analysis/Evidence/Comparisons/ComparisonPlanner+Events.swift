import Analysis
import Benchmarks
import Simulation
import SystemGraph
import SystemModel
import TextFormatting

extension ComparisonPlanner {
  /// Compares a dual write with an outbox, for an operation that uses or needs one of them.
  func publication(of name: String, isFix: Bool = false) -> PlannedComparison? {
    guard let operation = inputs.operation(name), operation.writes,
      !operation.writtenStores.contains(operation.publication?.store ?? ""),
      isFix || keeps(.publication, of: name),
      graph.description.blueprints.owner(of: name, in: "operations") == nil
    else { return nil }
    let pattern = operation.publication?.pattern
    let target = { RunTarget(.event(operation: name), $0) }
    guard isFix || pattern == .outbox || pattern == .dualWrite,
      let direct = ProtocolOption(builder, target(.dualWrite), isSpecified: pattern == .dualWrite),
      let outbox = ProtocolOption(builder, target(.outbox), isSpecified: pattern == .outbox)
    else { return nil }
    let options = [direct, outbox]
    let preference: Preference =
      isFix
      ? .fix
      : pattern == .outbox
        ? .kept(for: met([.atomicity, .exactlyOnce, .dataLoss], by: name))
        : .sufficient(for: met([.atomicity], by: name))
    // A crash interrupts only the requests of one instance.
    let rate = direct.built.statedRate.map { $0 / Double(max(1, operation.instances)) }
    return planned(name, options, preference, figures: [.rate: rate]) {
      $0.publisherCrash(options.map(\.built), remark: direct.placementNote)
    }
  }
}
