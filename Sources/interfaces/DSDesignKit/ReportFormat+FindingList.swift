import DataFormats
import ReportModel

extension ReportFormat {
  /// Renders one of the formats that list findings for a CI system or an editor.
  func findingList(of result: ReportResult, _ options: ReportOptions, gaps: [CoverageGap] = [])
    -> String
  {
    let paths = RepositoryPaths(options.repositoryPaths)
    return switch self {
    case .sarif:
      SARIFReport(
        result, version: Session.version, paths: paths, isOpenOnly: options.isOpenOnly, gaps: gaps
      ).text()
    case .github: GitHubAnnotations(result, paths: paths, gaps: gaps).text()
    case .gitlab: CodeQualityReport(result, paths: paths, gaps: gaps).text()
    case .junit:
      JUnitReport(
        result, threshold: options.failureThreshold, countsPresumed: options.countsPresumed,
        paths: paths, gaps: gaps
      ).text()
    default: ConciseReport(result, gaps: gaps).text()
    }
  }
}
