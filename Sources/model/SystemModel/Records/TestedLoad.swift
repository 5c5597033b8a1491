/// The load that a store sustained in a test or in production.
package struct TestedLoad: Record {
  package var writes: Stated<Rate>?
  package var reads: Stated<Rate>?
  package var size: Stated<ByteCount>?

  package init() {}

  package static let schema = RecordSchema<TestedLoad>("a tested load", name: "tested-load") {
    Field(
      "writes", \.writes, bounds: .positive, "Write rate of the whole store.",
      affects: [.latency, .availability])
    Field(
      "reads", \.reads, bounds: .positive, "Read rate of the whole store.",
      affects: [.latency, .availability])
    Field(
      "size", \.size, bounds: .positive, "Size of the data, excluding replication.",
      affects: [.latency, .availability])
  }
}
