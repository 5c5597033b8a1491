import Analysis
import Diagnostics
import Knowledge

/// The rewrites that a user's option can name although they no longer exist.
package enum RetiredRewrites {
  /// Maps each rewrite that no longer exists to the protocol outline that replaces it.
  private static let outlines = [
    "saga": "saga", "send-after-commit": "send-after-commit",
    "accept-and-queue": "send-after-commit",
    "keyed-call": "keyed-call", "work-queue": "keyed-call",
    "at-most-once-send": "at-most-once-send",
    "intent-then-call": "intent-then-call", "reserve-and-settle": "intent-then-call",
    "staged-upload": "tracked-object", "object-first": "tracked-object",
    "row-first": "tracked-object",
    "staged-delete": "tracked-object", "reconcile": "reconcile", "inbox": "reconcile",
    "due-rows": "due-time-index", "due-time": "due-time-index", "abandoned-rows": "expiry-sweep",
    "expiry": "expiry-sweep",
  ]

  /// A warning for each of the user's options that names a rewrite that does not exist.
  package static func warnings(in knowledge: KnowledgeBase) -> [Diagnostic] {
    knowledge.topics.filter(\.isCustom).flatMap(\.options).compactMap { option in
      guard let name = option.recipe.rewrite, Rewrites.all[name] == nil else { return nil }
      return Diagnostic(
        .warning, "there is no rewrite '\(name)'", at: option.location,
        help: outlines[name].map {
          "the subject gets the outline '\($0)' instead, if that applies to it"
        }
          ?? "the option is skipped; remove `rewrite` to apply its edits and texts")
    }
  }

  /// The protocol outlines to use for a subject in place of the retired rewrites that user-defined
  /// decision options name.
  static func outlines(for subject: Subject, in facts: FactBase, topics: [DecisionTopic])
    -> [String]
  {
    topics.filter { $0.subject == subject.kind }.compactMap { topic in
      facts.options(of: topic, for: subject).first?.option.recipe.rewrite.flatMap { outlines[$0] }
    }
  }

  static func hasOutline(_ rewrite: String) -> Bool { outlines[rewrite] != nil }
}
