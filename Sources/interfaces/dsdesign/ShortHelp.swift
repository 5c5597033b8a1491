import TextFormatting

/// The text of `--help`, which lists rarely used commands and options by name only. `dsdesign help
/// COMMAND` has the whole text.
///
/// ArgumentParser can hide an entry, but then omits it from the shell completions and the man
/// pages.
enum ShortHelp {
  /// The name of the group of commands that get no description.
  static let otherCommands = "Other"

  private static let rareOptions: Set = [
    "--knowledge", "--color", "--today", "--config", "--no-config", "--select", "--timings",
    "--budget", "--count-presumed", "--exit-zero", "--open-only", "--var", "--var-file",
    "--adr-style", "--state-limit", "--postgres", "--version", "--no-pager",
  ]

  static func text(of help: String) -> String {
    var lines: [Substring] = []
    var commands: [Substring] = []
    var options: [Substring] = []
    var isInOtherCommands = false
    var isOmitted = false
    for line in help.split(separator: "\n", omittingEmptySubsequences: false) {
      let name = line.split(separator: " ").first ?? ""
      if !line.hasPrefix("  ") {
        isInOtherCommands = line == "\(otherCommands.uppercased()) SUBCOMMANDS:"
        isOmitted = isInOtherCommands
      } else if !line.hasPrefix("   ") {
        isOmitted = isInOtherCommands || rareOptions.contains(String(name))
        if isInOtherCommands {
          commands.append(name)
        } else if isOmitted {
          options.append(name)
        }
      }
      // Drop ArgumentParser's pointer to `dsdesign help`, because the note added below repeats it.
      if !isOmitted, !line.hasPrefix("  See 'dsdesign help") { lines.append(line) }
    }
    while lines.last?.isEmpty == true { lines.removeLast() }
    let notes = [("Other commands", commands), ("Other options", options)].filter { !$1.isEmpty }
    guard !notes.isEmpty else { return help }
    let texts =
      notes.map { "\($0): \($1.joined(separator: ", "))." }
      + ["'dsdesign help COMMAND' describes a command and all its options."]
    // Infer the terminal's width from the lines that ArgumentParser has already wrapped.
    let width = lines.map(\.count).max() ?? 80
    return (lines.map(String.init) + [""] + texts.flatMap { $0.wrapped(to: width) })
      .joined(separator: "\n") + "\n"
  }
}
