import Analysis
import Benchmarks
import Budgets
import SystemGraph
import SystemModel
import TextFormatting

/// Derives a run's request rate and key distribution from the spec.
extension RunBuilder {
  /// The label that reports show for the write rate before a fault.
  static let load = "writes per second before the leader fails"

  /// Returns an operation's stated rate, or else the rate derived from its callers and events. No
  /// rate is derived for a scheduled job, because its requests are not spread over its period.
  func rate(of name: String) -> Double? {
    guard let operation = graph.operation(name) else { return nil }
    if let stated = operation.value.rate { return stated.value.perSecond }
    return operation.period == nil ? rates[name].flatMap { $0.runs > 0 ? $0.runs : nil } : nil
  }

  /// The total write rate of a store; `nil` if no writer's rate is known.
  func writeRate(of store: StoreInputs) -> Double? {
    let derived = (graph.store(store.name)?.writers ?? []).filter { $0.value.rate == nil }
      .compactMap { rate(of: $0.name) }
    return derived.isEmpty ? store.writesPerSecond : derived.reduce(store.writesPerSecond ?? 0, +)
  }

  /// Sets the run's key count and hot-key share from the most contended item that an operation
  /// writes, if the spec states them.
  func setKeys(of operation: String?, in store: String? = nil, _ built: inout BuiltRun) {
    let items = (operation.flatMap(graph.operation)?.writes ?? []).filter { item in
      store == nil || item.stores.contains { $0.name == store }
    }
    guard !items.isEmpty,
      let item = items.max(by: { $0.hottestShare?.low ?? 0 < $1.hottestShare?.low ?? 0 }),
      item.hottestShare != nil
    else { return }
    built.run.load.keys = item.value.items?.value ?? 1_000_000
    built.run.load.hottestShare = item.value.hottestKey?.value.fraction ?? 0
    built.hasStatedKeys = true
  }

  /// The fraction of time that a lock holder is busy; `nil` unless the spec gives the rate and the
  /// duration of its work.
  func busyShare(of lock: String) -> Double? {
    let shares = graph.operations.map(\.value).filter { $0.holds?.value == lock }.compactMap {
      operation -> Double? in
      let rate =
        operation.rate?.value.perSecond ?? operation.every.map { 1 / max(1e-3, $0.value.inSeconds) }
      return rate.flatMap { rate in operation.duration?.value.longest.map { rate * $0.inSeconds } }
    }
    return shares.isEmpty ? nil : min(1, shares.reduce(0, +))
  }
}

extension BuiltRun {
  /// Operations per second from all sites.
  var rate: Double { statedRate.flatMap { $0 > 0 ? $0 : nil } ?? 50 }

  /// Applies the spec's rate before the first fault, for long enough that the backlog of
  /// unreplicated writes reaches its steady state.
  mutating func setLoadBeforeFault() {
    if Parameter.lag.applies(to: run.kind) {
      let lag = run.kind == .asynchronous ? run.settings.lag : run.settings.replicationInterval
      run.load.lead = max(run.load.lead, min(5 * lag, 300_000_000_000))
      run.load.warmUp = max(run.load.warmUp, run.load.lead - Self.faultsBegin)
    }
    let most = run.kind.family == .replication && !run.kind.isByzantine ? 2_500.0 : 250
    let simulated = min(rate, most / (Double(run.load.lead) / 1e9))
    run.load.perSecondBeforeFault = simulated / Double(max(1, run.deployment.clients.count))
    let whole = simulated < rate ? " of \(ValueText.grouped(Int64(min(rate, 1e15))))" : ""
    parameters.append(
      ParameterInUse(
        name: RunBuilder.load, value: ValueText.decimal(simulated.rounded(.up)) + whole,
        field: "operations[].rate", assumption: statedRate == nil ? "default rate" : nil))
  }
}
