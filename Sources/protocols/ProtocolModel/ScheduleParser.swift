import Diagnostics
import YAMLDocument

/// Parses the lines of a scripted schedule.
struct ScheduleParser {
  let procedures: [String]
  let problems: Problems

  private static let verbs = ["run", "overlap", "fault", "arrive", "wait", "expect"]

  func lines(of source: EmbeddedText) -> [ScriptedSchedule.Line] {
    source.bytes.split(separator: UInt8(ascii: "\n")).compactMap { bytes in
      let line = bytes.drop(while: \.isSpace)
      guard !line.isEmpty, !line.starts(with: "--".utf8), !line.starts(with: "#".utf8) else {
        return nil
      }
      let span = source.span(of: line.indices)
      return moves(line.indices, of: source).map { .init(moves: $0, span: span) }
    }
  }

  private func moves(_ range: Range<Int>, of source: EmbeddedText) -> [Move]? {
    let span = source.span(of: range)
    let text = source.text(of: range)
    let words = text.split(whereSeparator: \.isWhitespace).map(String.init)
    guard let verb = words.first, problems.check(verb, is: "move", among: Self.verbs, at: span)
    else { return nil }
    switch (verb, words.count) {
    case ("expect", 2...):
      var lexer = SQLLexer(source, in: range.dropFirst(verb.utf8.count), reportingTo: problems)
      return [
        .expect(Fragment(lexer.rest().filter { $0.key != ";" }, of: source, bindsVariables: false))
      ]
    case ("wait", 2...):
      return milliseconds(words.dropFirst().joined(separator: " "), at: span, problems).map {
        [.wait(milliseconds: $0)]
      }
    case ("arrive", 2): return existing(words[1], at: span).map { [.arrive($0)] }
    case ("overlap", 2): return existing(words[1], at: span).map { [.overlap($0)] }
    case ("fault", 3):
      problems.check(words[2], is: "fault", among: Fault.allCases.map(\.rawValue), at: span)
      return existing(words[1], at: span).flatMap { run in
        Fault(rawValue: words[2]).map { [.fault(run, $0)] }
      }
    case ("run", 2...):
      return run(
        words[1], text.dropFirst(verb.count).drop(while: \.isWhitespace).dropFirst(words[1].count),
        at: span)
    default:
      let forms = [
        "expect": "QUERY", "wait": "DURATION", "arrive": "PROCEDURE#1", "overlap": "PROCEDURE#1",
        "fault": "PROCEDURE#1 FAULT",
      ]
      problems.report("expected `\(verb) \(forms[verb] ?? "PROCEDURE")`", at: span)
      return nil
    }
  }

  private func existing(_ word: String, at span: SourceSpan) -> RunName? {
    let parts = word.split(separator: "#").map(String.init)
    guard parts.count == 2, let number = Int(parts[1]), number > 0 else {
      problems.report("expected the name of a run, such as `\(parts.first ?? "pay")#1`", at: span)
      return nil
    }
    return problems.check(parts[0], is: "procedure", among: procedures, at: span)
      ? RunName(parts[0], number) : nil
  }

  private func run(_ target: String, _ options: Substring, at span: SourceSpan) -> [Move]? {
    var rest = options.drop(while: \.isWhitespace)
    var arguments: [(name: String, text: String)] = []
    while let match = rest.prefixMatch(of: /([^\s=]+)=(?:'((?:[^']|'')*)'|(\S+))\s*/) {
      arguments.append(
        (
          String(match.1),
          match.2.map { String($0).replacing("''", with: "'") } ?? String(match.3 ?? "")
        ))
      rest = rest[match.range.upperBound...]
    }
    let words = rest.split(whereSeparator: \.isWhitespace)
    let extent: Move.Extent
    if words.isEmpty {
      extent = .toEnd
    } else if words[0] == "until", words.count > 1 {
      extent = .until(words.dropFirst().joined(separator: " "))
    } else if words[0] == "for", words.count == 3, words[2].hasPrefix("step"),
      let count = Int(words[1]), count >= 0
    {
      extent = .steps(count)
    } else {
      problems.report(
        "unexpected '\(rest)'", at: span,
        help: "write `run PROCEDURE NAME=VALUE`, and then `until TEXT` or `for 2 steps`")
      return nil
    }
    if target.contains("#") { return existing(target, at: span).map { [.run($0, extent)] } }
    guard problems.check(target, is: "procedure", among: procedures, at: span) else { return nil }
    // The number of the run is not known yet, so it gets a name that no line can use.
    let name = RunName(target, 0)
    return [.start(name, arguments: arguments), .run(name, extent)]
  }
}

extension ScriptedSchedule {
  /// Parses lines that the search has written.
  package init(lines: [String], of file: ProtocolFile) {
    let source = SourceFile(name: "schedule", text: lines.joined(separator: "\n"))
    let span = SourceSpan(start: 0, end: source.bytes.count)
    let node = YAMLNode(content: .scalar(source.text(of: span), .plain), span: span)
    let parser = ScheduleParser(
      procedures: file.procedures.keys.sorted(), problems: Problems(in: source))
    self.init(name: "", span: span, lines: parser.lines(of: EmbeddedText(node, in: source)))
  }
}
