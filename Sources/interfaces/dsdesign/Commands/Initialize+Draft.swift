import DSDesignKit
import Diagnostics
import Drafts
import SystemIO
import TextFormatting
import YAMLDocument

extension Initialize {
  /// The spec for the draft that `--from` names; `nil` if it names anything else.
  func rewrittenDraft() throws -> String? {
    guard from.count == 1, !Files.isFolder(from[0]), let file = try? Files.inspect(from[0]) else {
      return nil
    }
    let session = try common.session()
    let text = String(decoding: file.bytes, as: UTF8.self)
    let (root, problems) = YAMLComposer.compose(file)
    let rewritten = session.rewrite(file)
    // An oversized or unparsable file is still a draft if it has `operations:`, a key that
    // deployment files lack. Undecodable UTF-16 has NUL bytes between those letters.
    let isTooLarge =
      file.bytes.count > Session.draftLimit || root.map(RewrittenDraft.isWithinLimits) == false
    let isDraft =
      root.map(RewrittenDraft.hasOperations)
      ?? text.filter { $0 != "\0" }.contains(/(?m)^operations:/)
    guard rewritten != nil || (root == nil || isTooLarge) && isDraft else { return nil }
    guard !isTooLarge else {
      throw DiagnosticError(
        "a draft can have at most \(Session.draftLimit / 1000) kB, \(RewrittenDraft.limits.values) values, and \(RewrittenDraft.limits.entries) entries in one list",
        file: file.name,
        help: "rewrite one part of the system at a time")
    }
    guard var draft = rewritten, !problems.contains(where: { $0.severity == .error }) else {
      throw DiagnosticError(Secrets.masking(Confusables.explaining(problems, in: file), in: file))
    }
    if try session.validate([file]).spec?.spellings.isEmpty == true { return text }
    guard draft.errors.isEmpty else {
      throw DiagnosticError(
        "the draft names no operation", file: file.name,
        help: "list them, as in `operations: [get, put]`")
    }
    if try mayAsk() { Interview(session: session).ask(&draft) }
    let open = draft.openQuestionTexts.count
    if open > 0 {
      Terminal.printError(
        "The spec has \(English.count(open, "open question")) at its top. Its verdict is incomplete until you answer.\n"
      )
    }
    let comments = text.split(whereSeparator: \.isNewline).compactMap {
      $0.firstMatch(of: /^(?:[^"'#]*\s)?#+\s*(.+)/).map { String($0.1) }
    }
    return draft.text(comments: comments)
  }
}
