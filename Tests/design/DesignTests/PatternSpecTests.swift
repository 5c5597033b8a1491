import Analysis
import Diagnostics
import Knowledge
import SystemModel
import TestScale
import Testing

/// The analysis tells each spec in `knowledge/handbook/specs.yaml` from its broken variants.
struct PatternSpecTests {
  @Test(arguments: try builtIn.get().patternSpecs.map(\.title))
  func `a sound spec is approved, and needs each of its safeguards`(title: String) throws {
    let spec = try #require(try builtIn.get().patternSpecs.first { $0.title == title })
    let sound = try analyzeWithoutFixes(spec.text)
    let verdict = Verdict(sound)
    #expect(verdict.isClear)
    #expect(rulesAboveLow(sound) == [])
    #expect(!spec.safeguards.isEmpty)
    for safeguard in spec.safeguards {
      let mutant = safeguard.edits.reduce(spec.text, edited)
      let found = rulesAboveLow(try analyzeWithoutFixes(mutant))
      #expect(!safeguard.rules.isEmpty)
      #expect(found.isSuperset(of: safeguard.rules), "\(safeguard.summary)\n\(mutant)")
    }
  }

  @Test func `the page of every outline has a spec`() throws {
    let knowledge = try builtIn.get()
    let specs = knowledge.patternSpecs
    let pages = Set(knowledge.outlines.flatMap(\.options).compactMap(\.texts.page))
    #expect(pages.subtracting(specs.flatMap(\.pages)) == [])
    #expect(Set(specs.flatMap(\.pages)).subtracting(knowledge.articles.map(\.id)) == [])
    #expect(Set(specs.map(\.title)).count == specs.count)
  }

  private func analyzeWithoutFixes(_ text: String) throws -> Analysis {
    let file = SourceFile(name: "system.yaml", text: text)
    let (spec, problems) = SystemDescription.read(file)
    var options = AnalysisOptions()
    options.remediesPerRule = 0
    return Analyzer(knowledge: try builtIn.get()).analyze(
      try #require(spec, "\(problems.map(\.message)) in\n\(text)"), in: file, options: options)
  }

  private func rulesAboveLow(_ analysis: Analysis) -> Set<String> {
    Set(analysis.findings.filter { $0.rule.severity >= .medium }.map(\.rule.id))
  }

  private func edited(_ text: String, by edit: PatternSpec.Edit) -> String {
    switch edit {
    case .replace(let old, let new): return text.replacing(old, with: new)
    case .delete(let part):
      var deletedIndent = Int.max
      return text.split(separator: "\n").filter { line in
        let indent = line.prefix { $0 == " " }.count
        if indent <= deletedIndent { deletedIndent = line.contains(part) ? indent : .max }
        return deletedIndent == .max
      }.joined(separator: "\n")
    }
  }
}
