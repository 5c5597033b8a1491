import Diagnostics
import JSONDocument
import SystemIO

#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

/// A child process that runs one tool call, so that the server can stop the call at any point and
/// keep running if the call crashes.
///
/// The worker reads the call's parameters as one line of JSON, and writes the result as JSON. It is
/// the leader of a process group that includes the commands that the tool runs.
package struct Worker {
  private let process: pid_t
  /// The worker's standard input. It must stay open during the call, because closing it makes the
  /// worker exit.
  private let input: Int32
  let output: Int32
  private var received: [UInt8] = []

  init(_ parameters: JSONValue, in workspace: Workspace) throws(ToolError) {
    guard let request = Spawn.pipe(), let response = Spawn.pipe() else {
      throw ToolError("cannot create a pipe: \(Terminal.errorText())")
    }
    let started = Spawn.start(
      [workspace.program, "mcp", "--worker"] + workspace.knowledgeOptions,
      descriptors: [request.reading, response.writing], environment: Spawn.environment,
      leadsGroup: true)
    close(request.reading)
    close(response.writing)
    (input, output) = (request.writing, response.reading)
    guard let started else {
      close(input)
      close(output)
      throw ToolError("cannot start \(workspace.program)")
    }
    process = started
    _ = Files.writeAll(Array((JSONWriter.text(parameters) + "\n").utf8), to: input)
  }

  /// Reads the output that is available.
  ///
  /// - Returns: The call's result once the worker has exited, and otherwise `nil`.
  mutating func receive() -> JSONObject? {
    if let bytes = readAvailable(from: output) {
      received += bytes
      return nil
    }
    let status = Spawn.wait(for: process)
    closePipes()
    let file = SourceFile(name: "<result>", text: String(decoding: received, as: UTF8.self))
    if case .object(let result)? = JSONReader.read(file).0 { return result }
    // Kill the process group, because a command that the crashed worker started may still run.
    kill(-process, SIGKILL)
    let failure =
      status.signal != 0
      ? ToolError.terminated(by: status.signal)
      : ToolError("dsdesign exited with code \(status.code); see the server's standard error")
    return failure.result.callResult
  }

  /// Ends the call and every command that it has started.
  func stop() {
    kill(-process, SIGKILL)
    _ = Spawn.wait(for: process)
    closePipes()
  }

  private func closePipes() {
    close(input)
    close(output)
  }

  /// The entry point of the worker process. Reads a call from standard input and runs it in the
  /// current directory.
  package static func run(knowledgeFolders: [String]) {
    let request = SourceFile(name: "<call>", text: readLine() ?? "")
    Spawn.thread {
      while readAvailable(from: 0) != nil {}
      kill(-getpid(), SIGKILL)
    }
    let result: ToolResult
    do {
      // Allow every tool here, because the parent server has already checked that it offers this
      // one.
      result = try MCPServer(folder: ".", knowledgeFolders: knowledgeFolders, allowsTests: true)
        .run(JSONReader.read(request).0 ?? .null)
    } catch {
      result = ToolError("\(error)").result
    }
    Terminal.print(JSONWriter.text(.object(result.callResult)))
  }
}

/// Waits for bytes and returns them; `nil` at the end of the input.
func readAvailable(from descriptor: Int32) -> [UInt8]? {
  var buffer = [UInt8](repeating: 0, count: 1 << 16)
  let count = read(descriptor, &buffer, 1 << 16)
  if count < 0, errno == EINTR || errno == EAGAIN { return [] }
  return count > 0 ? Array(buffer[..<count]) : nil
}
