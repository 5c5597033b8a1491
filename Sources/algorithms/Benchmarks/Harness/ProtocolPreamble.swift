import ReferenceAlgorithms

extension ProtocolBenchmarks.Plan {
  /// The introductory text, which describes the setup of the results.
  package func preamble(for kinds: [ProtocolKind]) -> [String] {
    let families = Set(kinds.map(\.family))
    let origin =
      "Simulated on \(siteDescription). The results do not depend on this machine and are "
      + "reproducible with seed \(seed)."
    let scope = "Each protocol runs at its smallest size. Name it, or add --full, for more sizes."
    return [origin] + (runsEverySize ? [] : [scope])
      + (families == [.detection] ? [detectorSettings] : clientSettings)
      + describedSettings(of: kinds)
  }

  /// One sentence for each store in the spec, naming the protocols that use the store's parameters.
  private func describedSettings(of ran: [ProtocolKind]) -> [String] {
    var stores: [String] = []
    for kind in ran {
      guard let store = described[kind]?.store, !stores.contains(store) else { continue }
      stores.append(store)
    }
    return stores.compactMap { store in
      let kinds = ran.filter { described[$0]?.store == store }
      guard let first = kinds.first, let own = described[first] else { return nil }
      let nodes = own.deployment.nodes.map { own.deployment.places[$0].name }
      let names = kinds.map(\.rawValue).joined(separator: ", ")
      let verb = kinds.count == 1 ? "uses" : "use"
      return "\(names) instead \(verb) the sites, clients and settings of store '\(store)'. "
        + "For \(first.rawValue): nodes in \(nodes.joined(separator: ", ")); "
        + "\(own.words.joined(separator: ", ")) (medians)."
    }
  }

  private var detectorSettings: String {
    "Heartbeats or probes are sent every \(time(settings.interval)). In each of "
      + "\(losses) runs, one member crashes for \(time(ProtocolBenchmarks.outageDuration)). "
      + "Messages and bytes are per member per second, with no failures."
  }

  private var clientSettings: [String] {
    let cpu = processing
    return [
      "Heartbeat interval: \(time(settings.heartbeat)). Election timeout: "
        + "\(time(settings.electionTimeout.lowerBound)) to "
        + "\(time(settings.electionTimeout.upperBound)). Primary failover timeout: "
        + "\(time(settings.failoverTimeout)). Lease duration: \(time(settings.term)). "
        + "Failure detector interval: \(time(settings.interval)). Messages, bytes "
        + "(excluding payload) and flushes are the additional cost of one operation. Latencies "
        + "are for writes or whole operations, without faults.",
      "Leader crash: in each of \(losses) runs, the leader crashes for "
        + "\(time(ProtocolBenchmarks.outageDuration)) after half a second of 100 writes per second "
        + "from each site. A lock holder pauses instead, while it is busy 60% of the time. "
        + "The gap is the longest time in which no client gets a response. "
        + "Network partition: one zone or region is isolated for "
        + "\(time(ProtocolBenchmarks.partitionLength)) while clients at every site keep "
        + "sending requests, half of them reads.",
      "Saturation: the maximum operations per second, found by adding closed-loop clients until "
        + "throughput stops rising. A > means that the search ended earlier, at "
        + "\(BenchmarkNumber.grouped(Int(ProtocolBenchmarks.throughputCap))) per second or at the "
        + "largest number of clients tried. A node spends "
        + "\(time(cpu.perInput)) on each message received and \(time(cpu.perSend)) on "
        + "each message sent. No protocol batches commands.",
    ]
  }

  private func time(_ span: Nanoseconds) -> String { ProtocolReport.time(span) }
}
