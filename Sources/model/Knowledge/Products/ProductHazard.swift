import Expressions
import SystemModel
import YAMLDocument

/// An unsafe configuration that a product accepts, and whose effect no `ProvidedFact` can express.
package struct ProductHazard: Sendable {
  package enum Users: String, Sendable, CaseIterable { case writers, readers, consumers }

  package let remark: ProductRemark
  /// The requirements that the configuration violates.
  package let breaks: [RequirementKind]
  /// The kind of operation that is affected, or `nil` for every operation that uses the store.
  package let users: Users?
  /// An expression that lists the affected operations by name, if only some of `users` are
  /// affected.
  let operations: Program?

  /// Returns the names of the affected operations, or `nil` if all of `users` are affected.
  package func affectedOperations(_ bindings: [Value]) -> [String]? {
    guard case .list(let names)? = operations?.evaluate(bindings) else { return nil }
    return names.compactMap { if case .string(let name) = $0 { name } else { nil } }
  }
}

extension EntryReader {
  func hazard(_ node: YAMLNode) -> ProductHazard? {
    guard var remark = remark(node, allowing: ["breaks", "for", "operations"]) else { return nil }
    var names: Program?
    if let entry = node["operations"], let list = text(entry, "operations") {
      let environment = scope(.requirements, .store)
      names = program(
        "(\(list)).map(o, o.name)", at: entry, in: environment, expecting: .list(.string))
      guard names != nil,
        let when = program(
          "(\(remark.when.source)) && size(\(list)) > 0", at: entry, in: environment,
          expecting: .bool)
      else { return nil }
      remark = ProductRemark(
        when: when, what: remark.what, instead: remark.instead, sources: remark.sources)
    }
    return ProductHazard(
      remark: remark,
      breaks: texts(node["breaks"], "breaks").compactMap {
        word($0, "requirement", as: RequirementKind.self)
      },
      users: word(node["for"], "kind of operation", as: ProductHazard.Users.self),
      operations: names)
  }
}
