import Expressions
import SystemModel
import YAMLDocument

/// A configuration that a product accepts, but that removes a guarantee in a way that no fact expresses.
package struct ProductHazard: Sendable {
  package enum Users: String, Sendable, CaseIterable { case writers, readers, consumers }

  package let remark: ProductRemark
  /// The requirements that are then not met.
  package let breaks: [RequirementKind]
  /// `nil` if it affects every operation of the store.
  package let users: Users?
  /// The names of the affected operations, if it affects only some of those users.
  let operations: Program?

  /// The names of the only operations that it affects, or `nil` if it affects all of its `users`.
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
