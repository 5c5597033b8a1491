import TextFormatting
import Diagnostics

#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

/// Reads and writes whole files, with one clear error for each failure.
package enum Files {
  /// The kind of file, which determines its size limit.
  package enum Kind {
    case spec, report

    var maximumMebibytes: Int { self == .spec ? 64 : 1024 }

    var noun: String { self == .spec ? "spec" : "report" }
  }

  /// The path of the spec that commands read by default.
  package static let defaultSpecPath = "system.yaml"

  /// Reads a file, or standard input for `-`. UTF-16 is converted to UTF-8.
  ///
  /// - Parameter forUpdate: Whether the command may write this file back. If `false`, the file is
  ///   protected from being overwritten once it has been read.
  package static func read(
    _ path: String, kind: Kind = .spec, forUpdate: Bool = false
  ) throws(DiagnosticError) -> SourceFile {
    let bytes = try storedBytes(path, kind: kind, forUpdate: forUpdate)
    return SourceFile(
      name: path == "-" ? "<stdin>" : path, bytes: Encoding(of: bytes).decode(bytes))
  }

  /// The bytes of a file, in the encoding in which it is stored.
  static func storedBytes(_ path: String, kind: Kind, forUpdate: Bool) throws(DiagnosticError)
    -> [UInt8]
  {
    let name = path == "-" ? "<stdin>" : path
    let descriptor = path == "-" ? 0 : open(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else {
      let isUnwritten = errno == ENOENT && path == defaultSpecPath
      throw DiagnosticError(
        "cannot read the file: \(Terminal.errorText())", file: name,
        help: isUnwritten
          ? "specify a spec file, create one with 'dsdesign init minimal -o \(Shell.quoted(path))', "
            + "or check deployment files with 'dsdesign scan .'" : nil)
    }
    defer { if descriptor != 0 { close(descriptor) } }
    var status = stat()
    if fstat(descriptor, &status) == 0 {
      if status.st_mode & S_IFMT == S_IFDIR {
        throw DiagnosticError(
          "this is a directory, not a \(kind.noun)", file: name, help: "specify a file instead")
      }
      if status.st_mode & S_IFMT == S_IFREG, status.st_size > kind.maximumMebibytes << 20 {
        throw tooLarge(name, kind)
      }
      if !forUpdate { InputFiles.register(status, name: name) }
    }
    // Join the chunks at the end: growing a single array would double peak memory.
    var chunks: [[UInt8]] = []
    var total = 0
    while true {
      var failure: Int32 = 0
      let chunk = [UInt8](unsafeUninitializedCapacity: 1 << 20) { buffer, count in
        let result = readBytes(descriptor, buffer.baseAddress!, buffer.count)
        count = max(result, 0)
        failure = result < 0 ? errno : 0
      }
      if failure == EINTR { continue }
      if failure != 0 {
        throw DiagnosticError(
          "cannot read the file: \(String(cString: strerror(failure)))", file: name)
      }
      if chunk.isEmpty { break }
      total += chunk.count
      if total > kind.maximumMebibytes << 20 { throw tooLarge(name, kind) }
      chunks.append(chunk)
    }
    var bytes: [UInt8] = []
    bytes.reserveCapacity(total)
    for chunk in chunks { bytes += chunk }
    if bytes.starts(with: [0xFF, 0xFE, 0, 0]) || bytes.starts(with: [0, 0, 0xFE, 0xFF]) {
      throw DiagnosticError("the file is encoded as UTF-32", file: name, help: "save it as UTF-8")
    }
    return bytes
  }

  private static func tooLarge(_ name: String, _ kind: Kind) -> DiagnosticError {
    DiagnosticError(
      "the file is larger than \(kind.maximumMebibytes) MiB", file: name,
      help: kind == .spec
        ? "a spec is usually a few kilobytes of text; is this the right file?"
        : "is this the right file?")
  }

  /// The relative paths of all `.yaml` and `.yml` files under a directory, sorted bytewise.
  package static func yamlFiles(below folder: String, orEndingIn suffix: String = ".yml")
    throws(DiagnosticError) -> [String]
  {
    var found: [String] = []
    for name in try names(in: folder) {
      var status = stat()
      guard stat("\(folder)/\(name)", &status) == 0 else { continue }
      if status.st_mode & S_IFMT == S_IFDIR {
        found += try yamlFiles(below: "\(folder)/\(name)", orEndingIn: suffix).map {
          "\(name)/\($0)"
        }
      } else if [".yaml", ".yml", suffix].contains(where: name.hasSuffix) {
        found.append(name)
      }
    }
    return found
  }

  /// The names of a directory's entries, excluding hidden ones, sorted bytewise.
  package static func names(in folder: String) throws(DiagnosticError) -> [String] {
    guard let directory = opendir(folder) else {
      throw DiagnosticError("cannot read the directory: \(Terminal.errorText())", file: folder)
    }
    defer { closedir(directory) }
    var names: [String] = []
    while let entry = readdir(directory) {
      let name = withUnsafePointer(to: &entry.pointee.d_name) {
        $0.withMemoryRebound(to: CChar.self, capacity: 256) { String(cString: $0) }
      }
      if !name.hasPrefix(".") { names.append(name) }
    }
    return names.sorted { $0.utf8.lexicographicallyPrecedes($1.utf8) }
  }

  /// Creates a directory and any missing parents, like `mkdir -p`.
  package static func makeFolder(_ path: String) throws(DiagnosticError) {
    var status = stat()
    if stat(path, &status) == 0 {
      if status.st_mode & S_IFMT == S_IFDIR { return }
      throw DiagnosticError("this is a file, not a directory", file: path)
    }
    if let slash = path.lastIndex(of: "/"), slash > path.startIndex {
      try makeFolder(String(path[..<slash]))
    }
    guard mkdir(path, 0o755) == 0 || errno == EEXIST else {
      throw DiagnosticError("cannot create the directory: \(Terminal.errorText())", file: path)
    }
  }
}

/// The `read` system call, which `Files.read` shadows.
private func readBytes(_ descriptor: Int32, _ buffer: UnsafeMutableRawPointer, _ count: Int) -> Int
{
  read(descriptor, buffer, count)
}
