import Analysis
import Benchmarks
import Diagnostics
import Evidence
import Knowledge
import SystemIO
import TextFormatting

/// The faults to inject into a run.
enum FaultSelection {
  case kinds([FaultKind])
  case schedule([ProtocolFault])

  func summary(_ built: BuiltRun) -> String {
    switch self {
    case .kinds(let kinds):
      kinds.map {
        $0 == .partition ? "network partition (between \(built.partitionSidesText))" : $0.words
      }
      .joined(separator: ", ")
    case .schedule(let faults):
      "\(English.count(faults.count, "fault")) from the schedule"
    }
  }
}

extension SimulateRun {
  /// Resolves the options against the spec.
  func target(_ analysis: Analysis) throws -> RunTarget {
    let kind = try self.kind.map { name -> ProtocolKind in
      guard let kind = ProtocolKind(rawValue: name) else {
        throw Self.unknown("protocol", name, ProtocolKind.allCases.map(\.rawValue))
      }
      return kind
    }
    let changes = try changes()
    let subject = try subject(kind, analysis)
    if let kind, !subject.fits(kind) {
      let fitting = ProtocolKind.allCases.filter(subject.fits).map(\.rawValue)
      throw DiagnosticError(
        "protocol '\(kind.rawValue)' does not apply to \(subject.name)",
        help: "applicable protocols: \(fitting.joined(separator: ", "))")
    }
    return RunTarget(subject, kind, changes: changes)
  }

  /// Parses the `--set` options.
  func changes() throws -> [ParameterChange] {
    try set.map { text -> ParameterChange in
      guard let change = ParameterChange(text) else {
        throw DiagnosticError(
          "'--set \(text)' is not a valid parameter assignment",
          help: "use name=value, such as flush=2ms or copies=3; parameters: "
            + Parameter.allCases.map(\.rawValue).joined(separator: ", "))
      }
      return change
    }
  }

  static func unknown(_ what: String, _ name: String, _ known: [String]) -> DiagnosticError {
    DiagnosticError(
      "unknown \(what) '\(name)'",
      help: Spelling.nearest(to: name, among: known).map { "did you mean '\($0)'?" }
        ?? "expected one of: \(known.joined(separator: ", "))")
  }

  private func subject(_ kind: ProtocolKind?, _ analysis: Analysis) throws -> RunSubject {
    let named = [operation ?? store, coordination, failureDetection].compactMap { $0 }
    guard named.count == 1 else {
      throw DiagnosticError(
        named.isEmpty
          ? "no simulation target is specified" : "more than one simulation target is specified",
        help:
          "use one of --operation NAME (with --store NAME if it uses several stores), --coordination NAME or --failure-detection NAME"
      )
    }
    if let coordination {
      try check(coordination, "coordination", .coordination, analysis)
      return .coordination(coordination)
    }
    if let failureDetection {
      try check(failureDetection, "failure detection", .failureDetection, analysis)
      return .detection(failureDetection)
    }
    if let store { try check(store, "store", .store, analysis) }
    guard let operation else { return .store(store ?? "", operation: nil) }
    try check(operation, "operation", .operation, analysis)
    if let store { return .store(store, operation: operation) }
    return try subject(of: operation, kind, analysis)
  }

  /// Returns which part of an operation to simulate: its steps, its event or its store, depending
  /// on the protocol's family. If no protocol is given and the operation has several participants,
  /// its steps are simulated.
  private func subject(
    of operation: String, _ kind: ProtocolKind?, _ analysis: Analysis
  ) throws -> RunSubject {
    let inputs = analysis.simulationInputs.operation(operation)
    switch kind?.family {
    case .transaction?: return .steps(operation: operation)
    case .publication?: return .event(operation: operation)
    case nil where (inputs?.participants.count ?? 0) > 1: return .steps(operation: operation)
    default: break
    }
    guard let store = inputs?.stores.first else {
      throw DiagnosticError("'\(operation)' does not use any store", file: file)
    }
    return .store(store, operation: operation)
  }

  private func check(
    _ name: String, _ what: String, _ kind: SubjectKind, _ analysis: Analysis
  ) throws {
    let known = analysis.facts.all(kind).map(\.name)
    if !known.contains(name) { throw Self.unknown(what, name, known) }
  }

  /// The faults from `--fault` or `--schedule`.
  func faults(_ built: BuiltRun) throws -> FaultSelection {
    if let schedule {
      guard fault.isEmpty else {
        throw DiagnosticError(
          "--fault and --schedule cannot be combined", help: "use only one of them")
      }
      let file = FaultScheduleFile(try Files.read(schedule), for: built.run.deployment)
      Terminal.report(file.diagnostics)
      if file.diagnostics.contains(where: { $0.severity == .error }) { Terminal.exit(2) }
      return .schedule(file.faults)
    }
    return .kinds(
      try fault.map { name in
        guard let kind = FaultKind(rawValue: name) else {
          throw Self.unknown("fault", name, FaultKind.allCases.map(\.rawValue))
        }
        let family = built.run.kind.family
        if kind == .outageAndRestart, family != .publication, family != .transaction {
          throw DiagnosticError(
            "fault '\(name)' applies only to operations with several participants and to published events"
          )
        }
        return kind
      })
  }
}

/// The seeds to run, given as a range such as `1..20`. A shard runs every nth seed in the range.
struct SeedRange {
  let all: [UInt64]

  init(_ text: String, shard: String?) throws {
    let ends = text.split(separator: ".", omittingEmptySubsequences: true).map { UInt64($0) }
    let from = ends.first ?? nil
    let to = ends.last ?? nil
    guard let from, let to, ends.count <= 2, from <= to, to - from < 1_000_000,
      ends.count == 1 || text.contains("..")
    else {
      throw DiagnosticError(
        "'--seeds \(text)' is not a valid range", help: "use a range such as 1..20")
    }
    var seeds = Array(from...to)
    if let shard {
      let parts = shard.split(separator: "/").map { Int($0) }
      guard parts.count == 2, let place = parts[0], let count = parts[1], count > 0,
        (1...count).contains(place)
      else {
        throw DiagnosticError(
          "'--shard \(shard)' is not a valid shard", help: "use i/n, such as 1/4 to 4/4")
      }
      seeds = seeds.enumerated().filter { $0.offset % count == place - 1 }.map(\.element)
      guard !seeds.isEmpty else {
        throw DiagnosticError(
          "shard \(shard) contains no seeds from \(text)", help: "use more seeds")
      }
    }
    all = seeds
  }
}
