/// The result of scanning deployment files. Findings that the report only counts are kept
/// separately.
package struct ReportedScan: Sendable {
  package let result: ReportResult
  /// The findings in development, test and example files.
  package let aside: [ReportedFinding]
  /// The findings about redundancy in staging, which rarely needs it.
  package let stagingRedundancy: [ReportedFinding]

  package init(result: ReportResult, aside: [ReportedFinding], stagingRedundancy: [ReportedFinding])
  {
    (self.result, self.aside, self.stagingRedundancy) = (result, aside, stagingRedundancy)
  }
}
