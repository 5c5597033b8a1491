import Diagnostics
import Foundation

/// Lists the files under a set of paths, and restricts read access to those paths.
package struct FolderListing {
  /// An error with a short phrase that explains why a file was not read.
  package struct Refusal: Error {
    package let reason: String
  }

  package static let maximumMebibytes = 16
  package static let maximumDepth = 64
  package static let maximumFiles = 1_000_000

  /// The directories that are skipped silently because they contain dependencies, build output or
  /// tool state.
  private static let ignored: Set = [
    ".git", ".hg", ".svn", ".terraform", ".terragrunt-cache", ".serverless", ".aws-sam", ".build",
    ".cache",
    ".venv", "venv", "node_modules", "vendor", ".github", ".devcontainer",
  ]
  private static let tests: Set = ["test", "tests", "testdata", "fixtures", "e2e", "__tests__"]
  private static let outside = "a link that leads out of the scanned folder"

  /// The listed files, sorted by folder. Each path starts with one of the paths that were passed
  /// in, and standard input appears as `<stdin>`.
  package private(set) var paths: [String] = []
  /// The paths that are not listed. `isGap` is false if a path is left out by design.
  package private(set) var skipped: [(path: String, reason: String, isGap: Bool)] = []
  private let exclusions: [Exclusion]
  /// The real paths of the folders that may be read, each with a trailing slash.
  private var roots: [String] = []
  /// The files that the user named explicitly. These may be links to files outside `roots`.
  private var named: Set<String>

  /// - Parameters:
  ///   - starts: Folders, files, or `-` for standard input. The empty path is the current folder.
  ///   - extra: More files that may be read, but are not listed.
  ///   - exclusions: The files and folders under `starts` that are not listed.
  package init(_ starts: [String], extra: [String] = [], excluding exclusions: [Exclusion] = [])
    throws(DiagnosticError)
  {
    self.exclusions = exclusions
    named = Set(extra)
    var folders: [String] = []
    for path in starts + extra where path != "-" {
      var status = stat()
      guard stat(path.isEmpty ? "." : path, &status) == 0 else {
        throw DiagnosticError(
          "cannot read the file or directory: \(Terminal.errorText())", file: path)
      }
      guard starts.contains(path) else { continue }
      let isFolder = status.st_mode & S_IFMT == S_IFDIR
      let folder = isFolder ? path : String(path[..<(path.lastIndex(of: "/") ?? path.startIndex)])
      if let real = Repository.resolved(folder.isEmpty ? "." : folder) {
        roots.append(real == "/" ? real : real + "/")
      }
      if isFolder {
        folders.append(path)
      } else if named.insert(path).inserted {
        paths.append(path)
      }
    }
    if starts.contains("-") { paths.append("<stdin>") }
    for folder in folders { list(folder, depth: 0) }
    paths = Set(paths).sorted()
  }

  private mutating func list(_ folder: String, depth: Int) {
    guard depth < Self.maximumDepth, paths.count < Self.maximumFiles else {
      return skipped.append((folder, "too many files or nested directories", true))
    }
    let names: [String]
    do {
      names = try FileManager.default.contentsOfDirectory(atPath: folder.isEmpty ? "." : folder)
    } catch {
      return skipped.append((folder, "cannot be read: \(Files.reason(for: error))", true))
    }
    let real = exclusions.isEmpty ? nil : Repository.resolved(folder.isEmpty ? "." : folder)
    for name in names.sorted() where !Self.ignored.contains(name) {
      let path = folder.isEmpty ? name : folder == "/" ? "/" + name : "\(folder)/\(name)"
      if let real, exclusions.contains(where: { $0.matches(Files.path(name, in: real)) }) {
        skipped.append((path, "excluded", false))
        continue
      }
      var status = stat()
      let kind = lstat(path, &status) == 0 ? status.st_mode & S_IFMT : 0
      if kind == S_IFDIR, Self.tests.contains(name) {
        let (listed, reported) = (paths.count, skipped.count)
        list(path, depth: depth + 1)
        let isRelevant = paths[listed...].contains { file in
          [".yaml", ".yml", ".tf"].contains { file.hasSuffix($0) }
        }
        paths.removeSubrange(listed...)
        skipped.removeSubrange(reported...)
        if isRelevant { skipped.append((path, "a test directory; name it to scan it", false)) }
      } else if kind == S_IFDIR {
        list(path, depth: depth + 1)
      } else if kind == S_IFLNK, !isInside(path) {
        let isRelevant =
          Files.isFolder(path) || [".yaml", ".yml", ".tf", ".env"].contains { name.hasSuffix($0) }
        skipped.append((path, Self.outside, isRelevant))
      } else if kind == S_IFREG || kind == S_IFLNK && name.hasSuffix(".tf") {
        // A symbolic link is normally omitted, and only its target is listed. Links to `.tf` files
        // are kept, because a Terraform module needs all of its files.
        paths.append(path)
      }
    }
  }

  private func isInside(_ path: String) -> Bool {
    Repository.resolved(path).map { real in roots.contains { (real + "/").hasPrefix($0) } } ?? false
  }

  /// Reads a file. Returns `nil` if it is not a regular file inside the scanned folders.
  ///
  /// Only standard input is protected from being overwritten. Register the files that turn out to
  /// be inputs with `InputFiles`.
  package func read(_ path: String) throws(Refusal) -> SourceFile? {
    var status = stat()
    let isInput = path == "<stdin>" && paths.contains(path)
    if !isInput {
      guard path != "-", named.contains(path) || isInside(path), stat(path, &status) == 0,
        status.st_mode & S_IFMT == S_IFREG
      else { return nil }
      guard status.st_size <= Self.maximumMebibytes << 20 else {
        throw Refusal(
          reason:
            "larger than \(Self.maximumMebibytes) MiB; split it, or leave it out with --exclude")
      }
    }
    do {
      return try Files.inspect(isInput ? "-" : path, forUpdate: !isInput)
    } catch {
      throw Refusal(reason: error.diagnostics.first?.message ?? "cannot be read")
    }
  }
}
