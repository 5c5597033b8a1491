import TextFormatting
import Diagnostics
import YAMLDocument

/// A YAML file in another well-known format. Such a file produces a single diagnostic instead of
/// one for each unknown key.
package struct ForeignFormat {
  private let title: String
  private let span: SourceSpan
  /// The command that reads such a file.
  private var command: String?

  package init?(_ root: YAMLNode) {
    func has(_ keys: String...) -> Bool { keys.allSatisfy { root[$0] != nil } }
    guard let first = root.pairs?.first else { return nil }
    let services = root["services"]?.pairs ?? []
    if has("findings") {
      title = "a report"
    } else if has("dsdesign") || has("operations") && !has("asyncapi")
      || root["spec"]?["operations"] != nil
    {
      return nil
    } else if has("apiVersion", "kind") {
      title = "a Kubernetes manifest"
      command = "scan"
    } else if services.contains(where: { $0.value["image"] != nil || $0.value["build"] != nil }) {
      title = "a Compose file"
      command = "scan"
    } else if root["Resources"]?.pairs?.contains(where: { $0.value["Type"] != nil }) == true {
      title = "a CloudFormation template"
      command = "scan"
    } else if has("service", "provider") {
      title = "a Serverless Framework file"
      command = "scan"
    } else if has("openapi") || has("swagger") || has("asyncapi") {
      title = "an API specification"
    } else if has("on", "jobs") {
      title = "a GitHub workflow"
    } else if has("schema", "procedures") {
      title = "a protocol"
      command = "test"
    } else if has("dsdesign_checklist") {
      title = "a checklist answers file"
    } else {
      return nil
    }
    span = first.key.span
  }

  /// Recognizes a Terraform file, which is not YAML, by its name.
  init?(_ file: SourceFile) {
    guard file.name.hasSuffix(".tf") || file.name.hasSuffix(".tf.json") else { return nil }
    title = "a Terraform file"
    span = SourceSpan(start: 0, end: 0)
    command = "scan"
  }

  func diagnostic(in file: SourceFile) -> Diagnostic {
    Diagnostic(
      "this is \(title), not a dsdesign spec", at: SourceLocation(file: file, span: span),
      help: command.map {
        "run 'dsdesign \($0) \(file.name == "<stdin>" ? "-" : Shell.quoted(file.name))' to check it"
      }
        ?? "a spec describes what each operation reads, writes and must guarantee; "
        + "run 'dsdesign init minimal -o system.yaml' to create one")
  }
}
