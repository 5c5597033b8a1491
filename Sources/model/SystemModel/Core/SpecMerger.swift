import Diagnostics
import YAMLDocument

/// Combines the documents of a spec that is split over several files.
///
/// Sections are merged by key and top-level lists are concatenated. An entry of a section, such as
/// one operation, must be declared in one file only.
struct SpecMerger {
  /// The concatenation of all source files of the spec.
  let file: SourceFile
  private(set) var problems: [Diagnostic] = []

  init(_ file: SourceFile) { self.file = file }

  /// Parses the files and merges them into one document. Returns `nil` if a file has a syntax
  /// error.
  mutating func root(limits: YAMLLimits) -> YAMLNode? {
    var roots: [YAMLNode] = []
    var isComplete = true
    for (part, offset) in file.parts {
      let (root, found) = YAMLComposer.compose(part, limits: limits)
      problems += found
      guard let root else {
        isComplete = isComplete && found.isEmpty
        continue
      }
      if let other = ForeignFormat(root) {
        problems.append(other.diagnostic(in: part))
        isComplete = false
      } else if !root.isNull {
        roots.append(root.shifted(by: offset))
      }
    }
    guard isComplete, let first = roots.first else { return nil }
    return roots.first { $0.pairs == nil } ?? mapping(roots, at: first.span, isTopLevel: true)
  }

  private mutating func mapping(
    _ nodes: [YAMLNode], at span: SourceSpan, isTopLevel: Bool
  ) -> YAMLNode {
    var positions: [String: Int] = [:]
    var groups: [[YAMLPair]] = []
    for pair in nodes.flatMap({ $0.pairs ?? [] }) {
      let written = Self.text(pair.key) ?? ""
      if isTopLevel, isExtensionKey(written) { continue }
      let key = isTopLevel ? written.lowercased() : written
      if let position = positions[key] {
        groups[position].append(pair)
      } else {
        positions[key] = groups.count
        groups.append([pair])
      }
    }
    let pairs = groups.map { YAMLPair(key: $0[0].key, value: value($0, isSection: isTopLevel)) }
    return YAMLNode(content: .mapping(pairs), span: span)
  }

  private mutating func value(_ pairs: [YAMLPair], isSection: Bool) -> YAMLNode {
    // A section can be left empty in some of the files.
    let values = pairs.map(\.value).filter { !isSection || !$0.isNull }
    let first = values.first ?? pairs[0].value
    guard values.count > 1 else { return first }
    if isSection {
      if values.allSatisfy({ $0.pairs != nil }) {
        return mapping(values, at: first.span, isTopLevel: false)
      }
      let lists = values.compactMap {
        if case .sequence(let items) = $0.content { items } else { nil }
      }
      if lists.count == values.count {
        return YAMLNode(content: .sequence(lists.flatMap(\.self)), span: first.span)
      }
    }
    // Every file may repeat a value such as `dsdesign: 1`.
    if let text = Self.text(first), values.allSatisfy({ Self.text($0) == text }) { return first }
    problems.append(
      Diagnostic(
        "'\(Self.text(pairs[0].key) ?? "")' is declared in more than one file",
        at: SourceLocation(file: file, span: pairs[1].key.span),
        help: "files that are given together form one spec; keep one declaration",
        notes: [
          .init("first declared here", at: SourceLocation(file: file, span: pairs[0].key.span))
        ]))
    return first
  }

  private static func text(_ node: YAMLNode) -> String? {
    if case .scalar(let text, _) = node.content { text } else { nil }
  }
}
