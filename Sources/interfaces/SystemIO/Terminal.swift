import Diagnostics
import Markup

#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

/// Writes to standard output and standard error.
///
/// Text is written unchanged to a pipe or file. On a terminal, output also uses word wrapping,
/// color, a progress indicator and a pager.
package enum Terminal {
  /// When to use color.
  package enum Color: String, CaseIterable, Sendable {
    case auto, always, never
  }

  /// The color mode, which is set once by commands that have a `--color` option.
  package nonisolated(unsafe) static var color = Color.auto

  package static func usesColor(_ descriptor: Int32) -> Bool {
    switch color {
    case .always: true
    case .never: false
    case .auto:
      (environment("NO_COLOR") ?? "").isEmpty
        && (isTTY(descriptor) || !["", "0"].contains(environment("CLICOLOR_FORCE") ?? ""))
    }
  }

  /// Returns whether the descriptor is an interactive terminal and `TERM` is not `dumb`.
  package static func isTTY(_ descriptor: Int32) -> Bool {
    isatty(descriptor) == 1 && environment("TERM") != "dumb"
  }

  package static func environment(_ name: String) -> String? {
    getenv(name).map { String(cString: $0) }
  }

  /// Wraps and colors a document if standard output is a terminal. Returns it unchanged for a pipe
  /// or file.
  package static func formattedForTerminal(_ document: String) -> String {
    guard isTTY(1) else { return document }
    return TerminalDocument.text(
      of: document, width: width(default: 80), isColoured: usesColor(1))
  }

  /// Escapes terminal control characters in text that may contain untrusted names. Keeps newlines.
  package static func sanitized(_ text: String) -> String {
    text.split(separator: "\n", omittingEmptySubsequences: false)
      .map { Text.escapedForTerminal(String($0)) }.joined(separator: "\n")
  }

  /// Prints data, such as JSON, YAML or a patch, exactly as it is.
  package static func print(_ text: String) { write(Array(text.utf8), to: 1) }

  package static func printMarkdown(_ document: String) { print(formattedForTerminal(document)) }

  /// Prints human-readable text. On a terminal, long lines are wrapped at spaces.
  package static func printText(_ text: String) {
    guard isTTY(1) else { return print(text) }
    let highlighted = TerminalText.highlighted(text, isColoured: usesColor(1))
    print(TerminalText.wrapped(highlighted, width: width(default: 80)))
  }

  package static func printError(_ text: String) {
    let width = isTTY(2) ? size(of: 2)?.columns : nil
    write(Array((width.map { TerminalText.wrapped(text, width: $0) } ?? text).utf8), to: 2)
  }

  package static func report(_ diagnostics: [Diagnostic]) {
    guard !diagnostics.isEmpty else { return }
    let renderer = DiagnosticRenderer(color: usesColor(2), width: size(of: 2)?.columns)
    printError(renderer.render(diagnostics) + "\n")
  }

  // MARK: Paging

  /// The buffered terminal output, in order; `nil` if output is unbuffered.
  private nonisolated(unsafe) static var held: [(descriptor: Int32, bytes: [UInt8])]?

  /// Enables the progress indicator and paging for a command. The command must finish by calling
  /// `exit`.
  package static func begin(arguments: [String]) {
    if isTTY(1), !arguments.prefix(while: { $0 != "--" }).contains("--no-pager") { held = [] }
    // Do not show progress while the user types a spec, because the status line would overwrite the
    // input.
    guard !arguments.contains("-") || isatty(0) == 0 else { return }
    ProgressLine.start(sanitized(arguments.first { !$0.hasPrefix("-") } ?? "dsdesign"))
  }

  private nonisolated(unsafe) static var streaming: (isOn: Bool, outlivesReader: Bool) = (
    false, false
  )

  /// Turns off paging, for a command that prints whole lines while it works. Its progress is still
  /// shown between them.
  ///
  /// - Parameter outlivingReader: Whether to continue if the reader closes the pipe, because the
  ///   command also writes a file.
  package static func stream(outlivingReader: Bool) {
    streaming = (true, outlivingReader)
    if outlivingReader { signal(SIGPIPE, SIG_IGN) }
    release()
  }

  /// Prints the output so far, and turns off progress and paging. Call it before interacting with
  /// the user.
  package static func flush() {
    ProgressLine.erase(isFinal: true)
    release()
  }

  private static func release() {
    let output = held ?? []
    held = nil
    for (descriptor, bytes) in output { write(bytes, to: descriptor) }
  }

  /// Prints the remaining output, in a pager if it is longer than the screen, and exits.
  package static func exit(_ code: Int32) -> Never {
    ProgressLine.erase(isFinal: true)
    if let output = held, output.contains(where: { $0.descriptor == 1 }), let size = size(of: 1) {
      let bytes = output.flatMap(\.bytes)
      let isLong =
        bytes.lazy.filter { $0 == UInt8(ascii: "\n") }.prefix(size.rows).count == size.rows
      if isLong, Pager.show(bytes) { held = nil }
    }
    flush()
    endProcess(code)
  }

  /// Writes all bytes. Exits quietly if the reader has closed the pipe.
  private static func write(_ bytes: [UInt8], to descriptor: Int32) {
    if held != nil, isatty(descriptor) == 1 {
      held?.append((descriptor, bytes))
      return
    }
    // Erase the status line. After a write to a pipe, it stays hidden because another program, such
    // as a pager, may be drawing on the terminal. A file can seek, and a pipe cannot.
    let keepsProgress = streaming.isOn && (isatty(1) == 1 || lseek(1, 0, SEEK_CUR) >= 0)
    var isWritten = false
    ProgressLine.erase(isFinal: descriptor == 1 && !keepsProgress) {
      isWritten = Files.writeAll(bytes, to: descriptor)
    }
    if isWritten || errno == EPIPE && streaming.outlivesReader { return }
    if errno == EPIPE { endProcess(0) }
    if descriptor == 1 {
      printError("dsdesign: error: cannot write the output: \(errorText())\n")
    }
    exit(2)
  }

  package static func errorText() -> String { String(cString: strerror(errno)) }
}

/// The C library's `exit`, which `Terminal.exit` shadows.
private func endProcess(_ code: Int32) -> Never { exit(code) }

extension Terminal {
  /// The width of the terminal on standard output, or `columns` if there is none.
  package static func width(default columns: Int) -> Int { size(of: 1)?.columns ?? columns }

  /// Returns the terminal's size, or `nil` if the descriptor is not a terminal or the size is
  /// unknown.
  package static func size(of descriptor: Int32) -> (columns: Int, rows: Int)? {
    var size = winsize()
    guard ioctl(descriptor, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0 else { return nil }
    return (Int(size.ws_col), size.ws_row > 0 ? Int(size.ws_row) : 24)
  }

  /// Whether this process is the terminal's foreground job.
  static func isForeground(_ descriptor: Int32) -> Bool { tcgetpgrp(descriptor) == getpgrp() }
}
