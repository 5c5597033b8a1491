import SystemModel

/// Applies the details of an access, which override those of its step.
extension OperationPlan.ItemAccess {
  func reading(_ details: ReadDetails?) -> Self {
    var read = self
    read.states = details?.state.values ?? []
    read.otherwise = details?.otherwise?.value ?? .stop
    read.query = Resolved(details?.query)
    let fields = Self.names(in: details?.by.values ?? [])
    read.queryFields = fields.map { field in
      Self.direction(of: field).map { String(field.dropLast($0.count + 1)) } ?? field
    }
    read.isAscending = fields.last.flatMap(Self.direction) == "asc"
    read.rows = Resolved(details?.rows)
    return read
  }

  func writing(_ details: WriteDetails?, in step: OperationPlan.Step) -> Self {
    var write = self
    let update = details?.update.map { Resolved($0) } ?? step.update
    let isIfAbsent = update.value == .insertIfAbsent
    write.update = update.map { $0 == .insert || isIfAbsent ? .append : $0 }
    write.guardKind = details?.guardKind.map { Resolved($0) } ?? step.guardKind
    write.hasOwnGuard = details?.guardKind != nil
    write.states = isIfAbsent ? [Lifecycle.absent] : details?.from.values ?? []
    write.otherwise = details?.otherwise?.value ?? (isIfAbsent ? .skip : .stop)
    write.newState = details?.to?.value
    write.fields = Self.names(in: details?.columns.values ?? [])
    write.rows = Resolved(details?.rows)
    write.isDetailed = details != nil
    write.conditionSpan = isIfAbsent ? update.stated?.span : details?.from.span
    return write
  }

  private static func direction(of field: String) -> String? {
    ["asc", "desc"].first { field.lowercased().hasSuffix(" \($0)") }
  }

  /// The field names in `entries`, splitting any entry that is a comma-separated list.
  private static func names(in entries: [String]) -> [String] {
    entries.flatMap { entry in
      guard entry.contains(",") else { return [entry] }
      let names = entry.split(separator: ",").map {
        $0.split(separator: " ").joined(separator: " ")
      }
      return names.allSatisfy(\.isEmpty) ? [entry] : names.filter { !$0.isEmpty }
    }
  }

  /// The write's guard. Without a declared guard, a state condition on the write acts as one.
  package var effectiveGuard: Resolved<GuardKind> {
    guard let conditionSpan, [nil, .unguarded].contains(guardKind.value) else { return guardKind }
    return .declared(
      states == [Lifecycle.absent] ? .uniqueIndex : .compareAndSet, at: conditionSpan)
  }
}
