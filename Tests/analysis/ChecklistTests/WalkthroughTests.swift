import Knowledge
import SystemModel
import Testing

@testable import Checklist

@Suite struct WalkthroughTests {
  /// Takes the steps and returns the current item after each one. Changes are saved in memory.
  private func positions(_ walk: inout Walkthrough, _ steps: [Walkthrough.Step]) -> [String] {
    var kept = Dictionary(
      uniqueKeysWithValues: walk.state.entries.compactMap { entry in
        entry.given.map { (entry.id, $0) }
      })
    return steps.map { step in
      if let change = walk.change(for: step) {
        kept[change.item] = change.applied(to: kept[change.item])
        walk.update(ChecklistState(walk.state.entries.map(\.prepared), answers: kept, today: nil))
      }
      walk.take(step)
      return walk.current?.id ?? "end"
    }
  }

  @Test func `open items are asked in order until none is left`() throws {
    var walk = Walkthrough(try state())
    #expect(walk.current?.id == "leader")
    #expect(positions(&walk, [.answer(.no), .answer(.yes)]) == ["shards", "end"])
    #expect(walk.state.entries.map(\.answer) == [.no, .yes, nil])
    #expect(Walkthrough(walk.state).current == nil)
  }

  @Test func `back moves to the previous item, and skip to the next open one`() throws {
    var walk = Walkthrough(try state())
    #expect(
      positions(&walk, [.back, .answer(.no), .back, .skip, .skip]) == [
        "leader", "shards", "leader", "shards", "end",
      ])
  }

  @Test func `notes, owners and dates do not advance, and empty values are removed`() throws {
    var walk = Walkthrough(try state())
    let day = CalendarDate("2026-12-31")
    #expect(
      positions(&walk, [.note("look"), .owner("Ada"), .due(day)]) == ["leader", "leader", "leader"])
    #expect(walk.current?.given?.note == "look")
    #expect(walk.current?.given?.due == day)
    #expect(walk.current?.isOpen == true)
    _ = positions(&walk, [.note(""), .owner(""), .due(nil)])
    #expect(walk.current?.given == GivenAnswer())
  }

  @Test func `clearing an answer also clears its recorded facts`() throws {
    var walk = Walkthrough(try state())
    _ = positions(&walk, [.owner("Ada"), .answer(.yes), .back])
    #expect(walk.current?.given?.basis != nil)
    #expect(positions(&walk, [.clearAnswer]) == ["leader"])
    #expect(walk.current?.answer == nil)
    #expect(walk.current?.given?.basis == nil)
    #expect(walk.current?.given?.owner == "Ada")
    #expect(walk.change(for: .clearAnswer) == nil)
  }

  @Test func `a stale answer is asked again`() throws {
    var walk = Walkthrough(try state())
    _ = positions(&walk, [.answer(.yes), .answer(.yes)])
    let given = walk.state.entries.reduce(into: [:]) { $0[$1.id] = $1.given }
    let changed = try state(design.replacing("none", with: "token"), answers: given)
    var again = Walkthrough(changed)
    #expect(again.current?.id == "leader")
    #expect(positions(&again, [.answer(.yes)]) == ["end"])
    #expect(again.state.count(\.isStale) == 0)
  }

  @Test func `a pass can start at a given item or include all items`() throws {
    #expect(Walkthrough(try state(), from: "never").current?.id == "never")
    var walk = Walkthrough(try state(), asksAll: true)
    #expect(positions(&walk, [.skip, .skip, .skip]) == ["shards", "never", "end"])
  }
}
