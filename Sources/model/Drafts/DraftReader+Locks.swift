import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Locks and leader elections.
extension DraftReader {
  func readLock(_ fact: DraftFact, as meaning: Meaning, in scope: Scope, under path: [String])
    -> Bool
  {
    switch meaning.handler {
    case "lock-store":
      guard let text = fact.node.scalarText, store(named: text) ?? product(in: text) != nil else {
        return false
      }
      declarations.append { [self] in readStore(text, ofLock: path, from: fact) }
    case "lock-guard":
      guard fact.node.scalarText.flatMap(meaning.value) != nil else { return false }
      // With a lock of its own, the operation has no guard on the rows.
      deferred.append { [self] in
        guard let lock = spec[at: path + ["holds"]] else { return leftovers.append(fact) }
        set(path + ["holds"], to: lock, from: fact)
      }
    default:
      let text = fact.node.scalarText
      if scope == .operation, let text, spec["coordination", text] != nil {
        set(path + ["holds"], to: .text(text), from: fact)
        return true
      }
      guard text.map({ store(named: $0) ?? product(in: $0) != nil }) ?? (fact.node.pairs != nil)
      else { return false }
      let name = scope == .operation ? "\(path[1])-lock" : meaning.part == nil ? "lock" : "leader"
      let lock = ["coordination", name]
      let stated = fact.node["purpose"] != nil
      set(
        lock, to: ["purpose": stated ? nil : .text(meaning.part ?? "mutual-exclusion")], from: fact)
      if let text { declarations.append { [self] in readStore(text, ofLock: lock, from: fact) } }
      for inner in Self.facts(of: fact.node, owner: name) {
        read(inner, in: .coordination, under: lock)
      }
      if scope == .operation {
        set(path + ["holds"], to: .text(name), from: fact)
      } else {
        askForHolders(of: name, fact)
      }
    }
    return true
  }

  private func readStore(_ text: String, ofLock lock: [String], from fact: DraftFact) {
    let name = store(named: text) ?? "\(lock[1])-store"
    if spec["stores", name] == nil {
      set(
        ["stores", name],
        to: ["product": product(in: text).map(YAMLValue.text), "role": "coordination"], from: fact)
    }
    set(lock + ["store"], to: .text(name), from: fact)
  }

  /// Asks about a statement that only one process acts at a time.
  func askForLeader(_ fact: DraftFact) {
    askForHolders(of: spec["coordination"]?.keys.first ?? "leader", fact, isProse: true)
  }

  private func askForHolders(of lock: String, _ fact: DraftFact, isProse: Bool = false) {
    questions.append { spec in
      let operations = spec["operations"]?.entries ?? []
      guard isProse || !operations.contains(where: { $0.value["holds"] == .text(lock) }) else {
        return nil
      }
      let election = DraftEdit(
        ["coordination", lock], ["purpose": "leader-election"], isDeclaration: true)
      let names = operations.filter { $0.value["holds"] ?? .text(lock) == .text(lock) }.map(\.key)
      let writers = names.filter { spec["operations", $0, "writes"] != nil }
      return DraftQuestion(
        text:
          "The draft has \([fact].quoted). Which operations run only on the holder of `\(lock)`?",
        suggestion: writers.isEmpty ? DraftQuestion.nothing : writers.joined(separator: ", "),
        facts: [fact],
        isSettled: !isProse && writers.count == 1 && names.count == 1
      ) { answer in
        answer == DraftQuestion.nothing
          ? []
          : answer.listed.allSatisfy(names.contains)
            ? answer.listed.map { DraftEdit(["operations", $0, "holds"], .text(lock)) }
              + (spec[at: election.path] == nil ? [election] : []) : nil
      }
    }
  }
}
