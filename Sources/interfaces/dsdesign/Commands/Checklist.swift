import Analysis
import ArgumentParser
import Checklist
import CommandReports
import DSDesignKit
import Design
import DesignReview
import Diagnostics
import Evidence
import JSONDocument
import Knowledge
import ReportBuilder
import SystemIO
import SystemModel
import TextFormatting

#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

struct ChecklistCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "checklist",
    abstract: "Walks through the failure-resilience checklist for a spec.",
    discussion: """
      It asks about ten yes-or-no questions about the parts of this system, the \
      riskiest first. On a terminal, it offers to write each answer into the spec. Keys: y yes, p partly, n no, x \
      not applicable, i details, e note, o owner, d due date, u clear the answer, b back, s skip, q \
      quit. Each change is saved immediately to NAME.checklist.yaml next to the spec, and your \
      comments in that file are preserved. The next walk resumes with the questions that are \
      unanswered, or stale because the underlying facts have changed.

      If standard input is not a terminal, each line answers a question by its ID, as in \
      'expiry-alerts@system: yes'. --list shows the IDs. After the colon comes yes, partly, no, not \
      applicable, 'note TEXT', 'owner NAME', 'due DATE' or clear. If a line is invalid, nothing is \
      saved. Piped answers never change the spec.
      """)

  enum Format: String, CaseIterable, ExpressibleByArgument { case markdown, json }

  @Argument(help: .spec(standardInput: " and requires --list or --non-interactive"))
  var path: String?

  var file: String { common.name(ofSpec: path) }

  @Flag(help: "Print the questions with their IDs and answers, without prompting.")
  var list = false

  @Flag(help: "Do not prompt, and exit with 1 if a --fail-on condition is met.")
  var nonInteractive = false

  @Option(
    help: ArgumentHelp(
      "The answers file. Defaults to NAME.checklist.yaml next to the spec.", valueName: "file")
  )
  var answers: String?

  @Option(
    help: ArgumentHelp(
      "Exit with 1 if a required question is unanswered, or an answer is negative (no or partly), stale, overdue or contradicted (yes or not applicable although the spec shows no). Takes a comma-separated list of conditions, or never. With --non-interactive, defaults to 'unanswered,negative,stale'.",
      valueName: "conditions"))
  var failOn: FailGates?

  @Option(help: "Output format for the list: markdown or json.")
  var format: Format = .markdown

  @Flag(help: "In Markdown, add each question's expected behavior and game day.")
  var details = false

  @Option(
    help: ArgumentHelp(
      "Start with all questions about this failure, such as overload.", valueName: "id"),
    completion: .checklistItems)
  var item: String?

  @Flag(help: "Include every question, even if it is optional or already answered.")
  var all = false

  @OptionGroup var dateOption: TodayOption<AnswerDate>

  @OptionGroup var common: CommonOptions

  private var skipsPrompts: Bool { list || nonInteractive }

  func validate() throws {
    if let today = dateOption.today, CalendarDate(today) == nil {
      throw ValidationError("'\(today)' is not a date; use the format 2026-12-31.")
    }
    if file == "-", !skipsPrompts {
      throw ValidationError(
        "The spec is read from standard input, so answers cannot be. Add --list or --non-interactive, or pass the spec as a file."
      )
    }
  }

  func run() throws {
    common.apply()
    let today = dateOption.today ?? ReportDate.today()
    let isOnTerminal = !skipsPrompts && isatty(0) == 1 && isatty(1) == 1
    let spec = try CheckedSpec(path, isWritable: isOnTerminal, today: today, common: common)
    let ids = spec.checklist.items.map(\.item.id)
    if let item, !ids.contains(item) {
      throw DiagnosticError(
        "the checklist has no item '\(item)'", file: "checklist",
        help: Spelling.nearest(to: item, among: ids).map { "did you mean '\($0)'?" }
          ?? "use one of: " + ids.joined(separator: ", "))
    }
    let store = answersPath.map { AnswersStore(path: $0, items: ids, isWritable: true) }
    if skipsPrompts, answers != nil, store?.exists == false {
      throw DiagnosticError("the answers file does not exist", file: answers)
    }
    let state = spec.checklist.state(with: try store?.load().answers ?? [:])
    if skipsPrompts {
      return try finish(print(state, of: spec.checklist))
    }
    guard let store else { return }
    try finish(walk(state, store, spec, isOnTerminal: isOnTerminal))
  }

  private var answersPath: String? {
    answers ?? (file == "-" ? nil : AnswersFile.path(besides: file))
  }

  // MARK: Output

  private func print(_ state: ChecklistState, of checklist: SystemChecklist)
    -> ChecklistState
  {
    switch format {
    case .markdown:
      Terminal.printMarkdown(
        ChecklistMarkdown(state, of: checklist, from: item, listsAll: all).document(inFull: details)
      )
    case .json:
      let document = ChecklistJSON(state, plan: checklist.plan).document(
        system: checklist.analysis.description.system.value.name.value, file: file,
        answersFile: answersPath, failed: failed(state))
      Terminal.print(JSONWriter.text(document, pretty: true) + "\n")
    }
    return state
  }

  private func walk(
    _ state: ChecklistState, _ store: AnswersStore, _ spec: CheckedSpec, isOnTerminal: Bool
  ) throws -> ChecklistState {
    Terminal.flush()
    let arguments = ([file] + (answers.map { ["--answers", $0] } ?? [])).map(Shell.quoted).joined(
      separator: " ")
    let session = WalkSession(
      walk: Walkthrough(state, from: item, asksAll: all), spec: spec, store: store,
      arguments: arguments)
    if isOnTerminal, let keys = KeyReader() {
      var terminal = TerminalWalk(session: session, keys: keys)
      return terminal.run()
    }
    var piped = PipedAnswers(session: session)
    // If only the output is redirected, nobody would see a prompt, so do not wait for input.
    if isatty(0) == 0 { try piped.save(Files.read("-")) }
    piped.close(from: item, listsAll: all)
    return piped.session.walk.state
  }

  // MARK: Exit code

  private var gates: [ChecklistGate] {
    failOn?.gates ?? (nonInteractive ? [.unanswered, .negative, .stale] : [])
  }

  private func failed(_ state: ChecklistState) -> [(gate: ChecklistGate, id: String)] {
    gates.flatMap { gate in gate.entries(in: state).map { (gate, $0) } }
  }

  private func finish(_ state: ChecklistState) throws {
    let failed = failed(state)
    guard !failed.isEmpty else { return }
    for gate in gates {
      let ids = failed.filter { $0.gate == gate }.map(\.id)
      if !ids.isEmpty {
        Terminal.printError("checklist: \(gate.rawValue): \(ids.joined(separator: ", "))\n")
      }
    }
    throw ExitCode(1)
  }
}

/// The value of `--fail-on`: a comma-separated list of conditions, or `never`.
struct FailGates: ExpressibleByArgument {
  let gates: [ChecklistGate]

  init?(argument: String) {
    if argument == "never" {
      gates = []
      return
    }
    let words = argument.split(separator: ",", omittingEmptySubsequences: false)
    let read = words.compactMap { ChecklistGate(rawValue: String($0)) }
    guard read.count == words.count, !read.isEmpty else { return nil }
    gates = ChecklistGate.allCases.filter(read.contains)
  }

  static var allValueStrings: [String] { ChecklistGate.allCases.map(\.rawValue) + ["never"] }
}
