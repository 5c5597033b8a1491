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

  /// Reads the requirement that only one process acts at a time.
  func requireOneLeader(_ fact: DraftFact) {
    let name = spec["coordination"]?.keys.first
    let purpose = name.flatMap { spec["coordination", $0, "purpose"] } ?? "leader-election"
    let edit = DraftEdit(["coordination", name ?? "leader", "purpose"], purpose)
    set(edit.path, to: edit.value, from: fact)
    remark(fact, as: [edit])
    if name == nil { askForHolders(of: "leader", fact) }
  }

  private func askForHolders(of lock: String, _ fact: DraftFact) {
    questions.append { spec in
      let operations = spec["operations"]?.entries ?? []
      guard !operations.contains(where: { $0.value["holds"] == .text(lock) }) else { return nil }
      let names = operations.filter { $0.value["holds"] == nil }.map(\.key)
      let writers = names.filter { spec["operations", $0, "writes"] != nil }
      return DraftQuestion(
        text: "The draft has \([fact].quoted). Which operations run only on its holder?",
        suggestion: writers.isEmpty ? DraftQuestion.nothing : writers.joined(separator: ", "),
        facts: [fact],
        isSettled: writers.count == 1 && names.count == 1
      ) { answer in
        answer == DraftQuestion.nothing
          ? []
          : answer.listed.allSatisfy(names.contains)
            ? answer.listed.map { DraftEdit(["operations", $0, "holds"], .text(lock)) } : nil
      }
    }
  }
}
