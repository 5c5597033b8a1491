import YAMLDocument

/// Text that says that a safeguard does not exist.
enum Negation {
  /// The values that state its absence.
  static let absences = ["none", "false", "no", "off"]

  /// The words that negate the text that they start.
  private static let openings = Set(
    absences + ["not", "never", "disabled", "todo", "tbd", "fixme", "n/a"])
  /// The words that deny a safeguard on their own, but can also start its description.
  private static let denials: Set = [
    "0", "-", "?", "absent", "disable", "later", "missing", "na", "nil", "nope", "nothing", "null",
    "pending", "planned", "unimplemented", "unknown", "unsupported",
  ]

  static func isAbsence(_ text: String?) -> Bool { absences.contains(text?.lowercased() ?? "") }

  /// Whether a text appears to deny a safeguard, but is none of the `absences`.
  static func isImplied(by text: String) -> Bool {
    let words = text.lowercased().split { $0.isWhitespace || ".,:;!()".contains($0) }.map(
      String.init)
    guard let first = words.first, !isAbsence(text) else { return false }
    return openings.contains(first) || first.hasPrefix("not-") || first.hasPrefix("not_")
      || words.count == 1 && denials.contains(first)
  }
}

extension DescriptionReader {
  /// Reports the value of a safeguard if it only implies that there is none. Returns whether it did.
  mutating func reportNegation(_ node: YAMLNode, syntax: Syntax) -> Bool {
    guard let text = node.scalarText, !node.isNull,
      text.first?.isNumber != true || syntax.takesText,
      Negation.isImplied(by: text)
    else { return false }
    for case .words(let words) in syntax.choices
    where Aliases.word(sameAs: text, among: words) != nil {
      return false
    }
    report(
      "`\(key)` cannot be '\(clipped(text))', which seems to say that there is none", at: node.span,
      label: "starts with a negation",
      help: "write `\(key): none` if there is none, or else say what there is")
    return true
  }
}

extension Syntax {
  fileprivate var takesText: Bool {
    choices.contains { choice in
      switch choice {
      case .text: true
      case .record(let record): record.mainField?.syntax.takesText == true
      default: false
      }
    }
  }
}
