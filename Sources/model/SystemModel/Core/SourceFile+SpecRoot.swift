import Diagnostics
import YAMLDocument

extension SourceFile {
  /// The document of a spec, merged if it has several files; `nil` after a syntax error.
  var specRoot: YAMLNode? {
    var merger = SpecMerger(self)
    return parts.isEmpty ? YAMLComposer.compose(self).root : merger.root(limits: .standard)
  }

  /// The content of the spec's standard spelling, with spans in this file, whose document is `root`.
  func standardRoot(for root: YAMLNode) -> YAMLNode {
    standard?.specRoot?.located(like: root, otherwise: root.span) ?? root
  }
}

extension YAMLNode {
  /// Gives each node the span of its counterpart in `written`. A new key gets the span of the first
  /// key that it may have replaced.
  fileprivate func located(like written: YAMLNode?, otherwise fallback: SourceSpan) -> YAMLNode {
    let span = written?.span ?? fallback
    switch content {
    case .scalar: return YAMLNode(content: content, span: span, tag: tag)
    case .sequence(let items):
      let old = written?.items ?? []
      let located = items.enumerated().map {
        $1.located(like: old.indices.contains($0) ? old[$0] : nil, otherwise: span)
      }
      return YAMLNode(content: .sequence(located), span: span, tag: tag)
    case .mapping(let pairs):
      let (old, keys) = (written?.named ?? [], Set(pairs.map(\.key.scalarText)))
      let byKey = Dictionary(old.map { ($0.key.scalarText, $0) }) { first, _ in first }
      let replaced = old.first { !keys.contains($0.key.scalarText) }?.key.span ?? fallback
      let located = pairs.map { pair in
        let own = byKey[pair.key.scalarText]
        let key = pair.key.located(like: own?.key, otherwise: replaced)
        return YAMLPair(key: key, value: pair.value.located(like: own?.value, otherwise: key.span))
      }
      return YAMLNode(content: .mapping(located), span: span, tag: tag)
    }
  }
}
