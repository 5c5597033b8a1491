import Analysis
import Checklist
import CommandReports
import DSDesignKit
import Design
import DesignReview
import Diagnostics
import Markup
import ReportBuilder
import SystemIO
import SystemModel

/// The spec that the checklist is about. An answer can add a line to it.
struct CheckedSpec {
  /// The spec with some lines added, and their effect on the findings.
  struct Revision {
    let lines: [String]
    /// Sentences that name the findings that the lines close, confirm or reveal.
    let effects: [String]
    /// The fingerprints of the findings that are no longer in doubt, or are new.
    let confirmed: [String]
    /// Whether writing the lines also replaces other spellings by the standard ones.
    let respells: Bool
    fileprivate let files: [SourceFile]
    fileprivate let result: AnalysisResult
  }

  private(set) var checklist: SystemChecklist
  /// A sentence for each change that was written.
  private(set) var changes: [String] = []
  private var result: AnalysisResult
  private var files: [SourceFile]
  private var backedUp: Set<String> = []
  private let session: Session

  /// Reads and analyzes a spec. If `isWritable` is false, its files are protected from being overwritten.
  init(_ path: String?, isWritable: Bool, today: String, common: CommonOptions)
    throws(DiagnosticError)
  {
    let (files, configuration) = try common.spec(path, forUpdate: isWritable)
    var options = AnalysisOptions(today: today)
    options.rules = configuration.rules
    (self.files, session) = (files, try common.session(configuration))
    result = try session.analyze(files, options: options)
    Terminal.report(result.warnings)
    checklist = Self.checklist(of: result)
  }

  /// A spec without an architecture has no failure modes to ask about, so its checklist is about the
  /// design proposed for it.
  private static func checklist(of result: AnalysisResult) -> SystemChecklist {
    SystemChecklist(
      result.analysis, plan: ChecklistPlan(result.presented),
      today: result.analysis.options.today.flatMap { CalendarDate($0) })
  }

  /// The decision of the review, with its reason.
  func verdict(_ state: ChecklistState) -> String {
    Review(result.presented.result(.short), checklist: .init(state)).summary.verdict
  }

  /// Analyzes the spec with the edits, and writes nothing.
  ///
  /// - Throws: If the edits cannot be made, or make the spec invalid.
  func revision(with edits: [SpecEdit]) throws(DiagnosticError) -> Revision {
    let editor = SpecEditor(result.analysis.facts.file)
    guard let edited = editor.applying(edits)?.files else {
      throw DiagnosticError(
        "the change would alter other content, such as a shared map",
        help: "add it by hand: \(edits.map(\.text).joined(separator: "; "))")
    }
    let after = try session.analyze(edited, options: result.analysis.options)
    func open(_ result: AnalysisResult) -> [Finding] {
      result.findings.filter { !$0.isAccepted && $0.rule.severity >= .low }
    }
    let (old, new) = (
      Dictionary(grouping: open(result), by: \.fingerprint), Set(open(after).map(\.fingerprint))
    )
    let closed = open(result).filter { !new.contains($0.fingerprint) }
    let confirmed = open(after).filter {
      !$0.isPresumed && old[$0.fingerprint]?[0].isPresumed == true
    }
    let revealed = open(after).filter { old[$0.fingerprint] == nil }
    return Revision(
      lines: edits.map(\.text),
      effects: [("closes", closed), ("confirms", confirmed), ("reveals", revealed)].filter {
        !$1.isEmpty
      }.map {
        "It \($0) \(MarkdownText.plain($1.map(\.label).phrase()))."
      }, confirmed: (confirmed + revealed).map(\.fingerprint),
      respells: zip(files, editor.files).contains { $0.bytes != $1.bytes }, files: edited,
      result: after)
  }

  /// Writes a revision. Each file is backed up before its first change.
  ///
  /// - Throws: If a file cannot be written, or has changed since it was read.
  mutating func write(_ revision: Revision) throws(DiagnosticError) {
    let changed = zip(files, revision.files).filter { $0.bytes != $1.bytes }.map {
      (old: $0, new: $1)
    }
    for file in changed { try Files.checkWritable(file.old.name) }
    for file in changed where !backedUp.contains(file.old.name) {
      guard let copy = try EditableFiles.keep(file.old.name, unless: { _ in false }) else {
        continue
      }
      backedUp.insert(file.old.name)
      changes.append("The earlier \(file.old.name) is kept as \(copy).")
    }
    try Files.update(changed)
    (files, result, checklist) = (
      revision.files, revision.result, Self.checklist(of: revision.result)
    )
    changes.append(
      (["Added \(revision.lines.joined(separator: "; "))."] + revision.effects).joined(
        separator: " "))
  }
}
