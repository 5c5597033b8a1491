import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Requirements and other single values.
extension DraftReader {
  /// A fact with a recognized key, whose value the user must clarify or confirm.
  struct Ambiguity {
    let fact: DraftFact
    let meaning: Meaning
    let term: Term
    let paths: [[String]]

    /// The duration, if the fact is a latency target that lacks only its percentile.
    var time: String? {
      guard paths[0].last == "latency", let text = fact.node.scalarText else { return nil }
      return DraftReader.quantity(in: text, term).flatMap {
        SpecFormat.accepts(["p99": .text($0)], at: paths[0]) ? $0 : nil
      }
    }
  }

  /// A value without its percentile and bound, and with the unit of its key: `200ms` for `< 200` under
  /// `latency_ms`. Returns `nil` if it has another unit than its key.
  static func quantity(in text: String, _ term: Term) -> String? {
    var plain = text.split(whereSeparator: \.isWhitespace).filter {
      DraftVocabulary.percentile(String($0)) == nil
    }.joined(separator: " ")
    if plain != text, plain.hasSuffix(" at") { plain.removeLast(" at".count) }
    if let bound = term.bounds.filter(plain.lowercased().hasPrefix).map(\.count).max() {
      plain = String(plain.dropFirst(bound).drop(while: \.isWhitespace))
    }
    guard let unit = term.unit, plain.first?.isNumber == true, !plain.hasSuffix(unit) else {
      return plain
    }
    return plain.last?.isNumber == true || unit.hasPrefix("/") ? plain + unit : nil
  }

  /// Converts informal text to a valid value for the spec path; `nil` if it is invalid or
  /// ambiguous.
  private static func value(_ text: String, _ term: Term, at path: [String]) -> YAMLValue? {
    guard var plain = quantity(in: text, term) else { return nil }
    if path.last == "availability", let number = Double(plain) {
      let percent = number < 1 ? (number * 1e10).rounded() / 1e8 : number
      // A smaller number may count nines, or seconds.
      guard percent >= 90 else { return nil }
      plain = (Int(exactly: percent).map(String.init) ?? "\(percent)") + "%"
    }
    let joined = plain.lowercased().split { " _".contains($0) }.joined(separator: "-")
    let texts =
      [plain]
      + (term.nouns + path.suffix(1)).filter { joined.hasSuffix("-" + $0) }.map {
        String(joined.dropLast($0.count + 1))
      }
    // An alias, such as `crdt`, stands for a value only if the key takes a fixed set of words.
    let takesOthers = ["any-text", "true"].contains { SpecFormat.accepts(.text($0), at: path) }
    let aliased = takesOthers ? [] : DraftVocabulary.shared.standardValues(for: text)
    var values = (aliased + texts).map(YAMLValue.text)
    if path.last == "latency" {
      let named = text.split { !$0.isLetter && !$0.isNumber && $0 != "." }.lazy.compactMap {
        DraftVocabulary.percentile(String($0))
      }
      guard let percentile = term.percentile ?? named.first else { return nil }
      values = values.map { [percentile: $0] }
    }
    return values.first { SpecFormat.accepts($0, at: path) }
  }

  /// Writes the fact's value to the spec key `meaning.target`, or queues a question if the value is
  /// ambiguous. Returns `false` if neither is possible.
  func readValue(
    _ fact: DraftFact, as meaning: Meaning, _ term: Term,
    under owner: [String]
  ) -> Bool {
    if !meaning.targets.isEmpty {
      let value = fact.node.scalarText.flatMap { Self.quantity(in: $0, term) }.map(YAMLValue.text)
      return offer(
        meaning.targets.map { [DraftEdit(owner + $0, value ?? fact.value)] }, for: fact,
        meaning.question)
    }
    guard let target = meaning.target, let owners = owners(under: owner, term, target) else {
      return false
    }
    let paths = owners.map { $0 + target }
    guard let text = fact.node.scalarText else {
      if owners.count == 1, !meaning.needsConfirmation, carry(fact, to: paths[0]) { return true }
      guard fact.node.items != nil, SpecFormat.isList(at: paths[0]) || fact.isRequirement else {
        return false
      }
      for item in fact.items where !readValue(item, as: meaning, term, under: owner) {
        statements.append(item)
      }
      return true
    }
    if target.first == "*" { return askForData(fact, key: target[1], term, meaning) }
    func edits(_ meant: YAMLValue) -> [DraftEdit] {
      owners.flatMap { owner in
        meant.isMap && !meant.isValid(at: owner + target)
          ? meant.entries.map { DraftEdit(owner + $0.key.path, $0.value) }
          : [DraftEdit(owner + target, meant)]
      }
    }
    let synonym = meaning.value(for: text)
    if synonym == "note" {
      descriptive.append(fact)
    } else if let options = synonym?.items, !options.isEmpty {
      return offer(options.map(edits), for: fact, nil)
    } else if let meant = synonym?.isMap == true
      ? synonym
      : meaning.needsConfirmation ? nil : Self.value(synonym?.text ?? text, term, at: paths[0])
    {
      for edit in edits(meant) {
        SpecFormat.isList(at: edit.path)
          ? add(edit.value.names, to: edit.path, from: fact)
          : set(edit.path, to: edit.value, from: fact)
      }
      if synonym != nil, !isSpec { remark(fact, as: edits(meant)) }
    } else if !isSpec, text.contains(" "), term.side == nil, target.first == "requirements",
      isProse(fact)
    {
      statements.append(fact)
    } else if meaning.question != nil, !text.contains(" ") || !vocabulary.isHedged(text) {
      ambiguities.append(Ambiguity(fact: fact, meaning: meaning, term: term, paths: paths))
    } else {
      return false
    }
    return true
  }

  /// Asks which of several meanings a fact has. Returns `false` if its value suits none.
  func offer(_ options: [[DraftEdit]], for fact: DraftFact, _ question: String?) -> Bool {
    let options = options.filter { $0.allSatisfy { $0.value.isValid(at: $0.path) } }
    guard !options.isEmpty else { return false }
    let numbered = options.enumerated().map { index, edits in
      English.list(edits.map { "`\($0.text(from: $0.path.dropLast()))`" }) + " (\(index + 1))"
    }
    questions.append { _ in
      DraftQuestion(
        text:
          "The draft has \([fact].quoted). \(question.map { $0 + " " } ?? "")Is it \(numbered.joined(separator: " or "))?",
        suggestion: "1", facts: [fact], options: options
      ) { answer in
        let index = Int(answer).flatMap { (1...options.count).contains($0) ? $0 - 1 : nil }
        return index.map { options[$0] } ?? (answer == DraftQuestion.nothing ? [] : nil)
      }
    }
    return true
  }

  /// The paths of the spec entries that a key applies to. A key such as `read_latency` applies to
  /// every read operation; the result is `nil` if those operations cannot be identified.
  private func owners(under owner: [String], _ term: Term, _ target: [String])
    -> [[String]]?
  {
    guard let side = term.side else { return [owner] }
    guard owner.isEmpty, target.first == "requirements" || target == ["rate"] else { return nil }
    let names = (spec["operations"]?.keys ?? []).filter { uses[$0]?.side == side }
    // A read or write rate is a total, so it can be assigned only if one operation matches.
    let isClear =
      uses.values.allSatisfy { $0.side != nil } && (names.count == 1 || target != ["rate"])
    return isClear && !names.isEmpty ? names.map { ["operations", $0] } : nil
  }

  /// One question for each group of facts that the same answer settles.
  var ambiguityQuestions: [DraftQuestion.Pending] {
    var groups: [[Ambiguity]] = []
    for ambiguity in ambiguities {
      let index = groups.firstIndex { group in
        let first = group[0]
        guard first.paths[0].last == ambiguity.paths[0].last else { return false }
        return first.time == nil || ambiguity.time == nil
          ? first.time == ambiguity.time
            && (first.fact.value == ambiguity.fact.value || first.paths == ambiguity.paths)
          : true
      }
      if let index { groups[index].append(ambiguity) } else { groups.append([ambiguity]) }
    }
    return groups.map { group in
      { spec in
        let open = group.filter { ambiguity in
          ambiguity.time != nil && ambiguity.paths.allSatisfy { spec[at: $0] == nil }
            || ambiguity.time == nil && ambiguity.paths.contains { spec[at: $0] == nil }
        }
        return open.isEmpty
          ? nil : open[0].time == nil ? Self.question(on: open) : Self.percentile(of: open)
      }
    }
  }

  private static func question(on ambiguities: [Ambiguity]) -> DraftQuestion {
    let (first, paths) = (ambiguities[0], unique(ambiguities.flatMap(\.paths)))
    let implied = ambiguities.lazy.compactMap { ambiguity -> String? in
      let text = ambiguity.fact.node.scalarText ?? ""
      var term = ambiguity.term
      term.unit = term.unit ?? ambiguity.meaning.entry["unit"]?.text
      return ambiguity.meaning.value(for: text)?.text
        ?? ([text] + DraftVocabulary.words(in: text).prefix(1).filter { $0.allSatisfy(\.isLetter) })
        .compactMap { quantity(in: $0, term) }.first { value($0, term, at: paths[0]) != nil }
    }.first
    let facts = ambiguities.map(\.fact)
    return DraftQuestion(
      text: "The draft has \(facts.quoted). \(first.meaning.question ?? "")",
      suggestion: implied ?? first.meaning.suggestion ?? DraftQuestion.nothing, facts: facts
    ) { answer in
      let text =
        first.meaning.value(for: answer)?.text.flatMap { $0 == "note" ? nil : $0 } ?? answer
      // For a loss, `none` is a value and does not leave the fact out.
      guard
        let value = value(
          text, .init(percentile: first.term.percentile, bounds: first.term.bounds), at: paths[0])
      else {
        return [DraftQuestion.nothing, "no"].contains(answer) ? [] : nil
      }
      return paths.map { DraftEdit($0, value) }
    }
  }

  private static func percentile(of ambiguities: [Ambiguity]) -> DraftQuestion {
    let facts = ambiguities.map(\.fact)
    return DraftQuestion(
      text: "The draft has \(facts.quoted). At which percentile, such as p50 or p99?",
      suggestion: "p99", facts: facts
    ) { answer in
      let word = answer.trimmingSuffix("%")
      guard
        let key = DraftVocabulary.percentile(String(word)) ?? DraftVocabulary.percentile("p" + word)
      else { return nil }
      return ambiguities.flatMap { ambiguity in
        ambiguity.paths.map { DraftEdit($0, [key: ambiguity.time.map(YAMLValue.text)]) }
      }
    }
  }

  /// Asks which data items a value applies to, if the draft states it for the whole system.
  private func askForData(
    _ fact: DraftFact, key: String, _ term: Term, _ meaning: Meaning
  ) -> Bool {
    let text = fact.node.scalarText ?? ""
    guard
      let value = Self.value(
        meaning.value(for: text)?.text ?? text, term, at: ["data", "item", key])
    else { return false }
    questions.append { spec in
      let written = fact.owner.flatMap { spec["operations", $0] }.map { Self.names($0["writes"]) }
      let all = written ?? spec["data"]?.keys ?? []
      let items = all.filter { spec["data", $0, key] == nil }
      return DraftQuestion(
        text: "The draft has \([fact].quoted). Which data does that apply to?",
        suggestion: items.isEmpty ? DraftQuestion.nothing : items.joined(separator: ", "),
        facts: [fact], isSettled: items.count == 1 && key == "conflict"
      ) { answer in
        answer == DraftQuestion.nothing
          ? []
          : answer.listed.allSatisfy(items.contains)
            ? answer.listed.map { DraftEdit(["data", $0, key], value) } : nil
      }
    }
    return true
  }
}
