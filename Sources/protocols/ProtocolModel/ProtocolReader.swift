import Diagnostics
import YAMLDocument

extension ProtocolFile {
  package static let keys = [
    "schema", "seed", "services", "procedures", "stand_ins", "requests", "retried", "jobs", "waits",
    "max_pause",
    "max_outage", "settle",
    "concurrency", "allow_deadlocks", "always", "finally", "sometimes", "schedules",
  ]
  package static let serviceKeys = [
    "idempotency_keys", "idempotency_window", "rejects", "refuses", "in_flight", "lookup_lag",
    "handlers", "webhooks", "loses_webhooks",
  ]
  private static let sizeLimit = 1_000_000

  /// - Throws: Every error in the file.
  package init(_ source: SourceFile) throws(DiagnosticError) {
    guard source.bytes.count <= Self.sizeLimit else {
      throw DiagnosticError("a protocol file can have at most 1 MB", file: source.name)
    }
    let (root, errors) = YAMLComposer.compose(source)
    guard !errors.contains(where: { $0.severity == .error }) else { throw DiagnosticError(errors) }
    guard let root, root.pairs != nil, root["dsdesign"] == nil else {
      throw DiagnosticError(
        root?["dsdesign"] == nil
          ? "a protocol must be a map with `schema`, `procedures` and `requests`"
          : "this is a spec, not a protocol",
        file: source.name,
        help: "'dsdesign init protocol' writes an example, and 'dsdesign verify' checks a spec")
    }
    var reader = ProtocolReader(root, ProtocolFile(source: source))
    reader.readAll()
    let problems = reader.problems.diagnostics.sorted {
      ($0.location?.span.start ?? 0) < ($1.location?.span.start ?? 0)
    }
    guard problems.isEmpty else { throw DiagnosticError(problems) }
    self = reader.file
  }

  private init(source: SourceFile) { self.source = source }
}

private struct ProtocolReader {
  private static let mostRuns = 20
  private static let mostDatabases = 8
  /// The periods of the most frequent job that the default `settle` spans at most.
  private static let settledPeriods = 60

  var file: ProtocolFile
  let problems: Problems
  private let read: NodeReader
  private let fields: [String: YAMLNode]
  private let start: SourceSpan
  private let procedures: [String]

  init(_ root: YAMLNode, _ file: ProtocolFile) {
    self.file = file
    problems = Problems(in: file.source)
    read = NodeReader(problems: problems)
    fields = read.fields(root, of: "a protocol", known: ProtocolFile.keys)
    start = root.pairs?.first?.key.span ?? root.span
    procedures = read.entries(fields["procedures"], of: "`procedures`").map(\.name)
  }

  mutating func readAll() {
    readDatabases()
    readSeeds()
    for (name, _, node) in read.entries(fields["services"], of: "`services`") {
      file.services[name] = service(node)
    }
    readProcedures()
    file.clients = read.items(fields["requests"]).map { read.items($0).flatMap(invocations) }.filter
    { !$0.isEmpty }
    file.retried = Set(read.items(fields["retried"]).map(procedure))
    let standIns = read.items(fields["stand_ins"]).flatMap { file.procedures[procedure($0)] ?? [] }
    file.standInSteps = Set(standIns.flatMap(\.withDescendants).map(\.id))
    file.jobs = read.items(fields["jobs"]).flatMap(jobs)
    readTimes()
    file.allowsDeadlocks = read.flag(fields["allow_deadlocks"])
    if let node = fields["concurrency"] {
      file.concurrency = node.plainInteger.flatMap { Int(exactly: $0) } ?? 0
      if !(1...Self.mostRuns).contains(file.concurrency) {
        problems.report("`concurrency` must be between 1 and \(Self.mostRuns)", at: node.span)
      }
    }
    file.always = assertions("always")
    file.finally = assertions("finally")
    file.sometimes = assertions("sometimes")
    let parser = ScheduleParser(procedures: procedures, problems: problems)
    file.schedules = read.entries(fields["schedules"], of: "`schedules`").map { name, key, node in
      .init(
        name: name, span: key.span,
        lines: read.items(node).flatMap { parser.lines(of: read.embedded($0, "a schedule")) })
    }
    if problems.diagnostics.isEmpty, file.clients.isEmpty, file.jobs.isEmpty {
      problems.report(
        "the protocol has nothing to run", at: start,
        help: "list procedures under `requests` or `jobs`")
    }
  }

  private mutating func readDatabases() {
    guard let schema = fields["schema"], schema.pairs?.isEmpty != true else {
      if problems.diagnostics.isEmpty {
        problems.report(
          "the protocol has no `schema`", at: start, help: "give its `CREATE TABLE` statements")
      }
      return
    }
    guard schema.pairs != nil else {
      return file.databases = [.init(name: "public", definition: read.sql(schema, "`schema`"))]
    }
    for (name, key, node) in read.entries(schema, of: "`schema`") {
      if name.wholeMatch(of: /[a-z][a-z0-9_]{0,40}/) == nil || name == "world"
        || name.hasPrefix("pg_")
      {
        problems.report(
          "'\(name)' cannot name a database", at: key.span,
          help: "use lowercase letters, digits and underscores, but not `world`")
      }
      if file.databases.count == Self.mostDatabases {
        problems.report("a protocol can have at most \(Self.mostDatabases) databases", at: key.span)
      }
      file.databases.append(.init(name: name, definition: read.sql(node, "a schema")))
    }
  }

  private mutating func readSeeds() {
    guard let seed = fields["seed"] else { return }
    guard seed.pairs != nil else { return file.seeds = [(nil, read.sql(seed, "`seed`"))] }
    let names = file.databases.map(\.name)
    file.seeds = read.entries(seed, of: "`seed`").map { name, key, node in
      problems.check(name, is: "database", among: names, at: key.span)
      return (names.firstIndex(of: name), read.sql(node, "a seed"))
    }
  }

  private mutating func readProcedures() {
    let names = ScriptParser.Names(
      procedures: procedures, services: file.services.keys.sorted(),
      databases: file.databases.map(\.name))
    for (name, key, node) in read.entries(fields["procedures"], of: "`procedures`") {
      if name.contains(where: { $0.isWhitespace || $0 == "#" }) {
        problems.report("the name of a procedure cannot contain a space or `#`", at: key.span)
      }
      var parser = ScriptParser(
        read.embedded(node, "a procedure"), after: file.steps, names: names, problems)
      file.procedures[name] = parser.script()
      file.steps = parser.steps
    }
    var acyclic: Set<String> = []
    for name in procedures { checkIncludes(file.procedures[name] ?? [], within: [name], &acyclic) }
  }

  private func checkIncludes(
    _ steps: [Step], within callers: [String], _ acyclic: inout Set<String>
  ) {
    for step in steps {
      checkIncludes(step.children, within: callers, &acyclic)
      guard case .include(let name) = step.kind, !acyclic.contains(name) else { continue }
      if callers.contains(name) || callers.count > Self.mostRuns {
        problems.report(
          callers.contains(name)
            ? "'\(name)' includes itself" : "includes can be nested at most \(Self.mostRuns) deep",
          at: step.span)
      } else {
        checkIncludes(file.procedures[name] ?? [], within: callers + [name], &acyclic)
      }
      acyclic.insert(name)
    }
  }

  private func procedure(_ node: YAMLNode) -> String {
    let name = read.text(node, "the name of a procedure")
    problems.check(name, is: "procedure", among: procedures, at: node.span)
    return name
  }

  private func service(_ node: YAMLNode) -> ProtocolFile.Service {
    let fields = read.fields(node, of: "a service", known: ProtocolFile.serviceKeys)
    func procedures(_ key: String) -> [String: String] {
      Dictionary(read.entries(fields[key], of: "`\(key)`").map { ($0.name, procedure($0.value)) }) {
        $1
      }
    }
    var service = ProtocolFile.Service()
    service.takesKeys = read.flag(fields["idempotency_keys"])
    service.keyWindow = read.time(fields["idempotency_window"])
    service.rejects = read.items(fields["rejects"]).map { read.text($0, "an action") }
    service.refuses = read.flag(fields["refuses"])
    service.inFlight = read.time(fields["in_flight"]) ?? service.inFlight
    service.lookupLag = read.time(fields["lookup_lag"]) ?? 0
    service.handlers = procedures("handlers")
    service.webhooks = procedures("webhooks")
    service.losesWebhooks = read.flag(fields["loses_webhooks"])
    return service
  }

  /// Reads `name` or `name: {arguments}`.
  private func invocations(_ node: YAMLNode) -> [ProtocolFile.Invocation] {
    guard let pairs = node.pairs else {
      return [.init(procedure: procedure(node), arguments: [], span: node.span)]
    }
    if pairs.count > 1 {
      problems.report(
        "expected one procedure with its arguments", at: pairs[1].key.span,
        help: "write `- NAME: {ARGUMENT: VALUE}` for each")
    }
    return pairs.map {
      .init(procedure: procedure($0.key), arguments: read.arguments($0.value), span: $0.key.span)
    }
  }

  /// A job is written like a request, with its period as the argument `every`.
  private func jobs(_ node: YAMLNode) -> [ProtocolFile.Job] {
    invocations(node).map { job in
      let every = node[job.procedure]?["every"]
      let period = read.time(every)
      if let every, period == 0 { problems.report("`every` must be above zero", at: every.span) }
      let arguments = job.arguments.filter { $0.name != "every" }
      return .init(
        invocation: .init(procedure: job.procedure, arguments: arguments, span: job.span),
        period: period == 0 ? nil : period)
    }
  }

  private mutating func readTimes() {
    file.maxPause = read.time(fields["max_pause"]) ?? file.maxPause
    file.maxOutage = read.time(fields["max_outage"]) ?? file.maxOutage
    file.waits = read.items(fields["waits"]).compactMap(read.time)
    if let node = fields["settle"] { file.settle = read.items(node).compactMap(read.time) }
    guard let period = file.jobs.compactMap(\.period).min() else { return }
    if fields["settle"] == nil {
      let longest = file.jobs.compactMap(\.period).max() ?? period
      let total = min(
        max(Self.settledPeriods * period, 3 * longest), ProtocolFile.mostPeriods * period)
      file.settle = Array(repeating: total / 4, count: 4)
    }
    let spans = [
      ("settle", file.settle.reduce(0, +)),
      ("waits", file.waits.filter { $0 > file.maxOutage }.max() ?? 0),
    ]
    for (key, time) in spans where time / period > ProtocolFile.mostPeriods {
      problems.report(
        "`\(key)` spans over \(ProtocolFile.mostPeriods) periods of a job",
        at: fields[key]?.span ?? start,
        help: "shorten it, or remove `every` from a job whose timing does not matter")
    }
  }

  private func assertions(_ key: String) -> [ProtocolFile.Assertion] {
    read.entries(fields[key], of: "`\(key)`").map {
      .init(
        name: $0.name, span: $0.key.span, query: read.sql($0.value, "'\($0.name)'", isQuery: true))
    }
  }
}
