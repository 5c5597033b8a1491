import Analysis
import ArgumentParser
import Diagnostics
import Expressions
import Foundation
import JSONDocument
import SystemIO
import DSDesignKit

struct Query: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "query",
    abstract: "Evaluates a CEL expression against a spec's facts or against any JSON object.",
    discussion: """
      With a spec, the variables 'system', 'topology' and 'team' are available, and 'operations', \
      'data', 'stores', 'services', 'coordination', 'failure_detection', 'changes' and \
      'automation' map names to facts. 'dsdesign facts' lists the facts. With --json, each member \
      of the object in the file becomes an untyped variable. The result is printed as JSON. The \
      exit code is 2 if the expression has an error or its result is unknown.
      """)

  @Argument(
    help:
      "The spec file. If this is the only argument, or with --json, it is the expression instead.",
    completion: .specs)
  var file: String

  @Argument(help: "The expression.", completion: .expressions)
  var expression: String?

  @Option(
    help: ArgumentHelp(
      "A JSON object that defines the variables; '-' reads standard input.", valueName: "file"),
    completion: .file(extensions: ["json"]))
  var json: String?

  @OptionGroup var common: CommonOptions

  func run() throws {
    common.apply()
    let value = try json == nil ? evaluateOnSpec() : evaluateOnJSON()
    switch value {
    case .error(let error): throw DiagnosticError(error.message, file: "<expression>")
    case .unknown(let facts):
      let names = facts.facts.map { $0.record.path + "." + $0.record.type.fields[$0.field].name }
      throw DiagnosticError(
        "the result is unknown: the spec does not specify \(names.joined(separator: ", "))",
        file: "<expression>")
    default: Terminal.print(JSONWriter.text(FactJSON.value(value), pretty: true) + "\n")
    }
  }

  private func evaluateOnSpec() throws -> Value {
    if self.expression == nil, isPath {
      throw ValidationError("query takes a spec file and an expression")
    }
    let (path, expression): (String?, String) =
      self.expression.map { (self.file, $0) } ?? (nil, self.file)
    let (sources, configuration) = try common.spec(path)
    let (facts, knowledge, warnings) = try common.session(configuration).facts(of: sources)
    Terminal.report(warnings)
    let query = FactTypes.query(facts, knowledge.definitions)
    return try evaluate(expression, in: query.environment, query.bindings)
  }

  private var isPath: Bool { file == "-" || file.hasSuffix(".yaml") || file.hasSuffix(".yml") }

  private func evaluateOnJSON() throws -> Value {
    guard expression == nil, let json else {
      throw ValidationError("query --json takes one expression")
    }
    let (value, diagnostics) = JSONReader.read(try Files.read(json))
    guard let value else { throw DiagnosticError(diagnostics) }
    guard case .object(let members) = value else {
      throw DiagnosticError("the variables must be a JSON object", file: json)
    }
    let environment = Environment.dyn(
      variables: members.members.map(\.key), functions: FactTypes.functions,
      zoneOffset: { name, seconds in
        let instant = Date(timeIntervalSince1970: TimeInterval(seconds))
        return TimeZone(identifier: name).map { Int64($0.secondsFromGMT(for: instant)) }
      })
    return try evaluate(
      file, in: environment, members.members.map { FactJSON.value($0.value) })
  }

  private func evaluate(_ text: String, in environment: Environment, _ bindings: [Value]) throws
    -> Value
  {
    let file = SourceFile(name: "<expression>", text: text)
    let place = SourceLocation(file: file, span: SourceSpan(start: 0, end: file.bytes.count))
    let (program, diagnostics) = Program.compile(text, in: environment, at: place)
    guard let program else { throw DiagnosticError(diagnostics) }
    return program.evaluate(bindings)
  }
}
