/// Arranges a graph in rows from top to bottom, within a given width if possible.
///
/// Each label, and each edge that crosses a row, has its own space in the row, so nothing can
/// overlap a box or a label.
/// - Source: Sugiyama, Tagawa & Toda 1981, with rows of limited width.
struct LayeredLayout {
  struct Size {
    var width = 0.0
    var height = 0.0
  }

  /// An edge from a box to one with a higher index.
  struct Link {
    let upper: Int
    let lower: Int
    let label: Size?
  }

  /// The space in a row for a box, a label or an edge that crosses the row. `x` and `y` are its
  /// center.
  struct Cell {
    let size: Size
    var x = 0.0
    var y = 0.0
    fileprivate var row = 0
    fileprivate var above: [Int] = []
    fileprivate var below: [Int] = []
  }

  /// The vertical part of an edge in one row.
  struct Segment {
    let x: Double
    let top: Double
    let bottom: Double
  }

  /// All cells. The boxes come first, so a box's index is also its cell's index.
  private(set) var cells: [Cell]
  /// The cell of each link's label.
  private(set) var labels: [Int: Int] = [:]
  private(set) var size = Size()
  /// The cells that each link runs through, from its upper to its lower box.
  private var chains: [[Int]]
  private var rows: [[Int]] = []

  private static let gap = 12.0
  private static let rowGap = 28.0
  private static let sweeps = 12

  init(boxes: [Size], links: [Link], width: Double) {
    cells = boxes.map { Cell(size: $0) }
    chains = links.map { [$0.upper] }
    fillRows(links, width: width)
    for chain in chains {
      for (upper, lower) in zip(chain, chain.dropFirst()) {
        cells[upper].below.append(lower)
        cells[lower].above.append(upper)
      }
    }
    order()
    position(width: width)
  }

  // MARK: Rows

  /// Assigns boxes to rows in topological order, with rows for their incoming edges' labels above
  /// them.
  private mutating func fillRows(_ links: [Link], width: Double) {
    var waiting = Array(cells.indices)
    while let first = waiting.first {
      let open = links.indices.filter {
        !waiting.contains(links[$0].upper) && waiting.contains(links[$0].lower)
      }
      let ready = waiting.filter { box in
        let uppers = links.filter { $0.lower == box }.map(\.upper)
        // Delay a box that has no incoming edges until it is the first unplaced box. Placing it in
        // an earlier row would lengthen its outgoing edges.
        return box == first || !uppers.isEmpty && !uppers.contains(where: waiting.contains)
      }
      let lanes = Self.gap * Double(open.count)
      let boxes = Self.fitting(ready, in: width - lanes) { box in
        cells[box].size.width + Self.gap * Double(1 - links.count { $0.lower == box })
      }
      var labeled = open.filter { links[$0].label != nil && boxes.contains(links[$0].lower) }
      while !labeled.isEmpty {
        let row = Self.fitting(labeled, in: width - lanes) { links[$0].label!.width }
        rows.append([])
        for link in open {
          extend(link, by: row.contains(link) ? links[link].label! : Size())
          if row.contains(link) { labels[link] = cells.count - 1 }
        }
        labeled.removeAll(where: row.contains)
      }
      rows.append(boxes)
      for box in boxes { cells[box].row = rows.count - 1 }
      for link in open {
        if boxes.contains(links[link].lower) {
          chains[link].append(links[link].lower)
        } else {
          extend(link, by: Size())
        }
      }
      waiting.removeAll(where: boxes.contains)
    }
  }

  /// Returns the items to place in a row of width `space`. The first item is included even if it is
  /// too wide.
  private static func fitting(_ items: [Int], in space: Double, width: (Int) -> Double) -> [Int] {
    var left = space
    return items.filter { item in
      guard item == items[0] || width(item) <= left else { return false }
      left -= width(item)
      return true
    }
  }

  private mutating func extend(_ link: Int, by size: Size) {
    chains[link].append(cells.count)
    rows[rows.count - 1].append(cells.count)
    cells.append(Cell(size: size, row: rows.count - 1))
  }

  // MARK: Order

  /// Sorts each row by the mean position of its neighbors, and keeps the order with fewest crossings.
  private mutating func order() {
    var best = (rows: rows, crossings: Int.max)
    for row in rows.indices { number(row) }
    for sweep in 0..<Self.sweeps {
      let isDown = sweep % 2 == 0
      for row in isDown ? Array(rows.indices) : rows.indices.reversed() {
        let keyed = rows[row].map { ($0, mean(isDown ? cells[$0].above : cells[$0].below, or: $0)) }
        // In the last two of every four sweeps, reverse the order of tied cells, to escape a local
        // minimum in the number of crossings.
        rows[row] = (sweep % 4 < 2 ? keyed : keyed.reversed()).sorted { $0.1 < $1.1 }.map(\.0)
        number(row)
      }
      let count = crossings
      if count < best.crossings { best = (rows, count) }
    }
    rows = best.rows
  }

  private mutating func number(_ row: Int) {
    for (place, cell) in rows[row].enumerated() {
      cells[cell].x = (Double(place) + 0.5) / Double(rows[row].count)
    }
  }

  private func mean(_ neighbors: [Int], or cell: Int) -> Double {
    neighbors.isEmpty
      ? cells[cell].x : neighbors.reduce(0) { $0 + cells[$1].x } / Double(neighbors.count)
  }

  private var crossings: Int {
    rows.reduce(0) { count, row in
      let ends = row.flatMap { cell in cells[cell].below.map { cells[$0].x }.sorted() }
      return ends.indices.reduce(count) { count, end in
        count + ends[..<end].count { $0 > ends[end] }
      }
    }
  }

  // MARK: Positions

  private mutating func position(width: Double) {
    let widest =
      rows.map { $0.reduce(-Self.gap) { $0 + cells[$1].size.width + Self.gap } }.max() ?? 0
    let span = max(width, widest)
    // Use any spare width to widen the gaps between cells.
    let gap = min(2.5 * Self.gap, Self.gap + (span - widest) / Double(rows.map(\.count).max() ?? 1))
    for cell in cells.indices { cells[cell].x = span / 2 }
    for sweep in 0..<4 * Self.sweeps {
      for row in sweep % 2 == 0 ? rows : rows.reversed() {
        let xs = Self.spread(
          row.map { (mean(cells[$0].above + cells[$0].below, or: $0), cells[$0].size.width) },
          gap: gap, from: 0, to: span)
        for (cell, x) in zip(row, xs) { cells[cell].x = x }
      }
    }
    let left = cells.map { $0.x - $0.size.width / 2 }.min() ?? 0
    for cell in cells.indices { cells[cell].x -= left }
    var (top, bottom) = (0.0, 0.0)
    for row in rows.indices {
      for cell in rows[row] { cells[cell].y = top + height(of: row) / 2 }
      // Increase the row spacing if edges run far sideways, so that they stay apart.
      let shifts = rows[row].flatMap { cell in
        cells[cell].below.map { abs(cells[$0].x - cells[cell].x) }
      }
      bottom = top + height(of: row)
      top = bottom + Self.rowGap + min(Self.rowGap, (shifts.max() ?? 0) / 8)
    }
    size = Size(
      width: cells.map { $0.x + $0.size.width / 2 }.max() ?? 0, height: bottom)
  }

  private func height(of row: Int) -> Double { rows[row].map { cells[$0].size.height }.max() ?? 0 }

  /// Returns the centers closest to the preferred positions that keep the items ordered and apart.
  private static func spread(
    _ items: [(wanted: Double, width: Double)], gap: Double, from start: Double, to end: Double
  ) -> [Double] {
    var offsets: [Double] = []
    var total = 0.0
    // Merge items that would overlap into runs. Each run moves by its items' mean preferred shift.
    var runs: [(sum: Double, count: Int)] = []
    for item in items {
      offsets.append(total + item.width / 2)
      var run = (sum: item.wanted - total - item.width / 2, count: 1)
      while let last = runs.last, last.sum / Double(last.count) > run.sum / Double(run.count) {
        run = (run.sum + last.sum, run.count + runs.removeLast().count)
      }
      runs.append(run)
      total += item.width + gap
    }
    let shifts = runs.flatMap { run in
      let shift = max(start, min(end - total + gap, run.sum / Double(run.count)))
      return repeatElement(shift, count: run.count)
    }
    return zip(offsets, shifts).map(+)
  }

  // MARK: Edges

  /// The segments of a link, from the bottom of its upper box to the top of its lower box.
  func route(_ link: Int) -> [Segment] {
    chains[link].enumerated().map { place, index in
      let cell = cells[index]
      let (half, own) = (height(of: cell.row) / 2, cell.size.height / 2)
      return switch place {
      case 0: Segment(x: port(link, isUpper: true), top: cell.y + own, bottom: cell.y + half)
      case chains[link].count - 1:
        Segment(x: port(link, isUpper: false), top: cell.y - half, bottom: cell.y - own)
      default: Segment(x: cell.x, top: cell.y - half, bottom: cell.y + half)
      }
    }
  }

  /// Returns the x coordinate at which a link attaches to a box. Links attach in the left-to-right
  /// order of the cells that they lead to.
  private func port(_ link: Int, isUpper: Bool) -> Double {
    let ends = chains.map { isUpper ? ($0[0], $0[1]) : ($0[$0.count - 1], $0[$0.count - 2]) }
    let box = cells[ends[link].0]
    let links = ends.indices.filter { ends[$0].0 == ends[link].0 }
      .sorted { cells[ends[$0].1].x < cells[ends[$1].1].x }
    let reach = box.size.width / 2 - 16
    let xs = Self.spread(
      links.map { (min(box.x + reach, max(box.x - reach, cells[ends[$0].1].x)), 0) },
      gap: min(14, 2 * reach / Double(links.count)), from: box.x - reach, to: box.x + reach)
    return xs[links.firstIndex(of: link)!]
  }
}
