import Expressions
import Knowledge
import SystemGraph

extension Finding {
  /// Marks the finding as needing verification if an unrecognized setting could invalidate it.
  ///
  /// This applies if the store has settings of unknown effect and the finding can be fixed by
  /// changing only settings that are assumed to be at their defaults.
  ///
  /// - Parameter ignored: The unrecognized settings, keyed by store name.
  func presumed(ignoring ignored: [String: [String]]) -> Finding {
    guard let remedy, presumption == nil else { return self }
    let fix = ([remedy.changes] + remedy.alternatives).first { changes in
      !changes.isEmpty && changes.allSatisfy { $0.isDefault && ignored[$0.store] != nil }
    }
    guard let fix, let settings = ignored[fix[0].store] else { return self }
    let line = fix.map { "\($0.setting): \($0.to)" }.joined(separator: ", ")
    let preface = "Unless an unrecognized setting prevents it (\(ValueText.joined(settings))): "
    return Finding(
      rule: rule, subject: subject, harm: harm, message: message.prefaced(preface), why: why,
      instead: instead, location: location, derivation: derivation, accepted: accepted,
      presumption: Presumption(ignoredSettings: settings, fix: line), isPressing: isPressing,
      remedy: remedy, violation: violation)
  }
}

extension Analysis {
  /// The settings and spec keys that a finding depends on and that the spec leaves at a default.
  package func assumedDefaults(of finding: Finding) -> [String] {
    let settings = (finding.remedy?.changes ?? []).filter(\.isDefault).map(\.setting)
    let premises = finding.derivation.premises
    let deciding: [String] = premises.flatMap { graph.defaultSettings(behind: $0) }
    let keys = premises.filter { $0.origin == .assumed && isGuess($0) }
    return unique(deciding + settings + keys.map(\.path))
  }

  /// Returns whether a fact that has its default value should be reported as an assumption. Two
  /// defaults are not reported: a `false` flag, and the `role` key of a store that flushes every
  /// write.
  private func isGuess(_ premise: FactPremise) -> Bool {
    if case .bool(false) = premise.value { return false }
    guard let store = facts.all(.store).first(where: { premise.path == "\($0.record.path).role" }),
      case .string("each-write")? = store.record["flush"]
    else { return true }
    return false
  }
}
