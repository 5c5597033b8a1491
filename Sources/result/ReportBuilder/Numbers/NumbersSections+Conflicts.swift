import Analysis
import Expressions
import Markup

/// Writes that are lost because both sides of a network partition accept them.
extension NumbersSections {
  /// A data item that several regions write independently, and for which the last write wins.
  struct ContendedData {
    let name: String
    let regions: [String]
    let writers: Set<String>
  }

  var contendedData: [ContendedData] {
    analysis.facts.all(.data).compactMap { data -> ContendedData? in
      let record = data.record
      guard case .list(let regions)? = record["writing_regions"], regions.count > 1,
        Self.dropsConflictingWrites(record)
      else { return nil }
      return ContendedData(
        name: data.name, regions: regions.map(ValueText.plain),
        writers: Set(data.names(of: "writers")))
    }
  }

  /// Whether replicas of primary data accept concurrent writes and keep only the last one.
  private static func dropsConflictingWrites(_ data: Expressions.Record) -> Bool {
    guard data["is_mutable"]?.isTrue == true, data["concurrent_writes"]?.isTrue == true else {
      return false
    }
    let stores = data.records("stores").filter {
      ["source-of-truth", "coordination"].contains($0.string("role"))
    }
    // Compare-and-set writes cannot conflict if the store makes them atomic across its replicas.
    let isConditional = data.records("writers").allSatisfy {
      $0.string("guard") == "compare-and-set"
    }
    let stated = data.string("conflict") ?? ""
    return stores.contains { store in
      let agrees = store["compare_and_set"]?.isTrue == true
      let policy = stated.isEmpty ? store.string("conflicts") : stated
      return policy == "last-writer-wins" && !(isConditional && agrees)
    }
  }
}

extension FailureKey {
  /// Whether this failure is a network partition between at least two of the regions.
  func separates(_ regions: [String]) -> Bool {
    switch kind {
    case .cutOff: regions.contains(name)
    case .link, .faultyLink: name.split(separator: "–").allSatisfy { regions.contains(String($0)) }
    default: false
    }
  }
}
