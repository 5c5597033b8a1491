import SystemModel
import TestScale
import Testing

@testable import Adviser

/// The answers to each fork, as the checklist writes them.
struct ForkLaws {
  /// What the text of each fork promises if the answer is no, given the decision that replaces it.
  private static let promises: [String: @Sendable (Advised, Decision?) -> Bool] = [
    "crash-faults-only": { spec, _ in
      spec.all("authority").allSatisfy { ["bft", "derived"].contains($0.option) }
    },
    "local-share": { $1?.option == "local-owner" },
    "local-owner": { $1?.option == "server-confirms" },
    "server-confirms": { $1?.option == "local-accept" },
    "generated": { $1?.option == "leader" },
    "standby": { $1?.option == "raft" && $1?.figures["voters"] == 5 },
    "recovery-region": { ["two-regions", "raft-regions"].contains($1?.option) },
    "last-writer-wins": { $1?.option == "siblings" },
    "command": { ["delivery", "effect"].contains($1?.option) },
    "saga": { $1?.option == "saga" && $1?.traits["goes_forward"]?.isTrue == false },
    "resend": { $1?.option == "reconcile" },
    "reconcile": { $1?.option == "same-key" },
  ]

  @Test func everyForkIsReachedAndHasAPromise() throws {
    let forks = try builtInTables.get().tables.flatMap(\.options).filter { $0.fork != nil }
    let reached = try lawSpecs().flatMap(\.advice.decisions).filter { $0.fork != nil }
    #expect(Set(forks.map(\.id)) == Set(Self.promises.keys))
    #expect(Set(forks.map(\.id)) == Set(reached.map(\.option)))
  }

  @Test(arguments: [true, false])
  func anAnswerClosesItsFork(isYes: Bool) throws {
    expectLaw(on: try lawSpecs(generating: scaled(20_000, quick: 600))) { spec in
      try spec.advice.decisions.filter { $0.fork != nil }.compactMap { decision in
        let edits = SpecWriter.edits(answering: isYes, to: decision, of: spec.advice)
        let editor = try #require(SpecEditor(spec.file).applying(edits), "\(decision.id)")
        let answered = try Advised(String(decoding: editor.files[0].bytes, as: UTF8.self))
        // An answer can change which items share a group, and so the decision's ID.
        let new =
          decision.table.subject == .group
          ? answered.all(decision.topic).first { $0.items.contains(decision.items[0]) }
          : answered[decision.id]
        let isClosed = new?.fork == nil || new?.option != decision.option
        let isAsPromised =
          isYes
          ? new?.option == decision.option || decision.table.isNote && new == nil
          : Self.promises[decision.option]?(answered, new) == true
        return isClosed && isAsPromised
          ? nil : "\(decision.id): \(decision.option) becomes \(new?.option ?? "nothing")."
      }
    }
  }
}
