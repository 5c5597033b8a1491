import Diagnostics
import YAMLDocument

/// A connection pooler between clients and a database.
package struct Pooler: Record {
  package var mode: Stated<PoolingMode>?
  package var size: Stated<Int>?
  package var maxClients: Stated<Int>?
  package var product: Stated<String>?

  package init() {}

  package static let schema = RecordSchema<Pooler>("a pooler", main: "mode") {
    Field(
      "mode", \.mode, "How long a client keeps its server connection.",
      affects: [.latency, .availability])
    Field(
      "size", \.size, bounds: .atLeast(1), "Number of server connections that the pooler opens.",
      affects: [.latency, .availability])
    Field(
      "max_clients", \.maxClients, bounds: .atLeast(1),
      "Number of client connections that the pooler accepts.", affects: [])
    Field(
      "product", \.product, "Pooler product from the catalog, which supplies the defaults.",
      affects: [])
  }

  package static var syntax: Syntax { .either([.record(Self.self), .text]) }

  /// Reads a pooler. A single word is treated as a mode if it resembles one, and otherwise as a
  /// product, as in `pooler: pgbouncer`.
  package static func read(_ node: YAMLNode, by reader: inout DescriptionReader) -> Pooler? {
    guard let word = node.scalarText, !node.isNull, node.plainBool == nil, node.plainInteger == nil,
      Spelling.nearest(to: word.lowercased(), among: PoolingMode.words) == nil,
      Aliases.word(sameAs: word, among: PoolingMode.words + ["none", "statement"]) == nil
    else { return readFields(node, by: &reader) }
    return readFields(node.placed(under: "product", at: reader.keySpan), by: &reader)
  }
}

/// How long a pooler's client keeps its server connection.
package enum PoolingMode: String, Vocabulary {
  case session, transaction
}
