import Diagnostics
import Knowledge
import SystemModel

/// Finds values that are valid but probably not what the author meant.
enum SpecWarnings {
  static func all(_ spec: SystemDescription, in file: SourceFile, knowledge: KnowledgeBase)
    -> [Diagnostic]
  {
    unknownRegions(spec, in: file, known: knowledge.regions) + placeholders(spec, in: file)
      + misspelledProducts(spec, in: file, knowledge: knowledge)
  }

  /// Warns about a required or forbidden product name that looks like a misspelling of a catalog
  /// name. Other unknown names are accepted, because the catalog does not list every product.
  private static func misspelledProducts(
    _ spec: SystemDescription, in file: SourceFile, knowledge: KnowledgeBase
  ) -> [Diagnostic] {
    guard let constraints = spec.constraints?.value else { return [] }
    return (constraints.required.items + constraints.forbidden.items).compactMap { name in
      guard knowledge.product(named: name.value) == nil,
        !spec.stores.entries.contains(where: { $0.value.product?.value == name.value }),
        let near = Spelling.nearest(
          to: name.value, among: knowledge.catalogue.flatMap { [$0.id, $0.name] + $0.otherNames })
      else { return nil }
      return Diagnostic(
        .warning, "product '\(name.value)' is not in the catalog",
        at: SourceLocation(file: file, span: name.span), label: "no store can match this name",
        help: "did you mean '\(knowledge.product(named: near)?.id ?? near)'?")
    }
  }

  /// Warns about a provider region that resembles a known one. The provider may have opened it
  /// recently, so it is not an error.
  private static func unknownRegions(
    _ spec: SystemDescription, in file: SourceFile, known: KnownRegions
  ) -> [Diagnostic] {
    (spec.topology?.value.regions.entries ?? []).compactMap { region in
      guard let provider = region.value.provider, region.value.location == nil,
        known.locations[provider.value] == nil,
        let near = known.locations.keys.filter({ $0.hasSuffix(":" + provider.value) }).min()
          ?? Spelling.nearest(to: provider.value, among: known.locations.keys)
      else { return nil }
      return Diagnostic(
        .warning, "'\(provider.value)' is not a known cloud region",
        at: SourceLocation(file: file, span: provider.span),
        label: "no round-trip times are known for it",
        help: "did you mean '\(near)'? If the name is correct, add the region's `location`")
    }
  }

  /// Warns about placeholders such as `STANDBY_NAME_1`, which fixes write into settings.
  private static func placeholders(_ spec: SystemDescription, in file: SourceFile) -> [Diagnostic] {
    spec.stores.entries.flatMap { $0.value.settings?.value.entries ?? [] }.compactMap { setting in
      let words = setting.text.split { !$0.isLetter && !$0.isNumber && $0 != "_" }
      guard
        let word = words.first(where: {
          $0.split(separator: "_").dropFirst().contains("NAME")
            && !$0.contains(where: \.isLowercase)
        })
      else { return nil }
      return Diagnostic(
        .warning, "'\(word)' is a placeholder", at: SourceLocation(file: file, span: setting.span),
        help: "replace it with the real name before you apply this setting")
    }
  }
}
