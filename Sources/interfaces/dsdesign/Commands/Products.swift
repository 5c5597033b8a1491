import Analysis
import ArgumentParser
import Diagnostics
import JSONDocument
import Knowledge
import SystemIO
import SystemModel
import DSDesignKit

/// Commands for the catalog of products and their guarantees.
struct Products: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "products",
    abstract: "Lists the products in the catalog, or shows the guarantees of one product.",
    subcommands: [ProductsList.self, ProductsShow.self])
}

struct ProductsList: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "Lists the products in the catalog.")

  enum Format: String, CaseIterable, ExpressibleByArgument { case text, json }

  @Option(help: "Output format: text or json.")
  var format: Format = .text

  @OptionGroup var common: CommonOptions

  func run() throws {
    common.apply()
    let products = try common.session().knowledge().products.sorted {
      $0.id.utf8.lexicographicallyPrecedes($1.id.utf8)
    }
    switch format {
    case .json:
      let list = products.map { product -> JSONValue in
        [
          "product": .string(product.id), "name": .string(product.name),
          "kind": .string(product.kind), "family": .string(product.family.rawValue),
          "managed": .string(product.managed.rawValue),
          "base": product.base.map { .string($0.id) } ?? .null,
          "settings": .array(product.settings.map { .string($0.names[0]) }),
        ]
      }
      Terminal.print(JSONWriter.text(["products": .array(list)], pretty: true) + "\n")
    case .text:
      let width = products.map(\.id.count).max() ?? 0
      Terminal.printText(
        products.map { product in
          let gap = String(repeating: " ", count: width - product.id.count + 2)
          return "\(product.id)\(gap)\(product.name): \(product.kind)\n"
        }.joined())
    }
  }
}

struct ProductsShow: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "show",
    abstract:
      "Shows what a product guarantees with the given settings, why, and which settings would change that."
  )

  @Argument(help: "The product, such as mongodb.", completion: .products)
  var name: String

  @Option(
    parsing: .upToNextOption,
    help: ArgumentHelp("Settings that differ from the defaults.", valueName: "k=v"),
    completion: .settings)
  var settings: [String] = []

  @Flag(help: "Report unknown settings in the output instead of failing.")
  var allowUnknown = false

  @Option(help: "The product version.")
  var version: String?

  @Option(help: "The number of nodes.")
  var nodes: Int = 3

  @Option(help: "The number of regions that the nodes span.")
  var regions: Int = 1

  @Option(help: "Output format: text or json.")
  var format: ProductsList.Format = .text

  @OptionGroup var common: CommonOptions

  func run() throws {
    common.apply()
    let knowledge = try common.session().knowledge()
    let names = settings.map { String($0.prefix { $0 != "=" }) }
    if let kind = StoreKind(named: name) {
      throw DiagnosticError(
        "'\(name)' is a kind of store: \(kind.summary)", file: "products",
        help:
          "its guarantees follow from its `replication`, which 'dsdesign analyze' checks in a spec")
    }
    guard let reference = knowledge.reference(to: name, settings: names) else {
      let near = Spelling.nearest(
        to: name, among: knowledge.products.flatMap { [$0.id, $0.name] + $0.otherNames })
      throw DiagnosticError(
        "unknown product '\(name)'", file: "products",
        help: near.map { "did you mean '\(knowledge.product(named: $0)?.id ?? $0)'?" }
          ?? "'dsdesign products list' lists all products")
    }
    guard (1...999).contains(nodes), (1...99).contains(regions) else {
      throw DiagnosticError(
        "--nodes must be from 1 to 999, and --regions from 1 to 99", file: "products")
    }
    let product = reference.product
    let given = try settings.map { try setting($0, of: product) }
    let stated =
      given
      + reference.settings.filter { told in !given.contains { $0.name == told.name } }
    if let version, Version(version) == nil {
      throw DiagnosticError(
        "'\(version)' is not a version", file: "products", help: "use a value such as 7.0 or 3.4.1")
    }
    let inquiry = ProductQuery(
      product: product, stated: stated, version: reference.version(specified: version),
      nodes: nodes, regions: regions)
    guard let evaluation = inquiry.answer(knowledge) else {
      throw DiagnosticError("cannot parse these settings", file: "products")
    }
    let measured = ProductMeasurements(evaluation, nodes: nodes, among: knowledge.measured)
    switch format {
    case .json:
      Terminal.print(
        JSONWriter.text(ProductJSON(evaluation, inquiry, measured).value, pretty: true) + "\n")
    case .text:
      Terminal.printText(ProductText(evaluation, inquiry, measured, knowledge.citations).text)
    }
  }

  private func setting(_ text: String, of product: Product) throws(DiagnosticError) -> (
    name: String, value: String
  ) {
    guard let equals = text.firstIndex(of: "="), equals > text.startIndex else {
      throw DiagnosticError(
        "'\(text)' is not a setting", file: "products", help: "write it as name=value")
    }
    let name = String(text[..<equals])
    let value = String(text[text.index(after: equals)...])
    guard let setting = product.setting(named: name) else {
      if allowUnknown || product.isHarmless(name, at: value) { return (name, value) }
      let near = Spelling.nearest(
        to: name, among: product.settings.flatMap(\.names) + product.tuning)
      throw DiagnosticError(
        "unknown \(product.name) setting '\(name)'", file: "products",
        help: near.map { "did you mean '\($0)'?" }
          ?? "known settings: " + product.settings.map { $0.names[0] }.joined(separator: ", "))
    }
    guard setting.allows(value) else {
      let words = setting.values.filter { !$0.isEmpty }
      throw DiagnosticError(
        "'\(value)' is not a valid value for the \(product.name) setting '\(name)'",
        file: "products",
        help: "expected "
          + (words.isEmpty ? setting.type.expectation : words.joined(separator: ", ")))
    }
    return (setting.names[0], value)
  }
}
