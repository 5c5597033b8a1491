import CProcess

#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

/// A PostgreSQL server that listens only on a socket in a private folder, and ends with this value.
///
/// A shell supervises the server, and removes it and the folder when its input ends. That also happens
/// if this process is killed.
package final class TemporaryServer {
  /// The superuser, which must never run the user's SQL.
  package static let administrator = "administrator"
  private static let startLimit = Duration.seconds(120)
  /// The account `nobody`, because PostgreSQL refuses to run as root.
  #if canImport(Glibc)
    private static let unprivilegedUser: uid_t = 65534
  #else
    private static let unprivilegedUser = uid_t(bitPattern: -2)
  #endif

  private static let settings = [
    "listen_addresses=", "port=5432", "max_connections=200", "shared_buffers=32MB",
    "dynamic_shared_memory_type=mmap",
    // Nothing has to survive a crash.
    "fsync=off", "full_page_writes=off", "wal_level=minimal", "max_wal_senders=0",
    "restart_after_crash=off",
    // Plans and the order of rows must not depend on timing.
    "autovacuum=off", "jit=off", "max_parallel_workers_per_gather=0",
    "plan_cache_mode=force_generic_plan",
    // `Connection.receive` relies on these.
    "log_lock_waits=on", "deadlock_timeout=1ms", "client_min_messages=log", "lc_messages=C",
    "log_min_messages=fatal", "temp_file_limit=100MB", "timezone=UTC", "datestyle=ISO",
  ]

  /// Its input is the IDs of the sessions' processes, which may be suspended when the input ends.
  private static let supervisor = """
    bin=$1 folder=$2; shift 2
    cd "$folder" && exec >log 2>&1
    ulimit -f 262144; ulimit -d 524288
    if "$bin/initdb" -D data -U \(administrator) -A trust -E UTF8 --no-locale --no-sync --wal-segsize=1 </dev/null >/dev/null
    then "$bin/postgres" -D data -k "$folder" "$@" </dev/null & server=$!
    else echo FATAL: initdb failed
    fi
    while read -r session; do sessions="$sessions $session"; done
    kill -CONT $sessions
    while kill -QUIT $server; do sleep 0.02; done
    cd / && rm -rf "$folder"
    """

  private let folder: String
  private let process: pid_t
  private var lifeline: LocalSocket?
  private let isCancelled: @Sendable () -> Bool

  /// - Parameters:
  ///   - programs: The folder of `initdb` and `postgres`.
  ///   - parent: The preferred folder for temporary files.
  package init(programs: String, in parent: String, isCancelled: @escaping @Sendable () -> Bool)
    throws(PostgresError)
  {
    self.isCancelled = isCancelled
    folder = try Self.makeFolder(in: parent)
    var ends: [Int32] = [-1, -1]
    socketpair(AF_UNIX, LocalSocket.streamType, 0, &ends)
    lifeline = LocalSocket(descriptor: ends[0])
    let words =
      ["/bin/sh", "-c", Self.supervisor, "dsdesign-postgres", programs, folder]
      + Self.settings.flatMap { ["-c", $0] }
    let arguments = words.map { strdup($0) } + [nil]
    let environment =
      ["PATH=/usr/bin:/bin", "LC_ALL=C"].map { (entry: String) in strdup(entry) } + [nil]
    process = start_detached(arguments, environment, ends[1], Self.unprivilegedUser)
    close(ends[1])
    for text in arguments + environment { free(text) }
    try awaitStart()
  }

  deinit {
    lifeline = nil
    while process > 0, waitpid(process, nil, 0) < 0, errno == EINTR {}
    rmdir(folder)
  }

  package func connect(as user: String, to database: String, settings: [(String, String)] = [])
    throws(PostgresError) -> Connection
  {
    guard let socket = LocalSocket(path: "\(folder)/.s.PGSQL.5432") else {
      throw .disconnected("the server is not running")
    }
    let connection = try Connection(
      socket, settings: [("user", user), ("database", database)] + settings,
      isCancelled: isCancelled)
    lifeline?.write(Array("\(connection.processID)\n".utf8))
    return connection
  }

  private static func makeFolder(in preferred: String) throws(PostgresError) -> String {
    // Another user may not be able to enter root's own folders.
    let fits =
      preferred.hasPrefix("/") && !preferred.contains(",")
      && preferred.utf8.count + 32 < LocalSocket.longestPath
    let parent = fits && (geteuid() != 0 || isOpenToAll(preferred)) ? preferred : "/tmp"
    var template = Array("\(parent)/dsdesign-XXXXXX".utf8CString)
    guard mkdtemp(&template) != nil else {
      throw .cannotStart("cannot create a folder in \(parent): \(String(cString: strerror(errno)))")
    }
    if geteuid() == 0 { chown(template, unprivilegedUser, unprivilegedUser) }
    return String(decoding: template.dropLast().map(UInt8.init(bitPattern:)), as: UTF8.self)
  }

  private static func isOpenToAll(_ folder: String) -> Bool {
    let names = folder.split(separator: "/")
    return names.indices.allSatisfy { index in
      var status = stat()
      return stat("/" + names[...index].joined(separator: "/"), &status) == 0
        && status.st_mode & S_IXOTH != 0
    }
  }

  private func awaitStart() throws(PostgresError) {
    let deadline = ContinuousClock.now + Self.startLimit
    while (try? connect(as: Self.administrator, to: "postgres")) == nil {
      if isCancelled() { throw .cancelled }
      let lines = log.split(separator: "\n").filter { !$0.contains("the database system is") }
      if lines.contains(where: { $0.contains("FATAL") }) {
        throw .cannotStart(lines.prefix(5).joined(separator: "\n"))
      }
      guard process > 0, waitpid(process, nil, WNOHANG) == 0 else {
        throw .cannotStart("cannot run /bin/sh as an unprivileged user")
      }
      guard ContinuousClock.now < deadline else {
        throw .cannotStart("it did not accept connections in time")
      }
      usleep(20_000)
    }
  }

  private var log: String {
    let descriptor = open("\(folder)/log", O_RDONLY | O_CLOEXEC | O_NOFOLLOW)
    guard descriptor >= 0 else { return "" }
    defer { close(descriptor) }
    var bytes = [UInt8](repeating: 0, count: 1 << 16)
    let count = read(descriptor, &bytes, 1 << 16)
    return String(decoding: bytes.prefix(max(0, count)), as: UTF8.self)
  }
}
