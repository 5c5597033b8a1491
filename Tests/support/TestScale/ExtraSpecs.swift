import Foundation

/// The paths that `EXTRA_SPECS` names, for laws to check besides their generated specs. It is a
/// folder, or a file with a path on each line.
package func extraSpecPaths() throws -> [String] {
  guard let source = ProcessInfo.processInfo.environment["EXTRA_SPECS"] else { return [] }
  guard try URL(filePath: source).resourceValues(forKeys: [.isDirectoryKey]).isDirectory == true
  else {
    return try String(contentsOfFile: source, encoding: .utf8).split(separator: "\n").map(
      String.init)
  }
  return try specPaths(below: source)
}

package func specPaths(below folder: String) throws -> [String] {
  try FileManager.default.subpathsOfDirectory(atPath: folder).filter { $0.hasSuffix(".yaml") }
    .sorted().map { "\(folder)/\($0)" }
}
