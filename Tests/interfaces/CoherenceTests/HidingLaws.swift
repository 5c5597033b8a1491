import JSONDocument
import Testing
import Verification

/// Saying more about a system never hides a violation.
struct HidingLaws {
  enum Addition: CaseIterable {
    case states, unrelatedOperation, unrelatedFinding, caller, event

    func add(to spec: inout JSONValue) {
      switch self {
      case .states:
        spec.editEach(in: "data") { $0[at: "states"] = ["new": ["old"], "old": ["new"]] }
      case .unrelatedOperation, .unrelatedFinding:
        spec[at: "stores"][at: "other-db"] = ["product": "postgresql"]
        spec[at: "data"][at: "other"] = ["store": "other-db", "class": "money"]
        spec[at: "operations"][at: "stranger"] = [
          "reads": ["other"], "writes": ["other"],
          "guard": self == .unrelatedFinding ? "none" : "row-lock",
        ]
      case .caller:
        spec[at: "operations"][at: "front"] = ["calls": ["shop"], "invokes": ["update-account": 1]]
      case .event:
        guard spec[at: "operations"][at: "settle"].exists else { return }
        spec[at: "operations"][at: "start"] = ["publishes": ["Started": "bus"]]
        spec[at: "operations"][at: "relay"] = [
          "consumes": ["Started": "bus"], "publishes": ["AccountChanged": "bus"],
        ]
      }
    }
  }

  @Test(arguments: Addition.allCases)
  func `a violation survives an addition`(addition: Addition) throws {
    try checkLaw(inAtLeast: 20) { sample, cases in
      let violated = sample.checks.filter { $0.value.result == .violated }
      guard !violated.isEmpty, let edited = try sample.edited(addition.add) else { return }
      let checks = edited.checks
      for (name, before) in violated.sorted(by: { $0.key < $1.key }) {
        let after = checks[name]
        cases.expect(
          after?.result == .undecided
            || after?.result == .violated && (after?.isReported == true || !before.isReported),
          "hides the violation of \(name)")
      }
      guard addition == .unrelatedFinding else { return }
      let lost = sample.claims.filter { claim in
        claim.kind != .system
          && !edited.claims.contains { $0.rule == claim.rule && $0.subject == claim.subject }
      }
      cases.expect(lost.isEmpty, "hides \(lost)")
    }
  }
}
