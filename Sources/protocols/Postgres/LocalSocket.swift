#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

/// A stream socket to a process on this machine.
final class LocalSocket {
  /// The longest path of a socket on any supported system, in bytes.
  static let longestPath = 103
  /// How often a wait tests for cancellation.
  private static let pollMilliseconds = 100

  #if canImport(Glibc)
    static let streamType = Int32(SOCK_STREAM.rawValue)
  #else
    static let streamType = SOCK_STREAM
  #endif

  private let descriptor: Int32

  init(descriptor: Int32) {
    self.descriptor = descriptor
    _ = fcntl(descriptor, F_SETFD, FD_CLOEXEC)
  }

  convenience init?(path: String) {
    self.init(descriptor: socket(AF_UNIX, Self.streamType, 0))
    var address = sockaddr_un()
    address.sun_family = sa_family_t(AF_UNIX)
    withUnsafeMutableBytes(of: &address.sun_path) {
      $0.copyBytes(from: path.utf8.prefix(Self.longestPath))
    }
    let status = withUnsafePointer(to: &address) {
      $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
        connect(descriptor, $0, socklen_t(MemoryLayout<sockaddr_un>.size))
      }
    }
    if status != 0 { return nil }
  }

  deinit { close(descriptor) }

  /// A failure shows as the end of the stream at the next read.
  func write(_ bytes: [UInt8]) {
    var rest = bytes[...]
    while !rest.isEmpty {
      let count = rest.withUnsafeBytes {
        send(descriptor, $0.baseAddress, $0.count, Int32(MSG_NOSIGNAL))
      }
      if count < 0, errno != EINTR { return }
      rest = rest.dropFirst(max(0, count))
    }
  }

  /// Waits for bytes, and appends them. Returns `false` at the end of the stream.
  func read(
    into buffer: inout [UInt8], until deadline: ContinuousClock.Instant, isCancelled: () -> Bool
  )
    throws(PostgresError) -> Bool
  {
    var watched = pollfd(fd: descriptor, events: Int16(POLLIN), revents: 0)
    repeat {
      if isCancelled() { throw .cancelled }
      if ContinuousClock.now > deadline { throw .tooSlow }
    } while poll(&watched, 1, Int32(Self.pollMilliseconds)) <= 0
    return withUnsafeTemporaryAllocation(of: UInt8.self, capacity: 1000) { chunk in
      let count = recv(descriptor, chunk.baseAddress, chunk.count, 0)
      if count > 0 { buffer.append(contentsOf: chunk[..<count]) }
      return count > 0 || count < 0 && errno == EINTR
    }
  }
}
