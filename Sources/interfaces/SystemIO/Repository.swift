#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

/// Locates files within a repository checkout.
package enum Repository {
  /// A file's path relative to the repository root, which is how code hosts identify it. Returns
  /// the path unchanged if there is no root.
  ///
  /// The root is the nearest ancestor directory that contains `.git` or is a CI job's workspace.
  package static func path(of file: String) -> String {
    guard file != "-", file != "<stdin>" else { return "<stdin>" }
    let slash = file.lastIndex(of: "/")
    let name = slash.map { file[file.index(after: $0)...] } ?? file[...]
    guard let folder = resolved(slash.map { String(file[...$0]) } ?? ".") else { return file }
    let workspaces = ["GITHUB_WORKSPACE", "CI_PROJECT_DIR"].compactMap {
      Terminal.environment($0).flatMap(resolved)
    }
    let parts = folder.split(separator: "/")
    for depth in (0...parts.count).reversed() {
      let root = "/" + parts[..<depth].joined(separator: "/")
      if workspaces.contains(root) || access(root + "/.git", F_OK) == 0 {
        // A code host cannot show a line of a symbolic link, so name its target if that is inside.
        let target = resolved(file)?.split(separator: "/") ?? []
        let isInside = target.count > depth && target.starts(with: parts[..<depth])
        return (isInside ? target : parts + [name])[depth...].joined(separator: "/")
      }
    }
    return file
  }

  /// The absolute path with symbolic links resolved; `nil` if it does not exist.
  package static func resolved(_ path: String) -> String? {
    guard let whole = realpath(path, nil) else { return nil }
    defer { free(whole) }
    return String(cString: whole)
  }
}
