import Testing

@testable import Expressions

struct TextTableTests {
  /// Keys of every length up to 40 that differ in only one byte.
  private static let keys =
    [""]
    + (1...40).flatMap { length in
      (0..<length).map { position in
        String((0..<length).map { $0 == position ? Character("b") : "a" })
      }
    }

  @Test func `every key keeps its element while the table grows`() {
    var table = TextTable<[Int]>()
    for (index, key) in Self.keys.enumerated() {
      #expect(table[key] == nil)
      table.append(index, to: key)
    }
    for (index, key) in Self.keys.enumerated() { table.append(-index, to: key) }
    #expect(Self.keys.map { table[$0] } == Self.keys.indices.map { [$0, -$0] })
    #expect(table.keys.sorted() == Self.keys.sorted())
  }

  @Test func `the first of two equal keys wins`() {
    let table = TextTable([("région", 1), ("zone", 2), ("région", 3)])
    #expect([table["région"], table["zone"], table["region"]] == [1, 2, nil])
  }
}
