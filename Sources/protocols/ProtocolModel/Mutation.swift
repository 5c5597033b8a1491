import Algorithms
import Diagnostics

/// The removal of one safeguard from a protocol.
package struct Mutation: Sendable {
  package enum Kind: String, Sendable { case lock, condition, constraint, key, job }

  package let kind: Kind
  package let span: SourceSpan
  /// The safeguard as written.
  package let text: String
  /// What takes its place in the file.
  private let replacement: String

  private static let excuse = "redundant:"

  private init(_ kind: Kind, _ tokens: ArraySlice<Token>, replacement: String = "") {
    self.kind = kind
    self.replacement = replacement
    span = SourceSpan(
      start: Int(tokens.first?.span.start ?? 0), end: Int(tokens.last?.span.end ?? 0))
    text = Fragment.line(tokens)
  }

  private init(removing job: ProtocolFile.Job) {
    kind = .job
    span = job.invocation.span
    text = job.invocation.procedure
    replacement = ""
  }

  /// The protocol without the safeguard. Its steps keep their lines.
  package func applied(to file: ProtocolFile) throws(DiagnosticError) -> ProtocolFile {
    var copy = file
    guard kind != .job else {
      copy.jobs.removeAll { $0.invocation.span == span }
      return copy
    }
    var bytes = file.source.bytes
    let range = Int(span.start)..<Int(span.end)
    let blanks = bytes[range].map { $0.isSpace ? $0 : UInt8(ascii: " ") }
    bytes.replaceSubrange(range, with: Array(replacement.utf8) + blanks)
    return try ProtocolFile(SourceFile(name: file.source.name, bytes: bytes))
  }

  /// The reason in a comment `redundant: …` on the safeguard's last line.
  package func excuse(in file: ProtocolFile) -> String? {
    let line = file.source.line(file.location(span).end.line)
    return line.firstRange(of: Self.excuse).map {
      String(line[$0.upperBound...].drop(while: \.isWhitespace))
    }
  }

  /// Every mutation of a protocol, in the order of the file.
  package static func all(of file: ProtocolFile) -> [Mutation] {
    var all =
      file.databases.flatMap { constraints(in: $0.definition.tokens) }
      + file.jobs.filter { job in
        file.procedures[job.invocation.procedure]?.first.map { !file.standInSteps.contains($0.id) }
          ?? true
      }.map(Mutation.init(removing:))
    for step in file.ownSteps {
      if let tokens = step.statement?.tokens { all += locks(in: tokens) + conditions(in: tokens) }
      switch step.kind {
      case .branch(let test, let then, let otherwise) where otherwise.isEmpty:
        // A guard either protects its block, or leaves early to protect what follows.
        let leaves = if case .finish? = then.last?.kind { true } else { false }
        all.append(Mutation(.condition, test.tokens[...], replacement: leaves ? "false" : "true"))
      case .call(let call) where file.services[call.service]?.takesKeys == true:
        all += call.arguments.filter { $0.name == "key" }.map {
          Mutation(.key, $0.value.tokens[...], replacement: "NULL")
        }
      default: break
      }
    }
    // An alias yields the mutations of its anchor again.
    return all.uniqued { $0.span }.sorted { $0.span < $1.span }
  }

  // MARK: Finding safeguards

  /// The tokens from an index up to the first one at the same level that ends the clause.
  private static func clause(of tokens: [Token], from start: Int, until ends: Set<String>)
    -> ArraySlice<Token>
  {
    var nesting = 0
    var openCases = 0
    var isInBetween = false
    for index in start..<tokens.count {
      let key = tokens[index].key
      nesting += tokens[index].nesting
      if nesting < 0 { return tokens[start..<index] }
      guard nesting == 0 else { continue }
      if key == "CASE" { openCases += 1 }
      if key == "END" { openCases -= 1 }
      let isOperand = openCases > 0 || isInBetween && key == "AND"
      if index > start, ends.contains(key), !isOperand { return tokens[start..<index] }
      if key == "BETWEEN" || key == "AND" { isInBetween = key == "BETWEEN" }
    }
    return tokens[start...]
  }

  private static func locks(in tokens: [Token]) -> [Mutation] {
    let keys = tokens.map(\.key)
    if keys.first == "LOCK" || keys.starts(with: ["SET", "TRANSACTION"]) {
      return [Mutation(.lock, tokens[...], replacement: "SET application_name = ''")]
    }
    return tokens.indices.compactMap { index in
      let next = keys[index...].dropFirst().first ?? ""
      if keys[index] == "FOR", ["UPDATE", "SHARE", "NO", "KEY"].contains(next) {
        return Mutation(
          .lock, clause(of: tokens, from: index, until: ["LIMIT", "OFFSET", "RETURNING"]))
      }
      if keys[index] == "ISOLATION" {
        return Mutation(.lock, clause(of: tokens, from: index, until: [","]))
      }
      guard keys[index].hasPrefix("PG_"), keys[index].contains("ADVISORY"),
        !keys[index].contains("UNLOCK"), next == "("
      else { return nil }
      let end = clause(of: tokens, from: index + 2, until: []).endIndex
      return Mutation(.lock, tokens[index...min(end, tokens.count - 1)], replacement: "true")
    }
  }

  /// Each operand of `AND` in a `WHERE` clause, and a sole condition of a conflict clause or an insert.
  private static func conditions(in tokens: [Token]) -> [Mutation] {
    let ends: Set = [
      "GROUP", "ORDER", "LIMIT", "OFFSET", "FOR", "RETURNING", "UNION", "EXCEPT", "INTERSECT",
      "HAVING", "ON", "DO", "WINDOW",
    ]
    return tokens.indices.filter { tokens[$0].key == "WHERE" }.flatMap { index -> [Mutation] in
      var operands = [clause(of: tokens, from: index + 1, until: ends.union(["AND"]))]
      while let end = operands.last?.endIndex, end < tokens.count, tokens[end].key == "AND" {
        operands.append(clause(of: tokens, from: end + 1, until: ends.union(["AND"])))
      }
      // Any other sole condition selects the rows, and is no safeguard.
      let isOutermost = tokens[..<index].reduce(0) { $0 + $1.nesting } == 0
      guard operands.count > 1 || tokens[0].key == "INSERT" && isOutermost else { return [] }
      return operands.filter { !$0.isEmpty && !selectsByID($0) }.map {
        Mutation(.condition, $0, replacement: "true")
      }
    }
  }

  /// `id = :variable` and `key = :variable` name a row, and are no safeguard either.
  private static func selectsByID(_ operand: ArraySlice<Token>) -> Bool {
    [["ID", "="], ["KEY", "="]].contains(Array(operand.map(\.key).dropLast()))
      && operand.last?.kind == .variable
  }

  private static func constraints(in tokens: [Token]) -> [Mutation] {
    let starts: Set = ["UNIQUE", "PRIMARY", "CHECK", "EXCLUDE", "REFERENCES", "FOREIGN"]
    var found: [Mutation] = []
    for index in tokens.indices.dropFirst() where starts.contains(tokens[index].key) {
      guard tokens[index].span.start >= found.last?.span.end ?? 0 else { continue }
      let previous = tokens[index - 1].key
      // The database generates these values, so no statement can repeat one.
      if tokens[index].key == "PRIMARY", ["IDENTITY", "SERIAL", "BIGSERIAL"].contains(previous) {
        continue
      }
      let isNamed = index > 2 && tokens[index - 2].key == "CONSTRAINT"
      if previous == "CREATE" {
        found.append(Mutation(.constraint, tokens[index...index]))
      } else if [",", "(", "ADD"].contains(previous) || isNamed {
        found.append(
          Mutation(
            .constraint, clause(of: tokens, from: index, until: [",", ";"]),
            replacement: "CHECK (true)"))
      } else {
        let ends = starts.union([",", ";", "NOT", "NULL", "DEFAULT", "GENERATED", "CONSTRAINT"])
        found.append(Mutation(.constraint, clause(of: tokens, from: index, until: ends)))
      }
    }
    return found
  }
}
