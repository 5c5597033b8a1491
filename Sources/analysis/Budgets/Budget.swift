import SystemGraph

/// A capacity budget, which compares a demand with a limit in the same unit for one component in
/// one scenario.
package struct Budget: Sendable {
  package enum Kind: String, Sendable, CaseIterable {
    case connections, pool, workers, storage, backlog
    case poolerClients = "pooler-clients"
    case hotKey = "hot-key"
    case consumerThroughput = "consumer-throughput"
    case processingDeadline = "processing-deadline"
    case rateLimit = "rate-limit"
    case logRetention = "log-retention"
    case fanOutLatency = "fan-out-latency"
    case runTime = "run-time"
    case idempotencyWindow = "idempotency-window"
    case burstWait = "burst-wait"
    case deadline, staleness, pushes
    case dataLoss = "data-loss"
    case bandwidth
    case timerCap = "timer-cap"

    /// Whether the demand for this kind of budget is proportional to the request rate.
    package var growsWithLoad: Bool {
      [.pool, .workers, .hotKey, .consumerThroughput, .rateLimit, .pushes, .bandwidth].contains(
        self)
    }
  }

  package enum Scenario: String, Sendable, CaseIterable {
    case peak
    case zoneLoss = "zone-loss"
    case coldCache = "cold-cache"
    case retries
    case deploy
    /// A link is down, or a worker has failed in an operation that is required to survive failures.
    case failure
  }

  package enum Status: String, Sendable, CaseIterable {
    case ok
    /// The demand is within the limit, but utilization is at least `Budget.tightFrom`.
    case tight
    /// The demand exceeds the limit only if an unspecified input takes its worst plausible value.
    case question
    /// The demand exceeds the limit, but a queue absorbs the excess until the peak ends.
    case absorbed
    /// The demand exceeds the limit even with the best plausible values.
    case over
  }

  /// The resource or setting that determines the limit, for budgets that can have several limits.
  package enum Bound: String, Sendable, CaseIterable {
    case capacity, batch, slot, retention, schedule, lease, platform, shutdown, callee, broker,
      expiry
    case rowLock = "row-lock"
    case ownKeys = "own-keys"
  }

  /// The utilization at which a budget gets the status `tight`. Queueing delay rises steeply above
  /// this level.
  package static let tightFrom = 0.8

  package let kind: Kind
  package let subject: Node
  package var scenario = Scenario.peak
  package internal(set) var demand: Estimate
  package let limit: Estimate
  package let unit: Unit
  package var bound = Bound.capacity
  /// A clause that shows the calculation, using the most favorable plausible inputs.
  package var sum: String
  /// An imperative sentence that recommends values that would bring the demand within the limit.
  package var fix: String
  /// The spec keys that `fix` changes, for rules that turn it into a patch.
  package var fixKeys: [String] = []
  /// The count that `fix` recommends for a pool or a batch.
  package var fixCount: Double?
  /// The failure domain that is lost in the `zone-loss` scenario: node, zone or region.
  package var loss: String?
  /// The status to use if the demand exceeds the limit. This differs from `over` if the excess is
  /// harmless or depends on an assumed event.
  var statusIfOver = Status.over
  /// Whether a finding reports this budget. That is the case if the budget is over its limit, and
  /// neither an earlier scenario nor another budget reports the same cause.
  package internal(set) var isReported = false
  /// Whether the report should ask the user for this budget's unspecified inputs.
  var isAsked = false

  /// The budget's name in a report. A store's `hot-key` budget covers all of its keys together.
  package var label: String {
    kind == .hotKey && subject is StoreNode ? "write-throughput" : kind.rawValue
  }

  /// Demand divided by limit, with the best plausible values.
  package var utilization: Double { Estimate.quotient(demand.low, limit.high) }
  /// Demand divided by limit, with the worst plausible values.
  package var worstUtilization: Double { Estimate.quotient(demand.high, limit.low) }

  package var status: Status {
    if Self.exceeds(utilization) { return statusIfOver }
    if Self.exceeds(worstUtilization), statusIfOver != .absorbed { return .question }
    return utilization >= Self.tightFrom - 1e-9 ? .tight : .ok
  }

  /// The multiple of the current peak load at which the limit is reached, or `nil` if the budget
  /// does not depend on load.
  package var breaksAt: Double? { kind.growsWithLoad && utilization > 0 ? 1 / utilization : nil }

  /// Whether an unspecified input could make the utilization higher.
  package var isLowerBound: Bool { worstUtilization > utilization || !demand.missing.isEmpty }

  /// The inputs, guesses and assumptions of both the demand and the limit.
  package var basis: Estimate { demand.citing(limit) }

  /// A phrase that says when the demand occurs, for use at the start of a sentence.
  package var condition: String {
    switch scenario {
    case .peak: "At peak"
    case .zoneLoss: loss == "node" ? "With one instance down" : "With one \(loss ?? "zone") down"
    case .coldCache: "With a cold cache"
    case .retries: "If every attempt is retried"
    case .deploy: "During a rolling deployment"
    case .failure: "After a failure"
    }
  }

  /// A question that asks for the unspecified input and gives the value at which the limit is
  /// reached, or `nil` unless `isAsked` is set and an input was guessed.
  package var question: String? {
    let guesses = basis.guesses
    guard isAsked, let first = guesses.first else { return nil }
    let name = "the \(code(subject.name)) \(kind.rawValue) budget"
    let when =
      scenario == .peak ? "" : " " + condition.prefix(1).lowercased() + condition.dropFirst()
    if guesses.count == 1, let unit = first.unit, let threshold = threshold(of: first) {
      let side = first.worst > first.best ? "Above" : "Below"
      return
        "What is \(first.subject)? \(side) \(unit.text(threshold)), \(name) is exceeded\(when)."
    }
    let question = guesses.prefix(2).map { "What is \($0.subject)?" }.joined(separator: " ")
    guard demand.high.isFinite else { return question }
    let most = limit.isExact ? "the limit is" : "the limit may be as low as"
    return "\(question) \(code(subject.name)) \(demand.isExact ? "needs" : "could need") "
      + "\(unit.text(demand.high))\(when), and \(most) \(unit.text(limit.low))."
  }

  /// Returns the value of a guessed input at which utilization reaches 1. The budget must have no
  /// other guessed input.
  private func threshold(of guess: Estimate.Guess) -> Double? {
    let (best, worst) = (utilization, worstUtilization)
    // Skip `deadline` budgets: their demand is fixed waits plus the longest of several drain times,
    // so linear interpolation does not apply.
    guard kind != .deadline, worst.isFinite, guess.worst.isFinite, best < 1 else { return nil }
    // Utilization is inversely proportional to a capacity, and linear in any other input.
    if guess.best > guess.worst, guess.unit != .fraction {
      return guess.unit == .count ? roundedUp(guess.worst * worst) : guess.worst * worst
    }
    let value = guess.best + (guess.worst - guess.best) * (1 - best) / (worst - best)
    return guess.unit == .count ? roundedDown(value) : value
  }

  /// Returns whether this budget is more urgent than `other`.
  func isTighter(than other: Budget) -> Bool {
    func rank(_ budget: Budget) -> (Int, Double, Double) {
      let urgency = [Status.question, .over].firstIndex(of: budget.status) ?? -1
      return (urgency, budget.utilization, budget.worstUtilization)
    }
    return rank(self) > rank(other)
  }

  /// Returns whether a utilization is above 1, allowing for rounding error. A demand that equals
  /// its limit does not exceed it.
  static func exceeds(_ utilization: Double) -> Bool { utilization > 1 + 1e-9 }
}

/// A budget that applies to a component but cannot be computed because an input is missing.
package struct UncheckedBudget: Sendable {
  package let kind: Budget.Kind
  package let subject: Node
  /// The key that must be added to the spec, such as `concurrency`.
  package let needs: String
}
