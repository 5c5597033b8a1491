import DSDesignKit
import Diagnostics
import Testing

/// What a user sees of other spellings, and of facts that a spec leaves out.
@Suite struct SpellingTests {
  private func file(item: String = "", requirements: String = "", rest: String = "") -> SourceFile {
    let text = """
      dsdesign: 1
      system: {name: Blog}
      stores: {db: {product: postgresql}}
      data:
        posts: {store: db, \(item)}  # The articles.
      operations:
        publish:
          writes: [posts]
          requirements: {\(requirements)}
      \(rest)
      """
    return SourceFile(name: "system.yaml", text: text)
  }

  @Test func `a reading is warned of, listed in the report, and written by fix`() throws {
    let written = file(item: "class: catalog", requirements: "consistency: strong")
    let result = try Session().analyze([written])
    #expect(result.warnings.map(\.message).contains { $0.contains("`consistency: linearizable`") })
    #expect(try result.report().contains("`class: catalog` as `class: content`"))
    let fixed = try Session().fix([written]).files[0]
    let text = String(decoding: fixed.bytes, as: UTF8.self)
    #expect(text.contains("class: content") && text.contains("# The articles."))
    #expect(try Session().validate([fixed]).diagnostics.isEmpty)
  }

  @Test(arguments: [
    ("retention: 30d", ["`keep_for: 30d`", "`expires_after: 30d`"]),
    ("class: document", ["`class: collaborative-document`", "`class: content`"]),
    ("clas: money", ["`class`"]),
  ])
  func `several meanings and typos stay errors`(item: String, offers: [String]) throws {
    let validation = try Session().validate([file(item: item)])
    let help = try #require(validation.diagnostics.first?.help)
    #expect(validation.spec == nil && offers.allSatisfy(help.contains), "\(help)")
  }

  @Test(arguments: [
    ("", true), ("left_out: ['db.topology: ring']", false), ("left_out: ['monitoring: on']", true),
  ])
  func `a result is not met if a fact that was left out can affect it`(rest: String, isMet: Bool)
    throws
  {
    let result = try Session().analyze([file(requirements: "consistency: eventual", rest: rest)])
    let report = try result.report()
    #expect(report.contains("| met |") == isMet, "\(report)")
    #expect(report.contains("leaves out these facts") != rest.isEmpty)
    #expect(report.contains("no problem found") == rest.isEmpty)
  }
}
