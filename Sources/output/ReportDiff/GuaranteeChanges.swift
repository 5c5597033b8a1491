import Consistency
import JSONDocument
import Knowledge
import Markup
import ReportModel

/// A guarantee that differs between two designs.
struct GuaranteeChange: Hashable {
  /// The operations that this change applies to.
  var operations: [String]
  /// The aspect that changed: `gives`, `needs`, `consistency`, `survives`, or the outcome of a
  /// failure.
  let aspect: String
  let before: String
  let after: String
  /// Whether the guarantee became weaker, stronger or incomparable; `nil` if the change does not
  /// affect the provided guarantee, as when only a requirement changes.
  let direction: GuaranteeOrder?
  /// A description of the guarantees lost and gained, if `before` and `after` do not make them
  /// clear.
  let note: String?
  /// The store, if the change concerns one store's durability.
  var store: String?

  /// `before` and `after` as a reader sees them. JSON keeps the recorded values.
  var beforeText: String
  var afterText: String

  static let survives = "survives any loss of"

  /// The failure, such as `zone us-east/a`, if the change concerns a single failure.
  var loss: String?
  /// A description of the data loss that the failure now causes or no longer causes. It is set only
  /// if the failure's outcome is otherwise unchanged.
  var lostData: String?

  init(
    _ operation: String, _ aspect: String, _ before: String, _ after: String,
    _ direction: GuaranteeOrder?, note: String? = nil
  ) {
    operations = [operation]
    self.aspect = aspect
    (self.before, beforeText) = (before, before)
    (self.after, afterText) = (after, after)
    self.direction = direction
    self.note = note
  }
}

extension GuaranteeChange {
  /// A change in the result of a requirement. One that only becomes unverified does not fail `diff`.
  init(from old: ComparedResult, to new: ComparedResult) {
    let (was, now) = (old.status, new.status)
    self.init(
      new.path, "result", was.rawValue.replacing("-", with: " "),
      now.rawValue.replacing("-", with: " "),
      now == .notMet && was.holds ? .weaker : !was.holds && now.holds ? .stronger : nil)
    (beforeText, afterText) = (was.label, now.label)
  }
}

/// Compares an operation's requirements, guarantees and failure outcomes between two designs.
struct GuaranteeComparison {
  let old: RecordedOperation
  let new: RecordedOperation

  var changes: [GuaranteeChange] {
    [providedChange, requiredChange, statusChange, survivalChange].compactMap(\.self) + losses
  }

  // MARK: Consistency

  /// Compares the provided consistency models by their partial order.
  private var providedChange: GuaranteeChange? {
    guard old.gets != new.gets else { return nil }
    let (direction, note) = compare(old.provided, new.provided)
    guard let direction else { return nil }
    return GuaranteeChange(new.name, "gives", old.gets, new.gets, direction, note: note)
  }

  private func compare(_ old: [String]?, _ new: [String]?)
    -> (GuaranteeOrder?, String?)
  {
    guard let old else { return (.stronger, "previously unknown") }
    guard let new else { return (.weaker, "the guarantees are now unknown") }
    guard let before = Self.models(old), let after = Self.models(new) else {
      return (.incomparable, "this version of dsdesign does not recognize one of the models")
    }
    let direction = GuaranteeOrder(
      from: before, to: after, required: Self.models(self.new.required) ?? .none)
    guard direction?.losesSomething == true, !before.implies(after) else { return (direction, nil) }
    let lost = after.missing(from: before).map(\.id)
    let gained = before.missing(from: after).map(\.id)
    let note =
      "neither implies the other: \(Phrasing.joined(lost)) is lost, \(Phrasing.joined(gained)) is gained"
    return (direction, note)
  }

  private static func models(_ ids: [String]) -> ModelSet? {
    let models = ids.compactMap { ConsistencyModel($0) }
    return models.count == ids.count ? ModelSet(models) : nil
  }

  private var requiredChange: GuaranteeChange? {
    old.needs == new.needs
      ? nil : GuaranteeChange(new.name, "needs", old.needs, new.needs, nil)
  }

  private var statusChange: GuaranteeChange? {
    old.verdict == new.verdict
      ? nil : GuaranteeChange(new.name, "consistency", old.verdict, new.verdict, nil)
  }

  // MARK: Failures

  /// The change in the failures that the operation survives. Only kinds of failure that apply to
  /// both designs are compared. For example, a single-region system has no inter-region link that
  /// could fail.
  private var survivalChange: GuaranteeChange? {
    let oldKinds = Set(old.losses.map(\.kind))
    let common = Set(new.losses.map(\.kind)).intersection(oldKinds)
    let before = old.survives.filter(common.contains)
    let after = new.survives.filter(common.contains)
    guard before != after else { return nil }
    let lost = before.filter { !after.contains($0) }
    // Each kind of failure is a separate guarantee, so surviving a new kind does not make up for no
    // longer surviving another.
    return GuaranteeChange(
      new.name, GuaranteeChange.survives, Self.kinds(before), Self.kinds(after),
      lost.isEmpty ? .stronger : .weaker)
  }

  private static func kinds(_ kinds: [String]) -> String {
    kinds.isEmpty ? "nothing" : Phrasing.joined(kinds)
  }

  private var losses: [GuaranteeChange] {
    var before: [String: RecordedFailure] = [:]
    for loss in old.losses { before[loss.title] = before[loss.title] ?? loss }
    return new.losses.compactMap { loss in
      guard let was = before[loss.title], was.words != loss.words else { return nil }
      let (direction, note) = Self.compare(was, loss)
      var change = GuaranteeChange(
        new.name, "on loss of \(loss.title)", was.words, loss.words, direction, note: note)
      change.loss = loss.title
      if loss.kind != "power", (was.state, was.refusedIn) == (loss.state, loss.refusedIn),
        was.loses == nil || loss.loses == nil
      {
        change.lostData = loss.lostData ?? was.lostData
      }
      return change
    }
  }

  /// Compares two outcomes of a failure. Availability and durability are separate guarantees, so
  /// improving one does not make up for weakening the other.
  private static func compare(_ old: RecordedFailure, _ new: RecordedFailure)
    -> (GuaranteeOrder, String?)
  {
    let data = sign(old.loses.map(dataLossRank) ?? 0, new.loses.map(dataLossRank) ?? 0)
    let service = old.kind == "power" ? [] : compareService(old, new)
    let signs = [data] + service
    switch (signs.contains(1), signs.contains(-1)) {
    case (true, true):
      let note =
        data == 0
        ? "worse for some regions"
        : data > 0 ? "more data loss" : "less available, but less data loss"
      return (.weaker, note)
    case (true, false): return (.weaker, nil)
    case (false, true): return (.stronger, nil)
    case (false, false): return (.incomparable, "different writes are lost")
    }
  }

  /// Compares availability during a failure. The result contains 1 for each regression and -1 for
  /// each improvement.
  private static func compareService(_ old: RecordedFailure, _ new: RecordedFailure) -> [Int] {
    guard old.state == new.state else { return [sign(rank(old.state), rank(new.state))] }
    // An empty `refusedIn` means that requests are rejected in all regions.
    guard !old.refusedIn.isEmpty, !new.refusedIn.isEmpty else {
      return old.refusedIn.isEmpty == new.refusedIn.isEmpty ? [] : [old.refusedIn.isEmpty ? -1 : 1]
    }
    let (before, after) = (Set(old.refusedIn), Set(new.refusedIn))
    return (before.isSubset(of: after) ? [] : [-1]) + (after.isSubset(of: before) ? [] : [1])
  }

  /// Returns 1 if `new` is worse, -1 if it is better, and 0 otherwise.
  private static func sign(_ old: Int, _ new: Int) -> Int {
    (new > old ? 1 : 0) - (new < old ? 1 : 0)
  }

  private static func rank(_ state: String) -> Int {
    ["goes-on", "ageing", "pauses", "unknown"].firstIndex(of: state) ?? 4
  }

  /// Ranks data loss by severity. Losing unreplicated writes and losing unflushed writes have the
  /// same rank, because they affect different sets of writes.
  private static func dataLossRank(_ loses: String) -> Int { loses == "every-copy" ? 2 : 1 }
}
