import Diagnostics
import Parallel
import SystemModel

/// The blueprints of a session. Each is parsed on first use.
package struct BlueprintCatalog: Sendable {
  private let builtIn: [String: BlueprintFolder]
  private let added: [String: BlueprintFolder]
  private let parsed = Memo<String, Result<Blueprint, DiagnosticError>>()

  /// The paths are relative to `blueprints`. An added folder replaces a built-in one of the same name.
  package init(
    builtIn: [(path: String, file: SourceFile)], added: [(path: String, file: SourceFile)]
  ) {
    self.builtIn = BlueprintFolder.all(in: builtIn, isBuiltIn: true)
    self.added = BlueprintFolder.all(in: added, isBuiltIn: false).mapValues(\.migrated)
  }

  package var names: [String] {
    Set(builtIn.keys).union(added.keys).filter { !$0.contains("/") }.sorted()
  }

  package func all() throws(DiagnosticError) -> [Blueprint] {
    var all: [Blueprint] = []
    for name in names { all += [try blueprint(named: name)].compactMap(\.self) }
    return all
  }

  /// - Throws: The errors in its files.
  package func blueprint(named name: String) throws(DiagnosticError) -> Blueprint? {
    guard !name.contains("/"), let folder = added[name] ?? builtIn[name] else { return nil }
    return try read(folder, cachedAs: name) { name throws(DiagnosticError) in
      let version = folder.partsVersion
      guard let part = part(name, version: version) else { return nil }
      return try read(part, cachedAs: "\(part.path) \(version)") { _ in nil }
    }
  }

  /// Advice for a name that is not that of a blueprint.
  package func help(for name: String) -> String {
    Spelling.nearest(to: name, among: names).map { "did you mean '\($0)'?" }
      ?? "expected one of \(names.joined(separator: ", "))"
  }

  /// A warning for each added part that a blueprint of the spec cannot use.
  package func warnings(for spec: SystemDescription) -> [Diagnostic] {
    let names = Set(spec.uses.map(\.value.blueprint.value)).sorted()
    return names.compactMap { try? blueprint(named: $0) }.flatMap { blueprint in
      blueprint.parts.filter(\.part.isBuiltIn).compactMap { added[$0.part.name] }.map { part in
        Diagnostic(
          .warning,
          "'\(blueprint.name)' needs another version of this part, and uses the built-in one",
          at: nil, fileName: part.files["blueprint.yaml"]?.name,
          help: "to apply your changes to it, make them in a part with the same `parts_version`")
      }
    }
  }

  /// Returns the part that fits a version. `parts-N` has the files that changed after version N.
  private func part(_ name: String, version: Int) -> BlueprintFolder? {
    func earlier(_ versions: Range<Int>) -> [BlueprintFolder] {
      versions.reversed().compactMap { builtIn["parts-\($0)/\(name)"] }
    }
    if let own = added["parts/\(name)"] {
      // A part of version 1 cannot be told from one of version 2.
      let versions = [own.partsVersion, version].map { max($0, BlueprintFolder.unstatedVersion) }
        .sorted()
      if earlier(versions[0]..<versions[1]).isEmpty { return own }
    }
    var part = builtIn["parts/\(name)"]
    for older in earlier(version..<BlueprintFolder.currentVersion) {
      part?.files.merge(older.files) { $1 }
    }
    return part
  }

  private func read(
    _ folder: BlueprintFolder, cachedAs key: String,
    part: (String) throws(DiagnosticError) -> Blueprint?
  ) throws(DiagnosticError) -> Blueprint {
    try parsed.value(for: key) {
      Result { () throws(DiagnosticError) in
        try BlueprintReader.read(
          folder.path, from: folder.files, isBuiltIn: folder.isBuiltIn, part: part)
      }
    }.get()
  }
}

extension BlueprintCatalog: BlueprintExpander {
  package func expand(_ spec: SystemDescription, reportingTo reader: inout DescriptionReader)
    -> [any Expansion]
  {
    var expander = UseExpander(spec: spec, catalog: self, reader: reader)
    defer { reader = expander.reader }
    return expander.instances()
  }
}
