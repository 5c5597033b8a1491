import Checklist
import CommandReports
import DSDesignKit
import SystemModel
import Testing
import YAMLDocument

/// An edit keeps every comment with its key, and comments change nothing about the edit.
@Suite struct CommentLaws {
  /// A spec in block style, in which each key has a comment above or after it that gives its path.
  private func commented(_ spec: YAMLValue, ignoring ignored: [[String]: String] = [:])
    -> SourceFile
  {
    var count = 0
    func lines(_ value: YAMLValue, at path: [String]) -> [String] {
      if !value.items.isEmpty {
        return value.items.flatMap { item -> [String] in
          count += 1
          return ["# entry \(count)", "- \(YAMLText.flow(item))  # after entry \(count)"]
        }
      }
      return value.entries.flatMap { entry -> [String] in
        count += 1
        let (path, isAbove) = (path + [entry.key], count.isMultiple(of: 2))
        let (comment, inner) = ("# at \(path.joined(separator: "."))", lines(entry.value, at: path))
        let line = "\(entry.key):" + (inner.isEmpty ? " " + YAMLText.flow(entry.value) : "")
        return (ignored[path].map { ["# dsdesign: ignore \($0)"] } ?? [])
          + (isAbove ? [comment, line] : ["\(line)  \(comment)"]) + inner.map { "  " + $0 }
      }
    }
    return SourceFile(name: "system.yaml", text: lines(spec, at: []).joined(separator: "\n") + "\n")
  }

  private func tree(_ file: SourceFile) throws -> YAMLValue {
    YAMLValue(try #require(YAMLComposer.compose(file).root))
  }

  private func leaves(_ value: YAMLValue, _ path: [String] = []) -> Set<[String]> {
    Set(value.entries.flatMap { leaves($0.value, path + [$0.key]) })
      .union(value.entries.isEmpty ? [path + [YAMLText.flow(value)]] : [])
  }

  private func lines(of file: SourceFile) -> [Substring] {
    String(decoding: file.bytes, as: UTF8.self).split(separator: "\n")
  }

  /// Checks an edited file against the same edit of a file without comments.
  private func compare(
    _ old: SourceFile, _ new: SourceFile, with plain: SourceFile, _ cases: inout Cases
  ) throws {
    let (lines, spec) = (lines(of: new), try tree(new))
    let text = lines.joined(separator: "\n")
    cases.expect(
      try leaves(spec) == leaves(tree(plain)), "another edit than without comments:\n\(text)")
    for comment in self.lines(of: old).compactMap({ $0.firstMatch(of: /# .*/)?.0 }) {
      guard let index = lines.firstIndex(where: { $0.hasSuffix(comment) }) else {
        cases.expect(false, "loses `\(comment)`:\n\(text)")
        continue
      }
      let owner = lines[index...].first { $0.drop { $0 == " " }.first != "#" } ?? ""
      let path = comment.dropFirst("# at ".count).split(separator: ".").map(String.init)
      guard comment.hasPrefix("# at "), spec[at: path] != nil, let key = path.last else { continue }
      cases.expect(owner.contains("\(key):"), "`\(comment)` is at `\(owner)`:\n\(text)")
    }
  }

  /// The spec with other spellings: settings on their store, and a lock inside its holder.
  private func respelled(_ spec: YAMLValue) -> YAMLValue {
    var spec = spec
    for store in spec["stores"]?.keys ?? [] {
      let settings = spec["stores", store]?.take("settings")
      for entry in settings?.entries ?? [] { spec["stores", store, entry.key] = entry.value }
    }
    if spec["coordination"]?.keys == ["mutex"], spec["operations", "sweep", "holds"] != nil {
      spec["operations", "sweep", "holds"] = nil
      spec["operations", "sweep", "lock"] = spec.take("coordination")?["mutex"]
    }
    return spec
  }

  @Test(arguments: [false, true])
  func `fix keeps each comment with its key`(isRespelled: Bool) throws {
    try checkLaw(inAtLeast: 20) { sample, cases in
      let spec = isRespelled ? respelled(try tree(sample.file)) : try tree(sample.file)
      let (file, plain) = (
        commented(spec), SourceFile(name: "system.yaml", text: YAMLText.flow(spec))
      )
      guard try Session().validate([plain]).spec != nil else { return }
      let request: FixRequest = isRespelled ? .settings : .all
      let fixed = try Session().fix([file], request).files[0]
      guard fixed.bytes != file.bytes else { return }
      try compare(file, fixed, with: Session().fix([plain], request).files[0], &cases)
    }
  }

  @Test func `fix leaves a suppressed finding suppressed, also in its second run`() throws {
    try checkLaw(inAtLeast: 10) { sample, cases in
      let spec = respelled(try tree(sample.file))
      let plain = SourceFile(name: "system.yaml", text: YAMLText.flow(spec))
      guard try Session().validate([plain]).spec != nil else { return }
      let rules = Set(sample.claims.map(\.rule)).sorted().joined(separator: ", ")
      let settings = (try tree(sample.file)["stores"]?.entries ?? []).flatMap { store in
        (store.value["settings"]?.keys ?? []).map { ["stores", store.key, $0] }
      }
      let file = commented(spec, ignoring: settings.reduce(into: [:]) { $0[$1] = rules })
      let first = try Session().fix([file])
      guard !first.before.analysis.suppressed.isEmpty else { return }
      let second = try Session().fix(first.files)
      let suppressed = Set(first.before.analysis.suppressed.map(\.fingerprint))
      cases.expect(
        second.before.findings.allSatisfy { !suppressed.contains($0.fingerprint) }
          && second.files[0].bytes == first.files[0].bytes,
        "reopens a finding:\n\(lines(of: first.files[0]).joined(separator: "\n"))")
    }
  }

  @Test func `an answer of the checklist changes only its own keys, and keeps each comment`() throws
  {
    try checkLaw(inAtLeast: 20) { sample, cases in
      let spec = try tree(sample.file)
      let (file, plain) = (
        commented(spec), SourceFile(name: "system.yaml", text: YAMLText.flow(spec))
      )
      let analysis = try Session().analyze([plain]).analysis
      let declarations = SystemChecklist(analysis, plan: nil, today: nil).state(with: [:]).questions
        .compactMap(\.question.declaration)
      for declaration in declarations {
        let values = [declaration.example, declaration.denial].compactMap(\.self)
        let answers = try values.map { text in
          let value = try tree(SourceFile(name: "", text: text))
          return declaration.keys.map { SpecEdit(components: $0.components, change: .set(value)) }
        }
        for edits in answers + [
          declaration.alternative, declaration.example == nil ? declaration.keys : [],
        ]
        where !edits.isEmpty {
          guard let expected = SpecEditor(plain).applying(edits)?.files[0] else { continue }
          let edited = try #require(
            SpecEditor(file).applying(edits)?.files[0], "\(edits.map(\.text))")
          try compare(file, edited, with: expected, &cases)
          let changed = try leaves(spec).symmetricDifference(leaves(tree(edited)))
          cases.expect(
            changed.allSatisfy { leaf in
              edits.contains { zip(leaf.dropLast().prefix(3), $0.keys).allSatisfy(==) }
            },
            "\(edits.map(\.text)) changes \(changed)")
        }
      }
    }
  }
}
