import DSDesignKit
import JSONDocument
import ReportBuilder

extension AgentTool {
  static let design = AgentTool(
    name: "design",
    purpose: """
      Completes a spec that has requirements but no stores, or applies the checked fixes to an \
      existing one. Returns the target spec, the reason for each choice, the \
      relaxed requirements and the findings that stay open. Given `with` or `without`, it also \
      compares the result with the unconstrained design, which answers "why not this product?".
      """,
    parameters: Parameter.specInput + [
      Parameter("with", "Products that the design must use.", .texts),
      Parameter("without", "Products that the design must not use.", .texts),
      Parameter(
        "format", "With `sql`, returns each store's schema and statements instead.",
        .oneOf(["yaml", "sql"])),
    ]
  ) { arguments, workspace in
    let input = try workspace.input(arguments)
    let design = try workspace.call(on: input) {
      try workspace.session.analyze(
        $0, options: workspace.options(for: input.path), withChecklist: false
      ).design(
        with: arguments.at("with").items.map(\.plainText),
        without: arguments.at("without").items.map(\.plainText))
    }
    if arguments.at("format").plainText == "sql", design.obstacles.isEmpty {
      // A result truncates long strings, so each table and step is its own string.
      let stores = try design.sql().map { script -> JSONValue in
        [
          "store": .string(script.store), "dialect": .string(script.dialect ?? "none"),
          "script": .array(script.text.split(separator: "\n\n").map { .string(String($0)) }),
        ]
      }
      return ToolResult(
        guide: "Join the parts of a script with blank lines. Add the user's own columns, and keep "
          + "every condition, lock and transaction boundary.",
        data: ["stores": .array(stores), "notes": .string(design.notes.markdown)])
    }
    var data = JSONObject(design.sections.json.members.map { (key: $0.key, value: $0.value) })
    data["conflicts"] = .texts(design.relaxed)
    data["comparison"] = .string(design.notes.request)
    return ToolResult(
      guide: "The target declares safeguards that must still be built. Tell the user about each "
        + "conflict and assumption.",
      data: data,
      next: [
        NextCall("analyze", ["text": "…"], to: "check the target after you change it"),
        NextCall(
          "diff", ["old_file": .string(input.text == nil ? input.path : "FILE"), "new_text": "…"],
          to: "rank your own alternative against the target"),
      ])
  }
}
