import Diagnostics
import Postgres
import ProtocolModel

/// What the external services remember.
struct ServiceState {
  struct Request {
    let run: RunName
    let call: Step.Call
    let arguments: ProtocolFile.Arguments
    let step: Step
    let sentAt: Int

    var text: String { arguments.isEmpty ? call.action : "\(call.action) with \(arguments.text)" }
  }

  struct Reply {
    let outcome: String
    var response = SQLValue.null

    static let rejected = Reply(outcome: "rejected")
    static let timeout = Reply(outcome: "timeout")
    static let refused = Reply(outcome: "refused")
  }

  /// The calls that timed out, and have yet to take effect.
  var late: [Request] = []
  /// The reply for each service and idempotency key.
  var replies: [[String]: (reply: Reply, time: Int)] = [:]
  /// The response to each row of `calls`, by its ID.
  var responses: [SQLValue: SQLValue] = [:]
}

/// Simulates the external services.
extension Execution {
  private typealias Request = ServiceState.Request
  private typealias Reply = ServiceState.Reply

  private func service(of call: Step.Call) -> ProtocolFile.Service {
    file.services[call.service] ?? .init()
  }

  private func request(_ call: Step.Call, at step: Step, in run: Run) throws -> Request {
    Request(
      run: run.name, call: call, arguments: try evaluate(call.arguments, in: run), step: step,
      sentAt: now)
  }

  private func networkFault(for run: Run, calling call: Step.Call, among faults: [Fault]) -> Fault?
  {
    run.work.kind == .handler
      ? nil : fault(for: run.name, among: faults + (service(of: call).refuses ? [.refused] : []))
  }

  func call(_ call: Step.Call, at step: Step, in run: Run) throws {
    let request = try request(call, at: step, in: run)
    let fault = networkFault(
      for: run, calling: call, among: [.timeoutBefore, .timeoutAfter, .timeoutLate])
    let position = trace.count
    var reply = fault == .refused ? Reply.refused : .timeout
    var note = ""
    switch fault {
    case .timeoutBefore: note = "timeout, and the call is lost"
    case .timeoutAfter:
      note = "timeout, although the service has answered \(try apply(request).note)"
    case .timeoutLate:
      services.late.append(request)
      note = "timeout, and the call is still on its way"
    case .refused: note = "refused"
    default: (reply, note) = try apply(request)
    }
    let outcome = note
    log(
      fault == nil ? .step : .fault, of: run.name, to: call.service, "\(request.text) → \(outcome)")
    // The call comes before what it has caused.
    trace.insert(trace.removeLast(), at: position)
    run.hasJustActed = true
    try check(sandbox.traits.always)
    try finish(step, in: run, with: reply, fault: fault)
  }

  func lookUp(_ call: Step.Call, at step: Step, in run: Run) throws {
    let request = try request(call, at: step, in: run)
    let key = [call.service, call.action, request.arguments.value(of: "ref").text].map {
      SQLValue($0)
    }
    let row = try sandbox.query(WorldSchema.findCall, key + [SQLValue(service(of: call).lookupLag)])
      .check().rows.first
    let fault = networkFault(
      for: run, calling: call,
      among: [.timeoutBefore] + (row?[1].text == "true" ? [.staleLookup] : []))
    let reply: Reply =
      switch (fault, row) {
      case (.timeoutBefore, _): .timeout
      case (.refused, _): .refused
      case (nil, let row?): Reply(outcome: "done", response: services.responses[row[0]] ?? row[0])
      default: Reply(outcome: "none")
      }
    let lag = fault == .staleLookup ? ", because the lookup lags" : ""
    log(
      fault == nil ? .step : .fault, of: run.name, to: call.service,
      "look up \(request.text) → \(reply.outcome)\(lag)")
    try finish(step, in: run, with: reply, fault: fault)
  }

  private func finish(_ step: Step, in run: Run, with reply: Reply, fault: Fault?) throws {
    run.variables["outcome"] = SQLValue(reply.outcome)
    run.variables["response"] = reply.response
    effects += 1
    observe(
      step,
      outcome: fault.map(Observations.Outcome.init)
        ?? (["ok", "done"].contains(reply.outcome) ? .yes : .no), in: run)
    try proceed(run)
  }

  /// Makes a late call take effect.
  func land(_ index: Int) throws {
    let request = services.late.remove(at: index)
    let note = try apply(request).note
    log(
      .step, of: request.run, to: request.call.service,
      "its late call arrives: \(request.text) → \(note)")
    try check(sandbox.traits.always)
  }

  /// Makes the calls take effect that cannot be later than a time.
  func landCalls(dueBy time: Int) throws {
    while let index = services.late.firstIndex(where: {
      $0.sentAt + service(of: $0.call).inFlight <= time
    }) { try land(index) }
  }

  private func apply(_ request: Request) throws -> (reply: Reply, note: String) {
    let service = service(of: request.call)
    let key = request.arguments.value(of: "key").text.flatMap {
      service.takesKeys ? [request.call.service, $0] : nil
    }
    let known = key.flatMap { services.replies[$0] }
    if let known, now - known.time < service.keyWindow ?? .max {
      return (known.reply, "\(known.reply.outcome), from the key")
    }
    let isRejected =
      service.rejects.contains(request.call.action)
      && fault(for: request.run, among: [.rejected]) != nil
    let reply = try isRejected ? .rejected : execute(request, by: service)
    if let key { services.replies[key] = (reply, now) }
    let response =
      service.handlers[request.call.action] == nil || isRejected
      ? "" : " with \(reply.response.literal)"
    return (reply, reply.outcome + response + (known == nil ? "" : ", because the key has expired"))
  }

  private func execute(_ request: Request, by service: ProtocolFile.Service) throws -> Reply {
    let call = request.call
    let arguments = request.arguments
    let ending = try service.handlers[call.action].flatMap { try handle(request, with: $0) }
    if ending?.isFailure == true {
      return Reply(outcome: "rejected", response: ending?.result ?? .null)
    }
    let texts =
      [call.service, call.action] + ["key", "ref", "amount"].map { arguments.value(of: $0).text }
    let result = try sandbox.query(
      WorldSchema.recordCall, texts.map { SQLValue($0) } + [arguments.json])
    guard let id = result.rows.first?[0] else {
      throw DiagnosticError([
        Diagnostic(
          "cannot record this call: \(result.failure?.message ?? "")",
          at: file.location(request.step.span), help: "`amount` must be a number")
      ])
    }
    services.responses[id] = ending?.result
    if let webhook = service.webhooks[call.action] {
      if service.losesWebhooks, fault(for: request.run, among: [.lostWebhook]) != nil {
        log(.fault, of: nil, "the webhook for \(request.text) is lost")
      } else {
        waiting.append(
          Work(
            invocation: .init(
              procedure: webhook, arguments: arguments + [("event", id)], span: request.step.span),
            kind: .message))
      }
    }
    return Reply(outcome: "ok", response: ending?.result ?? id)
  }

  /// Runs a service's own procedure without interruption.
  private func handle(_ request: Request, with procedure: String) throws -> (
    result: SQLValue, isFailure: Bool
  )? {
    guard active.count(where: { $0.work.kind == .handler }) < Self.handlerDepth else {
      throw DiagnosticError([
        Diagnostic(
          "the handlers of services call each other without end",
          at: file.location(request.step.span))
      ])
    }
    let run = makeRun(
      Work(
        invocation: .init(
          procedure: procedure, arguments: request.arguments, span: request.step.span),
        kind: .handler))
    try proceed(run)
    while let next = run.next {
      guard !run.isBlocked else {
        throw DiagnosticError([
          Diagnostic(
            "the handler of a service waits for a lock", at: file.location(next.span),
            help: "give the service tables of its own")
        ])
      }
      try step(run)
    }
    return run.ending
  }

  private static let handlerDepth = 8
}
