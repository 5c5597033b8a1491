import Analysis
import JSONDocument
import Knowledge

/// Results of tests on real servers that apply to a product's configuration.
struct ProductMeasurements {
  /// A test setup, together with its outcomes for a particular fact.
  typealias SupportingTrials = (setup: MeasuredSetup, outcomes: [MeasuredSetup.Outcome])

  private let evaluation: ProductEvaluation
  private let isReplicated: Bool
  private let setups: [MeasuredSetup]

  init(_ evaluation: ProductEvaluation, nodes: Int, among measured: [MeasuredSetup]) {
    self.evaluation = evaluation
    isReplicated = nodes > 1
    setups = measured.filter { setup in
      setup.product == evaluation.product.id
        && setup.settings.allSatisfy { name, value in
          evaluation.settings.contains {
            $0.setting.names.contains(name)
              && $0.setting.canonical($0.value) == $0.setting.canonical(value)
          }
        }
    }
  }

  /// Returns the trials that tested the fact's current value. Single-node trials are used for a
  /// replicated configuration, and vice versa, only if no matching trials exist.
  private func support(_ fact: String, _ value: String) -> [SupportingTrials] {
    let all = setups.compactMap { setup -> SupportingTrials? in
      let outcomes = setup.outcomes.filter { outcome in
        outcome.tests.contains { $0.fact == fact && $0.value == value }
      }
      return outcomes.isEmpty ? nil : (setup, outcomes)
    }
    let matching = all.filter { ($0.setup.nodes > 1) == isReplicated }
    return matching.isEmpty ? all : matching
  }

  /// Returns the evidence for a fact's value: `documented`, or a string such as
  /// `measured (15.18, 3 attempts)` with the version tested and the fewest attempts in any trial.
  func basis(of fact: String, _ value: String) -> String {
    let support = support(fact, value)
    guard let version = support.first?.setup.version,
      let tries = support.flatMap({ $0.outcomes }).map(\.tries).min()
    else { return "documented" }
    return "measured (\(version), \(Self.attemptCount(tries: tries)))"
  }

  var lines: [String] {
    evaluation.facts.flatMap { entry -> [String] in
      support(entry.fact, entry.value).flatMap { setup, outcomes -> [String] in
        let nodes = setup.nodes == 1 ? "1 node" : "\(setup.nodes) nodes"
        return ["\(entry.fact), on \(nodes) running \(setup.version)"] + Self.grouped(outcomes)
      }
    }
  }

  func json(_ fact: String, _ value: String) -> [JSONValue] {
    support(fact, value).flatMap { setup, outcomes -> [JSONValue] in
      outcomes.map { outcome -> JSONValue in
        [
          "trial": .string(outcome.trial), "version": .string(setup.version),
          "nodes": .int(Int64(setup.nodes)), "seen": .int(Int64(outcome.seen)),
          "tries": .int(Int64(outcome.tries)),
        ]
      }
    }
  }

  /// Returns one line for each group of trials with the same result. Trials that observed the
  /// tested behavior come first.
  private static func grouped(_ outcomes: [MeasuredSetup.Outcome]) -> [String] {
    var groups: [(key: String, members: [String])] = []
    for outcome in outcomes.filter({ $0.seen > 0 }) + outcomes.filter({ $0.seen == 0 }) {
      let tries = attemptCount(tries: outcome.tries)
      let result = outcome.seen > 0 ? "seen in \(outcome.seen) of \(tries)" : "not seen in \(tries)"
      groups.add([outcome.trial], to: result)
    }
    return groups.map { "    \($0.key): \($0.members.joined(separator: ", "))" }
  }

  private static func attemptCount(tries: Int) -> String {
    tries == 1 ? "1 attempt" : "\(tries) attempts"
  }
}
