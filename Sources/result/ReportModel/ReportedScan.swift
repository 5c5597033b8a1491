/// The result of scanning deployment files. Findings that the report counts but does not describe
/// are stored outside `result`.
package struct ReportedScan: Sendable {
  package let result: ReportResult
  /// The findings in development, test and example files.
  package let aside: [ReportedFinding]
  /// The findings about missing redundancy in staging environments, which rarely need redundancy.
  package let stagingRedundancy: [ReportedFinding]

  package init(result: ReportResult, aside: [ReportedFinding], stagingRedundancy: [ReportedFinding])
  {
    (self.result, self.aside, self.stagingRedundancy) = (result, aside, stagingRedundancy)
  }
}
