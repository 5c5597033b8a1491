import Expressions
import FactDefinitions
import Knowledge
import Parallel
import SystemGraph
import SystemModel

/// The fields of one record type: specified fields first, then computed fields ordered by stage.
struct RecordLayout<Context>: Sendable {
  let name: String
  /// The fields from the spec model, except those that are replaced by a computed fact of the same
  /// name.
  let stated: StatedLayout
  let computed: [Computation<Context>]
  let fields: [RecordField]
  let strata: [AnalysisStage]
  let type: RecordType

  /// Lays out a record type's fields.
  ///
  /// `linked` fields hold other records and replace the spec fields of the same name. `late` fields
  /// are filled by a later analysis stage, and are grouped by the first stage that may read them.
  init(
    _ name: String, stated: [FieldDescriptor], computed facts: [ComputedFact<Context>],
    linked: [RecordField] = [], late: [(fields: [RecordField], stage: AnalysisStage)] = []
  ) {
    let names = Set(facts.map(\.field.name) + linked.map(\.name))
    var fields: [RecordField] = []
    var strata: [AnalysisStage] = []
    var places: [Int?] = []
    for field in stated {
      if names.contains(field.key) {
        places.append(nil)
      } else {
        places.append(fields.count)
        fields.append(StatedFacts.recordField(field))
        strata.append(.products)
      }
    }
    fields += linked
    strata += linked.map { _ in .products }
    let ordered =
      facts.filter { $0.stratum == .products } + facts.filter { $0.stratum != .products }
    computed = zip(fields.count..., ordered).map { place, fact in
      Computation(place: place, stratum: fact.stratum, compute: fact.compute)
    }
    fields += ordered.map(\.field) + late.flatMap(\.fields)
    strata += ordered.map(\.stratum)
    strata += late.flatMap { repeatElement($0.stage, count: $0.fields.count) }
    self.name = name
    self.fields = fields
    self.strata = strata
    let type = RecordType(name: name, fields: fields)
    self.stated = StatedLayout(
      stated, places: places,
      replacedBy: zip(stated, places).map { field, place in
        place == nil ? type.index(of: field.key) : nil
      })
    self.type = type
  }

  /// Returns the record type that is visible to the rules of one stage. Its fields are a prefix of
  /// the full type's fields, so field indices are the same in both types.
  func type(for stratum: AnalysisStage) -> RecordType {
    let count = strata.firstIndex { $0 > stratum } ?? strata.count
    return count == fields.count ? type : RecordType(prefixOf: type, count: count)
  }
}

/// The record types that expressions can read.
package enum FactTypes {
  private static let needs = RecordField(
    name: "needs", type: .record("needs"), meaning: "Its requirements, both specified and inferred."
  )

  /// How an operation's guarantees compare with its requirements.
  private static let verdicts = [
    RecordField(
      name: "provided", type: .list(.string),
      meaning: "The consistency models that it gets end to end. None of them implies another."),
    RecordField(
      name: "missing", type: .list(.string),
      meaning: "The consistency models that it requires but does not get."),
    RecordField(
      name: "met", type: .bool, meaning: "It gets every consistency model that it requires."),
    RecordField(
      name: "anomaly", type: .string,
      meaning: "The anomaly that the first missing model allows; empty if none is missing."),
    RecordField(
      name: "excess", type: .list(.string),
      meaning: "Consistency models that it gets but does not require, and that cost coordination."),
    RecordField(
      name: "age_bounded", type: .bool,
      meaning:
        "Its reads cannot be staler than its requirements allow. The bound is enforced; replication lag that is merely shorter most of the time does not count."
    ),
    RecordField(
      name: "gaps", type: .list(.string),
      meaning:
        "The keys of the requirements that its guarantees, failure outcomes or estimates fall short of."
    ),
    RecordField(
      name: "unmet", type: .list(.string), meaning: "The entries of `gaps` that are certain."),
  ]
  private static let conflicts = [
    RecordField(
      name: "conflicting_requirements", type: .list(.string),
      meaning: "The requirements that no design on this topology can meet together."),
    RecordField(
      name: "conflict_reason", type: .string,
      meaning: "Why `conflicting_requirements` conflict; empty if there is no conflict."),
  ]

  static let operation = RecordLayout(
    "operation", stated: Operation.fields, computed: OperationFacts.all + FaultFacts.operation,
    linked: [
      RecordField(name: "steps", type: .list(.record("step")), meaning: "Its steps, in order."),
      RecordField(
        name: "has_error_steps", type: .bool,
        meaning: "It has steps that run only after an error. They are not among its steps."),
      RecordField(
        name: "publishes", type: .list(.record("publication")), meaning: "The events it publishes."),
      RecordField(
        name: "consumes", type: .list(.record("consumption")),
        meaning: "The events that trigger it."),
      RecordField(
        name: "queries", type: .list(.record("query")), meaning: "Its reads that declare a `query`."
      ),
      RecordField(
        name: "requirements", type: .record("requirements"),
        meaning: "The guarantees it requires. Its own requirements override the system-wide ones."),
    ],
    late: [
      (OperationNumberFacts.all.map(\.field) + CatalogFacts.settingFields, .requirements),
      ([needs] + verdicts, .findings),
      (conflicts + BudgetFacts.operationFields + MarginFacts.fields, .findings),
    ])
  static let data = RecordLayout(
    "data", stated: DataItem.fields, computed: DataFacts.all,
    late: [
      ([needs], .findings), (BudgetFacts.dataFields + MarginFacts.fields, .findings),
    ])
  static let store = RecordLayout(
    "store", stated: Store.fields, computed: StoreFacts.all + ComponentFacts.all(StoreNode.self),
    late: [
      (CatalogFacts.fields + FitFacts.fields + DeployabilityFacts.fields, .requirements),
      (
        BudgetFacts.storeFields + MarginFacts.fields + FaultFacts.storeFields, .findings
      ),
    ])
  static let service = RecordLayout(
    "service", stated: Service.fields,
    computed: ServiceFacts.all + ComponentFacts.all(ServiceNode.self) + FaultFacts.service,
    late: [
      (BudgetFacts.fields + MarginFacts.fields + FaultFacts.serviceFields, .findings)
    ])
  static let coordination = RecordLayout(
    "coordination", stated: Coordination.fields, computed: CoordinationFacts.all,
    late: [(MarginFacts.timerFields, .findings)])
  static let detection = RecordLayout(
    "failure_detection", stated: FailureDetection.fields, computed: DetectionFacts.all,
    late: [(MarginFacts.timerFields, .findings)])
  static let change = RecordLayout(
    "change", stated: Change.fields, computed: ActorFacts.changes)
  static let automation = RecordLayout(
    "automation", stated: Automation.fields, computed: ActorFacts.automation)
  static let system = RecordLayout(
    "system", stated: SystemInfo.fields + topLevel, computed: SystemFacts.all)
  static let topology = RecordLayout(
    "topology", stated: Topology.fields, computed: SystemFacts.topology,
    linked: [
      RecordField(name: "regions", type: .list(.record("region")), meaning: "Its regions."),
      RecordField(
        name: "links", type: .list(.record("link")),
        meaning: "The network links that the spec declares."),
    ])
  static let link = RecordLayout(
    "link", stated: Link.fields,
    computed: [
      ComputedFact<Link>("rtt", .duration, "The median round-trip time.") {
        .time($0.roundTrip?.value.median?.value)
      },
      ComputedFact<Link>("regions", .list(.string), "The distinct regions of its two endpoints.") {
        .texts(unique([$0.between.first.value.region, $0.between.second.value.region]))
      },
    ])
  static let region = RecordLayout(
    "region", stated: Region.fields,
    computed: [ComputedFact<String>("name", .string, "Its name.") { .string($0) }])
  static let team = RecordLayout("team", stated: Team.fields, computed: SystemFacts.team)
  static let step = RecordLayout("step", stated: Step.fields, computed: StepFacts.all)

  /// Top-level spec keys that expressions access through `system`.
  static let topLevelKeys = ["priorities", "constraints"]
  private static var topLevel: [FieldDescriptor] {
    SystemDescription.fields.filter { topLevelKeys.contains($0.key) }
  }

  static let publication = RecordType(
    name: "publication",
    fields: [
      RecordField(name: "event", type: .string, meaning: "The event's name."),
      RecordField(
        name: "to", type: .record("store"), meaning: "The store that it is published to."),
      RecordField(
        name: "via", type: .string,
        meaning: "The publishing pattern: outbox, cdc, dual-write, transaction or event-sourcing."),
    ])
  static let consumption = RecordType(
    name: "consumption",
    fields: [
      RecordField(name: "event", type: .string, meaning: "The event's name."),
      RecordField(
        name: "from", type: .record("store"), meaning: "The store that it is consumed from."),
      RecordField(
        name: "delivery", type: .string,
        meaning: "The delivery guarantee: at-most-once, at-least-once or exactly-once."),
      RecordField(
        name: "dead_letter", type: .bool,
        meaning: "A message that keeps failing is moved to a dead-letter queue."),
      RecordField(
        name: "ordering", type: .string, meaning: "The ordering guarantee: none, per-key or total."),
      RecordField(
        name: "declares_ordering", type: .bool,
        meaning: "The consumer declares `ordering`, which otherwise follows from the broker."),
      RecordField(
        name: "batch", type: .int,
        meaning: "The number of messages that are fetched and acknowledged together."),
      RecordField(
        name: "ack", type: .string,
        meaning:
          "When the consumer acknowledges: before-processing or after-processing. Unknown if the broker's settings decide."
      ),
    ])

  static let query = RecordType(
    name: "query",
    fields: [
      RecordField(name: "data", type: .record("data"), meaning: "The data that is read."),
      RecordField(
        name: "stores", type: .list(.record("store")),
        meaning: "The stores that can answer it, other than a cache in front of them."),
      RecordField(
        name: "kind", type: .string, unit: nil, meaning: "How the rows are found.",
        words: QueryKind.allCases.map(\.rawValue)),
      RecordField(
        name: "by", type: .list(.string), meaning: "The fields that select and order the rows."),
      RecordField(name: "rows", type: .int, meaning: "The rows that one run reads."),
    ])

  /// The nested record types, derived from the spec model.
  static let nested = StatedFacts(nested: [
    Scale.self, Constraints.self, Requirements.self, GeoLocation.self,
    Clocks.self, SharedFate.self, Pauses.self, Failover.self, HealthCheck.self, Capacity.self,
    Queue.self, Limit.self, Integrity.self, Replica.self, Guarantees.self, Quorum.self,
    Backups.self, TestedLoad.self, StoreLatency.self, CachePolicy.self, Retries.self, Lease.self,
    Publication.self, Consumption.self, Pooler.self, Polling.self, Ownership.self, Deployment.self,
    Batch.self, Destinations.self,
  ])

  /// The schema used to type-check the knowledge base.
  package static let schema = FactSchema { stratum, kind in environment(stratum, kind) }

  /// The environment for expressions about one kind of subject.
  package static func environment(_ stratum: AnalysisStage, _ kind: SubjectKind) -> Environment {
    let globals: [(name: String, type: ValueType)] = [
      ("system", .record("system")), ("topology", .record("topology")), ("team", .record("team")),
    ]
    let own: [(name: String, type: ValueType)] =
      kind == .system ? [] : [(kind.rawValue, .record(kind.rawValue))]
    return environments[stratum.rawValue].value.adding(variables: own + globals)
  }

  /// The expression environment for each stage, without any variables.
  private static let environments = AnalysisStage.allCases.map { stratum in
    Once {
      Environment(
        records: recordTypes(stratum), variables: [], functions: FactFunctions.all)
    }
  }

  /// Returns all record types, limited to the fields that are visible to the rules of one stage.
  static func recordTypes(_ stratum: AnalysisStage) -> [RecordType] {
    [
      system.type(for: stratum), topology.type(for: stratum), team.type(for: stratum),
      operation.type(for: stratum), data.type(for: stratum), store.type(for: stratum),
      service.type(for: stratum), coordination.type(for: stratum), detection.type(for: stratum),
      change.type(for: stratum), automation.type(for: stratum), step.type, region.type, link.type,
      publication,
      consumption, query, Needs.recordType, BudgetFacts.type, MarginFacts.type,
    ]
      + nested.types.values.sorted { $0.name < $1.name }.filter { type in
        !subjectNames.contains(type.name)
      }
  }

  private static let subjectNames: Set<String> = [
    "system", "topology", "team", "operation", "data", "store", "service", "coordination",
    "failure_detection", "change", "automation", "step", "region", "link", "needs", "publication",
    "consumption",
  ]
}
