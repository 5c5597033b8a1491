import DSDesignKit
import TextFormatting
import JSONDocument
import SystemModel

/// The tools that help an agent write a spec.
extension AgentTool {
  static let format = AgentTool(
    name: "format",
    purpose: """
      Explains how to describe a system in a YAML spec. With no topic, it returns a commented \
      example and a list of every key. Read it before you write or change a spec.
      """,
    parameters: [
      Parameter(
        "topic",
        """
        A section or path to list all of its fields (operations, stores.NAME.failover), a keyword \
        to search the fields for (retries), the name of a complete example (\(starterNames)), \
        'blueprints' for the tested designs of common problems, 'blueprint:NAME' for the keys of one, or \
        'skill' for instructions on reviewing a repository.
        """)
    ]
  ) { arguments, workspace in
    let check = NextCall("validate", ["file": "system.yaml"], to: "check what you have written")
    guard let topic = arguments.argument("topic") else {
      return ToolResult(
        guide: BuiltIn.template("agent/example.yaml") + "\n" + keyIndex,
        next: [
          NextCall(
            "format", ["topic": "operations.NAME.polls"], to: "see what the keys at one path mean"),
          NextCall(
            "format", ["topic": "blueprints"], to: "see whether a tested design fits a new system"),
          NextCall("product", to: "see the products and the names of their settings"), check,
        ])
    }
    if topic == "skill" { return ToolResult(guide: BuiltIn.template("agent/SKILL.md")) }
    do throws(DiagnosticError) {
      if let page = try workspace.session.blueprintPage(topic) {
        return ToolResult(guide: page, next: [check])
      }
    } catch {
      throw ToolError(error.diagnostics.text)
    }
    let starter = BuiltIn.starters.first { $0.name == topic }
    return ToolResult(guide: try starter?.text ?? fields(about: topic), next: [check])
  }

  static let validate = AgentTool(
    name: "validate",
    purpose:
      "Validates a spec and reports every error and warning with its line and the expected value.",
    parameters: Parameter.specInput
  ) { arguments, workspace in
    let input = try workspace.input(arguments)
    let validation = try workspace.call(on: input) { try workspace.session.validate($0) }
    let isValid = validation.spec != nil
    return ToolResult(
      data: ["valid": .bool(isValid), "problems": .string(validation.diagnostics.text)],
      next: [isValid ? NextCall("analyze", input.with(), to: "analyze it") : .lookUpField])
  }

  /// Every key with its allowed words, on one line for each place.
  private static var keyIndex: String {
    let rows = SystemModel.Schema.fieldTable()
    var listed: [String: String] = [:]
    func parts(_ row: FieldRow) -> [Substring] { row.path.split(separator: ".") }
    return rows.groups { parts($0).dropLast().joined(separator: ".") }.map { alike in
      let keys = alike.map { row in
        let words = row.type.split(separator: "`", omittingEmptySubsequences: false).enumerated()
          .filter { !$0.offset.isMultiple(of: 2) }.map(\.element)
        let same = row.type.split(separator: ", same as ").dropFirst().map { "as \($0)" }
        var note = same.first ?? words.uniqued(on: \.self).joined(separator: "|")
        if words.count > 5 {
          if let first = listed[note] { note = "as \(first)" } else { listed[note] = row.path }
        }
        return String(parts(row).last ?? "") + (note.isEmpty ? "" : " (\(note))")
      }
      return
        "# \(parts(alike[0]).dropLast().joined(separator: ".")): \(keys.joined(separator: ", "))"
        .replacing("# :", with: "# All keys:")
    }.joined(separator: "\n")
  }

  private static var starterNames: String {
    BuiltIn.starters.map(\.name).joined(separator: ", ")
  }

  private static func fields(about topic: String) throws(ToolError) -> String {
    let rows = SystemModel.Schema.fieldTable()
    let word = topic.lowercased()
    var found = rows.filter {
      $0.path == topic || $0.path.hasPrefix(topic + ".") || $0.path.hasPrefix(topic + "[")
    }
    if found.isEmpty {
      found = rows.filter { "\($0.path) \($0.meaning) \($0.type)".lowercased().contains(word) }
    }
    guard !found.isEmpty else {
      throw ToolError(
        "no field matches '\(topic)'", next: [NextCall("format", to: "see the sections")])
    }
    return found.map { row in
      let standard = row.default.map { "; default \($0)" } ?? ""
      let type = row.type.replacing("` `", with: "|").replacing("`", with: "")
      return "\(row.path) (\(type)\(row.isRequired ? "; required" : "")\(standard)): \(row.meaning)"
    }.joined(separator: "\n")
  }
}

extension NextCall {
  static var lookUpField: NextCall {
    NextCall("format", ["topic": "FIELD"], to: "look up a field that was rejected")
  }
}
