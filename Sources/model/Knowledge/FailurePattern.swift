/// A failure mode that cannot be found by simulating component outages. A system is vulnerable to
/// it if the analysis reports a finding in one of `categories`.
public struct FailurePattern: Sendable {
  /// A description with its rating from 1 to 5.
  public struct Rated: Sendable {
    /// The description, which is short enough for a table cell.
    public let words: String
    /// The rating, where 1 is the least severe.
    public let rating: Int
  }

  public let id: String
  /// A description of the failure.
  public let failure: String
  /// The categories of findings that make a system vulnerable to this failure.
  public let categories: Set<String>
  /// How often the failure occurs.
  public let often: Rated
  /// The failure's impact. Its rating assumes that the underlying finding is high or critical.
  public let effect: Rated
  /// How the failure is detected.
  public let detection: Rated
  /// The decision topics that affect this failure.
  public let topics: Set<String>
  /// The kinds of subject to which the failure applies. An empty set matches all kinds.
  public let kinds: Set<SubjectKind>
  /// Whether the failure applies only to operations that write.
  public let isOfWrites: Bool
}
