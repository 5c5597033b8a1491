import Expressions
import Knowledge

extension PreparedItem {
  /// Returns the current facts to compare with `recorded`, the facts of a saved checklist answer. A
  /// difference means that the saved answer is outdated.
  ///
  /// If `recorded` has a subject but lacks one of its fields, that field is omitted. The field is
  /// new because the checklist item changed, not because the system did. Likewise, a fact
  /// that was unknown keeps that value if it is now derived to be false.
  package func basis(comparableTo recorded: [FactValue]) -> [FactValue] {
    let (before, now) = (Set(recorded.map(\.path)), Set(basis.map(\.path)))
    let subjects = Dictionary(
      SubjectKind.allCases.flatMap { facts.all($0) }.map { ($0.record.path, $0.record) }
    ) { first, _ in first }
    /// Looks up a subject's field. Returns `nil` for findings and nested records, whose mere
    /// appearance or disappearance counts as a change.
    func field(at path: String) -> (subject: String, value: Value, origin: FactOrigin)? {
      guard let dot = path.lastIndex(of: "."), let subject = subjects[String(path[..<dot])],
        let index = subject.type.index(of: String(path[dot...].dropFirst()))
      else { return nil }
      if case .record = subject.type.fields[index].type { return nil }
      return (subject.path, subject.values[index], subject.origin(of: index))
    }
    let read = basis.filter { fact in
      guard !before.contains(fact.path), let subject = field(at: fact.path)?.subject else {
        return true
      }
      return !before.contains { $0.hasPrefix(subject + ".") }
    }
    let unknown = recorded.filter { $0.value == "not stated" }
    let unchanged = read.map { fact -> FactValue in
      guard fact.value == "false", let old = unknown.first(where: { $0.path == fact.path }) else {
        return fact
      }
      if case .stated? = field(at: fact.path)?.origin { return fact }
      return old
    }
    return unchanged
      + before.subtracting(now).sorted().compactMap { path in
        field(at: path).map { FactValue(path: path, value: ValueText.plain($0.value)) }
      }
  }
}
