import Analysis
import ArgumentParser
import DSDesignKit
import Design
import Diagnostics
import JSONDocument
import Knowledge
import Markup
import SystemIO

import struct Adviser.Tables

struct Rules: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "rules",
    abstract: "Lists the rules and decisions, or tests rule files.",
    subcommands: [List.self, Test.self],
    defaultSubcommand: List.self)

  struct List: ParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "list", abstract: "Lists every rule and decision.")

    enum Format: String, CaseIterable, ExpressibleByArgument { case text, json }

    @Option(help: "Output format: text or json.")
    var format: Format = .text

    @OptionGroup var common: CommonOptions

    private struct Row {
      let id, kind, topic, severity, title: String
      let sources: [Source]
    }

    func run() throws {
      common.apply()
      let rows = Self.rows(try common.session().knowledge())
      switch format {
      case .json:
        Terminal.print(
          JSONWriter.text(
            .array(
              rows.map { row in
                [
                  "id": .string(row.id), "kind": .string(row.kind), "topic": .string(row.topic),
                  "severity": row.severity.isEmpty ? .null : .string(row.severity),
                  "title": .string(row.title),
                  "sources": .array(
                    row.sources.map {
                      ["cite": .string($0.cite), "at": $0.at.map { .string($0) } ?? .null]
                    }),
                ]
              }), pretty: true) + "\n")
      case .text where Terminal.isTTY(1): Terminal.printMarkdown(Self.byTopic(rows))
      case .text:
        let width = rows.map(\.id.count).max() ?? 0
        for row in rows {
          let pad = String(repeating: " ", count: width - row.id.count + 2)
          Terminal.print(
            "\(row.id)\(pad)\(row.kind)  \(row.severity.isEmpty ? row.topic : "\(row.severity)  \(row.topic)")\n"
          )
        }
        Terminal.print("\(rows.count) entries\n")
      }
    }

    /// Lists the rules grouped by topic, because a table with one row per rule is too wide for a
    /// terminal.
    private static func byTopic(_ rows: [Row]) -> String {
      let groups = Dictionary(grouping: rows) { row in
        switch row.kind {
        case "finding": "Findings: \(row.topic)"
        case "requirement": "Requirements"
        case "checklist": "Checklist items"
        default: "Decision: \(row.topic)"
        }
      }
      let sections = groups.sorted { $0.key < $1.key }.map { title, rows in
        let items = rows.map { row in
          "- " + MarkdownText.code(row.id) + (row.severity.isEmpty ? "" : " **\(row.severity)**")
        }
        return "## \(MarkdownText.inline(title))\n\n" + items.joined(separator: "\n")
      }
      return (sections + ["\(rows.count) entries"]).joined(separator: "\n\n")
    }

    private static func rows(_ knowledge: KnowledgeBase) -> [Row] {
      knowledge.requirements.map {
        Row(
          id: $0.id, kind: "requirement", topic: "requirements", severity: "",
          title: titleFromID($0.id),
          sources: $0.sources)
      }
        + knowledge.approaches.flatMap { topic in
          [
            Row(
              id: topic.id, kind: "decision", topic: topic.id, severity: "", title: topic.title,
              sources: topic.sources)
          ]
            + topic.options.map {
              Row(
                id: "\(topic.id)/\($0.id)", kind: "option", topic: topic.id, severity: "",
                title: $0.title, sources: $0.sources)
            }
        }
        + knowledge.findings.map {
          Row(
            id: $0.id, kind: "finding", topic: $0.category, severity: $0.severity.rawValue,
            title: $0.title, sources: $0.sources)
        }
        + knowledge.checklist.map {
          Row(
            id: $0.id, kind: "checklist", topic: "checklist", severity: "", title: $0.title,
            sources: $0.sources)
        }
    }

    private static func titleFromID(_ id: String) -> String {
      id.split(separator: "-").joined(separator: " ")
    }
  }

  struct Test: ParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "test",
      abstract: "Loads rule files and runs their examples.",
      discussion:
        "The directory must have the same layout as the built-in knowledge. It can omit files that contain only citations or categories; the built-in ones are then used."
    )

    @Argument(help: "The directory of rule files.", completion: .directory)
    var folder: String

    @Flag(help: "Load only this directory, without the built-in knowledge.")
    var alone = false

    @Option(
      help: ArgumentHelp(
        "Run only the examples in files whose path or ids contain this text.",
        valueName: "text"))
    var only: String?

    func run() throws {
      let files = try KnowledgeFolder.files(in: folder)
      let own = Set(files.map(\.path))
      let baseFiles =
        alone
        ? []
        : BuiltIn.knowledge().filter { file in
          !own.contains(String(file.path.split(separator: "/", maxSplits: 1).last ?? ""))
        }
      let (knowledge, diagnostics) = KnowledgeBase.load(baseFiles + files, schema: FactTypes.schema)
      if diagnostics.contains(where: { $0.severity == .error }) {
        throw DiagnosticError(diagnostics)
      }
      // Tables have no examples, but reading them checks their expressions.
      _ = try Tables(knowledge)
      let wanted = knowledge.files.filter { file in
        own.contains(file.path)
          && ([file.path] + file.ids).contains { only == nil || $0.contains(only!) }
      }.map(\.path)
      if let only, wanted.isEmpty { throw ValidationError("no path or id contains '\(only)'") }
      var runner = ExampleRunner(knowledge: knowledge)
      runner.budgetCheck = CostEstimate.budgetCheck
      let outcome = runner.run(only: wanted.contains)
      Terminal.report(outcome.failures)
      Terminal.print("\(outcome.passed) examples passed, \(outcome.failures.count) failed\n")
      if !outcome.failures.isEmpty { throw ExitCode(1) }
    }
  }
}
