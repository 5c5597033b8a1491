// swift-format-ignore-file: AllPublicDeclarationsHaveDocumentation
// Each property is documented in its `Field` declaration.

/// How software, configuration or data reaches production.
public struct Change: Record {
  public var of: Stated<ChangeSubject>?
  public var affects: StatedList<ComponentName> = .init()
  public var scope: Stated<ChangeScope>?
  public var mixedVersions: Stated<MixedVersions>?
  public var validated: Stated<Bool>?
  public var rollback: Stated<Bool>?
  package var blocksWrites: Stated<Duration>?

  public init() {}

  public static let schema = RecordSchema<Change>("a change") {
    Field("of", \.of, "Kind of artifact that is changed.", affects: [])
    Field("affects", \.affects, "Stores and services that the change affects.", affects: [])
    Field("scope", \.scope, "Blast radius of one rollout step.", affects: [])
    Field(
      "mixed_versions", \.mixedVersions,
      "Whether the old and new versions are compatible; `never` means that they do not overlap.",
      affects: [])
    Field(
      "validated", \.validated, "Whether the change is validated before it takes effect.",
      affects: [])
    Field("rollback", \.rollback, "Whether the change can be rolled back.", affects: [])
    Field(
      "blocks_writes", \.blocksWrites, bounds: .positive,
      "Time for which a migration holds, or waits for, a lock that blocks writes.", affects: [])
  }
}

/// The kind of artifact that is changed.
public enum ChangeSubject: String, Vocabulary {
  case code, configuration, schema, data, rules
}

/// The blast radius of one rollout step.
public enum ChangeScope: String, Vocabulary {
  case global, region, zone, cell, canary, instance
}

/// Whether the old and new versions are compatible while both are running.
public enum MixedVersions: String, Vocabulary {
  case compatible, incompatible, untested, never
}
