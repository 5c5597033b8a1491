import Diagnostics
import Testing
import YAMLDocument

@testable import SystemModel

/// Laws for the help of an error, over every kind of record and every key of the format.
struct HintTests {
  private func errors(_ entry: String, in record: any Record.Type) -> [Diagnostic] {
    let file = SourceFile(name: "", text: entry)
    let (root, problems) = YAMLComposer.compose(file)
    guard let root, problems.isEmpty else { return problems }
    var reader = DescriptionReader(of: file)
    _ = record.readFields(root, by: &reader)
    return reader.diagnostics.filter {
      $0.severity == .error && !$0.message.hasPrefix("\(record.title) needs")
    }
  }

  /// The snippets that are not valid in any kind of record.
  private func invalidSnippets(in help: String) -> [String] {
    // The rest of such a help is the field's documentation.
    guard !help.hasPrefix("did you mean") else { return [] }
    let spans = help.split(separator: "`", omittingEmptySubsequences: false).enumerated()
    return spans.filter { $0.offset % 2 == 1 && $0.element.contains(": ") }.map {
      String($0.element)
    }
    .filter { snippet in
      let entry = String(snippet.trimmingPrefix("NAME: "))
      let key = String(entry.trimmingPrefix("{").prefix { $0 != ":" })
      return snippet.contains("…")
        || !Schema.records.contains {
          $0.index(sameAs: key) != nil && errors(entry, in: $0).isEmpty
        }
    }
  }

  @Test(arguments: ["description", "service", "store", "data-item", "operation", "step"])
  func `a key of another record is given a place`(name: String) throws {
    let record = try #require(Schema.record(named: name))
    let fields = Schema.records.flatMap { $0.fields }.filter {
      !$0.isDerived && record.index(sameAs: $0.key) == nil && !Aliases.isCommentKey($0.key)
    }
    for entry in Set(fields.map { "\($0.key): \($0.syntax.sample)" }) {
      let error = try #require(errors(entry, in: record).first)
      let help = try #require(error.help)
      #expect(error.strayKey?.isPlaced == true && !help.contains("remove it"), "\(entry): \(help)")
      #expect(invalidSnippets(in: help) == [], "\(entry)")
    }
  }

  @Test func `the help for a value of the wrong shape is short, and its snippets are valid`() {
    var helps: Set<String> = []
    for record in Schema.records {
      for field in record.fields where !field.isDerived {
        for value in ["7", "true", "[[a]]", "{zzz: 1}"] {
          helps.formUnion(errors("\(field.key): \(value)", in: record).compactMap(\.help))
        }
      }
    }
    #expect(helps.count > 100)
    let named = helps.map { $0.replacing("`zzz: ", with: "`NAME: ") }
    #expect(named.flatMap(invalidSnippets).sorted() == [])
    #expect(helps.filter { $0.contains(" accepts ") && $0.count { $0 == "," } > 12 } == [])
  }

  @Test(arguments: [
    ("store", "replication_slot: {a: active}", "`replication_slots`?"),
    ("store", "replication_lags: 3", "no such key"),
    ("store", "primary: us/a", "first entry of `replicas`"),
    ("service", "timeout: 10s", "`call_timeout`"),
    ("operation", "trigger: Placed", "`consumes`?"), ("operation", "trigger: 5m", "`every`?"),
    ("operation", "p99: 200ms", "`requirements: {latency: {p99: 200ms}}`"),
    ("operation", "p99: fast", "`requirements.latency`"),
    ("operation", "timeuot: 5", "`timeout`?"), ("operation", "date: today", "no such key"),
  ])
  func `a hint fits the value`(name: String, entry: String, expected: String) throws {
    let record = try #require(Schema.record(named: name))
    let help = try #require(errors(entry, in: record).first?.help)
    #expect(help.contains(expected) && invalidSnippets(in: help).isEmpty, "\(help)")
  }
}
