import JSONDocument
import SystemIO

#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

/// Serves one client on standard input and output.
///
/// Tool calls run one at a time, in the order of their arrival. Every other message is handled
/// immediately, even during a call.
package struct Connection {
  private let server: MCPServer
  private let timeLimit: Duration
  private var waiting: [MCPServer.Call] = []
  private var running: (call: MCPServer.Call, worker: Worker, deadline: ContinuousClock.Instant)?
  private var partialLine: [UInt8] = []
  private var isOpen = true

  /// Creates a connection. `timeLimit` bounds each call's run time, excluding time spent queued.
  package init(_ server: MCPServer, timeLimit: Duration) {
    self.server = server
    self.timeLimit = timeLimit
  }

  /// Handles messages until the input has ended and every call has finished.
  package mutating func serve() {
    while isOpen || running != nil {
      var watched = [isOpen ? 0 : -1, running?.worker.output ?? -1].map {
        pollfd(fd: $0, events: Int16(POLLIN), revents: 0)
      }
      let wait = running.map { max(0, ($0.deadline - .now) / .milliseconds(1)).rounded(.up) }
      poll(&watched, 2, Int32(wait ?? -1))
      // Read input first, so that a call that is canceled just as it finishes gets no response.
      if watched[0].revents != 0 { readInput() }
      if let deadline = running?.deadline, ContinuousClock.now >= deadline {
        running?.worker.stop()
        finish(with: timeout)
      } else if watched[1].revents != 0, let result = running?.worker.receive() {
        finish(with: result)
      }
      startNextCall()
    }
  }

  private var timeout: JSONObject {
    let seconds = timeLimit / .seconds(1)
    let limit = seconds == seconds.rounded() ? "\(Int(seconds))" : "\(seconds)"
    return ToolError("the call timed out after \(limit) s; try a smaller request").result.callResult
  }

  private mutating func readInput() {
    let bytes = readAvailable(from: 0)
    isOpen = bytes != nil
    // The last line may have no newline.
    for byte in bytes ?? [UInt8(ascii: "\n")] {
      guard byte == UInt8(ascii: "\n") else {
        partialLine.append(byte)
        continue
      }
      handle(String(decoding: partialLine, as: UTF8.self))
      partialLine = []
    }
  }

  private mutating func handle(_ line: String) {
    switch server.action(for: line) {
    case .reply(let text): Terminal.print(text + "\n")
    case .call(let call): waiting.append(call)
    case .cancel(let id):
      waiting.removeAll { $0.id == id }
      guard running?.call.id == id else { return }
      running?.worker.stop()
      running = nil
    case nil: break
    }
  }

  private mutating func startNextCall() {
    while running == nil, !waiting.isEmpty {
      let call = waiting.removeFirst()
      do {
        let worker = try Worker(call.parameters, in: server.workspace)
        running = (call, worker, .now + timeLimit)
      } catch {
        Terminal.print(server.reply(to: call, with: error.result.callResult) + "\n")
      }
    }
  }

  private mutating func finish(with result: JSONObject) {
    guard let call = running?.call else { return }
    running = nil
    Terminal.print(server.reply(to: call, with: result) + "\n")
  }
}
