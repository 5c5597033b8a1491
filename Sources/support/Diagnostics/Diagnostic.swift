/// A problem in an input, with its location and how to fix it.
public struct Diagnostic: Sendable {
  /// The severity of a diagnostic. Only errors stop processing.
  public enum Severity: String, Sendable, CaseIterable {
    case error, warning, note
  }

  /// Additional context, such as "first defined here".
  public struct Note: Sendable {
    /// The note's text, as a short phrase without a final period.
    public var message: String
    public var location: SourceLocation?

    public init(_ message: String, at location: SourceLocation? = nil) {
      self.message = message
      self.location = location
    }
  }

  public var severity: Severity
  /// The description of the problem, as one sentence in the user's terms without a final period.
  public var message: String
  /// The location of the problem, or `nil` if it has none, as with an unreadable file.
  public var location: SourceLocation?
  /// The name shown when there is no location.
  public var fileName: String?
  /// A short phrase shown next to the carets.
  public var label: String?
  /// Advice on how to fix the problem ("expected one of …", "did you mean …?").
  public var help: String?
  /// The notes that are shown below the main message.
  public var notes: [Note]
  /// The key, its allowed values and the value that was probably intended, if the diagnostic
  /// reports a disallowed value.
  package var choices: (key: String, values: [String], nearest: String?)?
  /// For an unknown key, what is needed to look it up among the settings of products.
  package var strayKey: StrayKey?

  /// Lines that are shown between the message and the help.
  package var details: [String] = []

  package struct StrayKey: Sendable {
    package let key: String
    /// The value, if it is a scalar.
    package let value: String?
    /// The product of the store that the key is written on.
    package let product: String?
    /// Whether the spec format has a place for the key.
    package let isPlaced: Bool

    package init(key: String, value: String?, product: String?, isPlaced: Bool) {
      (self.key, self.value, self.product, self.isPlaced) = (key, value, product, isPlaced)
    }
  }

  public init(
    _ severity: Severity, _ message: String, at location: SourceLocation?,
    fileName: String? = nil, label: String? = nil, help: String? = nil, notes: [Note] = []
  ) {
    self.severity = severity
    self.message = message
    self.location = location
    self.fileName = fileName
    self.label = label
    self.help = help
    self.notes = notes
  }
  /// Creates a diagnostic with severity `error`.
  public init(
    _ message: String, at location: SourceLocation?,
    fileName: String? = nil, label: String? = nil, help: String? = nil, notes: [Note] = []
  ) {
    self.init(
      .error, message, at: location, fileName: fileName, label: label, help: help, notes: notes)
  }
}
