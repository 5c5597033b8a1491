import Adviser
import Analysis
import Diagnostics
import Knowledge
import Markup
import Parallel
import SystemGraph
import SystemModel
import TextFormatting

/// The advice for a system that has no architecture yet, and the specs that follow from it.
package struct Proposal: Sendable {
  package let advice: SystemAdvice
  /// The user's spec. Its findings are the conflicts, and those on the mechanisms that it declares.
  package let spec: Analysis
  /// The same with all findings of the ordinary analysis.
  package let source: Analysis
  package let conflicts: [Finding]
  private let lazyWritten: Once<TargetDesign?>
  private let lazyTarget: Once<TargetDesign?>

  /// Whether a spec gets advice, and not a check of its design.
  package static func isNeeded(for analysis: Analysis) -> Bool {
    let graph = analysis.facts.graph
    let system = graph.description.system.value
    // Without data, calls between services are an architecture, unless the spec asks a question.
    let asks =
      system.stage?.value == .greenfield || system.problem != nil
      || graph.operations.allSatisfy(\.calls.isEmpty)
    let isEmpty = graph.stores.isEmpty && graph.data.isEmpty && system.stage?.value != .production
    return analysis.options.scanFilter == nil && (graph.isUnbuilt || isEmpty && asks)
  }

  /// - Throws: If an expression of the tables has no value for this spec.
  package init(for analysis: Analysis, by tables: Tables) throws(DiagnosticError) {
    let advice = try Adviser.advise(analysis.facts, by: tables)
    let tree = Once {
      TargetDesign.canBeWritten(for: analysis) ? SpecWriter.spec(from: advice) : nil
    }
    let written = Once {
      tree.value.flatMap { TargetDesign(writing: $0, for: analysis, comments: advice.comments($0)) }
    }
    let target = Once {
      written.value.flatMap { written in
        tree.value.flatMap {
          ProductChoice(written, tree: $0).target(comments: advice.comments($0))
        }
      }
    }
    // A finding that the advised safeguards remove is no fault of what the spec declares.
    var declared = advice.findingsOnDeclarations(in: analysis)
    if !declared.isEmpty, let design = (analysis.description.namesProduct ? target : written).value
    {
      let open = Set(design.analysis.findings.map(\.fingerprint))
      declared.removeAll { !open.contains($0.fingerprint) }
    }
    (self.advice, lazyWritten, lazyTarget) = (advice, written, target)
    source = analysis
    spec = analysis.reporting(advice.conflicts(in: analysis), and: declared)
    conflicts = spec.findings.filter { !declared.contains(identical: $0) }
  }

  /// The spec with the decisions' edits, whose new stores have no product; `nil` if it is too large.
  package var written: TargetDesign? { lazyWritten.value }

  /// The same with a product for each store.
  ///
  /// - Complexity: The first call runs a few analyses for each kind of store.
  package var target: TargetDesign? { lazyTarget.value }

  /// Whether a conflict is not accepted, and does not rest on an assumption.
  package var hasConfirmedConflict: Bool { conflicts.contains { !$0.isAccepted && !$0.isPresumed } }

  /// The confirmed findings on the steps, guards and stores that the spec declares.
  package var declaredFindings: [Finding] {
    spec.findings.filter { !conflicts.contains(identical: $0) }
  }

  /// The stores whose required or declared product cannot work as advised.
  package var unfitProducts: [StoreProduct] {
    spec.description.namesProduct
      ? target?.products.filter { $0.isRequested && !$0.works } ?? [] : []
  }

  /// The required products that suit no store of the advice, such as a cache.
  package var unusedProducts: [String] {
    (spec.description.constraints?.value.required.values ?? []).filter {
      target?.analysis.stores(using: $0).isEmpty == true
    }
  }
}

extension SystemAdvice {
  /// A comment for each new store and each protocol, with the answer that it implements.
  fileprivate func comments(_ tree: SpecTree) -> [(path: [String], text: String)] {
    let entries = decisions.compactMap { decision -> (path: [String], text: String)? in
      let store = decision.items.first.flatMap { tree["data"][$0]["store"]?.text }
      let path =
        decision.question == .replication && !decision.table.isNote
        ? store.map { ["stores", $0] }
        : decision.question == .transactions
          ? decision.subjects.first.map { ["operations", $0] } : nil
      guard let path, tree[path[0]].contains(path[1]),
        let answer = passages(.answer, of: [decision]).first
      else { return nil }
      return (path, VisibleText.line(MarkdownText.plain(answer.text)))
    }
    return grouped(entries, by: \.path).map {
      ($0, unique($1.map(\.text)).joined(separator: ". ") + ".")
    }
  }
}

extension SystemDescription {
  /// Whether the spec requires a product, or one of the user's own stores has one.
  package var namesProduct: Bool {
    constraints?.value.required.isEmpty == false
      || stores.entries.contains {
        $0.value.vendorProduct != nil && blueprints.owner(of: $0.name, in: "stores") == nil
      }
  }
}
