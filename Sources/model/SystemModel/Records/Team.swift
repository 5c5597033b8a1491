// swift-format-ignore-file: AllPublicDeclarationsHaveDocumentation
// Each property is documented in its `Field` declaration.

/// The team that builds and operates the system.
public struct Team: Record {
  public var engineers: Stated<Int>?
  public var operators: Stated<Int>?
  public var skills: NamedMap<Skill> = .init()

  public init() {}

  public static let schema = RecordSchema<Team>("a team", main: "engineers") {
    Field("engineers", \.engineers, "Number of engineers who build the system.", affects: [])
    Field("operators", \.operators, "Number of operators who run the system.", affects: [])
    Field(
      "skills", \.skills, "The team's experience with each topic or product, by name.", affects: [])
  }
}

/// A team's experience with a topic or product.
public enum Skill: String, Vocabulary {
  case unskilled = "none"
  case basic, working, expert
}
