// swift-format-ignore-file: AllPublicDeclarationsHaveDocumentation
// Each property is documented in its `Field` declaration.

/// The parsed spec: what a system does, what it must guarantee and what it runs on.
///
/// Anything that the spec omits is unknown, not false.
package struct SystemDescription: Record {
  package var formatVersion: Stated<FormatVersion> = .missing(.current)
  @Indirect package var system: Stated<SystemInfo> = .missing(SystemInfo())
  @Indirect package var team: Stated<Team>?
  package var priorities: StatedList<Priority> = .init()
  @Indirect package var constraints: Stated<Constraints>?
  @Indirect package var requirements: Stated<Requirements>?
  @Indirect package var topology: Stated<Topology>?
  package var services: NamedMap<Service> = .init()
  package var stores: NamedMap<Store> = .init()
  package var uses: NamedMap<BlueprintUse> = .init()
  /// The expanded blueprints of the `uses` section, with the entries that they added to the spec.
  package internal(set) var blueprints = Blueprints()
  package var data: NamedMap<DataItem> = .init()
  package var operations: NamedMap<Operation> = .init()
  package var coordination: NamedMap<Coordination> = .init()
  package var failureDetection: NamedMap<FailureDetection> = .init()
  package var changes: NamedMap<Change> = .init()
  package var automation: NamedMap<Automation> = .init()
  @Indirect package var practices: Stated<Practices>?
  package var acceptedRisks: StatedList<AcceptedRisk> = .init()
  package var unconfirmed: NamedMap<String> = .init()
  package var questions: NamedMap<SpecQuestion> = .init()
  package var leftOut: StatedList<String> = .init()
  /// Each key that was read as another, as it is written and in its standard spelling.
  package var spellings: [(written: String, standard: [String])] = []
  /// The entries of `questions` that have no answer yet.
  package internal(set) var openQuestions: [Named<SpecQuestion>] = []
  /// The operations whose client regions (`from`) were assumed by the analysis.
  package var assumedClients: Set<String> = []

  package init() {}

  package static let schema = RecordSchema<SystemDescription>("a spec", name: "description") {
    Field("dsdesign", \.formatVersion, "Version of the spec format; must be 1.", affects: [])
    Field("system", \.system, "General information about the system.", affects: [])
    Field("team", \.team, "Team that builds and operates the system.", affects: [])
    Field(
      "priorities", \.priorities,
      "Priorities, most important first; used to choose between conflicting requirements.",
      affects: [])
    Field("constraints", \.constraints, "Constraints that any design must satisfy.", affects: [])
    Field(
      "requirements", \.requirements,
      "Default requirements for every operation; an operation can override them.", affects: [])
    Field(
      "topology", \.topology,
      "Regions and zones where the system runs, and the network between them.", affects: [])
    Field("services", \.services, "Services that run the operations, by name.", affects: [])
    Field(
      "stores", \.stores, "Databases, caches, brokers and other data stores, by name.", affects: [])
    Field(
      "uses", \.uses, "Blueprints that the system uses, each under a name of your choice.",
      affects: [])
    Field("data", \.data, "Kinds of data that the system stores, by name.", affects: [])
    Field(
      "operations", \.operations, bounds: .atLeast(1), required: true,
      "Operations that the system performs, by name; optional in a spec with `uses`.", affects: [])
    Field(
      "coordination", \.coordination,
      "Locks, leader elections and other coordination between processes, by name.", affects: [])
    Field(
      "failure_detection", \.failureDetection,
      "Failure detectors and the actions that they trigger, by name.", affects: [])
    Field(
      "changes", \.changes,
      "How software, configuration or data reaches production, by name.", affects: [])
    Field(
      "automation", \.automation,
      "Programs and scripts that act on the system automatically or on a single command, by name.",
      affects: [])
    Field(
      "practices", \.practices,
      "Practices that the team follows everywhere unless an operation says otherwise, so that the report need not ask about them.",
      affects: [])
    Field(
      "accepted_risks", \.acceptedRisks,
      "Accepted findings; they are still reported, but no longer fail the run.", affects: [])
    Field(
      "unconfirmed", \.unconfirmed,
      "Example or assumed values from `dsdesign init` or `design`, by path; a report lists those that the spec still has.",
      affects: [])
    Field(
      "questions", \.questions,
      "Questions from `dsdesign init --from`, by number; the verdict is incomplete while one is open.",
      affects: [])
    Field(
      "left_out", \.leftOut,
      "Facts of a draft that the spec does not express. The report lists them, and verifies nothing that they can affect.",
      affects: [])
  }
}
