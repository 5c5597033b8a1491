/// A hash table for the names and expressions that the compiler looks up.
///
/// `Dictionary` spends most of a lookup on SipHash. This table hashes eight bytes per step, and
/// treats keys with different bytes as different.
struct TextTable<Element> {
  fileprivate struct Entry {
    let hash: Int
    let key: String
    var element: Element
  }

  /// The slots for open addressing. Their number is a power of two, and at most half are in use.
  private var slots: [Entry?] = []
  private var count = 0

  init() {}

  /// If a key repeats, its first element is used.
  init(_ pairs: [(key: String, element: Element)]) {
    reserve(pairs.count)
    for (key, element) in pairs { update(key, startingWith: element) { _ in } }
  }

  subscript(key: String) -> Element? {
    slots.isEmpty ? nil : slots[slot(for: key, hash: Self.hash(key))]?.element
  }

  /// Changes the element for a key. If there is none, `initial` is inserted first.
  mutating func update(
    _ key: String, startingWith initial: Element, _ change: (inout Element) -> Void
  ) {
    reserve(count + 1)
    let hash = Self.hash(key)
    let slot = slot(for: key, hash: hash)
    if slots[slot] == nil {
      slots[slot] = Entry(hash: hash, key: key, element: initial)
      count += 1
    }
    change(&slots[slot]!.element)
  }

  /// The keys, in an unspecified order.
  var keys: [String] { slots.compactMap { $0?.key } }

  /// Returns the slot that holds the key, or else the free slot in which it belongs.
  private func slot(for key: String, hash: Int) -> Int {
    var slot = hash & (slots.count - 1)
    while let other = slots[slot]?.hash, other != hash || slots[slot]?.key != key {
      slot = (slot + 1) & (slots.count - 1)
    }
    return slot
  }

  private mutating func reserve(_ capacity: Int) {
    guard capacity * 2 > slots.count else { return }
    var size = max(slots.count * 4, 8)
    while size < capacity * 2 { size *= 2 }
    let old = slots
    slots = Array(repeating: nil, count: size)
    for case let entry? in old { slots[slot(for: entry.key, hash: entry.hash)] = entry }
  }

  private static func hash(_ text: String) -> Int {
    var text = text
    return text.withUTF8 { text in
      let bytes = UnsafeRawBufferPointer(text)
      var hash = UInt64(bytes.count)
      func mix(_ word: UInt64) {
        let (high, low) = (hash ^ word).multipliedFullWidth(by: 0x9E37_79B9_7F4A_7C15)
        hash = high ^ low
      }
      if bytes.count < 8 {
        mix(bytes.reduce(0) { ($0 | UInt64($1)) << 8 })
      } else {
        for offset in stride(from: 0, to: bytes.count, by: 8) {
          mix(bytes.loadUnaligned(fromByteOffset: min(offset, bytes.count - 8), as: UInt64.self))
        }
      }
      return Int(truncatingIfNeeded: hash)
    }
  }
}

extension TextTable: Sendable where Element: Sendable {}
extension TextTable.Entry: Sendable where Element: Sendable {}

extension TextTable {
  /// Adds an item to the list for a key.
  mutating func append<Item>(_ item: Item, to key: String) where Element == [Item] {
    update(key, startingWith: []) { $0.append(item) }
  }
}
