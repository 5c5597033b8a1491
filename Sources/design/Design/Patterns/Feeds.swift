import TextFormatting
import SystemGraph
import SystemModel
import YAMLDocument

/// Delivers one event to many readers.
enum Feeds {
  /// The messages per second that one gateway pushes, and the connections that it holds.
  private static let gatewayLimits = (pushes: 200_000.0, connections: 50_000.0)
  /// The spare capacity factor of a gateway tier, which covers the loss of one zone in three, and
  /// the bounds on its instance count. The minimum is one instance per zone.
  private static let gateways = (headroom: 1.5, least: 3, most: 900)
  /// The bounds, in seconds, on how long a gateway batches messages into one frame. Timers are too
  /// imprecise for a shorter wait, and users notice a longer one.
  private static let frameWait = (shortest: 0.001, longest: 0.1)

  /// Sizes a feed's fan-out: the rows written per event, or the lists merged per read.
  static let fanOut: Rewrite = { name, sketch, workload in
    guard let operation = workload.graph.operation(name), let count = operation.value.fanOut?.value
    else { return nil }
    let feeds = operation.writes.filter { $0.isOf(.feed) }
    for feed in feeds { sketch.fill("writes", feed.name, of: name, ["rows": .number(count)]) }
    let rate = workload.rate(of: operation)
    return [
      "feeds": codes(feeds.map(\.name)), "count": countText(Double(count)), "rate": rateText(rate),
      "rows": rateText(rate * Double(count)),
      "celebrity": countText(Double(max(10_000, 100 * count))),
    ]
  }

  static let gateway: Rewrite = { name, sketch, workload in
    guard let operation = workload.graph.operation(name),
      let clients = operation.value.pushes.map({ Double($0.value) })
    else { return nil }
    let rate = workload.rate(of: operation) * workload.growth
    // Messages that arrive within a fifth of the latency target share one frame.
    let wait = min(frameWait.longest, (operation.latencyTarget ?? 0.5) / 5)
    let fillsFrames = wait >= frameWait.shortest && rate * wait >= 2
    let isBatched =
      operation.value.batch == nil && fillsFrames && rate * clients > gatewayLimits.pushes
    if isBatched {
      sketch.operations[name]["batch"] = ["size": .number(whole(rate * wait)), "wait": .time(wait)]
    }
    let frames = isBatched ? 1 / wait : rate / Double(operation.value.batch?.value.size?.value ?? 1)
    let needed = max(frames * clients / gatewayLimits.pushes, clients / gatewayLimits.connections)
    let instances = min(gateways.most, max(gateways.least, whole(gateways.headroom * needed)))
    let isTight = operation.service == nil && wait >= frameWait.shortest && wait < 0.005
    if operation.service == nil {
      sketch.operations[name]["service"] = .text(
        sketch.addComponent(
          "gateway", to: "services",
          ["instances": .number(instances), "latency": isTight ? ["p99": .time(wait)] : nil]))
    }
    return [
      "clients": countText(clients), "frames": frames > 0 ? rateText(frames) : nil,
      "pushes": rateText(frames * clients),
      "each": rateText(gatewayLimits.pushes),
      "instances": operation.service == nil ? "\(instances)" : nil,
      "service": operation.service.map { code($0.name) },
      "wait": isBatched ? timeText(wait) : nil,
      "budget": isTight ? timeText(wait) : nil,
    ]
  }
}
