import Diagnostics
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Rewrites the keys and values of a spec that the format spells otherwise, if each has one meaning.
package struct StandardSpelling {
  package struct Reading {
    package let location: SourceLocation
    package let written: String
    package let standard: [String]
  }

  /// The spec, with its standard spelling attached if anything was read.
  package private(set) var file: SourceFile
  package private(set) var readings: [Reading] = []
  /// The lines to write in place of each key that was not read, and whether those are all its meanings.
  private var hints: [(location: SourceLocation, help: String, isComplete: Bool)] = []

  /// The most stray keys, and the most bytes times stray keys, because each edit parses the spec again.
  private static let limits = (keys: 1000, work: 50_000_000)

  private var editor: SpecEditor
  private let tree: YAMLValue

  /// Returns `nil` if the spec has no stray keys.
  ///
  /// - Throws: If it has too many.
  package init?(_ file: SourceFile, knowledge: KnowledgeBase) throws(DiagnosticError) {
    let strays = StrayPair.all(in: file).filter { RewrittenDraft.isWithinLimits($0.pair.value) }
    let limit = min(Self.limits.keys, max(1, Self.limits.work / max(1, file.bytes.count)))
    guard strays.count <= limit else {
      throw DiagnosticError([
        Diagnostic(
          "the spec has \(strays.count) keys or values that the format does not have, and at most \(limit) other spellings are read\(limit < Self.limits.keys ? " at this size" : "")",
          at: SourceLocation(file: file, span: strays[0].pair.key.span),
          help: "correct the commonest, and run the command again; this is the first")
      ])
    }
    guard !strays.isEmpty, let tree = SpecTree(file)?.value else { return nil }
    (self.file, self.tree, editor) = (file, tree, SpecEditor(file))
    // A path of keys cannot name the entry of a list, so each entry is read apart.
    for group in strays.groups(by: \.listEntry) { read(group, knowledge) }
    readings.sort {
      ($0.location.file.name, $0.location.span) < ($1.location.file.name, $1.location.span)
    }
    guard !readings.isEmpty else { return }
    let files = editor.files
    self.file = SourceFile(
      file, standard: file.parts.isEmpty ? files[0] : SourceFile(joining: files))
  }

  /// The help for an error in a key that was not read.
  package func help(for error: Diagnostic) -> String? {
    guard let place = error.location else { return nil }
    return hints.first { location, _, isComplete in
      location.file.name == place.file.name
        && (location.span.start..<location.span.end).contains(place.span.start)
        && (isComplete || error.strayKey?.isPlaced == false)
    }?.help
  }

  private mutating func read(_ strays: [StrayPair], _ knowledge: KnowledgeBase) {
    var spec = tree
    let entry = strays[0].listEntry
    if !entry.isEmpty { spec[at: entry.keys] = tree[components: entry] }
    for stray in strays {
      if let field = stray.field { spec[at: stray.owner.keys + [field]] = nil }
    }
    let reader = DraftReader(continuing: spec, knowledge: knowledge)
    // The span of a fact is only the index of its stray key, which its nested facts share.
    for (index, stray) in strays.enumerated().sorted(by: { $0.element.rank < $1.element.rank }) {
      reader.read(stray, at: SourceSpan(start: index, end: index))
    }
    reader.finish()
    let questions = (reader.questions + reader.repeatQuestions).compactMap { $0(reader.spec) }
    let open = reader.leftovers + reader.ambiguities.map(\.fact) + questions.flatMap(\.facts)
    for (index, stray) in strays.enumerated() {
      func isOwn(_ fact: DraftFact) -> Bool { fact.span.start == index }
      guard !open.contains(where: isOwn) else {
        if let question = questions.first(where: { $0.facts.contains(where: isOwn) }) {
          addHint(question, for: stray)
        }
        continue
      }
      let own = reader.carried.filter { isOwn($0.fact) }
      let carried = own.map(\.edit)
      let heirs = own.filter { stray.pair.value[$0.fact.keys.last ?? ""] != nil }.map {
        ($0.fact.keys.last ?? "", $0.edit.path)
      }
      let isNote = carried.isEmpty && reader.descriptive.contains(where: isOwn)
      let edits =
        isNote
        ? [DraftEdit(stray.owner.keys + ["x-\(stray.key)"], YAMLValue(stray.pair.value))]
        : Self.changes(carried, from: spec, to: reader.spec)
      apply(
        edits, shown: edits.isEmpty ? carried : edits,
        removing: reader.removed.filter { isOwn($0.fact) }.map(\.path), for: stray,
        heirs: Dictionary(heirs) { first, _ in first })
    }
  }

  /// The final values of the edited keys, down to those that the spec did not have or that differ.
  private static func changes(_ edits: [DraftEdit], from old: YAMLValue, to new: YAMLValue)
    -> [DraftEdit]
  {
    func paths(_ path: [String], _ value: YAMLValue) -> [[String]] {
      value.isMap && old[at: path]?.isMap == true
        ? value.entries.flatMap { paths(path + [$0.key], $0.value) } : [path]
    }
    let all = unique(edits.flatMap { paths($0.path, $0.value) })
    return all.filter { path in !all.contains { $0 != path && path.starts(with: $0) } }.compactMap {
      path in
      new[at: path].flatMap { $0 == old[at: path] ? nil : DraftEdit(path, $0) }
    }
  }

  private mutating func apply(
    _ edits: [DraftEdit], shown: [DraftEdit], removing paths: [[String]], for stray: StrayPair,
    heirs: [String: [String]]
  ) {
    let entry = stray.listEntry
    guard !shown.isEmpty, edits.allSatisfy({ $0.path.starts(with: entry.keys) }) else { return }
    func edit(_ path: [String], _ change: SpecEdit.Change) -> SpecEdit {
      SpecEdit(
        components: entry + path.dropFirst(entry.keys.count).map(SpecEdit.Component.key),
        change: change)
    }
    let own = stray.owner.keys + [stray.field ?? stray.key]
    let removals = paths.filter { path in !edits.contains { $0.path == path } }.map {
      edit($0, .remove)
    }
    let changes = removals + edits.map { edit($0.path, .set($0.value)) }
    guard
      let edited = edits.contains(where: { $0.path == own })
        ? editor.applying(changes)
        : editor.replacing(
          edit(own, .remove).components, by: changes, heirs: entry.isEmpty ? heirs : [:])
    else {
      return hints.append((location(of: stray), "replace it with \(Self.lines(shown))", true))
    }
    editor = edited
    let written = Secrets.masking("\(stray.key): \(YAMLText.flow(YAMLValue(stray.pair.value)))")
    readings.append(
      Reading(
        location: SourceLocation(file: file, span: stray.pair.key.span),
        written: written.count > 120 ? "\(written.prefix(117))..." : written,
        standard: unique(shown.map { Secrets.masking($0.text(from: stray.owner.keys)) })))
  }

  private func location(of stray: StrayPair) -> SourceLocation {
    let (key, value) = (stray.pair.key.span, stray.pair.value.span)
    return SourceLocation(
      file: file, span: SourceSpan(start: Int(key.start), end: Int(max(key.end, value.end))))
  }

  private mutating func addHint(_ question: DraftQuestion, for stray: StrayPair) {
    let options = question.options.map { Self.lines($0, from: stray.owner.keys) }
    let example = question.edits(question.suggestion) ?? []
    if !options.isEmpty {
      hints.append(
        (
          location(of: stray),
          "it has several meanings, so write \(options.joined(separator: " or "))", true
        ))
    } else if !example.isEmpty {
      hints.append(
        (
          location(of: stray),
          "say exactly what it means; for example, replace it with \(Self.lines(example))", false
        ))
    }
  }

  private static func lines(_ edits: [DraftEdit], from owner: [String] = []) -> String {
    English.list(unique(edits.map { "`\($0.text(from: owner))`" }))
  }
}

extension DraftReader {
  fileprivate func read(_ stray: StrayPair, at span: SourceSpan) {
    var path = stray.owner.keys
    var fact = DraftFact(
      keys: [stray.field ?? stray.key], node: stray.pair.value.with(span: span), span: span)
    fact.isRequirement = stray.record == "requirements" || fact.keys == ["requirements"]
    if stray.record == "requirements" || stray.record == "system" { path.removeLast() }
    fact.owner = path.count > 1 ? path[1] : nil
    let scope =
      stray.record == "requirements" ? (path.isEmpty ? .general : .operation) : Scope(stray.record)
    var section = vocabulary.lookUp(stray.key, in: "sections")
    // `service: shop` can name the system, or one of its services.
    if section == "services", fact.node.scalarText != nil { section = nil }
    if stray.record == "description" && section != "topology"
      || stray.record == "topology" && stray.field == nil && section != nil
    {
      read(fact, inSection: section)
    } else {
      read(fact, in: scope, under: path)
    }
  }
}

extension StrayPair {
  /// The path to the innermost entry of a list that has the key; empty if there is none.
  fileprivate var listEntry: [SpecEdit.Component] {
    let last = owner.lastIndex { if case .entry = $0 { true } else { false } }
    return last.map { Array(owner[...$0]) } ?? []
  }

  /// A store's product decides how its other keys are read, and those of the operations.
  fileprivate var rank: Int {
    record == "store" ? (DraftVocabulary.shared.isRead(key, by: "product", in: .store) ? 0 : 1) : 2
  }
}

extension [SpecEdit.Component] {
  /// The path without the positions in lists.
  fileprivate var keys: [String] { compactMap { if case .key(let key) = $0 { key } else { nil } } }
}

extension YAMLValue {
  fileprivate subscript(components path: [SpecEdit.Component]) -> YAMLValue? {
    path.reduce(Optional(self)) { value, component in
      switch component {
      case .key(let key): value?[key]
      case .entry(let index, _): value?.items.dropFirst(index).first
      }
    }
  }
}

extension YAMLNode {
  fileprivate func with(span: SourceSpan) -> YAMLNode {
    let content: Content =
      switch self.content {
      case .scalar: self.content
      case .sequence(let items): .sequence(items.map { $0.with(span: span) })
      case .mapping(let pairs):
        .mapping(
          pairs.map { YAMLPair(key: $0.key.with(span: span), value: $0.value.with(span: span)) })
      }
    return YAMLNode(content: content, span: span, tag: tag)
  }
}
