/// A part of the deployment files that a scan did not check.
package struct CoverageGap: Sendable {
  /// The ID that CI formats show for a coverage gap, where a finding would have its rule ID.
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
  /// A sentence that reports the coverage gaps, to print before the finding counts. It ends in a
  /// space, and is empty if there are no gaps.
  package var preface: String {
    isEmpty ? "" : "Incomplete: \(count) item\(count == 1 ? " was" : "s were") not checked. "
  }
}
