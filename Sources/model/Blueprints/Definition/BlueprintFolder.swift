import Diagnostics
import YAMLDocument

/// The files of one blueprint or part, and the version of the parts that they were written for.
struct BlueprintFolder {
  static let currentVersion = 3
  /// The last version without the key `parts_version`.
  static let unstatedVersion = 2

  /// `NAME`, `parts/NAME` or `parts-VERSION/NAME`.
  let path: String
  let isBuiltIn: Bool
  var files: [String: SourceFile] = [:]

  static func all(in files: [(path: String, file: SourceFile)], isBuiltIn: Bool) -> [String: Self] {
    files.reduce(into: [:]) { folders, entry in
      let names = entry.path.split(separator: "/")
      let isPart = names.first == "parts" || isBuiltIn && entry.path.hasPrefix("parts-")
      guard names.count == (isPart ? 3 : 2) else { return }
      let (path, name) = (names.dropLast().joined(separator: "/"), String(names[names.count - 1]))
      folders[path, default: Self(path: path, isBuiltIn: isBuiltIn)].files[name] = entry.file
    }
  }

  static func version(_ node: YAMLNode?) -> Int? {
    (1...currentVersion).first { String($0) == node?.scalarText }
  }

  var partsVersion: Int {
    if isBuiltIn { return Self.currentVersion }
    let root = files["blueprint.yaml"].flatMap { YAMLComposer.compose($0).root }
    if let stated = Self.version(root?["parts_version"]) { return stated }
    // Version 2 needs a currency in the view that a blueprint defines for `card-payments`.
    let statements = files.values.flatMap { Self.text(of: $0).lowercased().split(separator: ";") }
    let views = statements.filter { $0.contains("view payable") }
    return views.contains { !$0.contains("currency") } ? 1 : Self.unstatedVersion
  }

  /// A part with the current name of the table that all uses in a database share. Version 1 called it
  /// `subscriptions`.
  var migrated: Self {
    guard ["parts/outbox", "parts/trigger"].contains(path) else { return self }
    var folder = self
    folder.files = files.mapValues { file in
      let text = ["TABLE", "INTO", "FROM", "JOIN", "ON"].reduce(Self.text(of: file)) {
        $0.replacing("\($1) subscriptions ", with: "\($1) outbox_subscriptions ")
      }
      return SourceFile(name: file.name, text: text)
    }
    return folder
  }

  private static func text(of file: SourceFile) -> String {
    String(decoding: file.bytes, as: UTF8.self)
  }
}
