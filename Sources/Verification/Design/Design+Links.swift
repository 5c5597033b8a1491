import SystemModel

/// Resolves how the parts of a design depend on each other.
extension Design {
  /// Adds an item with one cell in each store. The cells after the first are copies of the first,
  /// unless the item merges concurrent writes.
  mutating func add(_ item: Item, in stores: [Int]) {
    var item = item
    item.cells = cells.count..<cells.count + stores.count
    for store in stores { cells.append(Cell(item: items.count, store: store)) }
    items.append(item)
    // Replicas that merge their writes are peers, so none of them is a copy of the first.
    guard !item.merges else { return }
    for copy in item.cells.dropFirst() { derive(copy, from: item.cell) }
  }

  mutating func derive(_ copy: Int, from source: Int) {
    guard !cells[copy].sources.contains(source) else { return }
    cells[copy].sources.append(source)
    cells[source].copies.append(copy)
  }

  /// Returns the cell that represents a service's state, and creates that cell if necessary.
  mutating func cell(forService service: Int) -> Int {
    if let cell = services[service].cell { return cell }
    stores.append(Store(name: services[service].name))
    add(Item(name: services[service].name), in: [stores.count - 1])
    services[service].cell = cells.count - 1
    return cells.count - 1
  }

  /// Fills in the reverse references and the inferred links, once all parts have been added.
  mutating func link() {
    for index in operations.indices { addReferences(from: index) }
    for index in operations.indices {
      redirectWritesToCopies(of: index)
      for step in operations[index].steps {
        for cell in step.writes where cells[cell].writers.last != index {
          cells[cell].writers.append(index)
        }
      }
    }
    for index in operations.indices
    where ![.request, .schedule].contains(operations[index].trigger) {
      inferSources(writtenBy: index)
    }
    inferCallees()
    for lock in locks.indices where locks[lock].holders.isEmpty { inferHolders(of: lock) }
  }

  private mutating func addReferences(from index: Int) {
    let operation = operations[index]
    for step in operation.steps {
      for item in step.reads.map({ cells[$0].item }) where items[item].readers.last != index {
        items[item].readers.append(index)
      }
      for item in step.writes.map({ cells[$0].item }) {
        if items[item].writers.last != index { items[item].writers.append(index) }
        if !items[item].hasConcurrentWriters,
          step.guardKind == .constraint || step.guardKind == .uniqueIndex && !items[item].isBounded
        {
          items[item].isEnforced = true
        }
        for publication in operation.publishes
        where publication.via == .cdc && !items[item].capturedEvents.contains(publication.event) {
          items[item].capturedEvents.append(publication.event)
        }
      }
    }
    if case .poll(let item, _) = operation.trigger { items[item].pollers.append(index) }
    for publication in operation.publishes {
      publishers[publication.event, default: []].append(index)
    }
    for consumption in operation.consumes {
      consumers[consumption.event, default: []].append(index)
    }
    if let lock = operation.lock { locks[lock].holders.append(index) }
  }

  /// Redirects an operation's writes of an item to the item's copies in other stores, if changes to
  /// that same item trigger the operation.
  private mutating func redirectWritesToCopies(of index: Int) {
    guard operations[index].trigger != .request else { return }
    for position in operations[index].steps.indices {
      operations[index].steps[position].writes = operations[index].steps[position].writes.flatMap {
        cell -> [Int] in
        let item = item(of: cell)
        let copies = item.cells.dropFirst().filter { !cells[$0].sources.isEmpty && !isCache($0) }
        guard !copies.isEmpty, upstream(of: index).contains(where: item.writers.contains) else {
          return [cell]
        }
        return copies
      }
    }
  }

  /// Infers the sources of the cells that a consumer or webhook overwrites.
  ///
  /// Such a cell is a copy of the sender's state if it is in a cache, index or derived store, or if
  /// the spec says that its whole value is replaced.
  private mutating func inferSources(writtenBy index: Int) {
    let operation = operations[index]
    let copies = operation.steps.flatMap { step in
      step.writes.filter { cell in
        cells[cell].sources.isEmpty && cells[cell].writers == [index] && !operation.reads(cell)
          && (step.update.map { $0 == .overwrite }
            ?? (item(of: cell).type == .register
              || !store(of: cell).isSourceOfTruth && item(of: cell).defaultUpdate == .overwrite))
      }
    }
    guard !copies.isEmpty else { return }
    var sources = upstream(of: index).flatMap { operations[$0].steps.flatMap(\.writes) }.uniqued()
      .filter { store(of: $0).isSourceOfTruth }
    if case .webhook(let sender) = operation.trigger { sources = [cell(forService: sender)] }
    guard sources.count == 1 else { return }
    for copy in copies {
      derive(copy, from: sources[0])
      cells[copy].hasInferredSource = true
    }
  }

  /// Infers from each service's operations whether calls to the service have side effects, and
  /// whether the service deduplicates them.
  private mutating func inferCallees() {
    var served = [Int](repeating: 0, count: services.count)
    var (changing, deduplicating) = (served, served)
    for operation in operations where operation.trigger == .request {
      guard let service = operation.service else { continue }
      served[service] += 1
      guard
        !operation.publishes.isEmpty
          || operation.steps.contains(where: { !$0.writes.isEmpty || !$0.calls.isEmpty })
      else { continue }
      changing[service] += 1
      if operation.hasKey || operation.isIdempotent == true { deduplicating[service] += 1 }
    }
    for index in services.indices where served[index] > 0 {
      if changing[index] == 0 {
        services[index].isReadOnly = services[index].isReadOnly ?? true
      } else if changing[index] == deduplicating[index] {
        services[index].deduplicates = services[index].deduplicates ?? true
      }
    }
  }

  /// Infers the holders of a lock that no operation declares. Jobs are the most likely holders,
  /// followed by consumers and then requests.
  private mutating func inferHolders(of lock: Int) {
    let protected = locks[lock].protects
    guard locks[lock].isForCorrectness, !protected.isEmpty else { return }
    let candidates = operations.indices.filter { index in
      operations[index].lock == nil && operations[index].likelyLock == nil
        && operations[index].steps.contains { step in
          step.writes.contains { protected.contains(store(of: $0).name) }
            || step.calls.contains { protected.contains(services[$0].name) }
        }
    }
    let periodic = candidates.filter { operations[$0].isPeriodic }
    let consumers = candidates.filter { operations[$0].trigger == .message }
    for index in [periodic, consumers].first(where: { !$0.isEmpty }) ?? candidates {
      operations[index].likelyLock = lock
    }
  }
}
