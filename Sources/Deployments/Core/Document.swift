import Diagnostics
import Parallel
import YAMLDocument

/// One document of a YAML or JSON file. Its spans are in the offset space of the `FileTree`.
package struct Document: Sendable {
  package let file: FileTree.File
  package let root: YAMLNode

  /// Parses the YAML and JSON files that may describe a deployment.
  package static func all(in tree: FileTree) -> (
    documents: [Document], skipped: [Inventory.Skipped]
  ) {
    let files = tree.paths.filter(isCandidate).compactMap(tree.open)
    let parsed = Chunks.map(files, smallest: 16) { chunk in
      chunk.filter(mayDescribeDeployment).map(parse)
    }.joined()
    return (parsed.flatMap(\.documents), parsed.flatMap(\.skipped))
  }

  /// Parses each document separately, so that an error in one does not hide the others.
  package static func parse(_ file: FileTree.File) -> (
    documents: [Document], skipped: [Inventory.Skipped]
  ) {
    var documents: [Document] = []
    var reason: String?
    let bytes = file.source.bytes
    for range in documentRanges(bytes) {
      let part = SourceFile(name: file.path, bytes: Array(bytes[range]))
      let (root, problems) = YAMLComposer.compose(part, limits: limits(for: part))
      let start = Int(problems.first?.location?.span.start ?? 0)
      if root == nil || !problems.isEmpty,
        ["{{", "{%"].contains(where: part.bytes.contains(text:)),
        root == nil || problems.contains(where: { !$0.message.hasPrefix("duplicate key") })
      {
        reason = reason ?? templateReason
      } else if let root {
        documents.append(
          Document(file: file, root: root.shifted(by: file.offset + range.lowerBound)))
      } else if problems.first?.message.hasSuffix("is empty") != true {
        let line = file.source.position(of: range.lowerBound + start).line
        let invalid = "invalid YAML, or a limit exceeded, on line \(line)"
        reason = reason ?? (isValidOnceRendered(part) ? placeholderReason : invalid)
      }
    }
    // Discard all documents of a template, because the valid ones may be conditional.
    if reason == templateReason { documents = [] }
    return (documents, reason.map { [Inventory.Skipped(file.path, $0)] } ?? [])
  }

  /// Returns parser limits that keep alias expansion proportional to the size of the text, because
  /// a scan reads many documents.
  static func limits(for text: SourceFile) -> YAMLLimits {
    var limits = YAMLLimits.standard
    limits.maximumExpandedNodes = min(limits.maximumExpandedNodes, 2 * text.bytes.count)
    return limits
  }

  static let templateReason = "a template; render it and pipe the output to 'dsdesign scan -'"

  static let placeholderReason =
    "a template with Terraform-style placeholders; render it and pipe the output to 'dsdesign scan -'"

  /// Returns whether `${...}` and `%{...}` placeholders are the only reason that a document is not
  /// valid YAML.
  private static func isValidOnceRendered(_ part: SourceFile) -> Bool {
    let bytes = part.bytes
    var rendered: [UInt8] = []
    var index = 0
    var startsLine = true
    while index < bytes.count {
      let byte = bytes[index]
      index += 1
      let isValue = byte == UInt8(ascii: "$")
      guard isValue || byte == UInt8(ascii: "%"), index < bytes.count,
        bytes[index] == UInt8(ascii: "{")
      else {
        rendered.append(byte)
        startsLine = byte == 0x0A || (startsLine && byte <= 0x20)
        continue
      }
      var depth = 0
      repeat {
        if bytes[index] == UInt8(ascii: "{") { depth += 1 }
        if bytes[index] == UInt8(ascii: "}") { depth -= 1 }
        index += 1
      } while depth > 0 && index < bytes.count
      if depth > 0 { return false }
      // A placeholder alone on a line represents whole lines. Any other placeholder represents a
      // scalar.
      let endsLine = index == bytes.count || bytes[index] == 0x0A || bytes[index] == 0x0D
      if isValue, !(startsLine && endsLine) {
        rendered.append(UInt8(ascii: "x"))
        startsLine = false
      }
    }
    guard rendered.count < bytes.count else { return false }
    let text = SourceFile(name: part.name, bytes: rendered)
    let (_, problems) = YAMLComposer.compose(text, limits: limits(for: part))
    // The branches of a conditional may set the same key.
    return problems.allSatisfy {
      $0.message.hasPrefix("duplicate key") || $0.message.hasSuffix("is empty")
    }
  }

  private static func isCandidate(_ path: String) -> Bool {
    path == "<stdin>"
      || [".yaml", ".yml", ".json", ".template", ".tmpl"].contains { path.hasSuffix($0) }
  }

  /// A quick filter that avoids parsing unrelated files and reporting errors in them.
  private static func mayDescribeDeployment(_ file: FileTree.File) -> Bool {
    let bytes = file.source.bytes
    return ["apiVersion", "services", "AWS::", "provider", "format_version"].contains {
      bytes.contains(text: $0)
    }
  }

  /// Splits at lines that start with `---`, which YAML forbids inside a document.
  private static func documentRanges(_ bytes: [UInt8]) -> [Range<Int>] {
    var starts = [0]
    bytes.withUnsafeBufferPointer { bytes in
      var index = 1
      while index + 2 < bytes.count {
        if bytes[index] == 0x2D, bytes[index - 1] == 0x0A, bytes[index + 1] == 0x2D,
          bytes[index + 2] == 0x2D, index + 3 == bytes.count || bytes[index + 3] <= 0x20
        {
          starts.append(index)
        }
        index += 1
      }
    }
    return zip(starts, starts.dropFirst() + [bytes.count]).map { $0..<$1 }
  }
}
