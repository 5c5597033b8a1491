/// Chooses the approach of a new system, on vendor-free stores.
enum ApproachSearch {
  /// The maximum number of analyses.
  private static let limit = 48

  /// Returns `nil` if no vendor-free stores can hold the spec's data.
  static func design(_ input: DesignInput) -> TargetDesign? {
    var search = Search(input.vendorFree, limit: limit)
    search.searchSubsystems()
    return search.best.flatMap { TargetDesign($0, input.vendorFree) }?.repaired()
  }
}
