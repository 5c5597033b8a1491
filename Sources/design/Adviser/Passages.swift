import Expressions
import Markup
import SystemGraph

/// One text, and the decisions that it speaks for.
package struct Passage: Sendable {
  package let text: String
  package let decisions: [Decision]

  package var first: Decision { decisions[0] }
}

extension SystemAdvice {
  /// Renders a text of each decision. Texts that differ only in their subject become one passage.
  package func passages(of decisions: [Decision], _ templates: (Decision) -> [TextTemplate?])
    -> [Passage]
  {
    func rendered(_ decision: Decision, naming subject: String) -> String {
      templates(decision).compactMap(\.self).map { text($0, of: decision, naming: subject) }
        .filter { !$0.isEmpty }.joined(separator: " ")
    }
    return grouped(decisions) { rendered($0, naming: "…") }.filter { !$0.key.isEmpty }.map {
      Passage(text: rendered($0.members[0], naming: names(of: $0.members)), decisions: $0.members)
    }
  }

  package func passages(_ paragraph: Paragraph, of decisions: [Decision]) -> [Passage] {
    passages(of: decisions) { [$0.choice.paragraphs[paragraph]] }
  }

  /// The fact that ruled out the previous option, unless the option gives its own reason.
  package func fact(of decision: Decision) -> String? {
    [decision.choice.paragraphs[.because], decision.objections.last?.fact].lazy.compactMap(\.self)
      .map { text($0, of: decision) }.first { !$0.isEmpty }
  }

  /// The subjects of the decisions, as Markdown.
  package func names(of decisions: [Decision]) -> String {
    TableFunctions.text(.list(unique(decisions.flatMap(\.label)).map(Value.record)))
  }
}

/// Groups elements by key, in the order of each key's first appearance and in linear time.
package func grouped<Element, Key: Hashable>(_ elements: [Element], by key: (Element) -> Key) -> [(
  key: Key, members: [Element]
)] {
  let keys = elements.map(key)
  let members = Dictionary(grouping: elements.indices) { keys[$0] }
  return unique(keys).map { ($0, members[$0]!.map { elements[$0] }) }
}
