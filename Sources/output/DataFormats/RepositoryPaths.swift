import Diagnostics

/// The repository-relative paths of the analyzed files.
package struct RepositoryPaths: ExpressibleByDictionaryLiteral {
  private let paths: [String: String]

  /// Creates the mapping from paths keyed by file name. An unlisted file uses its name as its path.
  package init(_ paths: [String: String]) { self.paths = paths }

  package init(dictionaryLiteral paths: (String, String)...) {
    self.init(Dictionary(paths) { first, _ in first })
  }

  subscript(file: SourceFile) -> String { self[name: file.name] }

  subscript(name name: String) -> String { paths[name] ?? name }
}
