import Foundation
import Testing

/// The questions about one system, and the effect of their answers on the spec and the review.
@Suite struct ChecklistQuestionTests {
  private let folder: TemporaryFolder
  private let path: String

  private static let shop = """
    dsdesign: 1
    system: {name: Shop}
    topology: {regions: {eu: {zones: [a, b, c]}}}
    services:
      api: {instances: 4, runs_in: [eu/a, eu/b]}
      mail: {external: true, idempotency_keys: true}
    stores:
      db: {product: postgresql, replicas: [eu/a, eu/b], failover: {mode: automatic, fencing: stonith}}
      jobs: {product: sqs, replicas: [eu]}
    data:
      pages: {store: db, class: content}
    operations:
      edit: {service: api, rate: 10/s, writes: [pages], publishes: {Edited: {to: jobs, via: outbox}}}
      view: {service: api, rate: 100/s, reads: [pages]}
      notify: {service: api, consumes: {Edited: jobs}, calls: [mail]}  # sends mail

    """

  init() throws {
    folder = try TemporaryFolder()
    path = try folder.file("shop.yaml", Self.shop)
  }

  private var spec: String { (try? String(contentsOfFile: path, encoding: .utf8)) ?? "" }

  private func pipe(_ lines: [String]) throws {
    let outcome = try Tool.run("checklist", path, input: lines.joined(separator: "\n"))
    try #require(outcome.code == 0, "\(outcome.errors)")
  }

  /// Presses keys at the first question of an item, and quits. Returns the screen as one line.
  @discardableResult private func walk(_ item: String, _ keys: String) throws -> String {
    let walk = try PseudoTerminal(["checklist", path, "--item", item, "--today", "2026-11-24"])
    try walk.expect("> ")
    walk.send(keys + "q")
    try walk.expect("Next: ")
    #expect(try walk.end() == 0)
    return walk.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  private func review() throws -> String {
    try Tool.run("review", path, "--evidence", "none", "--today", "2026-11-24").output
  }

  /// Leaves `db` as the store whose failure would hurt most.
  private func removeConsumer() throws { try replace("  notify:", with: "  # notify:") }

  private func replace(_ old: String, with new: String) throws {
    try #require(spec.contains(old))
    try spec.replacing(old, with: new).write(toFile: path, atomically: true, encoding: .utf8)
  }

  @Test(arguments: [
    "templates/systems/order-platform.yaml", "templates/systems/iot-telemetry.yaml",
    "templates/systems/requirements.yaml", "Examples/tickets.yaml",
  ])
  func `a system gets a few yes-or-no questions, and an optional one for every other item`(
    spec: String
  )
    throws
  {
    let list = try ChecklistListing(spec)
    #expect((8...12).contains(list.required.count))
    for text in list.questions.filter(\.required).map(\.question) {
      #expect(
        text.contains(/(^|\. )(Do|Does|Has|Is|Can|Will|Before launch, will) [^?]+\?$/), "\(text)")
    }
    #expect(Set(list.questions.compactMap(\.item)).count == 23)
  }

  @Test func `the questions name the external service`() throws {
    let texts = try ChecklistListing(path).questions.map(\.question)
    #expect(texts.contains("Does notify send an idempotency key to mail?"))
    #expect(texts.contains("Does notify have a timeout on its calls to mail?"))
  }

  @Test func `a yes is written into the spec, with a backup, and closes its finding`() throws {
    #expect(try review().contains("(to verify)"))
    let screen = try walk("message-duplicated", "yy\n")
    #expect(screen.contains("operations.notify.idempotent: true It closes "))
    #expect(screen.contains("The verdict now"))
    #expect(spec == Self.shop.replacing("calls: [mail]}", with: "calls: [mail], idempotent: true}"))
    #expect(try String(contentsOfFile: path + ".bak", encoding: .utf8) == Self.shop)
    #expect(try !review().contains("redelivery-repeats-the-effect"))
  }

  @Test func `an answer that is in the spec cannot be reversed in the answers file alone`() throws {
    #expect(
      try walk("message-duplicated", "yy\nbn").contains("To change the answer, edit the spec."))
    #expect(try Tool.run("checklist", path, input: "idempotent@operations.notify: no").code == 2)
    #expect(try ChecklistListing(path).answers == ["idempotent@operations.notify": "yes"])
  }

  @Test func `a yes is contradicted once the spec has the line for no`() throws {
    let id = "idempotent@operations.notify"
    try pipe(["\(id): yes"])
    try replace("calls: [mail]}", with: "calls: [mail], idempotent: true}")
    #expect(try ChecklistListing.failing("contradicted", path) == [])
    try replace("idempotent: true}", with: "idempotent: false}")
    #expect(try ChecklistListing.failing("contradicted", path) == [id])
    #expect(try review().contains("Close the checklist's gaps"))
  }

  @Test func `an answer to a shared condition stays with its requirement`() throws {
    let requirement = "requirements: {staleness: 30s}, reads: [pages], reads_from: follower}"
    try replace("reads: [pages]}", with: requirement)
    let id = "condition@operations.view.requirements.staleness"
    try pipe(["\(id): no"])
    try replace("  view:", with: "  peek: {service: api, rate: 1/s, \(requirement)\n  view:")
    let list = try ChecklistListing(path)
    #expect(
      list.answers == [id: "no"] && list.required.filter { $0.hasPrefix("condition@") } == [id])
  }

  @Test func `a yes that is not written leaves the spec and the finding`() throws {
    #expect(try walk("message-duplicated", "yn\n\n").contains("Still open until "))
    #expect(spec == Self.shop)
    let text = try review()
    #expect(
      text.contains("redelivery-repeats-the-effect")
        && text.contains("1 checklist answer has no evidence."))
  }

  @Test func `a wrong value is asked for again`() throws {
    #expect(try walk("node-slow", "ysoon\n3s\ny\n").contains("Not written: "))
    #expect(spec.contains("call_timeout: 3s"))
  }

  @Test func `a spec that changed during the walk is not overwritten`() throws {
    let walk = try PseudoTerminal(["checklist", path, "--item", "message-duplicated"])
    try walk.expect("> ")
    try replace("# sends mail", with: "# sends news")
    walk.send("yy\n\nq")
    try walk.expect("Not written: ")
    #expect(try walk.end() == 0)
    #expect(spec == Self.shop.replacing("# sends mail", with: "# sends news"))
  }

  @Test(arguments: ["y", "n"])
  func `a no joins the step of its finding, until the spec shows the fix`(writes: String) throws {
    try walk("message-duplicated", "n\(writes)\n\nAda\n2027-01-31\n")
    let text = try review()
    #expect(
      text.contains("**From the checklist.** ") && text.contains("Owner: Ada, due: 2027-01-31."))
    #expect(!text.contains("### From the checklist") && !text.contains("The checklist adds"))
    #expect(try Tool.run("checklist", path, "--non-interactive", "--fail-on", "negative").code == 1)
    try Self.shop.replacing("calls: [mail]}", with: "calls: [mail], idempotent: true}")
      .write(toFile: path, atomically: true, encoding: .utf8)
    #expect(try Tool.run("checklist", path, "--non-interactive", "--fail-on", "negative").code == 0)
  }

  @Test func `not applicable needs a reason on a terminal, and is counted if it is piped`() throws {
    try walk("node-slow", "x\n")
    let list = try ChecklistListing(path)
    #expect(list.answers == [:])
    try pipe(list.required.map { "\($0): not applicable" })
    let open = list.required.count
    let text = try review()
    #expect(text.contains("\(open) checklist answers have no evidence."))
    #expect(text.contains("Give a reason for the \(open) answers"))
    #expect(text.contains("redelivery-repeats-the-effect"))
  }

  @Test
  func `an answer becomes stale with its load or its product, and not with an unrelated read`()
    throws
  {
    try removeConsumer()
    try pipe(ChecklistListing(path).questions.map { "\($0.id): yes" })
    func stale() throws -> Set<String> {
      Set(try ChecklistListing(path).questions.filter(\.stale).compactMap(\.item))
    }
    try replace("  view:", with: "  peek: {service: api, rate: 1/s, reads: [pages]}\n  view:")
    try replace("rate: 100/s", with: "rate: 300/s")
    #expect(try stale() == [])
    try replace("rate: 300/s", with: "rate: 2000/s")
    #expect(
      try stale().isSuperset(of: ["overload", "metastable-failure", "hot-key", "node-joins"]))
    #expect(try stale().isDisjoint(with: ["poison-message", "change-goes-wrong"]))
    try replace("rate: 2000/s", with: "rate: 100/s")
    try replace("postgresql", with: "mysql")
    #expect(
      try stale().isSuperset(of: [
        "leader-fails", "restore-drill", "node-joins",
      ]))
    #expect(try stale().isDisjoint(with: ["poison-message", "change-goes-wrong"]))
  }

  @Test(arguments: ["dynamodb", "spanner", "firestore"])
  func `a store that its provider replicates is not asked about as a single node`(
    product: String
  ) throws {
    try replace(
      "postgresql, replicas: [eu/a, eu/b], failover: {mode: automatic, fencing: stonith}",
      with: "\(product), replicas: [eu]")
    try removeConsumer()
    let drill = try ChecklistListing(path).questions.first { $0.id == "failover-drill@stores.db" }
    #expect(drill?.required == true && drill?.question.contains("failover by its provider") == true)
  }

  @Test func `a no to a failure of the advice adds the next step, and changes no spec`() throws {
    let text = """
      dsdesign: 1
      system: {name: Seats}
      data: {seat: {class: inventory}}
      operations: {hold: {rate: 10/s, reads: [seat], writes: [seat]}}
      """
    try text.write(toFile: path, atomically: true, encoding: .utf8)
    try walk("leader-fails", "n\nAda\n\n")
    let review = try review()
    let steps = review.split(separator: "\n").compactMap { $0.wholeMatch(of: /(\d+)\. (.*)/) }
    #expect(steps.count > 1 && steps.map { Int($0.1) } == Array(1...steps.count))
    #expect(
      steps.last?.2.contains("Owner: Ada") == true && review.contains("(step \(steps.count))"))
    #expect(spec == text)
  }
}
