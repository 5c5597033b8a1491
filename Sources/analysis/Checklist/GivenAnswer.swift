import Analysis
import Knowledge
import SystemModel
import TextFormatting

/// The team's entry for one checklist item.
package struct GivenAnswer: Hashable, Sendable {
  /// The answer, or `nil` if the entry has only a note, an owner or a due date so far.
  package var answer: ChecklistAnswer?
  package var note: String?
  /// The person responsible for meeting this checklist item or ensuring that it stays met.
  package var owner: String?
  package var due: CalendarDate?
  /// The date of the answer.
  package var answered: CalendarDate?
  /// The facts at the time of the answer; `nil` if the answer was added to the file manually.
  package var basis: AnswerBasis?

  package init() {}
}

/// A snapshot of the facts that an answer is based on.
package enum AnswerBasis: Hashable, Sendable {
  /// Every fact, sorted by path.
  case facts([FactValue])
  /// The number of facts and a hash of their paths and values, used when there are too many facts
  /// to list.
  case fingerprint(String)

  /// The maximum number of facts to list for one item.
  static let limit = 120

  package init(_ facts: [FactValue]) {
    self = facts.count <= Self.limit ? .facts(facts) : .fingerprint(Self.fingerprint(facts))
  }

  /// Returns a summary such as `1204 facts, fingerprint 9f3a…`. The same facts produce the same
  /// text on every machine.
  static func fingerprint(_ facts: [FactValue]) -> String {
    // Use a 64-bit FNV-1a hash, which detects accidental changes but not tampering.
    var hash: UInt64 = 0xcbf2_9ce4_8422_2325
    for fact in facts {
      for byte in "\(fact.path)=\(fact.value)\n".utf8 {
        hash = (hash ^ UInt64(byte)) &* 0x0000_0100_0000_01b3
      }
    }
    let digits = String(hash, radix: 16)
    let padded = digits.leftPadded(to: 16, with: "0")
    return "\(facts.count) facts, fingerprint \(padded)"
  }

  /// The differences from the current facts; empty if there are none.
  package func changes(to now: [FactValue]) -> [FactChange] {
    switch self {
    case .fingerprint(let text):
      return text == Self.fingerprint(now)
        ? [] : [FactChange(path: nil, before: text, now: Self.fingerprint(now))]
    case .facts(let before):
      let old = Dictionary(
        before.map { ($0.path, $0.value) }, uniquingKeysWith: { first, _ in first })
      let new = Dictionary(now.map { ($0.path, $0.value) }, uniquingKeysWith: { first, _ in first })
      return Set(old.keys).union(new.keys).sorted().compactMap { path in
        Self.areSame(old[path], new[path])
          ? nil : FactChange(path: path, before: old[path], now: new[path])
      }
    }
  }

  /// Compares values, allowing for YAML tools that rewrite `on` as `true` or `2.50` as `2.5`.
  private static func areSame(_ written: String?, _ now: String?) -> Bool {
    guard let written, let now, written != now else { return written == now }
    if let truth = ["yes": "true", "on": "true", "no": "false", "off": "false"][now.lowercased()] {
      return written == truth
    }
    return written == now.lowercased() && ["true", "false"].contains(written)
      || Double(now).map { Double(written) == $0 } ?? false
  }
}

/// A fact that has changed since an answer was given.
package struct FactChange: Hashable, Sendable {
  /// The fact's path, such as `stores.orders-db.failover.fencing`, or `nil` if only a fingerprint
  /// was stored.
  package let path: String?
  /// The old value, or `nil` if the answer did not originally depend on this fact.
  package let before: String?
  /// The current value, or `nil` if the answer no longer depends on this fact.
  package let now: String?
}
