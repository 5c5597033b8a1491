import Foundation
import Testing
import TestScale

#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

/// End-to-end tests of the checklist on a terminal, with piped input, and in CI.
@Suite struct ChecklistTests {
  private let folder: TemporaryFolder
  private let design: String
  private var answersPath: String { folder.url.appending(path: "design.checklist.yaml").path }

  init() throws {
    folder = try TemporaryFolder()
    design = try folder.file("design.yaml", Self.starter)
  }

  private static let starter =
    (try? String(
      contentsOf: Tool.root.appending(path: "templates/systems/order-platform.yaml"),
      encoding: .utf8)) ?? ""
  private static let count = 23

  private var answers: String {
    (try? String(contentsOfFile: answersPath, encoding: .utf8)) ?? ""
  }

  private func terminal(
    _ arguments: String..., columns: UInt16 = 80, environment: [String: String] = [:]
  ) throws -> PseudoTerminal {
    try PseudoTerminal(
      ["checklist", design, "--today", "2026-11-24"] + arguments, columns: columns,
      environment: environment)
  }

  private func answerCount(_ text: String) -> Int {
    text.components(separatedBy: "\n    answer: ").count - 1
  }

  /// The 1-based positions of the open items.
  private func open() throws -> [Int] {
    try items().enumerated().compactMap {
      $0.element["open"] as? Bool == true ? $0.offset + 1 : nil
    }
  }

  /// An answer's key, and the replies to the questions that follow it.
  private func keys(_ key: String, for item: [String: Any]) -> String {
    key + (key == "n" ? "\n\n" : key != "p" && item["shows"] as? String == "no" ? "Tested\n" : "")
  }

  private func items() throws -> [[String: Any]] {
    let list = try Tool.run("checklist", design, "--list", "--format", "json")
    let document = try JSONSerialization.jsonObject(with: Data(list.output.utf8))
    return try #require((document as? [String: Any])?["items"] as? [[String: Any]])
  }

  // MARK: Terminal

  @Test
  func `a walk can be quit and resumed, and a spec change marks answers as stale`()
    throws
  {
    let asked = try open().count
    #expect(asked > 20)
    let all = try items()
    let first = try terminal()
    for number in 1...5 {
      try first.expect("== \(number)/\(Self.count) ")
      try first.expect("> ")
      first.send(keys(number % 2 == 0 ? "n" : "y", for: all[number - 1]))
    }
    try first.expect("== 6/\(Self.count) ")
    first.send("q")
    try first.expect("3 yes, 2 no")
    #expect(try first.end() == 0)
    #expect(first.isRestored)
    #expect(answerCount(answers) == 5)

    let second = try terminal()
    for number in try open() {
      try second.expect("== \(number)/\(Self.count) ")
      try second.expect("> ")
      second.send(keys(["y", "p", "n", "x"][number % 4], for: all[number - 1]))
    }
    try second.expect("Answers:")
    #expect(try second.end() == 0)
    #expect(answerCount(answers) == asked)

    let changed = Self.starter.replacing(
      "timeout: 30s, fencing: none", with: "timeout: 30s, fencing: stonith")
    try changed.write(toFile: design, atomically: true, encoding: .utf8)
    let third = try terminal()
    try third.expect("== 1/\(Self.count) ")
    try third.expect("Your answer: yes (2026-11-24)")
    try third.expect("Stale: ")
    try third.expect("stores.orders-db.finding.unfenced-automatic-failover")
    try third.expect("high")
    third.send("q")
    #expect(try third.end() == 0)
    let list = try Tool.run("checklist", design, "--list", "--today", "2026-11-24")
    #expect(list.output.contains("(`leader-fails`) | no | yes |  |  | **stale**"))
  }

  @Test func `a contradicted answer needs a reason, and no asks for an owner and a date`() throws {
    let walk = try terminal()
    try walk.expect("> ")
    walk.send("y")
    try walk.expect("The spec contradicts this answer.")
    walk.send("\n")
    try walk.expect("== 1/")
    #expect(answers.isEmpty)
    walk.send("no\nplatform\n2027-01-31\nq")
    try walk.expect("Next: dsdesign checklist")
    #expect(try walk.end() == 0)
    #expect(
      answers.contains("answer: no\n") && answers.contains("owner: platform\n")
        && answers.contains("due: 2027-01-31\n"))
  }

  @Test func `typing yes in full saves no note`() throws {
    let walk = try terminal("--item", "something-expires")
    try walk.expect("> ")
    walk.send("yes\nq")
    #expect(try walk.end() == 0)
    #expect(answerCount(answers) == 1 && !answers.contains("    note:"))
  }

  @Test func `Enter after an answer does not skip the next item`() throws {
    let walk = try terminal()
    try walk.expect("> ")
    walk.send("p\np\n\nq")
    #expect(try walk.end() == 0)
    #expect(try items().prefix(3).map { $0["open"] as? Bool } == [false, false, true])
    #expect(walk.output.contains("== 4/") && !walk.output.contains("== 5/"))
  }

  @Test(arguments: ["leader-fails", "hot-key"])
  func `an owner and a note that follow an answer belong to the answered item`(item: String) throws
  {
    let walk = try terminal("--item", item)
    try walk.expect("> ")
    walk.send("poAda\neAsk the DBA\nq")
    #expect(try walk.end() == 0)
    #expect(answerCount(answers) == 1 && !answers.contains("network-splits"))
    #expect(answers.contains("\n  \(item):\n    answer: partly\n"))
    #expect(answers.contains("owner: Ada\n") && answers.contains("note: Ask the DBA\n"))
  }

  @Test func `moving lines in the spec does not make answers stale`() throws {
    _ = try Tool.run(["checklist", design], input: Data("y\nn\np\n".utf8))
    try ("# one\n# two\n" + Self.starter.replacing("\nteam:", with: "\n\n# our team\nteam:"))
      .write(toFile: design, atomically: true, encoding: .utf8)
    let outcome = try Tool.run("checklist", design, "--non-interactive", "--fail-on", "stale")
    #expect(outcome.code == 0, "\(outcome.errors)")
  }

  @Test func `a note, an owner and a due date can be typed, edited and saved`() throws {
    let walk = try terminal()
    try walk.expect("> ")
    walk.send("eAsk the DBA\u{7F}\u{7F}\u{7F}team: \u{1F50D} who?\n")
    try walk.expect("Saved for ")
    try walk.expect(": note")
    walk.send("oAda\n")
    try walk.expect("Saved for ")
    try walk.expect(": owner")
    walk.send("d31.12.\n")
    try walk.expect("is not a date")
    walk.send("\u{15}2026-12-31\n")
    try walk.expect("Saved for ")
    try walk.expect(": due")
    walk.send("oEve\u{1B}")
    try walk.expect("> ")
    walk.send("p")
    try walk.expect("== 2/")
    walk.send("b")
    try walk.expect("Your answer: partly (2026-11-24) · owner Ada · due 2026-12-31")
    try walk.expect("Note: Ask the team: \u{1F50D} who?")
    walk.send("u")
    try walk.expect("Saved for ")
    try walk.expect(": no answer")
    walk.send("q")
    #expect(try walk.end() == 0)
    #expect(
      answers.contains(
        "    note: \"Ask the team: \u{1F50D} who?\"\n    owner: Ada\n    due: 2026-12-31\n"))
    #expect(!answers.contains("rests_on:\n  leader-fails"))
  }

  @Test(arguments: [SIGINT, SIGTERM, SIGQUIT, SIGHUP].prefix(scaled(4)))
  func `a signal ends the walk, saves every answer and restores the terminal`(number: Int32)
    throws
  {
    let walk = try terminal()
    try walk.expect("> ")
    walk.send("p")
    try walk.expect("== 2/")
    try walk.expect("> ")
    walk.send("eHalf a thou")
    try walk.expect("note: Half a thou")
    if number == SIGINT { walk.send("\u{03}") } else { walk.signal(number) }
    #expect(try walk.end() == 128 + number)
    #expect(walk.isRestored)
    #expect(answerCount(answers) == 1)
    #expect(answers.contains("note: Half a thou\n"))
  }

  @Test(.enabled(if: runsFullTests, "runs in make test-all"))
  func `a terminal hangup loses no answers`() throws {
    let walk = try terminal()
    try walk.expect("> ")
    walk.send("n\n\n")
    try walk.expect("== 2/")
    walk.hangUp()
    #expect(try walk.end() != 0)
    #expect(answerCount(answers) == 1)
  }

  /// The kernel does not suspend a process that has no shell to resume it, so it continues
  /// immediately.
  @Test(.enabled(if: runsFullTests, "runs in make test-all"))
  func `after SIGTSTP the item is redrawn and the walk continues`() throws {
    let walk = try terminal()
    try walk.expect("> ")
    walk.signal(SIGTSTP)
    try walk.expect("== 1/")
    walk.send("yTested\n")
    try walk.expect("== 2/")
    walk.send("q")
    #expect(try walk.end() == 0)
    #expect(walk.isRestored)
  }

  @Test(arguments: [["TERM": "dumb"], ["NO_COLOR": "1"]])
  func `the text is the same without color`(environment: [String: String]) throws {
    func shown(_ environment: [String: String]) throws -> String {
      let walk = try terminal(environment: environment)
      try walk.expect("> ")
      walk.send("q")
      #expect(try walk.end() == 0)
      return walk.output
    }
    let plain = try shown(environment)
    let styled = try shown([:])
    #expect(!plain.contains("\u{1B}"))
    #expect(styled.contains("\u{1B}[1m"))
    #expect(styled.replacing("\u{1B}[1m", with: "").replacing("\u{1B}[0m", with: "") == plain)
  }

  @Test(arguments: [UInt16(20), 40, 200].prefix(scaled(3)))
  func `no line is wider than the terminal`(columns: UInt16)
    throws
  {
    let walk = try terminal("--all", columns: columns)
    for number in 1...Self.count {
      try walk.expect("== \(number)/")
      try walk.expect("> ")
      walk.send("s")
    }
    #expect(try walk.end() == 0)
    let text = walk.output.replacing("\u{1B}[1m", with: "").replacing("\u{1B}[0m", with: "")
    // The answers path can be one long word, which is wrapped rather than truncated.
    for line in text.split(separator: "\n") {
      #expect(line.unicodeScalars.count <= Int(min(columns, 100)), "\(line)")
    }
  }

  /// The rows that a terminal shows at the prompt.
  private func screen(of walk: PseudoTerminal) throws -> String {
    try walk.expect("? help\n> ")
    let rows = walk.output.split(separator: "\n", omittingEmptySubsequences: false)
    return rows.suffix(24).joined(separator: "\n")
  }

  @Test func `the title, the question, the evidence and the keys fit in 24 rows`() throws {
    let walk = try terminal("--all")
    for number in 1...Self.count {
      // A long note, an unknown key and the help must not push the question off the screen.
      let note = "e" + String(repeating: "a long note ", count: 60) + "\n"
      for keys in number == 1 ? [note, "z", "?q", "s"] : ["s"] {
        let shown = try screen(of: walk)
        #expect(shown.contains("== \(number)/") && shown.contains("The spec shows: "), "\(shown)")
        walk.send(keys)
      }
    }
    #expect(try walk.end() == 0)
  }

  @Test func `an item shows the model checker's results, and its details show the trace`() throws {
    let walk = try terminal("--item", "message-duplicated")
    #expect(try screen(of: walk).contains("Model checker: at-most-once is violated for ship-order"))
    walk.send("i    ")
    try walk.expect("Non-idempotent consumer in ship-order")
    try walk.expect("Game day")
    #expect(answers.isEmpty)
  }

  @Test func `concurrent edits to the answers file are preserved, including comments`() throws {
    let walk = try terminal()
    try walk.expect("> ")
    walk.send("yTested\n")
    try walk.expect("== 2/")
    let edited = answers.replacing(
      "    answer: yes", with: "    # seen on Monday\n    answer: no\n    ticket: OPS-7")
    try edited.write(toFile: answersPath, atomically: true, encoding: .utf8)
    walk.send("p")
    try walk.expect("== 3/")
    walk.send("q")
    try walk.expect("1 partly, 1 no")
    #expect(try walk.end() == 0)
    #expect(answers.contains("    # seen on Monday\n    answer: no\n    ticket: OPS-7\n"))
  }

  @Test
  func `an answers file that becomes invalid is not overwritten, and the save can be retried`()
    throws
  {
    let walk = try terminal()
    try walk.expect("> ")
    walk.send("yTested\n")
    try walk.expect("== 2/")
    let good = answers
    try "answers: [".write(toFile: answersPath, atomically: true, encoding: .utf8)
    walk.send("p")
    try walk.expect("Not saved.")
    #expect(answers == "answers: [")
    try good.write(toFile: answersPath, atomically: true, encoding: .utf8)
    walk.send("p")
    try walk.expect("== 3/")
    walk.send("q")
    #expect(try walk.end() == 0)
    #expect(answerCount(answers) == 2)
  }

  // MARK: Crashes

  @Test(.enabled(if: runsFullTests, "runs in make test-all"))
  func `SIGKILL at any time leaves a complete answers file`() throws {
    let lines = Data(
      (0..<400).map { $0 % 2 == 0 ? "e note \($0)\n" : "o owner \($0)\n" }.joined().utf8)
    let input = try folder.file("in", lines)
    var seen: Set<String> = []
    for round in 0..<10 {
      try? FileManager.default.removeItem(atPath: answersPath)
      let process = Process()
      process.executableURL = Tool.executable
      process.arguments = ["checklist", design]
      process.standardInput = try FileHandle(forReadingFrom: URL(fileURLWithPath: input))
      process.standardOutput = FileHandle.nullDevice
      process.standardError = FileHandle.nullDevice
      try process.run()
      for _ in 0..<10_000 where !FileManager.default.fileExists(atPath: answersPath) { usleep(500) }
      usleep(useconds_t(round * 4_300))
      kill(process.processIdentifier, SIGKILL)
      process.waitUntilExit()
      let list = try Tool.run("checklist", design, "--list")
      #expect(list.code == 0, "\(list.errors)\n\(answers)")
      #expect(answers.hasSuffix("\n"))
      seen.insert(answers)
    }
    // Check that the kills happened at different times.
    #expect(seen.count > 3)
    let names = try FileManager.default.contentsOfDirectory(atPath: folder.url.path)
    #expect(names.filter { $0.hasSuffix(".tmp") }.count <= 1)
  }

  // MARK: Piped input

  @Test func `piped lines answer the items in order`() throws {
    let outcome = try Tool.run(
      ["checklist", design, "--today", "2026-11-24"],
      input: Data("y\npartly\nowner Ada\nN/A\n\nnot applicable\nback\ne why: because\nq\n".utf8))
    #expect(outcome.code == 0, "\(outcome.errors)")
    let listed = try items()
    #expect(
      listed.prefix(5).map { $0["answer"] as? String } == [
        "yes", "partly", "not applicable", nil, "not applicable",
      ])
    #expect(listed.prefix(3).map { $0["owner"] as? String } == [nil, "Ada", nil])
    #expect(listed[4]["note"] as? String == "why: because")
    #expect(outcome.output.contains("1 yes, 1 partly, "))
  }

  @Test(arguments: ["leader-fails", "hot-key"])
  func `a piped note, owner and date belong to the item that was just answered`(item: String) throws
  {
    let outcome = try Tool.run(
      "checklist", design, "--item", item, input: "n\ne look\no Ada\nd 2027-01-31\n")
    #expect(outcome.code == 0, "\(outcome.errors)")
    let annotated = try items().filter { $0["owner"] is String || $0["note"] is String }
    #expect(
      annotated.map { entry in
        ["id", "answer", "note", "owner", "due"].map { entry[$0] as? String }
      }
        == [[item, "no", "look", "Ada", "2027-01-31"]])
  }

  @Test func `an invalid line is reported and earlier answers are saved`() throws {
    let outcome = try Tool.run("checklist", design, input: "y\nmaybe\nn\n")
    #expect(outcome.code == 2)
    #expect(outcome.errors.contains("<stdin>: error: line 2: 'maybe' is not a valid answer"))
    #expect(answerCount(answers) == 1)
  }

  @Test func `empty input creates no answers file`() throws {
    let outcome = try Tool.run("checklist", design, input: "")
    #expect(outcome.code == 0)
    #expect(!FileManager.default.fileExists(atPath: answersPath))
  }

  // MARK: CI

  @Test(arguments: [
    ([], 1), (["--fail-on", "never"], 0), (["--fail-on", "stale"], 0),
    (["--fail-on", "overdue"], 1),
    (["--fail-on", "contradicted"], 1), (["--fail-on", "stale,negative"], 1),
    (["--fail-on", "sometimes"], 2), (["--answers", "nowhere.yaml"], 2),
  ])
  func `the exit code follows --fail-on`(arguments: [String], code: Int) throws {
    let lines = "d 2026-01-01\nn\ny\ny\ny\ny\ny\n"
    _ = try Tool.run("checklist", design, "--item", "leader-fails", input: lines)
    _ = try Tool.run("checklist", design, "--item", "data-loss", input: "y\n")
    let outcome = try Tool.run(
      ["checklist", design, "--non-interactive", "--today", "2026-11-24"] + arguments)
    #expect(Int(outcome.code) == code, "\(outcome.errors)")
  }

  @Test func `--answers sets the path of the answers file`() throws {
    let other = folder.url.appending(path: "ours.yaml").path
    _ = try Tool.run("checklist", design, "--answers", other, input: "y\n")
    #expect(FileManager.default.fileExists(atPath: other))
    #expect(!FileManager.default.fileExists(atPath: answersPath))
  }

  @Test(arguments: [
    (["-"], "answers cannot"),
    (["design.yaml", "--item", "leader-fail"], "did you mean 'leader-fails'?"),
    (["design.yaml", "--today", "now"], "'now' is not a date"),
  ])
  func `usage errors are reported`(arguments: [String], message: String) throws {
    let outcome = try Tool.run(["checklist"] + arguments.map { $0 == "design.yaml" ? design : $0 })
    #expect(outcome.code == 2)
    #expect(outcome.errors.contains(message), "\(outcome.errors)")
  }

  @Test func `a file that is not an answers file is left unchanged`() throws {
    let outcome = try Tool.run("checklist", design, "--answers", design, input: "y\n")
    #expect(outcome.code == 2)
    #expect(outcome.errors.contains("not an answers file"))
    #expect(try String(contentsOfFile: design, encoding: .utf8) == Self.starter)
  }

  @Test func `saving preserves a symbolic link and the file mode`() throws {
    _ = try Tool.run("checklist", design, input: "y\n")
    let real = folder.url.appending(path: "real.yaml").path
    try FileManager.default.moveItem(atPath: answersPath, toPath: real)
    symlink("real.yaml", answersPath)
    chmod(real, 0o600)
    #expect(try Tool.run("checklist", design, input: "n\n").code == 0)
    var status = stat()
    lstat(answersPath, &status)
    #expect(status.st_mode & S_IFMT == S_IFLNK)
    stat(real, &status)
    #expect(status.st_mode & 0o777 == 0o600)
    #expect(answerCount(answers) == 2)
  }

  @Test func `the detailed list matches the golden file`() throws {
    let arguments = ["--list", "--details", "--today", "2026-01-01"]
    let outcome = try Tool.run(["checklist", "templates/systems/order-platform.yaml"] + arguments)
    #expect(outcome.code == 0, "\(outcome.errors)")
    try expectGolden(outcome.output, "checklist/order-platform.md")
  }
}
