import Analysis
import Budgets
import SystemGraph
import SystemModel
import TextFormatting

/// Determines whether and how the design meets the requirements on data items.
extension NeedsTable {
  func answer(_ need: StatedNeed, of item: DataNode) -> Answer? {
    switch need.key {
    case _ where need.path[2] == "invariants": invariant(of: item, result(of: need))
    case "expires_after": expiry(of: item)
    case "keep_for":
      result(of: need).flatMap { $0.status == .met ? nil : $0 } ?? retention(of: item)
    case "data_loss": result(of: need) ?? .met("All of it may be lost.")
    case "conflict", "escrow": conflicts(of: item)
    case "home", "written_in": placement(of: item)
    case "resident": result(of: need)
    case "transient":
      lifecycle(
        of: item,
        hazards: [
          "no-stuck-state", "reconciliation", "missing-error-transition",
          "half-done-operation-forgotten",
        ])
    case "belongs_to": lifecycle(of: item, hazards: ["no-orphan"])
    case "hottest_key": hotKey(of: item)
    case "largest_tenant":
      step(for: item.name, topic: "tenancy")
        ?? item.home.flatMap {
          $0.partitions?.count.value ?? 1 > 1 ? nil : .met("\(code($0.name)) is not sharded.")
        }
    case "derived_from":
      codes(unique(item.writers).map(\.name)).map { .yours("\($0) must keep it current.") }
        ?? .notDesigned("No operation keeps it current.")
    default: nil
    }
  }

  private func invariant(of item: DataNode, _ result: Answer?) -> Answer? {
    let isOutlined = item.writers.contains { target.choices.outlinedOperations.contains($0.name) }
    if result?.status == .missed,
      !isOutlined || results[item].contains(where: { $0.finding != nil })
    {
      return result
    }
    return step(for: item.name, topic: "disconnected-writes") ?? step(
      for: item.name, topic: "enforced-invariants")
      ?? item.writers.lazy.compactMap(outline).first ?? result
  }

  private func expiry(of item: DataNode) -> Answer? {
    if let answer = step(for: item.name, topic: "expiration")
      ?? step(for: item.name, topic: "table-growth")
    {
      return answer
    }
    let jobs = item.writers.filter {
      $0.polledItem === item && $0.value.polls?.value.olderThan != nil
        && item.value.transient.values.allSatisfy(
          ($0.value.polls?.value.state.values ?? []).contains)
    }
    if !item.value.transient.isEmpty, let names = codes(jobs.map(\.name)) {
      return .yours("\(names) ends the rows.")
    }
    return item.value.pruned?.value == true
      ? .yours("Delete the expired rows, and test the expiry on each read.") : nil
  }

  private func retention(of item: DataNode) -> Answer? {
    if let answer = choice(for: item.name, topic: "old-rows")?.page.flatMap({ _ in
      step(for: item.name, topic: "old-rows")
    }) {
      return answer
    }
    guard let store = item.home else { return nil }
    guard analysis.budgets.items[item.name]?.bytes ?? 0 > 0 else {
      return .yours(
        "Nothing deletes it sooner, but the price does not cover it. Set `size` or `item_size`.")
    }
    if let given = target.source.description.data[item.name]?.value,
      given.size != nil || given.itemSize == nil
    {
      return .yours(
        "\(code(store.name)) is sized for \(given.size == nil ? "an assumed" : "its") `size`, so check that this covers the whole period."
      )
    }
    if let bytes = analysis.facts.firstYearBytes(of: item) {
      return .yours(
        "The price covers the first year's \(sizeText(rounded(bytes))), so add storage to \(code(store.name)) as it grows."
      )
    }
    let isEndless = item.lifetime ?? .infinity >= Duration.endless.inSeconds
    return .met(
      "\(code(store.name)) is sized for the stated data. "
        + (isEndless ? "It keeps growing." : "Delete older rows, or it keeps growing."))
  }

  private func conflicts(of item: DataNode) -> Answer? {
    let hazards = ["conflict-unresolved", "invariant-not-mergeable", "lww-lost-update"]
    if let answer = missed(by: hazards, for: [item.name])
      ?? step(for: item.name, topic: "disconnected-writes")
      ?? step(for: item.name, topic: "regional-counts")
    {
      return answer
    }
    let merge = target.approach.decisions(on: .conflicts).first { $0.subjects.contains(item.name) }
    if let merge, item.isEscrowed || [.merge, .application].contains(item.value.conflict?.value) {
      return .yours("See the step \"\(merge.option.title)\".")
    }
    return switch item.value.conflict?.value {
    case .reject: .yours("Write only if the row is unchanged since it was read.")

    case .lastWriterWins where item.home?.value.per == nil: .met("The store keeps the later write.")
    default: .notDesigned("No step of the design says how concurrent writes are combined.")
    }
  }

  func placement(of item: DataNode) -> Answer? {
    guard let store = item.home else { return nil }
    let regions = store.allRegions
    let missing = item.writingRegions.filter { region in
      !item.copies(in: graph).flatMap(\.stores).contains { $0.allRegions.contains(region) }
    }
    if let names = codes(missing) { return .missed("\(code(store.name)) is not in \(names).") }
    if let names = codes(item.writingRegions.filter { !regions.contains($0) }) {
      return item.value.home == nil
        ? .yours(
          "The changes in \(names) go to a local copy first, and later to \(code(store.name)).")
        : .missed(
          "\(names) has only a working copy, and \(code(store.name)) keeps the data elsewhere.")
    }
    let isLocal =
      store.value.per != nil || !store.scheme.hasLeader || item.value.home != nil
      || item.writingRegions.count < 2
    return isLocal
      ? .met("\(code(store.name)) is in \(codes(regions) ?? "one region").")
      : .met("Those regions reach \(code(store.name)), which orders all writes in one place.")
  }

  private func lifecycle(of item: DataNode, hazards: [String]) -> Answer {
    if let answer = missed(by: hazards, for: [item.name] + item.writers.map(\.name)) {
      return answer
    }
    let outlined = item.writers.map(\.name).filter(target.choices.outlinedOperations.contains)
    return step(for: item.name, topic: "expiration")
      ?? codes(unique(outlined)).map {
        .yours("It depends on the steps of \($0), which are only outlined.")
      }
      ?? .yours("By your own operations.")
  }

  private func hotKey(of item: DataNode) -> Answer? {
    let users = unique(item.writers + item.readers)
    let sum = budget(.hotKey, of: [item] + users + item.stores)
    let pattern = item.writers.lazy.compactMap { choice(for: $0.name, topic: "hot-writes") }.first {
      $0.page != nil
    }
    return sum?.status == .missed
      ? sum
      : pattern.flatMap { step(for: $0.subject, topic: $0.topic) } ?? sum
        ?? .notDesigned("No limit is known for the load on one key of this store.")
  }
}
