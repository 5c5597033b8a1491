import Diagnostics
import Expressions
import Knowledge
import SystemModel
import Testing

@testable import Adviser

struct TableTests {
  private static let spec = """
    dsdesign: 1
    system: Case
    data: {rows: {size: 2TB, key: "a|b`c*"}}
    operations: {save: {writes: [rows], rate: 50k/s}}
    """

  private func tables(adding text: String) throws -> Tables {
    let own = KnowledgeSource(path: "adviser/own.yaml", file: SourceFile(name: "own", text: text))
    return try Tables(knowledge(from: tableFiles + [own]))
  }

  @Test func everySourceIsCited() throws {
    let citations = try builtInKnowledge.get().citations
    let sources = try builtInTables.get().tables.flatMap(\.options).flatMap(\.sources)
    #expect(sources.map(\.cite).filter { citations[$0] == nil } == [])
  }

  @Test func anOptionThatRulesOutAnotherHasABenchmarkOrAReason() throws {
    let unmeasured = try builtInTables.get().tables.flatMap { table in
      table.options.drop { $0.objections.isEmpty }.dropFirst()
        .filter { $0.benchmarks.isEmpty || $0.benchmarks.last?.condition != nil }.map {
          "\(table.id)/\($0.id)"
        }
    }
    #expect(unmeasured == [])
  }

  @Test func everyBenchmarkIsReached() throws {
    let all = try builtInTables.get().tables.flatMap(\.options).flatMap(\.benchmarks)
    let reached = try lawSpecs().flatMap { spec in
      spec.advice.decisions.compactMap(spec.advice.benchmark)
    }
    #expect(Set(reached.map(\.fault)) == Set(BenchmarkFault.allCases))
    #expect(Set(all.compactMap(\.fault)) == Set(BenchmarkFault.allCases))
  }

  @Test(arguments: [
    "{fault: race, rival: raft, option: conditional}", "{fault: fire, rival: a, option: b}",
    "{fault: race}",
  ])
  func aBenchmarkNamesTwoOptionsOfItsFault(benchmark: String) {
    #expect(throws: DiagnosticError.self) {
      try tables(adding: "- {note: own, subject: item, benchmark: \(benchmark)}")
    }
  }

  @Test func everyTraitIsRead() throws {
    let tables = try builtInTables.get()
    var programs: [Program?] = []
    var read = Set<String>()
    for stage in tables.stages {
      switch stage {
      case .trait(_, _, let program): programs.append(program)
      case .groups(let scheme, let tier): programs += [scheme, tier]
      case .terms: break
      case .setup(_, let figures): programs += figures.values.map(\.self)
      case .table(let table):
        programs += [table.condition] + table.options.flatMap(\.programs)
        read.formUnion((table.figures + [table.id]).map { "\(table.subject).\($0)" })
      }
    }
    read.formUnion(
      programs.flatMap { $0?.referencedFields ?? [] }.map { "\($0.record).\($0.field)" })
    // The adviser itself reads `operations` and `items`.
    let unread = SubjectType.allCases.flatMap { type in
      tables.types[type]!.fields.filter { !["operations", "items"].contains($0.name) }
        .map { "\(type).\($0.name)" }.filter { !read.contains($0) }
    }
    #expect(unread == [])
  }

  @Test func theEmbeddedTablesGiveTheSameReports() throws {
    let embedded = try Tables(builtInKnowledge.get())
    for spec in try generated.get().prefix(100) {
      #expect(try Advised(spec.text, by: embedded).texts == spec.texts)
    }
  }

  @Test func aTableOfOnesOwnSeesEarlierDecisions() throws {
    let tables = try tables(
      adding: """
        - table: backup
          subject: group
          options:
            - {id: dump, unless: [{if: "group.replication != 'one-node'", fact: it has a standby}]}
            - {id: snapshot}
        """)
    let decision = try Advised(Self.spec, by: tables)["backup@rows"]
    #expect(decision?.option == "snapshot" && decision?.ruledOut == ["dump"])
  }

  @Test(arguments: [
    "- {table: t, subject: item, options: [{id: only, only_if: item.strict}]}",
    "- {note: n, subject: item, for: item.stritc}",
    "- {note: n, subject: item, for: \"item.authority == 'leaderles'\"}",
    "- {note: n, subject: item, step: \"{item.name}\"}",
    "- {note: n, subject: item, implements: [speed]}",
    "- {note: n, subject: item, figures: [strict]}",
    "- {note: n, subject: name}",
    "- {note: hot-key, subject: item}",
    "- {subject: item, traits: {strict: {means: m, is: 'true'}}}",
    "- {subject: item, traits: {t: {means: m, type: number, is: 'true'}}}",
  ])
  func aMistakeInATableIsAnError(entry: String) {
    #expect(throws: DiagnosticError.self) { try tables(adding: entry) }
  }

  @Test func aTraitCannotBeReadBeforeItsDefinition() throws {
    let tables = try tables(
      adding: "- {subject: item, traits: {a: {means: m, is: item.b}, b: {means: m, is: 'true'}}}")
    #expect(throws: DiagnosticError.self) { try Advised(Self.spec, by: tables) }
  }

  @Test func textFromTheSpecStaysText() throws {
    #expect(try Advised(Self.spec).texts.joined().contains("``a|b`c*``"))
  }
}

extension Option {
  fileprivate var programs: [Program?] {
    let texts: [TextTemplate?] =
      Array(paragraphs.values) + failures.values + objections.map(\.fact)
      + [fork?.text, fork?.assumption, fork?.question]
    let conditions: [Program?] =
      objections.map(\.condition) + (implements + givesUp).map(\.condition)
      + admitted.map(\.condition)
      + benchmarks.flatMap { [$0.condition] + $0.figures.values.map(\.self) }
    func slots(_ fragment: Edit.Fragment) -> [Program?] {
      switch fragment {
      case .text(let text): text.programs
      case .list(let items): items.flatMap(slots)
      case .map(let entries): entries.flatMap { $0.key.programs + slots($0.value) }
      }
    }
    let all = edits + (fork?.yes ?? []) + (fork?.no ?? [])
    return all.flatMap { [$0.range, $0.condition] + slots($0.fragment) } + [
      condition, affected, fork?.condition,
    ] + conditions
      + texts.flatMap { $0?.programs ?? [] }
  }
}
