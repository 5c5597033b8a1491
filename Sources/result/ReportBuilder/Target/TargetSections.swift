import Adviser
import Analysis
import Design
import Knowledge
import Markup
import Parallel
import ReportModel
import SystemGraph
import TextFormatting
import Verification

/// The Markdown texts that describe a target design. All output formats share them.
package struct TargetSections: Sendable {
  package let target: TargetDesign
  let report: Report

  package init?(_ report: Report) {
    guard let target = report.target else { return nil }
    (self.target, self.report) = (target, report)
  }

  private var analysis: Analysis { target.analysis }

  /// The plan's steps as a numbered list; empty for a new system.
  package var plan: String { target.isProposal ? "" : PlanText(report).outline }

  /// The design in a sentence or two.
  package var summary: String {
    report.proposal.map { AdviceReport($0.advice).leads.joined(separator: " ") } ?? changes
  }

  /// The decisions of the advice or the patches of the plan, each with what it changes.
  package var choices: [(id: String, subject: String, text: String, isConditional: Bool)] {
    guard let advice = report.proposal?.advice else {
      return target.fixes.map {
        (
          $0.finding.rule.id, $0.path.joined(separator: "."), MarkdownText.inline($0.text.text),
          $0.finding.isPresumed
        )
      }
    }
    return advice.passages(.step, of: advice.decisions).map {
      (
        $0.first.option, unique($0.decisions.flatMap(\.subjects)).joined(separator: ", "), $0.text,
        false
      )
    }
  }

  /// The texts of one kind that the advice has; empty for an existing system.
  package func texts(_ paragraph: Paragraph) -> [String] {
    report.proposal.map { $0.advice.passages(paragraph, of: $0.advice.decisions).map(\.text) } ?? []
  }

  /// The simpler options that the advice rules out, each with the reason.
  package var rejected: [String] {
    (report.proposal.map { AdviceRecords($0.advice).alternatives } ?? []).map {
      "\($0.option), for \($0.decision): \($0.reason)."
    }
  }

  /// A sentence for each kind of new store, with its product.
  package var products: [String] { target.products.map(\.sentence) }

  package var hasConfirmedConflict: Bool { report.proposal?.hasConfirmedConflict == true }

  /// A sentence for each need that a blueprint of the advice does not meet.
  package var blueprintShortfalls: [String] { target.isProposal ? report.blueprintShortfalls : [] }

  package var unusedProducts: String? { report.proposal?.unusedProductsNote }

  /// The findings of medium or higher severity on the target that its report does not already state.
  package var unexpectedFindings: [Finding] {
    guard let advice = report.proposal?.advice else { return target.openFindings }
    let unstated = advice.unstatedFindings(in: analysis)
    return target.openFindings.filter { unstated.contains(identical: $0) }
  }

  /// What the plan changes in an existing system, and what it leaves open.
  private var changes: String {
    let (fixes, open, status) = (target.fixes, target.openFindings, report.verdict.status)
    let (listed, blueprintShortfalls) = (
      Set(report.analysis.findings.map(\.fingerprint)), report.blueprintShortfalls
    )
    var sentences: [String] = []
    func names(_ names: [String], limit: Int = 3) -> String {
      Phrasing.subjects(unique(names), limit: limit, style: MarkdownText.code)
    }
    let changed = names(
      fixes.map { $0.path.last ?? $0.finding.subject.name } + open.map(\.subject.name), limit: 4)
    let isKept = fixes.allSatisfy { if case .product = $0.origin { false } else { true } }
    if !fixes.isEmpty || !open.isEmpty {
      sentences.append(
        "**\(isKept && !fixes.isEmpty ? "Keep the architecture, and fix" : "Fix") \(changed).**")
    } else if !blueprintShortfalls.isEmpty {
      sentences.append("**Accept what the design misses, or change the figures behind it.**")
    } else if status == .incomplete {
      sentences.append("**Complete the analysis before you rely on this design.**")
    } else if status != .nothingSerious, status != .nothingFound {
      sentences.append("**Resolve the open requirements before you rely on this design.**")
    } else if analysis.findings.contains(where: { !$0.isAccepted && $0.rule.severity == .low }) {
      sentences.append("**\(foundation),** but read the minor findings.")
    } else {
      sentences.append("**\(foundation).**")
    }
    sentences += blueprintShortfalls
    if fixes.contains(where: \.finding.isPresumed) {
      sentences.append("A fix for a finding to verify is needed only if its safeguard is missing.")
    }
    let old = open.filter { listed.contains($0.fingerprint) }.map(\.label)
    let new = open.filter { !listed.contains($0.fingerprint) }.map(\.label)
    if !old.isEmpty {
      sentences.append("The target design leaves \(old.phrase()) open.")
    }
    if !new.isEmpty { sentences.append("The fixes leave \(new.phrase()).") }
    return sentences.joined(separator: " ")
  }

  /// A sentence that names the design's main mechanisms and says that it needs no change.
  private var foundation: String {
    let phrases = report.approach.phrases.prefix(3)
    return phrases.isEmpty
      ? "The architecture needs no change"
      : "The design rests on \(Phrasing.joined(Array(phrases))), and its architecture needs no change"
  }

  /// The sentence that says how to get the target spec, or `nil` if it is the spec itself.
  package var command: String? {
    guard target.isChanged else { return nil }
    return
      "\(MarkdownText.code("dsdesign design \(report.fileArguments)")) prints the target spec, or SQL with `--format sql`."
      + (target.keepsLayout ? "" : " It cannot keep the aliases, comments and layout of your file.")
  }
}

extension Proposal {
  /// A sentence on the required products that the advice does not use.
  var unusedProductsNote: String? {
    let names = unusedProducts.map(MarkdownText.code)
    guard !names.isEmpty else { return nil }
    return
      "The spec requires \(English.list(names)), which no advised store can use. Decide yourself where \(names.count == 1 ? "it fits" : "they fit")."
  }
}

extension StoreProduct {
  var sentence: String {
    let names = Phrasing.subjects(stores, limit: 4, style: MarkdownText.code)
    let reason = obstacle.map(MarkdownText.fragment)
    guard let title = title.map(MarkdownText.inline) else {
      return "No product was found for \(names): \(reason ?? "")."
    }
    return reason.map { "**\(title) cannot work as advised** for \(names): \($0)." }
      ?? (["Use \(title) for \(names)."] + notes).joined(separator: " ")
  }
}
