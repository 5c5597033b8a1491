import DSDesignKit
import Testing
import YAMLDocument

@testable import SystemModel

/// Every key that declares a safeguard can state its absence, and no negation counts as one.
@Suite struct AbsenceLaws {
  private static let keys = SpecKey.all.filter(\.field.isSafeguard)
  private static let absences = ["none", "false", "no", "off"]

  /// The errors at a key, in a spec that has nothing else.
  private func errors(_ text: String, at path: String) throws -> [Diagnostic] {
    let value = path.split(separator: ".").reversed().reduce(text) { value, key in
      key.hasSuffix("[]") ? "{\(key.dropLast(2)): [\(value)]}" : "{\(key): \(value)}"
    }
    let file = SourceFile(name: "", text: value)
    return SystemDescription.read(file, uses: .expanding(Session().blueprints)).1.filter {
      $0.severity == .error && $0.location.map { file.text(of: $0.span) } == text
    }
  }

  @Test func `every key that takes a description or a name of its own is a safeguard`() {
    let described = SpecKey.all.filter { key in
      key.field.syntax.choices.contains { if case .boolean = $0 { true } else { false } }
        && key.field.syntax.choices.contains { if case .text = $0 { true } else { false } }
    }
    #expect(!described.isEmpty && described.allSatisfy(\.field.isSafeguard))
  }

  @Test(arguments: keys.map(\.path))
  func `an absence is valid, and any other negation is an error that offers it`(path: String) throws
  {
    for text in Self.absences { #expect(try errors(text, at: path).isEmpty, "\(text)") }
    for text in ["disabled", "not yet", "TODO", "never got to it", "no such thing"] {
      #expect(try errors(text, at: path).first?.help?.contains(": none`") == true, "\(text)")
    }
  }

  @Test(arguments: ["offline page", "notify the user", "nonce", "todo_id", "pending state"])
  func `a text that only looks like a negation is valid`(text: String) throws {
    for key in ["fallback", "idempotency_key", "steps[].undo"] {
      #expect(try errors(text, at: "operations.NAME.\(key)").isEmpty)
    }
  }

  @Test func `the four absences give the same findings`() throws {
    try checkLaw(inAtLeast: 20) { sample, cases in
      let root = try #require(YAMLComposer.compose(sample.file).root)
      let claims = try Self.absences.map { text in
        let edited = root.editingKeys { field, value in
          field.isSafeguard ? YAMLNode(content: .scalar(text, .plain), span: value.span) : value
        }
        return try Sample(YAMLText.flow(YAMLValue(edited)).replacing("\"\(text)\"", with: text))
          .claims
      }
      for other in claims.dropFirst() { cases.expectSame(claims[0], other) }
    }
  }

  /// The operations whose safeguard is a text, with `VALUE` for it.
  @Test(
    arguments: [
      "{writes: [balance], retries: 3, idempotency_key: VALUE, requirements: {exactly_once: true}}",
      "{retries: 3, steps: [{do: add, writes: [balance], idempotency_key: VALUE}], requirements: {exactly_once: true}}",
      "{service: api, calls: [cards], call_timeout: 1s, fallback: VALUE, requirements: {availability: 99.9%}}",
      """
      {coordinated_by: saga-orchestration, progress: durable, idempotent: true, requirements: {atomicity: eventual},
          steps: [{do: add, writes: [balance], undo: VALUE}, {do: charge, calls: [cards]}]}
      """,
    ], absences)
  func `an absence gives a confirmed finding that a named safeguard does not`(
    operation: String, absence: String
  ) throws {
    func confirmed(_ value: String) throws -> Set<String> {
      let sample = try Sample(
        """
        dsdesign: 1
        system: {name: Pay}
        services: {api: {availability: 99.99%, instances: 3}, cards: {external: true, availability: 95%, idempotency_keys: true}}
        stores: {db: {product: postgresql}}
        data: {balance: {store: db, class: money}}
        operations:
          pay: \(operation.replacing("VALUE", with: value))
        """)
      return Set(sample.claims.filter { !$0.isPresumed }.map(\.rule))
    }
    #expect(try !confirmed(absence).isSubset(of: confirmed("something")))
  }
}
