import Diagnostics

/// How a product relates to other products and to other names.
struct ProductLinks: Sendable {
  /// The ID of the product that this one inherits from and overrides.
  var base: String?
  /// The ID of the product that this one is a fork of. It inherits as from a base, but is not a
  /// deployment of that product, so a constraint on that product does not cover it.
  var extended: String?
  /// The IDs of the database engines that the product runs. A spec for this product can also
  /// specify any setting of those engines that does not affect the analysis.
  var engines: [String] = []
  /// Other products that are selected instead if a store specifies one of the listed settings.
  var variants: [(id: String, settings: [String])] = []
  var aliases: [ProductAlias] = []
  var versions = VersionScheme.same
  var isRecommended = true
  var platform: String?
  /// The ID of the product whose wire protocol and query language this one implements.
  var interface: String?
  var traits: [ProductTrait] = []

  /// The ID of the product whose entries this one inherits.
  var parent: String? { base ?? extended }
}

/// Alternative names for a product. An alias can imply settings or have its own version numbering.
struct ProductAlias: Sendable {
  let names: [String]
  let settings: [(name: String, value: String)]
  let versions: VersionScheme?
}

/// The mapping from the version given with a product name to the version that the catalog's
/// conditions test.
enum VersionScheme: Sendable {
  case same
  /// A version at or above this threshold is the product's version. A lower one is the version of
  /// the extension, Kubernetes operator or distribution that provides the product.
  case from(Version)
  /// A mapping by release series. For an unlisted series, the product's version is unknown.
  case table([(own: Version, version: String)])

  func version(for text: String) -> String? {
    switch self {
    case .same: text
    case .from(let lowest): Version(text).flatMap { $0 < lowest ? nil : text }
    case .table(let rows):
      Version(text).flatMap { own in rows.first { own.parts.starts(with: $0.own.parts) }?.version }
    }
  }
}

extension Product {
  /// The product with its base and engines resolved.
  ///
  /// - Parameter find: Looks up a product by ID.
  /// - Returns: The product itself if it is resolved already. A missing or circular base is
  ///   skipped; `linkProblems` reports it.
  func linked(by find: (String) -> Product?, visited: [String] = []) -> Product {
    guard parent == nil, engines.isEmpty, links.parent != nil || !links.engines.isEmpty else {
      return self
    }
    func resolve(_ other: String) -> Product? {
      (visited + [id]).contains(other)
        ? nil : find(other)?.linked(by: find, visited: visited + [id])
    }
    return Product(
      self, parent: links.parent.flatMap(resolve), engines: links.engines.compactMap(resolve))
  }

  /// Returns the errors in a resolved product's references to other products.
  func linkProblems(_ find: (String) -> Product?) -> [Diagnostic] {
    var problems =
      ([links.parent, links.interface].compactMap(\.self) + links.engines + links.variants.map(\.id))
      .filter { find($0) == nil }.map { "unknown product '\($0)'" }
    if links.base != nil, links.extended != nil {
      problems.append("'\(id)' has both 'base' and 'extends'")
    }
    if sequence(first: self, next: \.parent).contains(where: {
      $0.parent == nil && $0.links.parent.flatMap(find) != nil
    }) {
      problems.append("the base products of '\(id)' form a cycle")
    }
    if problems.isEmpty {
      let inherited = parent?.settings.map { $0.names[0] } ?? []
      problems += (parts.defaults.map(\.setting) + parts.dropped.settings)
        .filter { !inherited.contains($0) }.map { "'\(id)' inherits no setting '\($0)'" }
      let used =
        links.aliases.flatMap { $0.settings.map(\.name) } + settingsReadByLimits.sorted()
        + parts.engineSettings
      problems += used.filter { setting(named: $0) == nil }.map { "'\(id)' has no setting '\($0)'" }
    }
    return problems.map { Diagnostic(.error, $0, at: location) }
  }

  /// The product that this one is a deployment or a distribution of.
  package var base: Product? { links.base == nil ? nil : parent }

  /// The product, followed by its chain of base products.
  package var lineage: [Product] { [self] + (base?.lineage ?? []) }

  /// Whether a finding may propose this product as a replacement for another product.
  package var isRecommended: Bool { links.isRecommended }
}
