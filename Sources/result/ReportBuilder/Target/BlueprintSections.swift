import Analysis
import Blueprints
import Design
import Markup
import ReportModel
import SystemGraph
import SystemModel
import TextFormatting
import Verification

/// What a report says about the blueprints of a design, as blocks of Markdown.
struct BlueprintSections {
  private let target: TargetDesign
  private let file: String

  init(_ target: TargetDesign, file: String) { (self.target, self.file) = (target, file) }

  private var designs: [BlueprintDesign] { target.analysis.blueprints }
  private var built: [BlueprintDesign] { designs.filter { $0.fit != .outline } }

  var context: [String] { designs.map(\.text.context).filter { !$0.isEmpty } }

  /// A section for each blueprint instance, with its guarantees. For an existing system, the
  /// section also has the blueprint's implementation steps, which appear nowhere else in the
  /// report.
  var approach: [String] {
    let uses = designs.map { design -> String in
      let heading =
        "### \(MarkdownText.code(design.name)): the \(design.instance.blueprint.name) blueprint"
      guard design.fit != .outline else { return "\(heading)\n\n\(reasonForOutline(design))" }
      let steps =
        target.isProposal ? [] : design.text.steps.map { "#### \($0.title)\n\n\($0.body)" }
      let earlier = designs.prefix { $0.name != design.name }.first {
        $0.fit != .outline && $0.instance.blueprint.name == design.instance.blueprint.name
      }
      // For a later instance of a blueprint, keep only the texts that differ from the first
      // instance.
      func differences(_ texts: (BlueprintDesign) -> [String]) -> [String] {
        let said = earlier.map { first in
          texts(first).map { $0.replacing(first.name, with: design.name) }
        }
        return texts(design).filter { said?.contains($0) != true }
      }
      let promises = differences(\.tested.promises).map { "- \($0)" }.joined(separator: "\n")
      let paragraphs = differences { $0.text.approach.split(separator: "\n\n").map(String.init) }
      let same = earlier.map {
        "It works like \(MarkdownText.code($0.name)), with the same promises unless they are listed here."
      }
      let assumptions = design.text.assumptions.joined(separator: " ")
      let instead = design.instance.blueprint.instead.flatMap {
        earlier == nil && target.isProposal
          ? "**Before you build it:** \($0) Check that choice against the promises below." : nil
      }
      let blocks =
        [heading] + [same, instead].compactMap(\.self) + paragraphs
        + (promises.isEmpty ? [] : ["**It promises:**", promises])
        + (assumptions.isEmpty ? [] : ["**It assumes:** \(assumptions)"]) + steps
      return blocks.joined(separator: "\n\n")
    }
    return uses.isEmpty ? [] : uses + [evidence, sharedSubjects].compactMap(\.self)
  }

  private func reasonForOutline(_ design: BlueprintDesign) -> String {
    "The blueprint needs a relational database with row locks, and "
      + "\(MarkdownText.code(design.store)) is \(MarkdownText.inline(design.product)). "
      + "So \(MarkdownText.code(design.name)) gets only an outline, and nothing about it is tested."
  }

  /// The user's data items that one blueprint instance works on and that another instance or a
  /// user's operation can change. An instance works on the items that it writes or that trigger it.
  private var sharedItems: [(item: String, uses: [String], operations: [String])] {
    let (analysis, source) = (target.analysis, target.source)
    return analysis.facts.graph.data.compactMap { item in
      guard source.description.data[item.name] != nil,
        item.tableOwner(in: source.description) == nil
      else { return nil }
      let writers = unique(item.writers.map(\.name))
      let uses = built.filter { use in
        writers.contains {
          designs.owning($0)?.name == use.name
            || use.instance.trigger.operations.contains($0) && designs.owning($0) == nil
        }
      }
      let operations = unique(item.writers).filter { writer in
        designs.owning(writer.name) == nil && !writer.appends(to: item)
          && !uses.contains { $0.instance.trigger.operations.contains(writer.name) }
      }
      return uses.isEmpty || uses.count == 1 && operations.isEmpty
        ? nil : (item.name, uses.map(\.name), operations.map(\.name))
    }
  }

  private var sharedSubjects: String? {
    func names(_ names: [String]) -> String {
      Phrasing.subjects(names, limit: 4, style: MarkdownText.code)
    }
    let sentences = sharedItems.map { item, uses, operations in
      let work =
        uses.count > 1
        ? "\(names(uses)) can work on the same row of" : "\(names(uses)) works on a row of"
      return "\(work) \(MarkdownText.code(item))"
        + (operations.isEmpty ? " at once." : " while \(names(operations)) can change it.")
    }
    return sentences.isEmpty
      ? nil
      : "**Not tested:** \(sentences.joined(separator: " ")) Where the order matters, make each write conditional on the row's state, and start no work while other work on that row is unfinished."
  }

  /// Says how the blueprints' protocols were checked, and what was not checked.
  private var evidence: String? {
    guard !built.isEmpty else { return nil }
    let command = MarkdownText.code("dsdesign test \(file)")
    let tested =
      built.allSatisfy(\.instance.blueprint.isBuiltIn)
      ? "Each promise is an invariant that held for the blueprint's examples on PostgreSQL, under races, crashes, timeouts and stalls. \(command) repeats that with your answers."
      : "Each promise is an invariant that \(command) tests on PostgreSQL. This report has not run it."
    let ported: [String] = unique(built.filter { $0.fit == .portable }.map(\.product)).map {
      "**The SQL is untested on \(MarkdownText.inline($0)).** Port the partial indexes, `ON CONFLICT`, `SKIP LOCKED` and the functions, check that its row locks and isolation level behave as READ COMMITTED does, and retry aborted transactions."
    }
    let sharded: [String] = unique(built.filter { $0.fit == .sharded }.map(\.store)).map {
      "**The SQL is untested on several shards.** In \(MarkdownText.code($0)), keep all rows of each transaction on one shard, and run the jobs on each."
    }
    return
      ([
        "**Evidence.** \(tested) The tests do not cover a failover that loses commits, the load, or your own code."
      ] + ported + sharded)
      .joined(separator: " ")
  }

  var steps: [(title: String, body: String)] {
    designs.flatMap { design -> [(title: String, body: String)] in
      let name = MarkdownText.code(design.name)
      guard design.fit != .outline else { return [("\(name) (outline)", design.text.outline)] }
      let steps =
        design.text.steps
        + [additions(to: design).map { ("Add your own writes", $0) }].compactMap(\.self)
      return steps.map { ("\(name): \(English.lowercasingFirst($0.0))", $0.1) }
    } + (preparations.isEmpty ? [] : [("Prepare to operate the blueprints", preparations)])
  }

  /// Instructions for the extra writes that a blueprint's operations make to the user's own data.
  private func additions(to design: BlueprintDesign) -> String? {
    let spec = target.analysis.description
    let sentences = target.analysis.facts.graph.operations.compactMap { operation -> String? in
      guard let entry = design.instance.entries["operations", operation.name] else { return nil }
      let items = operation.writes.map(\.name).filter {
        spec.blueprints.owner(of: $0, in: "data") == nil && entry["writes", $0] == nil
      }
      return items.isEmpty
        ? nil
        : "\(MarkdownText.code(operation.name)) also writes \(Phrasing.subjects(items, limit: 6, style: MarkdownText.code))."
    }
    return sentences.isEmpty
      ? nil
      : sentences.joined(separator: " ")
        + " Make these writes in its transaction, after the statement that changes the state, and only if that statement matched a row."
  }

  /// The trade-offs of each blueprint, taken from its first instance.
  var tradeOffs: [String] {
    built.groups(by: \.instance.blueprint.name).map { $0[0].text.tradeOffs }.filter { !$0.isEmpty }
  }

  private var preparations: String {
    let sessions = built.contains { $0.fit == .tested } ? Self.testedConditions : []
    return MarkdownText.bullets(unique(built.flatMap(\.text.preparations)) + sessions)
  }

  /// What the tests of every blueprint take for granted.
  private static let testedConditions = [
    "Run the blueprints' transactions at READ COMMITTED, and make no call inside one. Set `statement_timeout`, `idle_in_transaction_session_timeout` and `tcp_user_timeout` to 5 s, so that a frozen process cannot keep its locks.",
    "Run each job on at least two instances. Check that the caller owns the rows that a request names.",
  ]

  /// What the failure of a callee or of a worker does to the blueprints' operations.
  var failures: [ReportedFailure] { FailureRows(target.analysis).ofBlueprints }

  /// Requests to confirm the defaults and assumptions of the blueprints.
  var questions: [String] {
    let defaults = designs.filter { !$0.instance.defaults.isEmpty }.map { design in
      let values = design.instance.defaults.map { MarkdownText.code("\($0.name): \($0.value)") }
      return
        "Confirm the defaults of \(MarkdownText.code(design.name)): \(Phrasing.joined(values))."
    }
    return defaults + unique(built.flatMap(\.text.confirmations))
  }

  var examples: String? {
    let source = target.source
    guard !source.description.unconfirmed.isEmpty, let tree = SpecTree(source.facts.file) else {
      return nil
    }
    // The context says where the clients are assumed to be.
    let unconfirmed = source.description.unconfirmedValues(in: tree).filter { path, _ in
      path[0] != "operations" || path.last != "from"
    }
    let values = unconfirmed.map { path, value in
      MarkdownText.code(
        path[0] == "services"
          ? "services.\(path[1])"
          : "\(path.suffix(path[0] == "uses" ? 2 : 1).joined(separator: ".")): \(value)")
    }
    return values.isEmpty
      ? nil
      : "**Confirm the example values that this design assumes,** and delete them from `unconfirmed`: \(Phrasing.joined(values))."
  }
}

extension BlueprintDesign {
  /// Looks up an operation in a table whose keys omit the prefix of the blueprint instance.
  func entry(in table: [String: String], for operation: String) -> String? {
    table[String(operation.dropFirst(name.count + 1))]
  }
}

extension Analysis {
  /// The errors in the templates of the spec's blueprints, as plain text.
  package var blueprintErrorSentences: [String] {
    blueprintErrors.map {
      "A blueprint has an error in \($0.location?.file.name ?? $0.fileName ?? ""): \($0.message)."
    }
  }
}
