import Foundation
import Testing

/// Answers files of every stored form open whole, and never give a false all-clear.
@Suite struct ChecklistSavedAnswerTests {
  private static let stored = Tool.root.appending(path: "Tests/Fixtures/stored")
  private static let seats = """
    dsdesign: 1
    system: {name: Seats}
    data: {seat: {class: inventory}}
    services: {psp: {external: true, idempotency_keys: true}}
    operations:
      hold: {rate: 10/s, reads: [seat], writes: [seat]}
      pay: {rate: 1/s, writes: [seat], calls: [psp]}

    """
  /// What version 0.3.0 wrote on a terminal, with a comment and a key of the team's.
  private static let titled = """
    dsdesign_checklist: 1
    answers:
      # asked on Monday
      "step@set-up-the-store":
        answer: no
        answered: 2027-01-04
        question: "Set up the store. Will a test show that stopping the primary under load loses no acknowledged write, and it rejects writes on its return?"
        owner: Ada
        due: 2027-02-01
        ticket: OPS-7
      "step@pay-record-the-intent-then-call-outline":
        answer: yes
        answered: 2027-01-04
        question: "`pay`: record the intent, then call (outline). Will a test show that a crash before or after the call leaves exactly one effect, and a recorded outcome?"
        item: message-duplicated
      "step@add-the-routine-safeguards":
        answer: partly
        answered: 2027-01-04
        question: "Add the routine safeguards. Will a test show that concurrent and repeated requests leave the data correct?"
    relies_on:
      "step@set-up-the-store": {}
      "step@pay-record-the-intent-then-call-outline": {}
      "step@add-the-routine-safeguards": {}

    """

  private let folder: TemporaryFolder

  init() throws { folder = try TemporaryFolder() }

  private func text(_ url: URL) throws -> String { try String(contentsOf: url, encoding: .utf8) }
  private var answers: String {
    get throws { try text(folder.url.appending(path: "system.checklist.yaml")) }
  }

  /// Writes a spec with its answers, and returns the spec's path.
  private func write(_ spec: String, answers: String) throws -> String {
    _ = try folder.file("system.checklist.yaml", answers)
    return try folder.file("system.yaml", spec)
  }

  private func copy(_ name: String, editing edit: (String) -> String = { $0 }) throws -> String {
    try write(
      text(Self.stored.appending(path: "\(name).yaml")),
      answers: edit(text(Self.stored.appending(path: "\(name).checklist.yaml"))))
  }

  private func pipe(_ script: String, to spec: String) throws {
    let outcome = try Tool.run("checklist", spec, input: script)
    try #require(outcome.code == 0, "\(outcome.errors)")
  }

  @Test(arguments: [
    (
      "requirements", "requirements",
      [
        "step@set-up-the-store": "yes", "step@give-record-the-intent-then-call-outline": "no",
        "step@add-the-routine-safeguards": "partly",
      ]
    ),
    (
      "project/system", "project/piped",
      [
        "leader-fails": "no", "network-splits": "yes", "message-lost": "partly",
        "message-duplicated": "not applicable",
      ]
    ),
    (
      "project/system", "project/terminal",
      [
        "idempotent@operations.borrow": "yes", "restore-tested@stores.db": "no",
        "call-timeout@operations.remind": "partly", "partition-drill@operations.borrow": "no",
        "lost-response-drill@operations.borrow": "yes", "replacement-drill@stores.db": "no",
      ]
    ),
  ])
  func `every answer that the release saved opens`(
    spec: String, file: String, expected: [String: String]
  ) throws {
    let list = try ChecklistListing(
      write(
        text(Self.stored.appending(path: "0.3.0/\(spec).yaml")),
        answers: text(Self.stored.appending(path: "0.3.0/\(file).checklist.yaml"))))
    let answered = (list.questions + list.answersWithoutQuestion).filter { $0.answer != nil }
    #expect(Dictionary(uniqueKeysWithValues: answered.map { ($0.id, $0.answer) }) == expected)
    #expect(answered.allSatisfy { !$0.stale })
    // Whole items, and the steps of a proposal, are no longer asked about.
    #expect(list.answersWithoutQuestion.count == (file == "project/terminal" ? 0 : expected.count))
  }

  // MARK: Answers to whole items

  @Test func `answers to items are listed everywhere, and survive a save`() throws {
    let spec = try copy("library")
    let before = try answers
    try pipe("expiry-alerts@system: yes", to: spec)
    let lines = try answers.split(separator: "\n")
    #expect(lines.difference(from: before.split(separator: "\n")).removals.isEmpty)
    let listed = try ChecklistListing(spec).answersWithoutQuestion
    #expect(
      listed.map { [$0.id, $0.answer, $0.note, $0.owner, $0.due] } == [
        ["leader-fails", "yes", "asked in March", "Ann", "2027-01-31"],
        ["message-lost", "partly", nil, nil, nil], ["network-splits", "no", nil, nil, nil],
      ])
    let walk = try PseudoTerminal(["checklist", spec])
    try walk.expect("> ")
    walk.send("q")
    #expect(try walk.end() == 0)
    let outputs = try [[], ["--list"]].map { try Tool.run(["checklist", spec] + $0).output }
    for output in outputs + [walk.output] {
      #expect(listed.allSatisfy { output.contains($0.id) }, "\(output)")
    }
  }

  @Test func `a yes to every item answers no question`() throws {
    let spec = try copy("project/system") { $0.replacing("answer: partly", with: "answer: yes") }
    let (open, list) = (
      try ChecklistListing.failing("unanswered", spec), try ChecklistListing(spec)
    )
    #expect(list.answersWithoutQuestion.count == 22 && list.answers == [:])
    #expect(try ChecklistListing.failing("contradicted", spec).contains("leader-fails"))
    try FileManager.default.removeItem(at: folder.url.appending(path: "system.checklist.yaml"))
    #expect(try !open.isEmpty && open == ChecklistListing.failing("unanswered", spec))
  }

  @Test func `a no to an item is a gap until it is cleared`() throws {
    let spec = try write(
      Self.seats,
      answers:
        "dsdesign_checklist: 1\nanswers: {overload: {answer: no, owner: Ada, due: 2026-01-01}}\n")
    try pipe(ChecklistListing(spec).questions.map { "\($0.id): yes\n" }.joined(), to: spec)
    for condition in ["negative", "overdue"] {
      #expect(try ChecklistListing.failing(condition, spec) == ["overload"])
    }
    #expect(try Tool.run("review", spec).output.contains(/\n\d+\. Overload.*Owner: Ada/))
    try pipe("overload: clear", to: spec)
    #expect(try ChecklistListing.failing("unanswered,negative,stale,overdue", spec) == [])
  }

  @Test func `a terminal can clear an answer to an item, and cannot change it`() throws {
    let spec = try write(
      Self.seats, answers: "dsdesign_checklist: 1\nanswers: {hot-key: {answer: no}}\n")
    let walk = try PseudoTerminal(["checklist", spec, "--item", "hot-key"])
    walk.send("sy")
    try walk.expect("can only be cleared")
    #expect(try ChecklistListing.failing("negative", spec) == ["hot-key"])
    walk.send("u")
    try walk.expect("== 3/")
    walk.send("q")
    #expect(try walk.end() == 0)
    #expect(try ChecklistListing(spec).answersWithoutQuestion.isEmpty)
  }

  // MARK: Steps of earlier proposals

  @Test(arguments: ["step@", "build@"])
  func `an answer about a step survives a save, and its no still counts`(prefix: String) throws {
    let stored = Self.titled.replacing("step@", with: prefix)
    let spec = try write(Self.seats, answers: stored)
    try pipe("advice:leader-fails@system: yes", to: spec)
    let lines = try answers.split(separator: "\n")
    #expect(lines.difference(from: stored.split(separator: "\n")).removals.isEmpty)
    #expect(try ChecklistListing(spec).answersWithoutQuestion.count == 3)
    #expect(
      try ChecklistListing.failing("negative", spec).sorted()
        == ["add-the-routine-safeguards", "set-up-the-store"].map { prefix + $0 })
  }

  // MARK: Questions that are gone

  @Test(arguments: ["yes", "no"])
  func `an answer about a removed part is kept, and returns with the part`(answer: String) throws {
    let id = "failed-call-retried@operations.pay"
    let seats =
      Self.seats.replacing("class: inventory", with: "class: inventory, store: db")
      + "stores: {db: {product: postgresql}}\n"
    let spec = try folder.file("system.yaml", seats)
    try pipe("\(id): \(answer)\n\(id): note in the runbook", to: spec)
    _ = try folder.file("system.yaml", seats.replacing("pay:", with: "charge:"))
    try pipe("expiry-alerts@system: yes", to: spec)
    let gone = try ChecklistListing(spec).answersWithoutQuestion
    #expect(gone.map { [$0.id, $0.answer, $0.note] } == [[id, answer, "in the runbook"]])
    #expect(
      try ChecklistListing.failing("unanswered", spec).contains(
        "failed-call-retried@operations.charge"))
    _ = try folder.file("system.yaml", seats)
    #expect(try ChecklistListing(spec).answers[id] == answer)
  }
}
