import Foundation
import Testing

/// A review compares its options on equal terms.
@Suite struct EqualOptionsTests {
  private let folder: TemporaryFolder

  init() throws { folder = try TemporaryFolder() }

  private static let head = """
    dsdesign: 1
    system: {name: Inbox}
    topology: {regions: {ca: {zones: [a, b, c]}}}
    data: {message: {store: db, class: messages}}

    """
  private static let aurora = "db: {product: aurora-postgresql, replicas: [ca/a, ca/b, ca/c]}"
  private static let standby =
    "stores: {db: {product: postgresql, replicas: [ca/a, ca/b], failover: {mode: automatic, fencing: stonith}}}\n"
  private static let save = "operations:\n  save: {rate: 10/s, writes: [message]}\n"

  private static func queued(_ queue: String) -> String {
    """
    services: {api: {runs_in: [ca/a, ca/b], instances: 2}}
    stores: {\(aurora), inbox: \(queue)}
    operations:
      save: {service: api, rate: 500/s, publishes: {Accepted: {to: inbox}}}
      store: {service: api, consumes: {Accepted: inbox}, writes: [message], idempotent: true}

    """
  }

  /// Reviews the options, which are named `a`, `b` and so on.
  private func review(_ options: String..., flags: [String] = [], name: String = "Inbox") throws
    -> String
  {
    let files = try zip("abc", options).map { letter, text in
      _ = try folder.file("\(letter).yaml", Self.head.replacing("Inbox", with: name) + text)
      return "\(letter).yaml"
    }
    let outcome = try Tool.run(["review", "--evidence", "none"] + files + flags, in: folder.url)
    try #require(outcome.code == 0, "\(outcome.errors)")
    return outcome.output
  }

  @Test(arguments: [false, true], [false, true])
  func `no option wins by omitting a requirement`(isOfOperation: Bool, isChosen: Bool) throws {
    let (plain, requirement) = (Self.standby + Self.save, "requirements: {data_loss: none}")
    let strict =
      isOfOperation
      ? plain.replacing("[message]}", with: "[message], \(requirement)}") : plain + requirement
    let text = try isChosen ? review(strict, plain) : review(plain, strict)
    #expect(text.contains("| **not met** | **not met** |"))
    #expect(text.contains("Nothing that dsdesign compares separates the designs."))
    #expect(text.contains("`\(isChosen ? "b" : "a")` is also judged by "))
  }

  @Test func `no option wins by omitting an operation`() throws {
    let plain = Self.standby + Self.save
    let text = try review(
      plain + "  purge: {rate: 10/s, writes: [message], retries: 3, idempotent: false}\n", plain)
    #expect(text.contains("| Missing operations | none | `purge` |"))
    #expect(text.contains("**The choice is a trade-off.**"))
  }

  @Test(arguments: [("400ms", "durability"), ("35ms", "latency")])
  func `latencies far inside the target are a tie`(target: String, deciding: String) throws {
    let demands = "priorities: [latency, durability]\nrequirements: {latency: {p99: \(target)}}"
    let text = try review(
      Self.queued("{product: sqs, replicas: [ca]}") + demands,
      Self.queued(
        "{product: elasticache, role: broker, replicas: [ca/a, ca/b], failover: automatic}")
        + demands)
    #expect(text.contains("The priority `\(deciding)` favors"), "\(text)")
  }

  @Test func `a queue that an option lacks is no advantage`() throws {
    let text = try review(
      "stores: {\(Self.aurora)}\npriorities: [durability]\n" + Self.save,
      Self.queued("{product: sqs, replicas: [ca]}"))
    #expect(!text.contains("Data loss in") && !text.contains("favors"))
  }

  @Test func `with three options, each names the one that its points compare with`() throws {
    let plain = Self.standby + Self.save
    let text = try review(
      plain, "stores: {\(Self.aurora)}\n" + Self.save, plain.replacing(", ca/b]", with: ", ca/c]"))
    let sections = text.components(separatedBy: "\n### ")
    #expect(sections[1].hasPrefix("`a` (chosen)\n\nCompared with `b`:"))
    #expect(
      sections[3].hasPrefix(
        "`c`\n\nCompared with `a`:\n\n- It is neither better nor worse than `a`."))
  }

  @Test func `the review of another system leaves a record alone`() throws {
    func records() throws -> [String: String] {
      let url = folder.url.appending(path: "adr")
      return try FileManager.default.contentsOfDirectory(atPath: url.path).reduce(into: [:]) {
        $0[$1] = try String(contentsOf: url.appending(path: $1), encoding: .utf8)
      }
    }
    let (one, other) = (Self.standby + Self.save, "stores: {\(Self.aurora)}\n" + Self.save)
    _ = try review(one, flags: ["--adr-dir", "adr"])
    _ = try review(one, other, flags: ["--adr-dir", "adr"])
    let before = try records()
    _ = try review(other, one, flags: ["--adr-dir", "adr"], name: "Billing")
    _ = try review(other, flags: ["--adr-dir", "adr"], name: "Billing")
    let after = try records()
    #expect(after.count > before.count && before.allSatisfy { after[$0.key] == $0.value })
  }
}
