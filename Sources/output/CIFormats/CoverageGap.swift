/// A part of the deployment files that a scan did not check.
package struct CoverageGap: Sendable {
  /// The identifier that takes the place of a rule ID.
  static let id = "not-checked"

  /// The file as the user named it.
  let file: String
  let line: Int
  let message: String

  /// Creates a gap for one item in a file, or for the whole file if `item` is `nil`.
  package init(file: String, line: Int, item: String?, reason: String) {
    self.file = file
    self.line = line
    message = "Not checked: \(item ?? file) (\(reason))."
  }
}

extension [CoverageGap] {
  /// The sentence that precedes the counts of findings, with a trailing space; empty if there are
  /// no gaps.
  package var preface: String {
    isEmpty ? "" : "Incomplete: \(count) item\(count == 1 ? " was" : "s were") not checked. "
  }
}
