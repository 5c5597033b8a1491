import Expressions
import YAMLDocument

/// Configuration, SQL or an API call that makes a change in one product.
package struct ProductSnippet: Sendable {
  /// Whether `keys` contains product settings rather than spec keys.
  package let isForSettings: Bool
  /// The keys to which the snippet applies. Each has the form `name: value`, or `name` to match any
  /// value.
  let keys: [String]
  /// The condition, as an expression over `store`, or `nil` if the snippet always applies.
  package let when: Program?
  /// The invariant that the code enforces, if the code is specific to one.
  package let enforces: String?
  package let language: String
  /// The code, in which `NAME` and `VALUE` are placeholders for the setting and its new value.
  let code: String
  /// Lines to show once, before and after the code for all settings.
  let first, last: String?

  package func applies(to key: String, _ value: String) -> Bool {
    keys.contains(key) || keys.contains("\(key): \(value)")
  }

  /// The snippet's code, with the given keys and values substituted for its placeholders.
  package func text(for changes: [(key: String, value: String)]) -> String {
    var lines: [String?] = [first]
    for (key, value) in changes {
      let line =
        isForSettings ? code.replacing("NAME", with: key).replacing("VALUE", with: value) : code
      if !lines.contains(line) { lines.append(line) }
    }
    return (lines + [last]).compactMap(\.self).joined(separator: "\n")
  }
}

extension Product {
  /// The cloud provider, if only one offers the product.
  package var platform: String? { links.platform }

  /// Whether the product declares a client protocol, which any replacement must also implement.
  package var declaresInterface: Bool { links.interface != nil || base?.declaresInterface == true }

  /// The IDs of the products whose clients work with this one.
  package var interfaces: Set<String> {
    Set([id] + [links.interface].compactMap(\.self) + engines.map(\.id))
      .union(base?.interfaces ?? [])
  }
}

extension KnowledgeBase {
  /// The snippets that apply to a product, starting with its own.
  ///
  /// Query snippets are inherited from the base product, the engine and the interface. Snippets
  /// that change a setting are inherited only by a self-hosted product that has none of its own.
  ///
  /// - Parameter engine: The engine that the store runs, if the product offers several.
  package func snippets(of product: Product, engine: String?) -> [ProductSnippet] {
    let own = product.parts.snippets
    let keepsSettings = product.managed != .only && !own.contains(where: \.isForSettings)
    let inherited = product.base.map { snippets(of: $0, engine: engine) } ?? []
    let engines = product.engines.filter { product.engines.count == 1 || $0.isCalled(engine ?? "") }
    let others = engines + [product.links.interface.flatMap(self.product(id:))].compactMap(\.self)
    return own + inherited.filter { keepsSettings || !$0.isForSettings }
      + others.flatMap(\.parts.snippets).filter { !$0.isForSettings }
  }
}

extension EntryReader {
  func snippet(_ node: YAMLNode) -> ProductSnippet? {
    let subject = node["settings"] == nil ? "implements" : "settings"
    let fields = fields(
      node, of: "a snippet",
      known: [subject, "when", "enforces", "language", "first", "code", "last"],
      required: [subject, "language", "code"])
    guard let language = identifier(fields["language"]), let code = text(fields["code"], "code")
    else { return nil }
    return ProductSnippet(
      isForSettings: subject == "settings",
      keys: texts(fields[subject], subject).compactMap { text($0, "a key") },
      when: condition(fields["when"], in: scope(.requirements, .store)),
      enforces: identifier(fields["enforces"]), language: language,
      code: code, first: text(fields["first"], "first"), last: text(fields["last"], "last"))
  }
}
