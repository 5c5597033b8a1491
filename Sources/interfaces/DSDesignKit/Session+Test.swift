import JSONDocument
import ProtocolModel
import ProtocolReports
import ProtocolTesting
import SystemIO
import YAMLDocument

/// How ``Session/test(_:options:)`` tests a protocol.
public struct ProtocolTestOptions: Sendable {
  public var seed: UInt64 = 1
  /// The number of random schedules; 0 runs only the scripted ones. By default, a protocol with long schedules gets fewer.
  public var schedules: Int?
  /// The maximum number of faults to inject in one schedule.
  public var faults = 2
  /// Whether to test the protocol again without each of its safeguards.
  public var mutates = false
  /// The folder of PostgreSQL's programs. By default, dsdesign looks for them.
  public var postgres: String?
  /// The test calls this often, from any thread, and stops with an error once it returns `true`.
  public var isCancelled: @Sendable () -> Bool = { false }
  /// Called with the current phase and the fraction of it that is done.
  public var progress: @Sendable (_ phase: String, _ share: Double) -> Void = { _, _ in }

  public init() {}
}

/// The result of testing a protocol.
public struct ProtocolTestResult: Sendable {
  package let report: TestReport

  /// Whether no invariant was violated, and each of the protocol's `sometimes` assertions held at
  /// least once.
  public var passes: Bool { report.passes }

  /// The names of the violated invariants.
  public var violations: [String] {
    (report.scripts.compactMap(\.counterexample) + [report.counterexample].compactMap(\.self)).map(
      \.violation.name)
  }

  public func text(width: Int = 100) -> String { TestText(report, width: width).text }
  public var json: String { JSONWriter.text(TestJSON(report).value, pretty: true) + "\n" }
  public var junit: String { [self].junit }

  /// The protocol file's text, with the counterexample added as a scripted schedule.
  ///
  /// - Returns: `nil` if the search found no violation that a script can reproduce.
  public func protocolWithViolation() throws(DiagnosticError) -> String? {
    guard let counterexample = report.counterexample, let lines = counterexample.script else {
      return nil
    }
    let taken = report.file.schedules.map(\.name)
    let name =
      (1...).lazy.map { counterexample.scheduleName + ($0 > 1 ? " \($0)" : "") }.first {
        !taken.contains($0)
      } ?? ""
    do {
      var editor = try YAMLEdit(report.file.source)
      try editor.set(["schedules", name], to: .texts(lines))
      return Self.block(of: lines, at: editor.root["schedules"]?[name]?.span, in: editor.file)
    } catch {
      throw DiagnosticError(
        "cannot add a schedule to this file", file: report.file.source.name,
        help: "copy the script from the output")
    }
  }
}

extension ProtocolTestResult {
  /// The file's text with the list at `span` rewritten as a YAML block scalar. The text is
  /// unchanged if that would be invalid, as it is inside a flow mapping.
  private static func block(of lines: [String], at span: SourceSpan?, in file: SourceFile) -> String
  {
    let original = String(decoding: file.bytes, as: UTF8.self)
    guard let span else { return original }
    let indent = file.line(file.position(of: Int(span.start)).line).prefix { $0 == " " } + "  "
    let lineBreak = file.bytes.contains(0x0D) ? "\r\n" : "\n"
    var bytes = file.bytes
    bytes.replaceSubrange(
      Int(span.start)..<Int(span.end),
      with: (["|"] + lines.map { indent + $0 }).joined(separator: lineBreak).utf8)
    let isValid = (try? ProtocolFile(SourceFile(name: file.name, bytes: bytes))) != nil
    return isValid ? String(decoding: bytes, as: UTF8.self) : original
  }
}

extension Session {
  /// Runs a protocol's SQL under races and faults, on temporary PostgreSQL servers.
  ///
  /// The servers are removed before the call returns, or when the process is killed.
  /// - Throws: All errors in the protocol file, the first error in its SQL, or the reason why no
  ///   server could start.
  public func test(_ source: SourceFile, options: ProtocolTestOptions = .init())
    throws(DiagnosticError) -> ProtocolTestResult
  {
    guard options.schedules ?? 0 >= 0, (0...100).contains(options.faults) else {
      throw DiagnosticError(
        "the number of schedules must not be negative, and that of faults must be between 0 and 100",
        file: "test")
    }
    let file = try ProtocolFile(source)
    var settings = TestSettings(
      programs: try PostgresInstallation.programs(chosen: options.postgres))
    settings.temporaryFolder =
      Terminal.environment("TMPDIR").flatMap(Repository.resolved) ?? settings.temporaryFolder
    settings.seed = options.seed
    settings.schedules = options.schedules
    settings.faults = options.faults
    settings.mutates = options.mutates
    settings.isCancelled = options.isCancelled
    settings.progress = options.progress
    do {
      return ProtocolTestResult(report: try ProtocolTester.test(file, settings))
    } catch {
      throw error as? DiagnosticError
        ?? DiagnosticError("the test was cancelled", file: source.name)
    }
  }
}

extension Session {
  /// Returns the protocols of a spec's blueprints, as files for ``test(_:options:)``.
  ///
  /// Each entry in the spec's `uses` section has a protocol. If one entry triggers another, a joint
  /// protocol runs both.
  /// - Parameter use: The name of the only `uses` entry to include, or of a joint protocol, as in
  ///   `orders+receipts`.
  /// - Throws: All errors in the spec, or an error if the spec has no such `uses` entry.
  public func protocols(of sources: [SourceFile], use: String? = nil) throws(DiagnosticError)
    -> [SourceFile]
  {
    let result = try analyze(sources, options: .init(), withChecklist: false)
    let names = result.analysis.description.uses.names
    guard !names.isEmpty else {
      throw DiagnosticError(
        "this spec uses no blueprint, so it has no protocol", file: sources[0].name,
        help:
          "'dsdesign verify' checks its operations, and 'dsdesign init protocol' starts a protocol")
    }
    let unknown = DiagnosticError(
      "the spec has no use '\(use ?? "")'", file: sources[0].name,
      help: "expected one of \(names.joined(separator: ", "))")
    let joint = use.flatMap { names.contains($0) ? nil : $0 }
    let use = joint.map { String($0.split(separator: "+").last ?? "") } ?? use
    if let use, !names.contains(use) { throw unknown }
    let design = try result.design()
    if let obstacle = design.obstacles.first {
      throw DiagnosticError(obstacle, file: sources[0].name)
    }
    let designs = design.analysis.blueprints.filter { use == nil || $0.name == use }
    guard designs.contains(where: { $0.fit != .outline }) else {
      throw DiagnosticError(
        "the design has only an outline, because its store is not a relational database with row locks",
        file: sources[0].name)
    }
    let files = designs.filter { $0.fit != .outline }.flatMap(\.tested.files)
    guard let joint else { return files }
    guard let file = files.first(where: { $0.name == "\(joint).protocol.yaml" }) else {
      throw unknown
    }
    return [file]
  }
}

extension [ProtocolTestResult] {
  /// The results of the protocols of one spec.
  package func text(width: Int) -> String {
    map { result in
      let name = result.report.file.source.name
      let hint = "\nTo see this file, add --print --use \(name.prefix { $0 != "." })\n"
      return "\(name)\n\(result.text(width: width))" + (result.passes ? "" : hint)
    }.joined(separator: "\n")
  }

  package var json: String {
    let value: JSONValue = [
      "passed": .bool(allSatisfy(\.passes)), "protocols": .array(map { TestJSON($0.report).value }),
    ]
    return JSONWriter.text(value, pretty: true) + "\n"
  }

  package var junit: String { TestJUnit.text(of: map(\.report)) }
}

extension SourceFile {
  /// Whether the file is a spec or part of a spec, as opposed to a protocol file.
  /// - Throws: The file's syntax errors, if they prevent it from being classified.
  package func isSpec() throws(DiagnosticError) -> Bool {
    let (root, problems) = YAMLComposer.compose(self)
    guard let root else { throw DiagnosticError(problems) }
    return root[anyCase: "dsdesign"] != nil || root[anyCase: "uses"] != nil
  }
}
