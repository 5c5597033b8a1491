#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

/// The most recent signal, which is set by the signal handler and read between key presses.
nonisolated(unsafe) private var lastSignal: Int32 = 0
/// The terminal settings to restore, regardless of how the program exits. They are on the heap
/// because the compiler can allocate too few bytes for a global `termios`, omitting its padding.
nonisolated(unsafe) private let originalSettings = UnsafeMutablePointer<termios>.allocate(
  capacity: 1)
nonisolated(unsafe) private var isChanged = false

/// Reads single key presses from the terminal on standard input.
///
/// Disables line buffering and echo. The terminal is restored by `restore`, on exit, on a fatal
/// signal, and while the process is suspended. Signals are blocked except while waiting for a key,
/// so they cannot interrupt a save.
final class KeyReader {
  enum Event: Equatable {
    case character(Character)
    case enter, backspace, escape, eraseLine, endOfInput
    case left, right
    /// The process resumed after being suspended, or the user asked for a redraw.
    case redraw
    /// A termination signal arrived.
    case signal(Int32)
    /// The terminal was disconnected.
    case disconnected
  }

  private static let terminationSignals = [SIGINT, SIGTERM, SIGHUP, SIGQUIT]
  private static let fatalSignals = [SIGSEGV, SIGBUS, SIGILL, SIGTRAP, SIGFPE, SIGABRT]
  private var raw: termios
  private var openMask = sigset_t()
  private var bytes: [UInt8] = []

  /// Starts reading single keys. Fails if standard input is not a terminal.
  init?() {
    var settings = termios()
    guard isatty(0) == 1, tcgetattr(0, &settings) == 0 else { return nil }
    originalSettings.initialize(to: settings)
    raw = settings
    raw.c_lflag &= ~tcflag_t(ICANON | ECHO)
    setMinimum(1)
    blockSignals()
    enter()
    atexit { if isChanged { tcsetattr(0, TCSANOW, originalSettings) } }
  }

  private func setMinimum(_ count: UInt8) {
    withUnsafeMutableBytes(of: &raw.c_cc) { controls in
      controls[Int(VMIN)] = count
      controls[Int(VTIME)] = 0
    }
  }

  private func blockSignals() {
    var held = sigset_t()
    sigemptyset(&held)
    for signal in Self.terminationSignals + [SIGTSTP] { sigaddset(&held, signal) }
    sigprocmask(SIG_BLOCK, &held, &openMask)
    var action = sigaction()
    action.handle { lastSignal = $0 }
    for signal in Self.terminationSignals + [SIGTSTP] { sigaction(signal, &action, nil) }
    // Ignore SIGPIPE. A disconnected terminal is detected when a write fails.
    signal(SIGPIPE, SIG_IGN)
    var last = sigaction()
    last.sa_flags = Int32(bitPattern: UInt32(SA_RESETHAND))
    last.handle { _ in tcsetattr(0, TCSANOW, originalSettings) }
    for signal in Self.fatalSignals { sigaction(signal, &last, nil) }
  }

  private func enter() {
    isChanged = true
    tcsetattr(0, TCSADRAIN, &raw)
  }

  /// Restores the original terminal settings.
  func restore() {
    guard isChanged else { return }
    tcsetattr(0, TCSADRAIN, originalSettings)
    isChanged = false
  }

  /// Restores the terminal, then terminates with the signal's default action.
  func end(by number: Int32) -> Never {
    restore()
    signal(number, SIG_DFL)
    sigprocmask(SIG_SETMASK, &openMask, nil)
    raise(number)
    exit(128 + number)
  }

  /// Blocks until the next key press or other event.
  func next() -> Event {
    while true {
      if let event = decoded() { return event }
      switch wait() {
      case .byte(let byte): bytes.append(byte)
      case .disconnected: return .disconnected
      case .signal(SIGTSTP):
        suspend()
        return .redraw
      case .signal(let number): return .signal(number)
      case .nothing: continue
      }
    }
  }

  /// Handles Ctrl-Z: restores the terminal, suspends, and re-enters raw mode on resume.
  private func suspend() {
    restore()
    var only = sigset_t()
    sigemptyset(&only)
    sigaddset(&only, SIGTSTP)
    var handled = sigaction()
    var usual = sigaction()
    usual.handle(with: SIG_DFL)
    sigaction(SIGTSTP, &usual, &handled)
    raise(SIGTSTP)
    sigprocmask(SIG_UNBLOCK, &only, nil)
    sigprocmask(SIG_BLOCK, &only, nil)
    sigaction(SIGTSTP, &handled, nil)
    enter()
  }

  // MARK: Bytes

  private enum ReadResult {
    case byte(UInt8)
    case signal(Int32)
    case nothing, disconnected
  }

  private func wait(milliseconds: Int? = nil) -> ReadResult {
    var set = fd_set()
    withUnsafeMutableBytes(of: &set) { $0[0] = 1 }  // descriptor 0
    var time = timespec(tv_sec: 0, tv_nsec: (milliseconds ?? 0) * 1_000_000)
    let count =
      milliseconds == nil
      ? pselect(1, &set, nil, nil, nil, &openMask) : pselect(1, &set, nil, nil, &time, &openMask)
    if lastSignal != 0 {
      defer { lastSignal = 0 }
      return .signal(lastSignal)
    }
    guard count > 0 else { return count == 0 || errno == EINTR ? .nothing : .disconnected }
    var byte: UInt8 = 0
    let length = read(0, &byte, 1)
    if length == 1 { return .byte(byte) }
    return length < 0 && errno == EINTR ? .nothing : .disconnected
  }

  private func decoded() -> Event? {
    guard let first = bytes.first else { return nil }
    switch first {
    case 0x0A, 0x0D: return take(1, .enter)
    case 0x08, 0x7F: return take(1, .backspace)
    case 0x15: return take(1, .eraseLine)
    case 0x04: return take(1, .endOfInput)
    case 0x03: return take(1, .signal(SIGINT))
    case 0x1B: return escape()
    case 0..<0x20: return take(1, .redraw)
    default: return character(first)
    }
  }

  private func take(_ count: Int, _ event: Event) -> Event {
    bytes.removeFirst(count)
    return event
  }

  private func character(_ first: UInt8) -> Event? {
    let length = first < 0x80 ? 1 : first >= 0xF0 ? 4 : first >= 0xE0 ? 3 : first >= 0xC0 ? 2 : 1
    guard bytes.count >= length else { return nil }
    let text = String(decoding: bytes.prefix(length), as: UTF8.self)
    return take(length, text.first.map { .character($0) } ?? .redraw)
  }

  /// Distinguishes the Escape key from an escape sequence, whose remaining bytes arrive
  /// immediately.
  private func escape() -> Event? {
    while bytes.count < 16 {
      if bytes.count == 2, bytes[1] != UInt8(ascii: "["), bytes[1] != UInt8(ascii: "O") { break }
      if bytes.count > 2, (0x40...0x7E).contains(bytes[bytes.count - 1]) { break }
      guard case .byte(let byte) = wait(milliseconds: 40) else { break }
      bytes.append(byte)
    }
    let sequence = bytes
    // If the byte after Escape is not part of an escape sequence, treat it as a separate key press.
    let isSequence =
      sequence.count > 2 && [UInt8(ascii: "["), UInt8(ascii: "O")].contains(sequence[1])
    guard isSequence else { return take(1, .escape) }
    let event: Event =
      switch sequence.last {
      case UInt8(ascii: "D"), UInt8(ascii: "A"): .left
      case UInt8(ascii: "C"), UInt8(ascii: "B"): .right
      default: .escape
      }
    return take(sequence.count, event)
  }
}

extension sigaction {
  fileprivate mutating func handle(with handler: (@convention(c) (Int32) -> Void)?) {
    #if canImport(Glibc)
      __sigaction_handler.sa_handler = handler
    #else
      __sigaction_u.__sa_handler = handler
    #endif
  }
}
