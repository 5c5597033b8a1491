import ProtocolModel

/// Assertions, and one query that says whether any of them has a row.
struct AssertionGroup {
  let assertions: [ProtocolFile.Assertion]
  let sql: String

  init(_ assertions: [ProtocolFile.Assertion]) {
    self.assertions = assertions
    sql = "SELECT " + assertions.map { "EXISTS (\($0.query.sql))" }.joined(separator: " OR ")
  }
}

/// What a protocol's SQL can do, so that the work for anything else is skipped.
struct ProtocolTraits {
  enum Writing { case never, ifRowsMatch, possibly }

  private static let passiveStatements = [
    "SELECT", "BEGIN", "START", "COMMIT", "END", "ROLLBACK", "SAVEPOINT", "RELEASE", "SET", "LOCK",
    "RESET", "SHOW", "DEALLOCATE", "DISCARD",
  ]

  let readsLiveClock: Bool
  let readsResponses: Bool
  /// Whether a run can leave settings, locks or tables in its session.
  let changesSessions: Bool
  /// Whether each step changes rows, by its ID.
  let writing: [Writing]
  /// Whether the search can delay the commit of each step, by its ID. A plain read gains nothing from
  /// that, and a stand-in acts atomically.
  let overlaps: [Bool]
  let always: AssertionGroup
  let finally: AssertionGroup

  init(_ file: ProtocolFile) {
    let words = Set(file.fragments.flatMap(\.words))
    let functions = Set(file.fragments.flatMap(\.createdFunctions))
    let statements = file.steps.map { $0.statement?.words ?? [] }
    readsLiveClock = !words.isDisjoint(with: ["CLOCK_TIMESTAMP", "STATEMENT_TIMESTAMP"])
    readsResponses = words.contains("RESPONSES")
    changesSessions =
      words.contains {
        $0.contains("ADVISORY")
          || ["SET_CONFIG", "TEMP", "TEMPORARY", "LISTEN", "CURSOR"].contains($0)
      }
      || statements.contains { ["SET", "RESET"].contains($0.first) }
    let writing = statements.map { words -> Writing in
      guard let verb = words.first, functions.isDisjoint(with: words) else { return .possibly }
      if Self.passiveStatements.contains(verb) { return .never }
      return ["INSERT", "UPDATE", "DELETE"].contains(verb) ? .ifRowsMatch : .possibly
    }
    self.writing = writing
    overlaps = statements.indices.map { id in
      let locks =
        statements[id].first == "SELECT"
        && statements[id].contains { $0 == "FOR" || $0.contains("ADVISORY") }
      return !statements[id].isEmpty && !file.standInSteps.contains(id)
        && (writing[id] != .never || locks)
    }
    always = AssertionGroup(file.always)
    finally = AssertionGroup(file.always + file.finally)
  }
}
