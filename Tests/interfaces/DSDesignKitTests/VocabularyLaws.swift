import DSDesignKit
import Diagnostics
import Drafts
import SystemModel
import Testing
import YAMLDocument

/// Each entry of the vocabulary means the same as its standard form.
@Suite struct VocabularyLaws {
  private static let base = """
    dsdesign: 1
    system: {name: Notes}
    topology: {regions: {eu: {}, us: {}}}
    services: {api: {}}
    stores: {db: {product: sql, failover: {timeout: 9s}}, memo: {product: redis, role: cache}, bus: {product: kafka}}
    data: {notes: {store: db}, tags: {}}
    coordination: {job: {purpose: mutual-exclusion}}
    operations:
      save: {writes: [notes], retries: {backoff: exponential}}
      show: {reads: [notes]}
      ship: {steps: [{do: wrap, writes: [tags]}]}
    """

  private static let places = [
    "general": "", "operation": "operations.save", "store": "stores.db", "service": "services.api",
    "data": "data.tags", "topology": "topology", "region": "topology.regions.eu", "team": "team",
    "retry-policy": "operations.save.retries", "failover": "stores.db.failover",
    "coordination": "coordination.job", "step": "operations.ship.steps",
  ]

  private static let entries = VocabularyFile.root["keys"]?.items ?? []
  private static let phrases = VocabularyFile.root["phrases"]?.items ?? []

  private func file(_ spec: YAMLValue) -> SourceFile {
    SourceFile(name: "system.yaml", text: YAMLText.flow(spec))
  }

  private func tree(_ file: SourceFile) throws -> YAMLValue {
    YAMLValue(try #require(YAMLComposer.compose(file).root))
  }

  private func tree(_ text: String) throws -> YAMLValue {
    try tree(SourceFile(name: "", text: text))
  }

  private func keys(_ path: String) -> [String] { path.split(separator: ".").map(String.init) }

  /// The base with more keys at a place, in place of the one that `entry` stands for. The place of a step is its list.
  private func spec(adding edits: YAMLValue, at place: [String], for entry: YAMLValue = [:]) throws
    -> YAMLValue
  {
    var spec = try tree(Self.base)
    var owner = spec[at: place]?.items.first ?? spec[at: place] ?? [:]
    if let target = entry["to"]?.text { owner[at: keys(target)] = nil }
    for edit in edits.entries { owner[at: keys(edit.key)] = edit.value }
    if place.isEmpty { return owner }
    spec[at: place] = place.last == "steps" ? [owner] : owner
    return spec
  }

  private func leaves(_ value: YAMLValue, _ path: String = "") -> Set<String> {
    Set(
      value.text.map { ["\(path): \($0)"] }
        ?? value.entries.flatMap { leaves($0.value, "\(path).\($0.key)") }
        + value.items.flatMap { leaves($0, path) })
  }

  private func results(_ file: SourceFile) throws -> [String] {
    let analysis = try Session().analyze([file]).analysis
    return analysis.findings.map { "\($0.rule.id) \($0.subject.name) \($0.rule.severity)" }
      + analysis.requirements.all.map { "\($0.subject.name) \($0.kind) \($0.conclusion.status)" }
  }

  /// The written values of an entry, each with the keys that it stands for, if the entry gives them.
  private func cases(of entry: YAMLValue, at place: [String]) throws -> [(YAMLValue, YAMLValue?)] {
    let target = entry["to"]?.text
    let listed = (entry["values"]?.entries ?? []).flatMap { row in
      let standard: YAMLValue? =
        row.value.keys.isEmpty
        ? target.flatMap { row.value.text ?? "note" == "note" ? nil : [$0: row.value] } : row.value
      return row.key.split(separator: " ").map { (YAMLValue.text(String($0)), standard) }
    }
    let samples = try [
      "5min", "3", "99.9%", "100/s", "2TB", "true", "{p99: 80ms}", "eu", "ntp", "causal",
      "read-your-writes", "before-ack", "refuse", "notes", "db", "redis", "read", "GET",
    ].map(tree)
    let values = entry["example"].map { [$0] } ?? samples
    guard let target else { return listed + values.map { ($0, nil) } }
    return listed
      + values.filter { SpecFormat.accepts($0, at: place + keys(target)) }.prefix(1).map {
        ($0, [target: $0])
      }
  }

  @Test(arguments: entries.indices)
  func `a spelling of a key gives the results of its standard form`(index: Int) throws {
    let entry = Self.entries[index]
    let knowledge = try Session().knowledge(products: [])
    var (isUsed, isAnalyzed) = (false, false)
    for scope in entry["in"]?.words ?? [] {
      let place = keys(try #require(entry["setting"] == nil ? Self.places[scope] : "stores.bus"))
      let (words, cases) = (entry["from"]?.words ?? [], try cases(of: entry, at: place))
      // Every word gets one value, and every value one word.
      for turn in 0..<(cases.isEmpty ? 0 : max(words.count, cases.count)) {
        let (word, (value, standard)) = (words[turn % words.count], cases[turn % cases.count])
        let written = file(try spec(adding: [word: value], at: place, for: entry))
        guard let spelling = try StandardSpelling(written, knowledge: knowledge),
          !spelling.readings.isEmpty
        else { continue }
        isUsed = true
        let read = spelling.file.standardFiles[0]
        let expected =
          try standard.map { file(try spec(adding: $0, at: place, for: entry)) } ?? read
        // An earlier entry, or a key of the topology, can give the word another meaning.
        let isOwn =
          (scope != "general" || SpecFormat.key(word, under: ["topology"]) == nil)
          && !Self.entries[..<index].contains {
            $0["in"]?.words.contains(scope) == true && $0["from"]?.words.contains(word) == true
          }
        // The format keeps an alias, such as `rpo`, as it is written.
        let isAlias = SpecFormat.key(word, under: place).map { $0 != word } == true
        if isOwn, !isAlias, entry["as"] == nil {
          #expect(try leaves(tree(read)) == leaves(tree(expected)), "\(scope) \(word): \(value)")
        }
        #expect(StrayPair.all(in: read).isEmpty, "\(scope) \(word): \(value)")
        guard isOwn, !isAnalyzed, try Session().validate([expected]).spec != nil else { continue }
        isAnalyzed = true
        #expect(try results(written) == results(expected), "\(scope) \(word): \(value)")
      }
    }
    #expect(try isUsed || isReadInDraft(entry), "\(YAMLText.flow(entry))")
  }

  /// Whether the rewriter reads the entry's first word, or asks about it.
  private func isReadInDraft(_ entry: YAMLValue) throws -> Bool {
    let place = keys(Self.places[entry["in"]?.words.first ?? ""] ?? "")
    let word = entry["from"]?.words.first ?? ""
    return try (cases(of: entry, at: place).map(\.0) + ["30d"]).contains { value in
      let draft = Session().rewrite(file(try spec(adding: [word: value], at: place, for: entry)))
      return draft.map { !$0.text().contains("left_out") } == true
    }
  }

  @Test(arguments: phrases.indices)
  func `a requirement in prose is a question, and a negated one suggests nothing`(index: Int) throws
  {
    let phrase = Self.phrases[index]
    func rewritten(_ text: String) throws -> RewrittenDraft {
      let draft: YAMLValue = [
        "operations": ["save": ["writes": "notes"]], "requirements": [.text(text)],
      ]
      return try #require(Session().rewrite(file(draft)))
    }
    let example = try #require(phrase["example"]?.text)
    var draft = try rewritten(example)
    let asked = try tree(draft.text())
    let question = draft.nextQuestion()
    #expect(try draft.answer(#require(question).suggestion) == nil)
    let answered = try tree(draft.text())
    #expect(answered["left_out"] == nil && answered["questions"] == nil, "\(example)")
    for path in (phrase["write"]?.keys ?? ["coordination.leader.purpose"]).map(keys) {
      #expect(asked[at: path] == nil && answered[at: path] != nil, "\(example)")
    }
    for text in ["\(example) is not required", "never \(example)", "we don't need \(example)"] {
      let negated = try tree(rewritten(text).text())
      #expect(negated["left_out"] != nil && negated["questions"] == nil, "\(text)")
    }
  }

  /// The entries that code reads, with a standard form that is written by hand.
  @Test(arguments: [
    ("data.notes", "{cache: memo}", "{data.notes: {stores: [db, memo]}}"),
    ("stores.memo", "{ttl: 5m}", "{stores.memo.cache.ttl: 5m}"),
    ("stores.memo", "{appendonly: yes}", "{stores.memo.settings.appendonly: yes}"),
    ("stores.db", "{nodes: 3}", "{stores.db.replicas: 3}"),
    ("topology.regions.eu", "{zones: 2}", "{topology.regions.eu.zones: [a, b]}"),
    ("operations.save", "{requirements.data_loss: acceptable}", "{data.notes.data_loss: any}"),
    ("operations.save", "{p99: 80ms}", "{operations.save.requirements.latency.p99: 80ms}"),
    (
      "operations.save", "{lock: {store: memo, ttl: 30s}}",
      "{operations.save.holds: save-lock, coordination.save-lock: {purpose: mutual-exclusion, store: memo, lease: {ttl: 30s}}}"
    ),
  ])
  func `a spelling of several keys becomes those keys`(
    place: String, keys: String, standard: String
  )
    throws
  {
    let written = file(try spec(adding: tree(keys), at: self.keys(place)))
    let expected = try spec(adding: tree(standard), at: [])
    let spelling = try StandardSpelling(written, knowledge: Session().knowledge(products: []))
    #expect(try leaves(tree(#require(spelling).file.standardFiles[0])) == leaves(expected))
    #expect(try results(written) == results(file(expected)))
  }
}
