import Algorithms
import Analysis
import Markup

extension NumbersSections {
  /// The effect of each failure on each operation.
  package var failureTable: FailureTable? { outcomes.map { failureTable($0.columns, $0.rows) } }

  /// The failures in display order, together with their outcomes for each group of similar
  /// operations.
  var outcomes:
    (
      columns: [FailureColumn],
      rows: [(names: [String], cells: [FailureColumn.Key: FailureOutcome])]
    )?
  {
    var columns: [FailureColumn] = []
    var seen: Set<FailureColumn.Key> = []
    var rows: [(names: [String], cells: [FailureColumn.Key: FailureOutcome])] = []
    // With only two regions, the link column already covers a partitioned region.
    let hasIslands = details.ways.contains { numbers.operations[$0.operations[0]].cutOff.count > 2 }
    let overloads = overloadingFailures
    for way in details.ways {
      let operation = numbers.operations[way.operations[0]]
      let losses = operation.losses.filter { $0.loss.kind != .node }.map {
        (FailureColumn($0.loss), $0.outcome)
      }
      guard !losses.isEmpty else { continue }
      let islands = (hasIslands ? operation.cutOff : []).map {
        (FailureColumn(cutOff: $0.region), $0.outcome)
      }
      var cells: [FailureColumn.Key: FailureOutcome] = [:]
      for (column, outcome) in losses + islands {
        cells[column.key] = outcome
        // Operations share a row even if they lose the same kind of writes in different stores.
        cells[column.key]?.storeLosses = []
        if seen.insert(column.key).inserted { columns.append(column) }
      }
      var last: (overloads: Set<FailureColumn.Key>, row: Int)?
      for subject in way.operations.map({ analysis.operations[$0].subject }) {
        let own = overloads[subject.name] ?? []
        if last?.overloads != own {
          var cells = cells
          for key in own where cells[key]?.state != .refuses { cells[key]?.isShort = true }
          let same = rows.firstIndex { $0.cells == cells }
          if same == nil { rows.append(([], cells)) }
          last = (own, same ?? rows.count - 1)
        }
        if let last { rows[last.row].names.append(subject.name) }
      }
    }
    guard !rows.isEmpty else { return nil }
    // Omit the partition column of a region that has only clients, because those clients obviously
    // lose access. If only one region hosts the system, omit all partition columns, because that
    // region's outage column covers the case.
    let sites = Set(columns.filter { $0.key.kind == .region }.map(\.key.name))
    columns.removeAll {
      $0.key.kind == .cutOff && (sites.count < 2 || !sites.contains($0.key.name))
    }
    return (columns.sorted(), rows)
  }

  private func failureTable(
    _ columns: [FailureColumn],
    _ rows: [(names: [String], cells: [FailureColumn.Key: FailureOutcome])]
  ) -> FailureTable {
    let shown = rows.prefix(15)
    // Failures with the same outcome for every operation share a column.
    var merged: [(columns: [FailureColumn], cells: [String])] = []
    for column in columns {
      let cells = shown.map { row in row.cells[column.key].map { cell($0, column.key) } ?? "–" }
      if column.isMergeable,
        let same = merged.firstIndex(where: {
          $0.cells == cells && $0.columns[0].key.kind == column.key.kind
        })
      {
        merged[same].columns.append(column)
      } else {
        merged.append(([column], cells))
      }
    }
    let isCut = merged.count > 12
    // Keep the last column, "all power".
    if isCut { merged.removeSubrange(11..<merged.count - 1) }
    let isPartial = merged.contains { $0.cells.contains("–") }
    let blank = isPartial ? ["`–`: the spec places none of the operation's components there."] : []
    let power = unflushed
    return FailureTable(
      columns: merged.map { FailureColumn.heading($0.columns) },
      rows: shown.enumerated().map { index, row in
        .init(
          operations: Phrasing.subjects(row.names, limit: 3, style: MarkdownText.tableCode),
          cells: merged.map { $0.cells[index] })
      },
      notes: blank + (power.map { [$0] } ?? []) + notes, power: power,
      more: rows.count > shown.count || isCut
        ? "More operations and failures are in the JSON report (`numbers.ways`)." : nil)
  }

  private var notes: [String] {
    let conflicting: [String] = conflictNote.map { [$0] } ?? []
    let failures: [String] = conflicting + unmetSurvival + singlePointNotes + pairs
    let omitted: [String] = leftOut + unusedLocks + notEstimated
    return failures + omitted + namedStandbys + distantReplicaNotes
  }

  /// Notes on the locks and elections that the table cannot attribute to an operation.
  var unusedLocks: [String] {
    details.unusedLocks.prefix(4).map { lock in
      "The table omits failures of \(MarkdownText.code(lock.store)), because the spec does not say which operations need \(MarkdownText.code(lock.name)). Add `holds` to those operations."
    }
  }

  private func cell(_ outcome: FailureOutcome, _ loss: FailureColumn.Key) -> String {
    let isPower = loss.kind == .power
    var text = text(outcome, isPower: isPower)
    if loss.kind == .cutOff, outcome.refusedIn == [loss.name], !outcome.isStarved {
      let pause = outcome.pauseSeconds * 1000
      text =
        "**down** there\(outcome.causeSuffix)"
        + (pause > 0 ? ", elsewhere down for \(Self.time(pause))" : "")
        + dataLossText(outcome)
    }
    return isForPage ? text + HeatCell(outcome, isPower: isPower).mark : text
  }

  /// - Parameter isPower: Whether the failure is a total power loss. Nothing is available during a
  /// power loss, so the text describes the state after recovery.
  package func text(_ outcome: FailureOutcome, isPower: Bool) -> String {
    if isPower {
      let cold = outcome.isCold ? ", cold caches" : ""
      if outcome.loses != nil { return "**data loss** (unflushed writes)" + cold }
      if outcome.isLossUnknown { return "data loss unknown" + cold }
      if outcome.findsLess { return "recovers without unflushed writes" + cold }
      return outcome.isCold ? "recovers with cold caches" : "recovers with its data"
    }
    if outcome.isStarved { return "**no new messages**" + dataLossText(outcome) }
    var text =
      switch outcome.state {
      case .goesOn where outcome.lacksFollower: "down unless reads fall back to the leader"
      case .goesOn: "up"
      case .ageing: "up, stale reads"
      case .pauses: "down for \(outcome.pausePrefix)\(Self.time(outcome.pauseSeconds * 1000))"
      case .unknown where outcome.lacksMajority:
        "may be down: no majority left to promote a replica"
      case .unknown: "unknown"
      case .refuses:
        outcome.refusedIn.isEmpty
          ? "**down**"
          : "**down** in \(outcome.refusedIn.map(code).joined(separator: ", "))"
      }
    text += outcome.causeSuffix
    if outcome.isStaleAfterPause { text += ", then stale reads" }
    if outcome.isShort { text += ", **insufficient capacity**" }
    return text + dataLossText(outcome)
  }

  /// Describes the data loss, starting with the worst kind. The text names the stores if the kind
  /// of loss differs between them.
  private func dataLossText(_ outcome: FailureOutcome) -> String {
    guard !outcome.losesIn.isEmpty else {
      return switch outcome.loses {
      case .unflushed?: ", **data loss** (unflushed writes)"
      case .unreplicated? where outcome.losesOnManualFailover:
        ", **data loss** (unreplicated writes) after a manual failover"
      case .unreplicated?: ", **data loss** (unreplicated writes)"
      case .everyCopy?: " (no replica elsewhere)"
      case nil: outcome.isLossUnknown && outcome.state != .unknown ? ", data loss unknown" : ""
      }
    }
    return FailureOutcome.DataLoss.allCases.reversed().map { kind in
      let stores = outcome.losesIn.filter { $0.loses == kind }.map(\.store)
      if stores.isEmpty { return "" }
      let names = Phrasing.subjects(stores, limit: 2, style: MarkdownText.tableCode)
      return switch kind {
      case .unflushed: ", **data loss** (unflushed writes in \(names))"
      case .unreplicated: ", **data loss** (unreplicated writes in \(names))"
      case .everyCopy: " (no replica of \(names) elsewhere)"
      }
    }.joined()
  }

  /// Explains why replication does not prevent data loss in a total power loss.
  private var unflushed: String? {
    let stores = analysis.facts.all(.store).filter { store in
      guard let flush = store.record.string("flush"),
        let role = store.record.string("role"), store.record["in_process"] != .bool(true)
      else { return false }
      return flush != "each-write" && ["source-of-truth", "broker"].contains(role)
    }.map(\.name)
    guard !stores.isEmpty else { return nil }
    let names = Phrasing.subjects(stores, limit: 3, style: MarkdownText.code)
    return
      "\(names) \(stores.count == 1 ? "acknowledges" : "acknowledge") writes before flushing them to disk. Replication does not help if all replicas lose power at the same time."
  }

  /// Notes on the failures that an operation must survive but does not survive.
  private var unmetSurvival: [String] {
    var found: [(level: String, things: [String], names: [String])] = []
    for subject in analysis.operations.map(\.subject) {
      guard let requirements = subject.record.record("requirements"),
        case .string(let level)? = requirements["survive"],
        case .list(let stopping)? = subject.record["stopped_by"], !stopping.isEmpty
      else { continue }
      let things = stopping.map(ValueText.plain)
      if let same = found.firstIndex(where: { $0.level == level && $0.things == things }) {
        found[same].names.append(subject.name)
      } else {
        found.append((level, things, [subject.name]))
      }
    }
    return found.prefix(6).map {
      "\(Phrasing.subjects($0.names, limit: 4, style: MarkdownText.code)) must survive the loss of a \($0.level), but \($0.names.count == 1 ? "is" : "are") unavailable after losing \($0.things.count == 1 ? "" : "any one of ")\(Phrasing.subjects($0.things, limit: 3, style: MarkdownText.code))."
    }
  }

  /// Notes on the nodes that are single points of failure.
  private var singlePointNotes: [String] {
    var users: [(key: String, members: [String])] = []
    for way in details.ways {
      let names = way.operations.map { analysis.operations[$0].subject.name }
      for loss in numbers.operations[way.operations[0]].singlePoints where loss.kind == .node {
        users.add(names, to: loss.name)
      }
    }
    return users.prefix(8).map {
      "The node \(MarkdownText.code($0.key)) is a single point of failure for \(Phrasing.subjects($0.members, limit: 4, style: MarkdownText.code))."
    }
  }

  /// Notes on the stores whose writes wait for one named standby. The failure table cannot show
  /// this dependency, because the spec does not identify the standby.
  private var namedStandbys: [String] {
    details.namedStandbys.prefix(4).map { found in
      let until =
        found.seconds.map { "for up to \(Self.time($0 * 1000)), until another standby replaces it" }
        ?? "until an operator names another standby"
      return
        "Writes to \(MarkdownText.code(found.store)) wait for one named standby. If it fails, writes block \(until). Losing any other standby has no effect."
    }
  }

  /// Notes on writes that still succeed after a replica fails, but take longer.
  private var distantReplicaNotes: [String] {
    let named = Set(details.namedStandbys.map(\.store))
    return details.fartherCopies.filter { !named.contains($0.store) }.prefix(4).map { found in
      let near = found.near.map(MarkdownText.code).joined(separator: " or ")
      return
        "Without the replica in \(near), a write to \(MarkdownText.code(found.store)) waits for the one in \(MarkdownText.code(found.next)) and takes \(Self.time(found.thenMilliseconds)) instead of \(Self.time(found.nowMilliseconds))."
    }
  }

  /// For operations that have no single point of failure, notes on the smallest pairs of failures
  /// that cause an outage.
  private var pairs: [String] {
    var lines: [(key: String, members: [String])] = []
    for way in details.ways.prefix(12) {
      let operation = numbers.operations[way.operations[0]]
      guard
        operation.losses.allSatisfy({
          $0.loss.kind == .power || $0.outcome.recovers && !$0.outcome.isIncomplete
        }), !way.pairs.isEmpty
      else { continue }
      let names = way.operations.map { analysis.operations[$0].subject.name }
      lines.add(names, to: Self.text(way.pairs))
    }
    return lines.map {
      "No single failure stops \(Phrasing.subjects($0.members, limit: 4, style: MarkdownText.code)). An outage requires losing \($0.key)."
    }
  }

  /// Notes on the failures that were not analyzed because there were too many of them.
  private var leftOut: [String] {
    func line(_ ways: [NumberDetails.RouteDetails], _ text: (String) -> String) -> [String] {
      let names = ways.flatMap(\.operations).map { analysis.operations[$0].subject.name }
      return names.isEmpty
        ? [] : [text(Phrasing.subjects(names, limit: 4, style: MarkdownText.code))]
    }
    let paired = details.ways.prefix(12).filter {
      numbers.operations[$0.operations[0]].singlePoints.isEmpty && $0.arePairsLeftOut
    }
    return line(details.ways.filter { numbers.operations[$0.operations[0]].areLinksLeftOut }) {
      "Link failures with no `outage` in the spec were not analyzed for \($0), because there are more than \(Survival.regionLimit) regions."
    }
      + line(paired) {
        "Double failures were not analyzed for \($0), because there are too many pairs."
      }
  }

  /// Describes the smallest pairs, either as "any two of" a set or by listing the first few.
  private static func text(_ pairs: [(first: FailureCase, second: FailureCase)]) -> String {
    let smallest = pairs.map { size($0.first) + size($0.second) }.min() ?? 0
    let pairs = pairs.filter { size($0.first) + size($0.second) == smallest }
    let names = pairs.flatMap { [$0.first.name, $0.second.name] }.uniqued(on: \.self)
    let isAnyTwo =
      names.count > 2 && names.count <= 6
      && pairs.count { $0.first.name != $0.second.name } == names.count * (names.count - 1) / 2
    if isAnyTwo { return "any two of \(Phrasing.joined(names.map(MarkdownText.code)))" }
    let shown = pairs.prefix(3).map {
      $0.first.name == $0.second.name
        ? "two of \(MarkdownText.code($0.first.name))"
        : "both \(MarkdownText.code($0.first.name)) and \(MarkdownText.code($0.second.name))"
    }
    let others =
      pairs.count > shown.count ? ", or one of \(pairs.count - shown.count) other pairs" : ""
    return shown.joined(separator: ", or ") + others
  }

  private static func size(_ loss: FailureCase) -> Int {
    FailureCase.Kind.allCases.firstIndex(of: loss.kind) ?? 0
  }
}

extension FailureOutcome {
  var pausePrefix: String { isIncomplete ? "at least " : "" }

  /// The text that follows "down" if the operation itself could keep working.
  var causeSuffix: String {
    needsRestart ? " until restarted" : isCausedByHealthCheck ? " (health check)" : ""
  }
}
