/// Generates the requirements of a new system from a seed: data and operations, but no stores.
package struct RequirementsGenerator {
  private var pick: Picker

  package static func spec(seed: Int) -> String {
    var generator = RequirementsGenerator(pick: Picker(seed: seed))
    return generator.spec()
  }

  private mutating func spec() -> String {
    let cloud = pick("aws", "")
    let all = [("east", "us-east-1"), ("ohio", "us-east-2"), ("west", "eu-west-1")]
    let regions = all.prefix(Int(pick("1", "1", "2", "3"))!)
    let topology = regions.map { name, code in
      "\(name): {zones: [a, b, c]\(cloud.isEmpty ? "" : ", provider: \"aws:\(code)\"")}"
    }
    let origins = "from: [\(regions.map(\.0).joined(separator: ", "))]"
    let event = pick("", ", publishes: {Spent: {}}")
    return """
      dsdesign: 1
      system: {name: Generated, stage: greenfield, scale: {data_size: \(pick("5GB", "2TB", "40TB"))}}
      priorities: [\(pick("correctness, availability", "latency, availability", "simplicity, correctness"))]
      team: {engineers: \(pick("2", "10", "40"))}
      requirements: {survive: \(regions.count > 1 ? pick("zone", "region") : "zone")\(pick("", ", data_loss: none"))}
      topology: {regions: {\(topology.joined(separator: ", "))}}
      services:
        gateway: {external: true, idempotency_keys: \(pick("true", "false"))}
      data:
        funds: {class: \(pick("money", "inventory", "order", "counter"))\(pick("", ", invariants: [non-negative]", ", invariants: [unique]"))}
        notes: {class: \(pick("content", "cart", "telemetry", "session", "messages"))}
      operations:
        spend:
          {reads: [funds], writes: [funds], \(origins), rate: \(pick("5/s", "800/s", "30k/s"))\(pick("", ", calls: [gateway]"))\(event),
           requirements: {\(pick("", "latency: {p99: 30ms}", "on_partition: continue"))}}
        annotate: {writes: [notes], \(event.isEmpty ? "\(origins), rate: \(pick("20/s", "50k/s"))" : "consumes: {Spent: {}}")}
        overview: {reads: [funds, notes], \(origins), rate: \(pick("50/s", "90k/s")), requirements: {\(pick("", "staleness: 30s"))}}

      """
  }
}
