import Foundation
import Testing

#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

/// Runs the tool in a pseudo-terminal, sending it keys and capturing its output.
final class PseudoTerminal {
  private let master: Int32
  /// Kept open so that the terminal's settings can be inspected after the tool exits.
  private let slave: Int32
  private var process: pid_t = 0
  private var status: Int32?
  /// All output so far, without progress lines.
  private(set) var output = ""
  private var raw: [UInt8] = []

  /// Starts the tool in a new session with this as its controlling terminal.
  init(
    _ arguments: [String], columns: UInt16 = 80, in directory: URL? = nil,
    environment: [String: String] = [:]
  ) throws {
    var ends: (Int32, Int32) = (0, 0)
    var name = [CChar](repeating: 0, count: 256)
    var size = winsize(ws_row: 24, ws_col: columns, ws_xpixel: 0, ws_ypixel: 0)
    try #require(openpty(&ends.0, &ends.1, &name, nil, &size) == 0)
    (master, slave) = ends
    for descriptor in [master, slave] { _ = fcntl(descriptor, F_SETFD, FD_CLOEXEC) }
    let shell = directory.map { ["/bin/sh", "-c", #"cd "$0" && exec "$@""#, $0.path] } ?? []
    try spawn(shell + [Tool.executable.path] + arguments, terminal: name, environment)
  }

  deinit {
    if status == nil, process > 0 {
      kill(process, SIGKILL)
      waitpid(process, nil, 0)
    }
    close(slave)
    if !isHungUp { close(master) }
  }

  private var isHungUp = false

  private func spawn(_ command: [String], terminal: [CChar], _ environment: [String: String]) throws
  {
    #if canImport(Glibc)
      var (attributes, actions) = (posix_spawnattr_t(), posix_spawn_file_actions_t())
      let newSession: Int32 = 0x80
    #else
      var attributes: posix_spawnattr_t?
      var actions: posix_spawn_file_actions_t?
      let newSession = POSIX_SPAWN_SETSID
    #endif
    posix_spawnattr_init(&attributes)
    let flags = POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF | newSession
    posix_spawnattr_setflags(&attributes, Int16(flags))
    var none = sigset_t()
    sigemptyset(&none)
    posix_spawnattr_setsigmask(&attributes, &none)
    var all = sigset_t()
    sigfillset(&all)
    posix_spawnattr_setsigdefault(&attributes, &all)
    posix_spawn_file_actions_init(&actions)
    // When a session leader without a terminal opens it, it becomes the controlling terminal.
    posix_spawn_file_actions_addopen(&actions, 0, terminal, O_RDWR, 0)
    posix_spawn_file_actions_adddup2(&actions, 0, 1)
    posix_spawn_file_actions_adddup2(&actions, 0, 2)
    var variables = ProcessInfo.processInfo.environment
    for name in ["NO_COLOR", "COLUMNS", "CI", "DSDESIGN_PAGER"] { variables[name] = nil }
    variables["PAGER"] = "cat"
    variables["TERM"] = "xterm"
    variables.merge(environment) { $1 }
    var arguments = command.map { strdup($0) } + [nil]
    var settings = variables.map { strdup("\($0.key)=\($0.value)") } + [nil]
    let result = posix_spawn(
      &process, command[0], &actions, &attributes, &arguments, &settings)
    (arguments + settings).forEach { free($0) }
    posix_spawn_file_actions_destroy(&actions)
    posix_spawnattr_destroy(&attributes)
    try #require(result == 0)
  }

  func send(_ text: String) {
    let bytes = Array(text.utf8)
    _ = bytes.withUnsafeBytes { write(master, $0.baseAddress, $0.count) }
  }

  func signal(_ number: Int32) { kill(process, number) }

  /// Closes the master side, as a disconnect would.
  func hangUp() {
    close(master)
    isHungUp = true
  }

  /// Reads until `text` appears after the previous match. Times out after three minutes.
  @discardableResult
  func expect(
    _ text: String, sourceLocation: SourceLocation = #_sourceLocation
  ) throws -> String {
    let deadline = Date(timeIntervalSinceNow: 180)
    while true {
      if let range = output.range(
        of: text, range: output.index(output.startIndex, offsetBy: seen)..<output.endIndex)
      {
        let start = output.index(output.startIndex, offsetBy: seen)
        let shown = String(output[start..<range.upperBound])
        seen = output.distance(from: output.startIndex, to: range.upperBound)
        return shown
      }
      guard Date() < deadline, receive(milliseconds: 200) else {
        Issue.record(
          "'\(text)' was not shown after:\n\(output.suffix(1500))", sourceLocation: sourceLocation)
        throw Missing()
      }
    }
  }

  private struct Missing: Error {}
  private var seen = 0

  /// - Returns: Whether more output can arrive.
  private func receive(milliseconds: Int32) -> Bool {
    var watched = pollfd(fd: master, events: Int16(POLLIN), revents: 0)
    guard poll(&watched, 1, milliseconds) > 0 else { return true }
    var buffer = [UInt8](repeating: 0, count: 1 << 16)
    let count = read(master, &buffer, buffer.count)
    guard count > 0 else { return false }
    raw += buffer.prefix(count)
    // Progress comes before all other output, and ends when spaces overwrite it.
    let isProgress = raw.first == 0x0D && raw.dropFirst().first != 0x0A
    let blank = isProgress ? raw.firstRange(of: "\r ".utf8)?.upperBound ?? raw.count : 0
    let start = isProgress ? raw[blank...].firstIndex(of: 0x0D).map { $0 + 1 } ?? raw.count : 0
    output = String(decoding: raw[start...], as: UTF8.self)
      .replacingOccurrences(of: "\r\n", with: "\n")
    return true
  }

  /// Reads until the progress line shows `text`. Times out after three minutes.
  func waitForProgress(_ text: String) throws {
    for _ in 0..<150 where !raw.contains(text.utf8) { _ = receive(milliseconds: 200) }
    try #require(raw.contains(text.utf8), "\(String(decoding: raw, as: UTF8.self))")
  }

  /// Waits for the tool to exit. Returns its exit code, or 128 plus the signal that killed it.
  func end() throws -> Int32 {
    let deadline = Date(timeIntervalSinceNow: 180)
    while Date() < deadline {
      var status: Int32 = 0
      if waitpid(process, &status, WNOHANG) == process {
        while !isHungUp, hasOutput, receive(milliseconds: 0) {}
        self.status = status
        return status & 0x7F == 0 ? (status >> 8) & 0xFF : 128 + (status & 0x7F)
      }
      if isHungUp { usleep(2000) } else { _ = receive(milliseconds: 20) }
    }
    Issue.record("the tool did not exit; its output was:\n\(output.suffix(1500))")
    throw Missing()
  }

  private var hasOutput: Bool {
    var watched = pollfd(fd: master, events: Int16(POLLIN), revents: 0)
    return poll(&watched, 1, 0) > 0 && watched.revents & Int16(POLLIN) != 0
  }

  /// Whether line buffering, echo and signals are enabled, as a shell would leave them.
  var isRestored: Bool {
    var settings = termios()
    guard tcgetattr(slave, &settings) == 0 else { return false }
    let wanted = tcflag_t(ICANON | ECHO | ISIG)
    return settings.c_lflag & wanted == wanted
  }
}
