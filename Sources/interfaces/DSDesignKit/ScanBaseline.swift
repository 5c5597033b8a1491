import Analysis
import JSONDocument
import ReportBuilder
import ReportModel

extension RecordedReport {
  /// Returns this earlier scan report with its findings updated to the current resource names.
  ///
  /// A scan appends a location to a resource's name only if another resource has the same name, so
  /// a name can change between scans. A finding on a renamed resource is matched by its rule, its
  /// file, and the resource name without the location.
  package func renamed(toMatch findings: [Finding]) -> RecordedReport {
    guard document["scan"] != nil, case .object(var report) = document else { return self }
    let recorded = Set(self.findings.map(\.fingerprint))
    let current = Set(findings.flatMap(\.fingerprints))
    var unmatched = Dictionary(grouping: findings.filter { !recorded.contains($0.fingerprint) }) {
      "\($0.location.file.name)\n\(Finding.withoutLocation($0.fingerprint))"
    }
    var items: [JSONValue] = []
    for item in document["findings"]?.items ?? [] {
      guard case .object(var object) = item, let old = item["fingerprint"]?.text,
        !current.contains(old), let file = item["location"]?["file"]?.text,
        let finding = unmatched["\(file)\n\(Finding.withoutLocation(old))"]?.popLast()
      else {
        items.append(item)
        continue
      }
      object["fingerprint"] = .string(finding.fingerprint)
      items.append(.object(object))
    }
    report["findings"] = .array(items)
    return RecordedReport.read(.object(report), fileName).0 ?? self
  }
}
