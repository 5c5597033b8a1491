import YAMLDocument

extension EntryReader {
  func chapter(_ node: YAMLNode) -> Chapter {
    let keys = ["chapter", "pages"]
    let fields = fields(node, of: "a chapter", known: keys, required: keys)
    return Chapter(
      title: text(fields["chapter"], "a title") ?? "",
      articles: list(fields["pages"], "pages").compactMap(article))
  }

  private func article(_ node: YAMLNode) -> Article? {
    let required = ["id", "title", "is", "how", "traps", "costs", "used_by", "run", "sources"]
    let optional = ["words", "linked", "drawing", "take", "avoid", "measured", "see"]
    let fields = fields(node, of: "a page", known: required + optional, required: required)
    guard let id = identifier(fields["id"]) else { return nil }
    func line(_ key: String) -> String { text(fields[key], key) ?? "" }
    func lines(_ key: String) -> [String] { texts(fields[key], key).compactMap { text($0, key) } }
    let see = references(fields["see"], "see")
    pagesUsed += see
    let measured = texts(fields["measured"], "measured").compactMap {
      word($0, "benchmark", as: BenchmarkFault.self)
    }
    return Article(
      id: id, title: line("title"), words: lines("words"), linked: lines("linked"),
      summary: line("is"), steps: lines("how"), drawing: text(fields["drawing"], "a drawing"),
      take: lines("take"), avoid: lines("avoid"), traps: lines("traps"), costs: line("costs"),
      measured: measured, users: line("used_by"), runs: articleRuns(fields["run"]),
      see: see.map(\.key), sources: sources(fields["sources"]))
  }

  private func references(_ node: YAMLNode?, _ what: String) -> [(key: String, node: YAMLNode)] {
    texts(node, what).compactMap { node in text(node, "an id").map { (key: $0, node: node) } }
  }

  private func articleRuns(_ node: YAMLNode?) -> [Article.Run] {
    guard let node else { return [] }
    return named(node, "'run'").compactMap { shows, _, value in
      text(value, "a command").map { Article.Run(shows: shows, command: $0) }
    }
  }

  func patternSpecs(_ node: YAMLNode) -> [PatternSpec] {
    list(node, "a file of specs").map { node in
      let keys = ["pages", "title", "spec", "safeguards"]
      let fields = fields(node, of: "a pattern's spec", known: keys, required: keys)
      let pages = references(fields["pages"], "pages")
      pagesUsed += pages
      return PatternSpec(
        pages: pages.map(\.key), title: text(fields["title"], "a title") ?? "",
        text: text(fields["spec"], "a spec") ?? "",
        safeguards: list(fields["safeguards"], "safeguards").map(patternSafeguard))
    }
  }

  private func patternSafeguard(_ node: YAMLNode) -> PatternSpec.Safeguard {
    let fields = fields(
      node, of: "a safeguard", known: ["is", "replace", "delete", "finds"],
      required: ["is", "finds"])
    var edits = entries(fields["replace"], "replace").map {
      PatternSpec.Edit.replace($0.name, with: text($0.value, "a replacement") ?? "")
    }
    if let part = text(fields["delete"], "delete") { edits.append(.delete(part)) }
    if edits.isEmpty { fail("a safeguard needs 'replace' or 'delete'", at: node) }
    let rules = references(fields["finds"], "finds")
    rulesUsed += rules
    return PatternSpec.Safeguard(
      summary: text(fields["is"], "is") ?? "", edits: edits, rules: rules.map(\.key))
  }

}
