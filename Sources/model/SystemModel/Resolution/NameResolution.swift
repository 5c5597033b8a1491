import Diagnostics

/// Checks that every name referenced in a file is declared.
struct NameResolution {
  private let names: DeclaredNames
  /// The remaining number of comparisons for spelling suggestions. The limit keeps validation fast
  /// for a large file with many invalid names.
  private var budget = 100_000
  private var suggestions: [String: String] = [:]
  private var known: [NameTarget: [String]] = [:]

  init(against names: DeclaredNames) { self.names = names }

  /// Reports the references that do not resolve.
  mutating func check(_ references: [Reference], reportingTo reader: inout DescriptionReader) {
    for reference in references {
      if reference.target == .place {
        checkPlace(reference, &reader)
      } else if !reference.target.sections.contains(where: {
        names.contains(reference.name, in: $0)
      }) {
        reportUnknown(reference.name, reference, at: reference.span, &reader)
      }
    }
  }

  private mutating func checkPlace(_ reference: Reference, _ reader: inout DescriptionReader) {
    let place = Place(reference.name)
    let regionSpan = part(of: reference, from: 0, count: place.region.utf8.count)
    guard names.contains(place.region, in: .regions) else {
      return reportUnknown(place.region, reference, at: regionSpan, &reader)
    }
    guard let zone = place.zone else { return }
    let zones = names.zones(of: place.region)
    guard !zones.contains(zone) else { return }
    reader.report(
      "the region '\(clipped(place.region))' has no zone '\(clipped(zone))'",
      at: part(of: reference, from: place.region.utf8.count + 1, count: zone.utf8.count),
      label: "no such zone",
      help: zones.isEmpty
        ? "the region has no zones; add them under `\(NameSection.regions.path).\(place.region).zones`"
        : zones.count == 1 && zones[0].contains(",")
          ? "a list needs brackets: `zones: [\(clipped(zones[0]))]`"
          : suggestion(nearest(to: zone, among: zones), "zones: \(some(zones))"))
  }

  private mutating func reportUnknown(
    _ name: String, _ reference: Reference, at span: SourceSpan,
    _ reader: inout DescriptionReader
  ) {
    if reader.isOverLimit() { return }
    let sections = reference.target.sections
    let known = self.known[reference.target] ?? names.names(in: sections)
    self.known[reference.target] = known
    let title = reference.target == .place ? NameTarget.region.title : reference.target.title
    let elsewhere = NameSection.allCases.first { names.contains(name, in: $0) }
    let paths = sections.map { "`\($0.path)`" }.joined(separator: " or ")
    let near = nearest(to: name, among: known)
    let others = known.isEmpty ? nil : "declared under \(paths): \(some(known))"
    let help =
      if name.contains(", ") {
        "put multiple names in brackets: [\(clipped(name))]"
      } else if elsewhere == .stores, near == nil, [.data, .service].contains(reference.target) {
        "operations refer to data items, not stores: declare `data: {NAME: {store: \(clipped(name))}}`, "
          + "and list NAME under `reads` or `writes`" + (others.map { "; \($0)" } ?? "")
      } else if elsewhere == .services, near == nil, reference.target == .place {
        "list a service that calls the operation under `called_by: [\(clipped(name))]`"
          + (others.map { "; \($0)" } ?? "")
      } else if near != nil || elsewhere != nil && others != nil {
        suggestion(near, others)
      } else {
        (others.map { "\($0); or" } ?? "none is declared;")
          + " declare it: \(declaration(reference))"
      }
    reader.report(
      "no \(title.drop { $0 != " " }.dropFirst()) is named '\(clipped(name))'", at: span,
      label: elsewhere.map { "this is \($0.title)" } ?? "not declared",
      help: help)
  }

  /// A YAML snippet that would declare the referenced name.
  private func declaration(_ reference: Reference) -> String {
    let name = clipped(reference.name)
    switch reference.target {
    case .data:
      return "`data: {\(name): {\(names.names(in: [.stores]).isEmpty ? "" : "store: STORE")}}`"
    case .store: return "`stores: {\(name): {product: PRODUCT}}`"
    case .service, .component, .watched:
      return "`services: {\(name): {}}`, or `{\(name): {external: true}}` for a third-party service"
    case .region, .place:
      let place = (reference.target == .place ? Place(providerZone: name) : nil) ?? Place(name)
      let zones = place.zone.map { "zones: [\($0)]" } ?? ""
      return "`topology: {regions: {\(place.region): {\(zones)}}}`"
    }
  }

  private mutating func nearest(to name: String, among known: [String]) -> String? {
    if let suggestion = suggestions[name], known.contains(suggestion) { return suggestion }
    guard budget >= known.count else { return nil }
    budget -= known.count
    let nearest = Spelling.nearest(to: name, among: known)
    suggestions[name] = nearest
    return nearest
  }

  /// A subrange of the reference's span, or the whole span if the source text is quoted or escaped.
  private func part(of reference: Reference, from start: Int, count: Int) -> SourceSpan {
    let span = reference.span
    guard Int(span.end) - Int(span.start) == reference.name.utf8.count else { return span }
    return SourceSpan(start: Int(span.start) + start, end: Int(span.start) + start + count)
  }

  /// Lists the first ten names and counts the rest.
  private func some(_ names: [String]) -> String {
    let shown = 10
    let list = commaSeparated(names.prefix(shown).map(clipped))
    return names.count > shown ? "\(list) and \(names.count - shown) more" : list
  }
}
