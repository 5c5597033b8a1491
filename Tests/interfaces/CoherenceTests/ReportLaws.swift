import DSDesignKit
import JSONDocument
import ReportBuilder
import Testing

/// The parts of one report agree with each other.
struct ReportLaws {
  private let anomalies: Set = [
    "consistency-not-met", "stale-read", "session-guarantee-missed", "lww-lost-update",
    "invariant-not-mergeable",
  ]

  @Test func `no serious finding contradicts a consistency requirement that is met`() throws {
    try checkLaw { sample, cases in
      for (name, entry) in sample.operations {
        let status = entry[at: "consistency"]
        guard status[at: "satisfied"] == true, !status[at: "required"].list.isEmpty else {
          continue
        }
        let contrary = sample.claims.filter {
          $0.subject == name && !$0.isPresumed && $0.severity >= .high
            && anomalies.contains($0.category)
        }
        cases.expect(contrary.isEmpty, "met despite \(contrary)")
      }
    }
  }

  @Test func `no operation is linearizable beside a finding that its reads are stale`() throws {
    try checkLaw { sample, cases in
      let isCached = sample.spec[at: "stores"][at: "hot-cache"].exists
      let local = try sample.edited {
        guard isCached else { return }
        $0[at: "stores"][at: "hot-cache"][at: "product"] = "in-process"
        $0[at: "stores"][at: "hot-cache"][at: "cache"][at: "invalidation"] = "before-ack"
      }
      for sample in [sample, local].compactMap(\.self) {
        for reader in sample.result.analysis.operations where reader.subject.name == "show-account"
        {
          let subjects = ["show-account"] + reader.subject.names(of: "read_stores")
          let stale = sample.claims.filter {
            subjects.contains($0.subject) && !$0.isPresumed
              && ["stale-read", "session-guarantee-missed"].contains($0.category)
          }
          guard !stale.isEmpty else { continue }
          cases.expect(
            reader.provided?.contains("linearizable") != true, "linearizable despite \(stale)")
        }
      }
    }
  }

  @Test func `a consistency requirement that is not met has a finding`() throws {
    let causes = anomalies.union([
      "atomicity-missing", "check-then-act-race", "requirements-conflict",
    ])
    try checkLaw { sample, cases in
      for (name, entry) in sample.operations
      where entry[at: "consistency"][at: "satisfied"] == false {
        let missing = entry[at: "consistency"][at: "missing"].words
        cases.expect(sample.reports(causes, about: name), "\(name) lacks \(missing)")
      }
    }
  }

  @Test func `a forbidden data loss in the failure table has a finding`() throws {
    let causes: Set = ["ack-write-loss", "no-durable-flush", "too-few-replicas", "split-brain"]
    try checkLaw { sample, cases in
      for (name, _) in sample.operations where sample.requirement("data_loss", of: name) == "none" {
        let kinds = ["node", sample.requirement("survive", of: name)]
        let rows = sample.failures(of: name).filter { kinds.contains($0[at: "kind"].word) }
        guard
          let row = rows.first(where: {
            ["unreplicated", "unflushed"].contains($0[at: "loses"].word)
          })
        else { continue }
        cases.expect(sample.reports(causes, about: name), "\(name) loses writes: \(row.leaves)")
      }
    }
  }

  @Test func `a forbidden outage in the failure table has a finding`() throws {
    let causes: Set = [
      "spof", "too-few-replicas", "even-voters", "quorum-shared-domain", "hidden-site-dependency",
      "availability-infeasible", "recovery-time-infeasible", "requirements-conflict",
    ]
    try checkLaw { sample, cases in
      for (name, _) in sample.operations {
        let rows = sample.failures(of: name).filter { row in
          row[at: "region"].exists || row[at: "kind"] == "link"
            ? sample.requirement("on_partition", of: name) == "continue"
            : sample.requirement("survive", of: name) == row[at: "kind"].word
        }
        guard let row = rows.first(where: { $0[at: "outcome"] == "refuses" }) else { continue }
        cases.expect(sample.reports(causes, about: name), "\(name) is down: \(row.leaves)")
      }
    }
  }

  @Test func `a finding about data loss on failover appears in the failure table`() throws {
    let rules = [
      "async-failover-loses-writes", "async-promotion-loses-writes", "failover-loses-last-writes",
      "acknowledged-before-majority", "multi-leader-loses-unsent-writes",
    ]
    try checkLaw { sample, cases in
      for claim in sample.claims where rules.contains(claim.rule) {
        let rows = sample.operations.filter {
          sample.components(of: $0.name).contains(claim.subject)
        }
        .flatMap { sample.failures(of: $0.name) }.filter { $0[at: "kind"] != "power" }
        guard !rows.isEmpty else { continue }
        cases.expect(rows.contains { $0[at: "loses"].exists }, "no row shows \(claim)")
      }
    }
  }

  @Test func `no rule reports the violation of a property that the model checker proves`() throws {
    let properties = [
      "non-idempotent-retry": ["at-most-once"], "dual-write": ["atomicity"],
      "atomicity-missing": ["atomicity"], "check-then-act-race": ["no-lost-update", "invariant"],
      "session-guarantee-missed": ["read-your-writes"],
      "lock-without-fencing": ["mutual-exclusion"],
    ]
    try checkLaw { sample, cases in
      let checks = VerificationJSON.value(sample.result.verification, causes: [])[at: "checks"].list
      for claim in sample.claims {
        guard let names = properties[claim.category] else { continue }
        // A duplicate event counts against its consumer.
        let publishes = sample.spec[at: "operations"][at: claim.subject][at: "publishes"].exists
        if publishes, names == ["at-most-once"] { continue }
        // The checker proves that a saga ends, which is weaker than `atomicity: all-or-nothing`.
        let flow = sample.spec[at: "operations"][at: claim.subject][at: "coordinated_by"].word
        if claim.rule == "atomicity-not-met", flow.hasPrefix("saga") { continue }
        // The model has no failover of the lock store, which could issue a token a second time.
        let fencing = sample.spec[at: "coordination"][at: claim.subject][at: "fencing"].word
        if claim.rule == "lock-store-forgets-grants", fencing == "token" { continue }
        // Without a lost update, an invariant can still be broken.
        let proofs = claim.rule == "invariant-not-met" ? ["invariant"] : names
        let subjects = sample.components(of: claim.subject)
        let results = checks.filter {
          proofs.contains($0[at: "property"].word) && subjects.contains($0[at: "subject"].word)
        }.map { $0[at: "result"].word }
        if !results.isEmpty {
          cases.expect(Set(results) != ["holds"], "\(names) holds despite \(claim)")
        }
      }
    }
  }
}

extension Sample {
  fileprivate func requirement(_ key: String, of operation: String) -> String {
    let own = spec[at: "operations"][at: operation][at: "requirements"][at: key]
    return (own.exists ? own : spec[at: "requirements"][at: key]).word
  }

  /// The operation's rows in the failure table, including partitions.
  fileprivate func failures(of operation: String) -> [JSONValue] {
    report[at: "numbers"][at: "ways"].list.filter { $0[at: "operations"].words.contains(operation) }
      .flatMap { $0[at: "losses"].list + $0[at: "cut_off"].list }
  }
}
