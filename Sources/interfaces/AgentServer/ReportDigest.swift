import JSONDocument

/// Condenses the JSON report into pages that are short enough for an agent to read in full.
struct ReportDigest {
  let report: JSONValue

  private static let detailedLimit = 3
  private static let listed = 8
  private static let questionLimit = 2
  private static let overviewLimit = 20

  var findings: [JSONValue] { report.at("findings").items }

  /// The top-level findings, which are not grouped under another finding, each with its number in
  /// the full list. They are in the order of the report's steps.
  private var problems: [(Int, JSONValue)] {
    zip(1..., findings).filter { $0.1.at("told_with") == .null }.sorted {
      $0.1.at("step").number ?? .infinity < $1.1.at("step").number ?? .infinity
    }
  }

  /// Caveats that accompany every result.
  var caution: String {
    let presumed =
      " A finding marked 'to verify' means that the spec describes a risk but no protection against it. Look for"
      + " the protection in the code or ask the team, and do not report the finding as a fact."
    return "Rules read only fields, not prose or comments, and estimates depend on assumptions."
      + (findings.contains(where: isPresumed) ? presumed : "")
  }

  /// What an agent must act on. It names what is fine, and leaves the rest to `details`.
  var summaryPage: JSONObject {
    let open = problems.filter { $0.1.at("accepted", "expired") != .bool(false) }
    let major = open.filter { !["low", "note"].contains($0.1.at("severity").plainText) }
    let detailed = major.prefix(Self.detailedLimit)
    let rest = open.filter { number, _ in !detailed.contains { $0.0 == number } }.map {
      "\($0). \(locationText($1)) (\(statusText($1)))"
    }
    let requirements = report.at("requirements").items
    let met = requirements.filter { $0.at("result") == "met" }
    let others = requirements.filter { $0.at("result") != "met" }.map {
      "\($0.at("result").plainText)\($0.at("accepted") == .bool(true) ? ", accepted" : ""): \($0.at("path").plainText). \($0.at("reason").plainText)"
    }
    return [
      "approved": report.at("verdict", "approved"),
      "accepted_unmet": report.at("verdict", "accepted_unmet"),
      "met": .string("\(met.count) of \(requirements.count) requirements"),
      "requirements": .texts(shortened(others, to: Self.listed)),
      "findings": .array(detailed.map { summary(of: $0.1, number: $0.0) }),
      "more_findings": .texts(shortened(rest, to: Self.listed)),
      "conflicts": .array(report.at("conflicts").items.prefix(2).map(conflict)),
      "questions": .texts(report.at("questions").items.prefix(Self.questionLimit).map(question)),
    ]
  }

  /// What the summary leaves out, for the whole system.
  var overview: JSONObject {
    func first(_ key: String) -> ArraySlice<JSONValue> {
      report.at(key).items.prefix(Self.overviewLimit)
    }
    let requirements = report.at("requirements").items.map {
      "\($0.at("result").plainText): \($0.at("requirement").plainText) [\($0.at("path").plainText)]. \($0.at("reason").plainText)"
    }
    return [
      "requirements": .texts(shortened(requirements, to: 2 * Self.overviewLimit)),
      "findings": .texts(
        shortened(zip(1..., findings).map { line($1, number: $0) }, to: 2 * Self.overviewLimit)),
      "stores": .array(first("products").map(store)),
      "operations": .array(first("operations").map(summary)),
      "more_operations": .texts(
        shortened(
          report.at("operations").items.dropFirst(Self.overviewLimit).map {
            $0.at("name").plainText
          }, to: Self.overviewLimit)),
      "assumed": .texts(shortened(assumptions, to: Self.overviewLimit)),
      "questions": .texts(first("questions").map(question)),
    ]
  }

  private func shortened(_ lines: [String], to limit: Int) -> [String] {
    lines.prefix(limit) + (lines.count > limit ? ["and \(lines.count - limit) more"] : [])
  }

  // MARK: Findings

  /// Looks up a finding by its 1-based number, rule ID or fingerprint.
  func finding(_ name: String, about subject: String?) throws(ToolError) -> (
    number: Int, finding: JSONValue
  ) {
    let found = zip(1..., findings).first { number, finding in
      ["\(number)", finding.at("rule").plainText, finding.at("fingerprint").plainText].contains(
        name)
        && (subject == nil || finding.at("subject").string == subject)
    }
    guard let found else {
      throw ToolError("there is no finding '\(name)'; the report has \(findings.count)")
    }
    return found
  }

  private func isPresumed(_ finding: JSONValue) -> Bool { finding.at("basis").string == "presumed" }

  private func statusText(_ finding: JSONValue) -> String {
    let isAccepted = finding.at("accepted", "expired") == .bool(false)
    return finding.at("severity").plainText + (isPresumed(finding) ? ", to verify" : ", stated")
      + (isAccepted ? ", accepted" : "")
  }

  private func locationText(_ finding: JSONValue) -> String {
    "\(finding.at("rule").plainText) on \(finding.at("subject").plainText), line \(finding.at("location", "line").plainText)"
  }

  private func line(_ finding: JSONValue, number: Int) -> String {
    "\(number). (\(statusText(finding))) \(finding.at("message").plainText) [\(locationText(finding))]"
  }

  /// Returns the findings grouped under `finding`. The message is omitted for findings from the
  /// same rule, to avoid repeating it.
  private func groupedFindings(with finding: JSONValue) -> [String] {
    zip(1..., findings).filter { $0.1.at("told_with") == finding.at("fingerprint") }.map {
      $1.at("rule") == finding.at("rule") ? "\($0). \(locationText($1))" : line($1, number: $0)
    }
  }

  private func summary(of finding: JSONValue, number: Int) -> JSONValue {
    let full = brief(finding)
    let others = findings.count { $0.at("told_with") == finding.at("fingerprint") }
    return .record([
      "finding": .string(
        "\(number). \(full.at("finding").plainText)" + (others > 0 ? ", and \(others) related" : "")
      ),
      "what": full.at("what"), "if_protected_write": full.at("if_protected_write"),
      "fix": full.at("fix"),
    ])
  }

  private func brief(_ finding: JSONValue) -> JSONValue {
    .record([
      "finding": .string("\(locationText(finding)) (\(statusText(finding)))"),
      "what": finding.at("message"),
      (isPresumed(finding) ? "harm_if_so" : "harm"): finding.at("harm"),
      "if_protected_write": finding.at("presumption", "settled_by"),
      "settings": .texts(finding.at("remedy", "changes").items.map(change)),
      "fix": finding.at("fix", "text").string.map(JSONValue.string) ?? finding.at("instead"),
      "verified_edits": finding.at("fix", "edits"),
      "mind": finding.at("caution"),
      "same_problem": .texts(shortened(groupedFindings(with: finding), to: Self.listed)),
    ])
  }

  private func change(_ change: JSONValue) -> String {
    let now = change.at("from").plainText
    let costText = change.at("cost").string.map { "; cost: \($0)" } ?? ""
    return
      "\(change.at("store").plainText): \(change.at("setting").plainText) = \(change.at("to").plainText) (currently \(now.isEmpty ? "unset" : now))\(costText)"
  }

  func details(_ finding: JSONValue) -> JSONObject {
    var object = JSONObject(brief(finding).members.map { (key: $0.key, value: $0.value) })
    let remedy = finding.at("remedy")
    object["why"] = finding.at("why")
    if case .object = finding.at("violation") {
      object["trace"] = .texts(Self.trace(of: finding.at("violation")))
    }
    object["other_settings"] = .texts(
      remedy.at("alternatives").items.map { $0.items.map(change).joined(separator: " and ") })
    object["settings_uncover"] = remedy.at("uncovers")
    object["other_products"] = .texts(remedy.at("products").items.map { $0.at("name").plainText })
    object["accepted"] = finding.at("accepted")
    // Skip intermediate facts, whose value is just their own path.
    let premises = finding.at("premises").items.filter {
      !$0.at("fact").plainText.hasSuffix("." + $0.at("value").plainText)
    }
    object["rests_on"] = .texts(shortened(premises.map(premise), to: 30))
    return object
  }

  /// The events and the outcome of a model checker trace, as sentences.
  static func trace(of violation: JSONValue) -> [String] {
    (violation.at("trace", "events").items.map { $0.at("text") } + [
      violation.at("trace", "outcome")
    ])
    .map(\.plainText)
  }

  private func premise(_ premise: JSONValue) -> String {
    let line = premise.at("location")["line"].map { ", line \($0.plainText)" } ?? ""
    return
      "\(premise.at("fact").plainText) = \(premise.at("value").plainText) (\(premise.at("origin").plainText)\(line))"
  }

  private func conflict(_ conflict: JSONValue) -> JSONValue {
    let options = conflict.at("relaxations").items.map { $0.at("to") }
    let recommended = options.enumerated().first {
      Double($0.offset) == conflict.at("settled").number && conflict.at("settled_by") != .null
    }
    return .record([
      "about": conflict.at("subject"), "because": conflict.at("because"),
      "ways_out": .array(options), "recommended": recommended?.element ?? .null,
    ])
  }

  private func question(_ question: JSONValue) -> String {
    let field = question.at("facts").items.first.map { " [\($0.plainText)]" } ?? ""
    return question.at("asks").plainText + field
  }

  /// Values that the findings and estimates depend on but that the spec does not specify.
  private var assumptions: [String] {
    let fields = report.at("assumptions").items.map {
      "\($0.at("facts").listed) = \($0.at("value").plainText)"
    }
    let distances = report.at("numbers", "distances").items.filter { $0.at("origin") == "assumed" }
    return fields
      + distances.map {
        "round trip between \($0.at("between").listed): \(OperationDigest.short($0.at("round_trip_ms").number ?? 0)) ms"
      }
  }

  // MARK: Subjects

  private func store(_ store: JSONValue) -> JSONValue {
    let product = [store.at("product"), store.at("version")].compactMap(\.string)
    let defaults = store.at("defaults").items.map {
      "\($0.at("setting").plainText) = \($0.at("value") == "" ? "unset" : $0.at("value").plainText)"
    }
    return .record([
      "name": .string("\(store.at("name").plainText) (\(product.joined(separator: " ")))"),
      "support_ends": store.at("support_ends"),
      "defaults_assumed": .string(defaults.joined(separator: "; ")),
      "pitfalls": store.at("pitfalls"),
    ])
  }

  private func route(of operation: JSONValue) -> JSONValue {
    let routes = report.at("numbers", "ways").items
    return routes.first { $0.at("operations").items.contains(operation.at("name")) } ?? .null
  }

  private func summary(_ operation: JSONValue) -> JSONValue {
    let consistency = operation.at("consistency")
    let figures = OperationDigest(operation: operation, route: route(of: operation))
    return .record([
      "name": operation.at("name"), "needs": .string(consistency.at("required").listed),
      "gets": .string(consistency.at("provided").listed),
      "lacks": .string(consistency.at("missing").listed),
      "latency": .text(figures.latency), "availability": .text(figures.availability),
      "when_lost": .texts(shortened(figures.failureLines(naming: 6), to: 6)),
    ])
  }

  /// Returns all information in the report about one entry in the spec.
  func all(about subject: String) throws(ToolError) -> JSONObject {
    func isAbout(_ entry: JSONValue) -> Bool {
      ["subject", "name", "store", "data", "operation"].contains { entry.at($0).string == subject }
    }
    var object: JSONObject = [:]
    if let operation = report.at("operations").items.first(where: isAbout) {
      let route = route(of: operation)
      let figures = OperationDigest(operation: operation, route: route)
      object = JSONObject(summary(operation).members.map { (key: $0.key, value: $0.value) })
      object["when_lost"] = .texts(figures.failureLines(naming: 100))
      object["needs_because"] = .texts(
        operation.at("consistency", "because").items.compactMap { $0.at("text").string })
      object["anomaly"] = operation.at("consistency", "violation")
      object["staleness"] = operation.at("staleness")
      object["latency_by_protocol"] = .texts(figures.protocols)
      object["downtime_from"] = .texts(figures.downtime)
      let assumed = report.at("numbers", "assumptions").items.filter {
        route.at("assumes").items.contains($0.at("id"))
      }
      object["estimates_assume"] = .string(
        assumed.map { "\($0.at("id").plainText) \($0.at("value").plainText)" }.joined(
          separator: ", "))
    }
    object["store"] = report.at("products").items.first(where: isAbout).map(store)
    object["findings"] = .texts(
      zip(1..., findings).filter { isAbout($0.1) }.map { line($0.1, number: $0.0) })
    let decisions = report.at("approach", "decisions").items.filter {
      $0.at("subjects").items.contains(.string(subject))
    }
    object["approach"] = .texts(decisions.map(decision))
    for member in report.at("numbers").members {
      object[member.key] = object[member.key] ?? .array(member.value.items.filter(isAbout))
    }
    guard !JSONValue.record(object).members.isEmpty else {
      throw ToolError("the report says nothing about '\(subject)'")
    }
    return object
  }

  private func decision(_ decision: JSONValue) -> String {
    let why = decision.at("reasons").items.first.map { ". \($0.at("text").plainText)" } ?? ""
    return "\(decision.at("topic").plainText): \(decision.at("title").plainText)\(why)"
  }
}
