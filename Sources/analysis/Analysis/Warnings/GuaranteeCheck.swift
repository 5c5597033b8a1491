import Consistency
import Diagnostics
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// Warns about `guarantees` that contradict a store's stated `settings` or its mechanism.
package enum GuaranteeCheck {
  /// Returns a warning for each contradiction in `spec`, which must have no errors.
  package static func diagnostics(
    _ spec: SystemDescription, in file: SourceFile, knowledge: KnowledgeBase
  ) -> [Diagnostic] {
    let hasClaims = spec.stores.contains { store in
      store.value.guarantees.map {
        store.value.settings != nil || $0.reads != nil || $0.writes != nil || $0.isolation != nil
      } == true
    }
    guard hasClaims else { return [] }
    let facts = Analyzer(knowledge: knowledge).guarantees(of: spec, in: file)
    let stage = ProductStage(knowledge: knowledge, base: facts, graph: facts.graph)
    return facts.graph.stores.flatMap { store -> [Diagnostic] in
      guard let guarantees = store.value.guarantees?.value else { return [] }
      guard let provided = stage.configuration(of: store)?.settle().outcome.facts else {
        return guarantees.facts.compactMap { fact, stated in
          store.refuted.first { $0.fact == fact }.map {
            Diagnostic(
              .warning,
              "the replication of '\(store.name)' cannot provide \(stated.value) \(fact.rawValue)",
              at: SourceLocation(file: file, span: stated.span), label: "ignored",
              help: "\($0.reason); correct the one that is wrong")
          }
        }
      }
      return guarantees.facts.compactMap { fact, stated in
        guard let actual = provided[fact], contradicts(stated.value, actual),
          case let settings = statedSettings(deciding: fact, of: store), !settings.isEmpty
        else { return nil }
        return Diagnostic(
          .warning, "the `guarantees` of '\(store.name)' contradict its `settings`",
          at: SourceLocation(file: file, span: stated.span), label: "overrides the settings",
          help:
            "with \(English.list(settings.map { "`\($0)`" })) as specified, this is '\(actual)'; "
            + "correct the one that is wrong")
      }
    }
  }

  private static func contradicts(_ stated: String, _ actual: String) -> Bool {
    if let models = ProvidedFact.models(actual), let model = ConsistencyModel(stated) {
      return !models.contains(model)
    }
    // A number never contradicts a word such as `majority`, because both can mean the same count.
    return stated != actual && (Int(stated) == nil) == (Int(actual) == nil)
  }

  /// The settings in the spec that any of the product's profiles for a fact reads.
  private static func statedSettings(deciding fact: ProvidedFact, of store: StoreNode) -> [String] {
    guard let product = store.product else { return [] }
    let read = zip(product.profiles, product.readers.ofProfiles).flatMap { profile, read in
      profile.set.contains { $0.fact == fact } ? read : []
    }
    return (store.value.settings?.value.entries ?? []).map(\.name).filter { name in
      read.contains { product.settings[$0].isNamed(name) }
    }
  }
}

extension Guarantees {
  /// The declared guarantees, converted to the fact values that product profiles use.
  var facts: [(fact: ProvidedFact, stated: (value: String, span: SourceSpan))] {
    var facts: [(ProvidedFact, (value: String, span: SourceSpan))] = []
    func add<Value>(_ fact: ProvidedFact, _ stated: Stated<Value>?, _ text: (Value) -> String) {
      if let stated { facts.append((fact, (text(stated.value), stated.span))) }
    }
    add(.reads, reads, \.rawValue)
    add(.writes, writes, \.rawValue)
    add(.isolation, isolation, \.rawValue)
    add(.replication, replication, \.rawValue)
    add(.flush, flush, \.rawValue)
    add(.failsOver, failsOver, \.rawValue)
    add(.minorityReads, localReads) { $0 ? "stale" : "refuse" }
    add(.writeQuorum, quorum?.value.write, \.description)
    add(.readQuorum, quorum?.value.read, \.description)
    add(.copies, quorum?.value.replicas, \.description)
    return facts
  }
}
