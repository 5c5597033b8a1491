import Diagnostics
import Parallel
import YAMLDocument

/// Maps locations in a target spec, which exists only in memory, to the files that the user has.
package struct SourceMap: Sendable {
  private typealias Document = (file: SourceFile, root: YAMLNode)

  private let target: Once<[Document]>
  private let source: Once<[Document]>
  /// The start of the user's spec.
  package let start: SourceLocation

  init(from target: SourceFile, to source: SourceFile) {
    func documents(_ spec: SourceFile) -> Once<[Document]> {
      Once { spec.files.compactMap { file in YAMLComposer.compose(file).root.map { (file, $0) } } }
    }
    (self.target, self.source) = (documents(target), documents(source))
    start = SourceLocation(file: source, span: SourceSpan(start: 0, end: 0))
  }

  /// Returns the location of the same key in the user's spec, or else of its closest ancestor.
  /// Returns `nil` for an entry that the design adds, such as a new store.
  package subscript(location: SourceLocation) -> SourceLocation? {
    guard var node = target.value.first(where: { $0.file.name == location.file.name })?.root else {
      return nil
    }
    var path: [String] = []
    while case .mapping(let pairs) = node.content,
      let pair = pairs.last(where: { $0.key.span.start <= location.span.start }),
      case .scalar(let key, _) = pair.key.content
    {
      path.append(key)
      node = pair.value
    }
    let matches = source.value.map { (file: $0.file, keys: Self.keys(along: path, in: $0.root)) }
    guard let best = matches.max(by: { $0.keys.count < $1.keys.count }),
      best.keys.count >= min(2, path.count), let span = best.keys.last
    else { return nil }
    return SourceLocation(file: best.file, span: span)
  }

  /// Returns the span of each key along a path, stopping at the first key that is missing.
  private static func keys(along path: some Collection<String>, in node: YAMLNode) -> [SourceSpan] {
    guard let key = path.first, case .mapping(let pairs) = node.content,
      let pair = pairs.first(where: { $0.isNamed(key) })
    else { return [] }
    return [pair.key.span] + keys(along: Array(path.dropFirst()), in: pair.value)
  }
}
