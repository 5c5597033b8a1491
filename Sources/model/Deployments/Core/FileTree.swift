import Diagnostics

/// The files that a scan may read. Readers have no other access to the file system.
package final class FileTree {
  /// A file and its position in the offset space that all spans of a scan share.
  package struct File: Sendable {
    package let path: String
    package let source: SourceFile
    package let offset: Int

    /// The span of a byte range of this file.
    package func span(_ start: Int, _ end: Int) -> SourceSpan {
      SourceSpan(start: offset + start, end: offset + end)
    }
  }

  /// An error with a short phrase that explains why a file cannot be read.
  package struct Unreadable: Error {
    package let reason: String

    package init(_ reason: String) { self.reason = reason }
  }

  /// The maximum combined size of all files. This limit keeps offsets within 32 bits.
  package static let maximumTotalBytes = 1 << 30

  /// The files to scan, sorted. Standard input is `<stdin>`.
  package let paths: [String]
  /// The paths that the user named.
  package let starts: [String]
  /// The folders that have a `Chart.yaml`.
  let charts: Set<String>
  /// The files that a reader asked for by name.
  package private(set) var referenced: Set<String> = []
  package private(set) var opened: [File] = []
  package private(set) var skipped: [Inventory.Skipped] = []
  private let load: (String) throws(Unreadable) -> SourceFile?
  private var known: [String: File?] = [:]
  private var environments: [String: DeploymentPurpose] = [:]
  private lazy var categories = DeploymentPurpose.categories(among: paths)
  private lazy var filesAndFolders = paths.reduce(into: Set<String>()) { all, path in
    var path = path
    while all.insert(path).inserted { path = Self.folder(of: path) }
  }
  private var size = 0

  /// - Parameter load: Returns `nil` if the file does not exist or is outside the scanned folders.
  package init(
    paths: [String], starts: [String] = [],
    load: @escaping (String) throws(Unreadable) -> SourceFile?
  ) {
    self.starts = starts
    self.paths = paths
    charts = Set(paths.filter { Self.name(of: $0) == "Chart.yaml" }.map(Self.folder))
    self.load = load
  }

  /// Creates an in-memory tree from file contents keyed by path.
  package convenience init(_ texts: [String: String]) {
    self.init(paths: texts.keys.sorted()) { path in
      texts[path].map { SourceFile(name: path, text: $0) }
    }
  }

  /// Reads a file once. A file that exists but cannot be read is recorded as skipped.
  package func open(_ path: String) -> File? {
    let file = open(path) { _ in true }
    if file != nil { referenced.insert(path) }
    return file
  }

  /// The contents of a file, which are not kept in memory; empty if it cannot be read.
  func glance(at path: String) -> [UInt8] {
    if let file = known[path] { return file?.source.bytes ?? [] }
    return (try? load(path))?.bytes ?? []
  }

  /// The environment that a path indicates. The part that the user named does not count.
  func environment(of path: String) -> DeploymentPurpose {
    if let known = environments[path] { return known }
    let start = starts.filter { path == $0 || path.hasPrefix($0 + "/") }.map(\.count).max()
    let names = path.dropFirst(start ?? 0).split(separator: "/").filter {
      !categories.contains(String(path[..<$0.endIndex]))
    }
    var environment = DeploymentPurpose(path: names.joined(separator: "/"))
    if environment == .unspecified,
      DeploymentPurpose.productionCounterparts(of: path).contains(where: {
        filesAndFolders.contains($0)
      })
    {
      environment = .development
    }
    environments[path] = environment
    return environment
  }

  /// The folder of the chart whose `templates` directory has the file.
  func chart(ofTemplate path: String) -> String? {
    guard !charts.isEmpty, path.has("templates/") else { return nil }
    var folder = Self.folder(of: path)
    while !folder.isEmpty, folder != "/" {
      let parent = Self.folder(of: folder)
      if Self.name(of: folder) == "templates", charts.contains(parent) { return parent }
      folder = parent
    }
    return nil
  }

  /// Reads a file, and keeps it only if it is relevant.
  func open(_ path: String, if isRelevant: ([UInt8]) -> Bool) -> File? {
    if let file = known[path] { return file }
    var file: File?
    do throws(Unreadable) {
      if let source = try load(path) {
        guard isRelevant(source.bytes) else { return nil }
        guard size + source.bytes.count < Self.maximumTotalBytes else {
          throw Unreadable("the files are larger than 1 GiB in total")
        }
        file = File(path: path, source: source, offset: size)
        size += source.bytes.count + 1
      }
    } catch {
      skipped.append(Inventory.Skipped(path, error.reason))
    }
    if let file { opened.append(file) }
    known[path] = .some(file)
    return file
  }

  /// The opened file in which a span starts.
  func file(containing span: SourceSpan) -> File? {
    var (low, high) = (0, opened.count - 1)
    while low < high {
      let middle = (low + high + 1) / 2
      if opened[middle].offset <= span.start { low = middle } else { high = middle - 1 }
    }
    return opened.isEmpty ? nil : opened[low]
  }

  /// The folder that contains a path; empty for the current directory.
  package static func folder(of path: String) -> String {
    guard let slash = path.utf8.lastIndex(of: UInt8(ascii: "/")) else { return "" }
    return slash == path.startIndex ? "/" : String(path[..<slash])
  }

  /// The last component of a path.
  package static func name(of path: String) -> String {
    guard let slash = path.utf8.lastIndex(of: UInt8(ascii: "/")) else { return path }
    return String(path[path.utf8.index(after: slash)...])
  }

  /// A path relative to a folder, with `.` and `..` resolved.
  package static func resolve(_ path: String, in folder: String) -> String {
    let whole = path.hasPrefix("/") || folder.isEmpty ? path : "\(folder)/\(path)"
    var parts: [Substring] = []
    for part in whole.split(separator: "/") where part != "." {
      if part == "..", let last = parts.last, last != ".." {
        parts.removeLast()
      } else {
        parts.append(part)
      }
    }
    return (whole.hasPrefix("/") ? "/" : "") + parts.joined(separator: "/")
  }
}
