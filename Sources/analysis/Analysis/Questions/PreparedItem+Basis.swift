import Expressions
import Knowledge

extension PreparedItem {
  /// The current values of the facts that an answer recorded, and the new facts that can outdate it.
  ///
  /// Another version of the item may read other fields of the same subjects. That does not change
  /// the system, so it must not make the answer stale.
  package func basis(comparableTo recorded: [FactValue]) -> [FactValue] {
    let (before, now) = (Set(recorded.map(\.path)), Set(basis.map(\.path)))
    guard before != now else { return basis }
    let subjects = Dictionary(
      SubjectKind.allCases.flatMap { facts.all($0) }.map { ($0.record.path, $0.record) }
    ) { first, _ in first }
    /// Returns `nil` for findings and nested records, whose presence is a fact in itself.
    func field(at path: String) -> (subject: String, value: Value)? {
      guard let dot = path.lastIndex(of: "."), let subject = subjects[String(path[..<dot])],
        let index = subject.type.index(of: String(path[dot...].dropFirst()))
      else { return nil }
      if case .record = subject.type.fields[index].type { return nil }
      return (subject.path, subject.values[index])
    }
    let read = basis.filter { fact in
      guard !before.contains(fact.path), let subject = field(at: fact.path)?.subject else {
        return true
      }
      return !before.contains { $0.hasPrefix(subject + ".") }
    }
    return read
      + before.subtracting(now).sorted().compactMap { path in
        field(at: path).map { FactValue(path: path, value: ValueText.plain($0.value)) }
      }
  }
}
