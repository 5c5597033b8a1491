import DSDesignKit
import JSONDocument
import Testing

/// Specs that describe the same system have the same findings.
struct EquivalenceLaws {
  @Test func `names change no finding`() throws {
    // The new names sort in the opposite order.
    let names = zip(SpecGenerator.names.sorted(by: >), 10...).map { (old: $0, new: "n\($1)") }
    try checkLaw { sample, cases in
      let renamed = try Sample(names.reduce(sample.text) { $0.replacing($1.old, with: $1.new) })
      let restored = renamed.claims.map { claim in
        var copy = claim
        copy.subject = names.first { $0.new == claim.subject }?.old ?? claim.subject
        return copy
      }
      cases.expectSame(sample.claims, Set(restored))
    }
  }

  @Test func `the order of keys changes no finding of a rule`() throws {
    try checkLaw { sample, cases in
      guard let reordered = try sample.edited({ $0 = reversed($0) }) else { return }
      let searched = Set(sample.result.analysis.knowledge.findings.filter(\.isSearched).map(\.id))
      cases.expectSame(
        sample.claims.filter { !searched.contains($0.rule) },
        reordered.claims.filter { !searched.contains($0.rule) })
    }
  }

  @Test func `the order of operations changes no finding of the model checker`() throws {
    try checkLaw { sample, cases in
      guard sample.result.findings.contains(where: \.rule.isSearched),
        let reordered = try sample.edited({ $0 = reversed($0) })
      else { return }
      cases.expectSame(sample.claims, reordered.claims)
    }
  }

  @Test func `unrelated components change no finding about the others`() throws {
    func others(_ sample: Sample) -> Set<Sample.Claim> {
      sample.claims.filter { $0.kind != .system && !$0.subject.hasPrefix("wiki") }
    }
    try checkLaw { sample, cases in
      let larger = try sample.edited {
        $0[at: "services"][at: "wiki"] = ["instances": 3]
        $0[at: "stores"][at: "wiki-db"] = ["product": "mysql"]
        $0[at: "data"][at: "wiki-page"] = ["store": "wiki-db", "class": "content"]
        $0[at: "operations"][at: "wiki-edit"] = ["service": "wiki", "writes": "wiki-page"]
      }
      if let larger { cases.expectSame(others(sample), others(larger)) }
    }
  }

  @Test func `an operation without steps equals one with a single step`() throws {
    try checkLaw { sample, cases in
      guard let stepped = try moving([], intoOneStepOf: sample) else { return }
      cases.expectSame(sample.claims, stepped.claims)
    }
  }

  @Test func `a guard means the same on an operation and on its only step`() throws {
    try checkLaw { sample, cases in
      let writer = sample.spec[at: "operations"][at: "update-account"]
      guard writer[at: "writes"].exists, writer[at: "guard"].exists || writer[at: "update"].exists,
        let outside = try moving([], intoOneStepOf: sample),
        let inside = try moving(["guard", "update"], intoOneStepOf: sample)
      else { return }
      cases.expectSame(outside.claims, inside.claims)
    }
  }

  @Test func `declaring the reported product defaults changes no finding`() throws {
    try checkLaw { sample, cases in
      let explicit = try sample.edited { spec in
        for product in sample.report[at: "products"].list {
          for entry in product[at: "defaults"].list where !entry[at: "value"].word.isEmpty {
            let (store, setting) = (product[at: "name"].word, entry[at: "setting"].word)
            spec[at: "stores"][at: store][at: "settings"][at: setting] = entry[at: "value"]
          }
        }
      }
      // A declared default can confirm a finding that needed verification.
      guard let explicit else { return }
      let confirmed = Set(
        sample.claims.map { claim in
          var stated = claim
          stated.isPresumed = false
          return explicit.claims.contains(stated) ? stated : claim
        })
      cases.expectSame(confirmed, explicit.claims)
    }
  }

  private func reversed(_ value: JSONValue) -> JSONValue {
    switch value {
    case .array(let items): .array(items.map(reversed))
    case .object:
      .object(JSONObject(value.entries.reversed().map { (key: $0.key, value: reversed($0.value)) }))
    default: value
    }
  }

  /// Moves the accesses of each writer without steps, and the given keys, into one step.
  private func moving(_ keys: [String], intoOneStepOf sample: Sample) throws -> Sample? {
    try sample.edited {
      $0.editEach(in: "operations") { operation in
        guard operation[at: "writes"].exists else { return }
        var step: JSONValue = ["do": "everything"]
        for key in ["reads", "calls", "writes"] + keys { swap(&step[at: key], &operation[at: key]) }
        operation[at: "steps"] = [step]
      }
    }
  }
}
