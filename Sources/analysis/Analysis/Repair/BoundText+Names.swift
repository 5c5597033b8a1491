import Expressions
import Knowledge
import SystemGraph

extension BoundText {
  /// The spec names that the advice mentions in its main instruction, ignoring its alternatives.
  package var mentionedNames: Set<String> {
    let (start, end) = ValueText.nameMarks
    func marked(_ value: Value) -> String {
      switch value {
      case .record: "\(start)\(ValueText.plain(value))\(end)"
      case .list(let items): items.map(marked).joined()
      case .string(let text): isName(text) ? "\(start)\(text)\(end)" : text
      default: ""
      }
    }
    let pieces = divided(format: marked).main.joined().unicodeScalars
      .split(separator: start, omittingEmptySubsequences: false)
    return Set(pieces.dropFirst().map { String($0.prefix { $0 != end }) })
  }

  private func isName(_ text: String) -> Bool {
    let graph = facts.graph
    return text == subject.name || graph.store(text) != nil || graph.service(text) != nil
      || graph.operation(text) != nil || graph.item(text) != nil
  }
}
