import Algorithms
import SystemModel

/// Resolves how the parts of a design depend on each other.
extension AbstractDesign {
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

  /// Returns the index of the cell (an item in a store) that stands for a service's internal state.
  /// Creates the cell if necessary.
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
    for operation in operations where !operation.causes.isEmpty { markCauses(of: operation) }
    linkEntities()
    for index in operations.indices {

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
  }

  /// Marks the calls that cause the webhook as having a side effect.
  private mutating func markCauses(of webhook: Operation) {
    guard case .webhook(let sender) = webhook.trigger else { return }
    for cause in webhook.causes where cause.step != nil {
      let step = operations[cause.operation].steps.firstIndex { $0.position == cause.step }
      if let step { operations[cause.operation].steps[step].sideEffects[sender] = true }
    }
  }

  private mutating func addReferences(from index: Int) {
    let operation = operations[index]
    for step in operation.steps {
      for item in step.reads.map({ cells[$0].item }) where items[item].readers.last != index {
        items[item].readers.append(index)
      }
      for cell in step.writes {
        let item = cells[cell].item
        let details = step.details(of: cell)
        if items[item].writers.last != index { items[item].writers.append(index) }
        if details.update == .append { items[item].hasDeclaredInsert = true }
        let isIndexed = details.guardKind == .uniqueIndex || details.from == .absent
        if !items[item].hasConcurrentWriters,
          details.guardKind == .constraint || isIndexed && !items[item].isBounded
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
      if operation.isPeriodic { pollingPublishers[publication.event, default: []].append(index) }
    }
    for consumption in operation.consumes {
      consumers[consumption.event, default: []].append(index)
    }
    if let lock = operation.lock { locks[lock].holders.append(index) }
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
          && !item(of: cell).isEntity && step.details(of: cell).fields.isEmpty
          && (step.details(of: cell).update.map { $0 == .overwrite }
            ?? (item(of: cell).type == .register
              || !store(of: cell).holdsOriginals && item(of: cell).defaultUpdate == .overwrite))
      }
    }
    guard !copies.isEmpty else { return }
    // A relay's mark on the row that it has just published is no change to copy.
    var sources = upstream(of: index).flatMap { sender in
      operations[sender].steps.flatMap(\.writes).filter {
        !operations[sender].marks(cells[$0].item)
      }
    }.uniqued(on: \.self)
      .filter { store(of: $0).holdsOriginals }
    if case .webhook(let sender) = operation.trigger { sources = [cell(forService: sender)] }
    guard sources.count == 1 else { return }
    for copy in copies {
      derive(copy, from: sources[0])
      cells[copy].hasInferredSource = true
    }
  }

}

extension AbstractDesign.Operation {
  /// Whether it polls the item, and publishes before it writes.
  fileprivate func marks(_ item: Int) -> Bool {
    guard case .poll(item, _) = trigger,
      let first = steps.firstIndex(where: { !$0.writes.isEmpty })
    else { return false }
    return publishes.contains { $0.step.map { $0 < first } == true }
  }
}
