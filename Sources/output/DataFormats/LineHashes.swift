/// The line fingerprints that GitHub code scanning uses to track a line across commits.
///
/// Each is a polynomial hash of the first 100 UTF-16 code units from the start of the line,
/// skipping spaces and tabs, followed by the occurrence count of that hash. GitHub's upload action
/// warns about any other value.
/// - Source: `src/fingerprints.ts` of github/codeql-action.
struct LineHashes {
  private var hashes: [String] = []

  init(_ bytes: [UInt8]) {
    let (newline, endOfFile, window) = (UInt16(10), UInt16.max, 100)
    var units: [UInt16] = []
    var isAfterReturn = false
    for unit in String(decoding: bytes, as: UTF8.self).utf16 {
      let isSkipped = unit == 32 || unit == 9 || (unit == newline && isAfterReturn)
      isAfterReturn = unit == 13
      if !isSkipped { units.append(isAfterReturn ? newline : unit) }
    }
    let starts = [0] + units.indices.filter { units[$0] == newline }.map { $0 + 1 }
    units += [endOfFile] + Array(repeating: 0, count: window)
    var counts: [UInt64: Int] = [:]
    for start in starts {
      let hash = units[start..<start + window].reduce(UInt64(0)) { $0 &* 37 &+ UInt64($1) }
      counts[hash, default: 0] += 1
      hashes.append("\(String(hash, radix: 16)):\(counts[hash, default: 0])")
    }
  }

  /// The fingerprint of a line, given its 1-based number.
  subscript(line: Int) -> String? { hashes.indices.contains(line - 1) ? hashes[line - 1] : nil }
}
