import Expressions
import Knowledge
import SystemGraph

extension BoundText {
  /// The names that the expressions of the text insert into it.
  package var mentionedNames: Set<String> {
    func names(in value: Value) -> [String] {
      switch value {
      case .record: return [ValueText.plain(value)]
      case .list(let items): return items.flatMap(names)
      case .string(let text):
        let (start, end) = ValueText.nameMarks
        let marked = text.unicodeScalars.split(separator: start, omittingEmptySubsequences: false)
          .dropFirst().map { String($0.prefix { $0 != end }) }
        return isName(text) ? [text] : marked
      default: return []
      }
    }
    var all: Set<String> = []
    _ = text { value in
      all.formUnion(names(in: value))
      return ""
    }
    return all
  }

  private func isName(_ text: String) -> Bool {
    let graph = facts.graph
    return text == subject.name || graph.store(text) != nil || graph.service(text) != nil
      || graph.operation(text) != nil || graph.item(text) != nil
  }
}
