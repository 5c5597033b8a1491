import Analysis
import JSONDocument
import ReportModel

/// The comparison with a baseline report, as lists of fingerprints.
package struct BaselineJSON: Sendable {
  private let fileName: String
  private let triage: Triage

  /// Creates the comparison with the baseline report named `fileName`.
  package init(fileName: String, _ triage: Triage) {
    self.fileName = fileName
    self.triage = triage
  }

  package func value(_ findings: [Finding]) -> JSONValue {
    func fingerprints(_ belongs: (FindingStatus) -> Bool) -> JSONValue {
      .array(
        zip(findings, triage.statuses).filter { belongs($0.1) }.map {
          .string($0.0.fingerprint)
        })
    }
    return [
      "file": .string(fileName),
      "new": fingerprints { if case .open = $0 { true } else { false } },
      "known": fingerprints { $0 == .known },
      "gone": .array(triage.gone.map { .string($0.fingerprint) }),
    ]
  }
}
