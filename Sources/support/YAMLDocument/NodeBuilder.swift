import Diagnostics

/// Builds nodes bottom-up in a single pass over the parser's events.
struct NodeBuilder: ~Copyable {
  /// A node and the measurements needed to enforce the limits, with aliases expanded.
  struct BuiltNode {
    var node: YAMLNode
    /// The number of nodes, including this one.
    var size: Int
    /// The maximum nesting depth of collections: 0 for a scalar.
    var height: Int
    /// Whether this is a placeholder for an unresolved alias, which has already been reported.
    var isMissing = false
  }

  /// An error that stops parsing. The cause has already been added to the diagnostics.
  struct Stop: Error {}

  private enum Anchor {
    case open(at: Int)
    case done(BuiltNode)
  }

  /// The maximum number of diagnostics. A file with this many errors is probably the wrong file, so
  /// more errors would not help.
  private static let maximumDiagnostics = 1_000
  /// The maximum number of anchors for spelling suggestions. With more anchors, suggesting a name
  /// for each unknown alias would be too slow.
  private static let maximumAnchorsCompared = 1_000

  private let file: SourceFile
  private let bytes: UnsafeBufferPointer<UInt8>
  private let limits: YAMLLimits
  private let offsets: ByteOffsets
  private var source: EventReader
  private var anchors: [String: Anchor] = [:]
  private var nodes = 0
  private var expandedNodes = 0
  private var isReliable = true
  private var diagnostics: [Diagnostic] = []

  /// Creates a builder. `bytes` must outlive it.
  init(
    _ file: SourceFile, _ text: CheckedText, bytes: UnsafeBufferPointer<UInt8>,
    source: consuming EventReader, limits: YAMLLimits
  ) {
    self.file = file
    self.bytes = bytes
    self.limits = limits
    self.source = source
    offsets = ByteOffsets(bytes, text)
  }

  /// Reads the whole input.
  mutating func run() -> (root: YAMLNode?, diagnostics: [Diagnostic]) {
    do {
      let root = try document()
      return (isReliable ? root : nil, diagnostics)
    } catch {
      return (nil, diagnostics)
    }
  }

  // MARK: Events

  private mutating func next() throws(Stop) -> Event {
    do { return try source.next() } catch {
      let problem = SyntaxErrorExplainer(error, in: file, offsets: offsets, bytes: bytes)
      diagnostics.append(problem.diagnostic)
      throw Stop()
    }
  }

  /// Whether the next event is the content of an empty document. A syntax error counts as content.
  private mutating func isNextScalarEmpty() -> Bool {
    do {
      let event = try source.next()
      return event.isEmptyScalar
    } catch {
      return false
    }
  }

  /// Reads the only document that has content. Empty documents, such as one after a final `---`,
  /// are ignored.
  private mutating func document() throws(Stop) -> YAMLNode? {
    var root: YAMLNode?
    var empty: SourceSpan?
    while true {
      let event = try next()
      switch event.kind {
      case .streamEnd:
        if root == nil { try report("the document is empty", at: empty ?? span(0, 0)) }
        return root
      case .documentStart where root != nil:
        if isNextScalarEmpty() { continue }
        let start = byte(event.start)
        try report(
          "a second document starts here", at: SourceSpan(start: start, end: byte(event.end)),
          help: "only one document per file is allowed; move this one to a separate file")
        return root
      case .documentStart:
        let first = try next()
        if first.isEmptyScalar {
          if empty == nil { empty = span(first.start, first.end) }
        } else {
          root = try compose(first, depth: 0).node
        }
      default: break
      }
    }
  }

  private mutating func compose(_ event: borrowing Event, depth: Int) throws(Stop) -> BuiltNode {
    nodes += 1
    if nodes > limits.maximumNodes { try stopTooLarge(at: span(event.start, event.end)) }
    if let name = event.anchor { anchors[name] = .open(at: event.start) }
    let composed: BuiltNode
    switch event.kind {
    case .alias(let name): return try resolveAlias(name, event, depth: depth)
    case .scalar(let text, let style): composed = scalar(text, style, event)
    case .sequenceStart: composed = try sequence(event, depth: depth + 1)
    case .mappingStart: composed = try mapping(event, depth: depth + 1)
    default: throw Stop()  // libyaml's grammar has no such event here
    }
    // A nested anchor with the same name comes later in the file, so it takes precedence.
    if let name = event.anchor, case .open(event.start) = anchors[name] {
      anchors[name] = .done(composed)
    }
    return composed
  }

  // MARK: Nodes

  private func scalar(_ text: String, _ style: YAMLNode.ScalarStyle, _ event: borrowing Event)
    -> BuiltNode
  {
    let start = contentStart(event)
    var end = max(byte(event.end), start)
    if style == .block { end = trimmed(end, from: start) }
    let node = YAMLNode(
      content: .scalar(text, style), span: SourceSpan(start: start, end: end),
      tag: event.tag.map(shortTag))
    return BuiltNode(node: node, size: 1, height: 0)
  }

  private mutating func sequence(_ event: borrowing Event, depth: Int) throws(Stop) -> BuiltNode {
    try checkDepth(depth, event)
    var items: [YAMLNode] = []
    var size = 1
    var height = 0
    while true {
      let next = try next()
      if case .sequenceEnd = next.kind {
        let span = collectionSpan(event, next, lastChild: items.last?.span)
        let node = YAMLNode(
          content: .sequence(items), span: span, tag: event.tag.map(shortTag))
        return BuiltNode(node: node, size: size, height: height + 1)
      }
      let item = try compose(next, depth: depth)
      items.append(item.node)
      size += item.size
      height = max(height, item.height)
    }
  }

  private mutating func mapping(_ event: borrowing Event, depth: Int) throws(Stop) -> BuiltNode {
    try checkDepth(depth, event)
    var map = MappingBuilder()
    var size = 1
    var height = 0
    var last: SourceSpan?
    while true {
      let next = try next()
      if case .mappingEnd = next.kind {
        let span = collectionSpan(event, next, lastChild: last)
        let node = YAMLNode(
          content: .mapping(map.finished()), span: span, tag: event.tag.map(shortTag))
        return BuiltNode(node: node, size: size, height: height + 1)
      }
      let key = try compose(next, depth: depth)
      let valueEvent = try self.next()
      let value = try compose(valueEvent, depth: depth)
      last = value.node.span
      size += key.size + value.size
      height = max(height, value.height)
      if !key.isMissing { try add(key.node, value, to: &map) }
    }
  }

  private mutating func add(
    _ key: YAMLNode, _ composed: BuiltNode, to map: inout MappingBuilder
  ) throws(Stop) {
    let value = composed.node
    guard case .scalar(let text, let style) = key.content else {
      return try report(
        "a key must be text, not \(key.kindName)", at: key.span,
        help: "quote text that starts with '\(key.items == nil ? "{" : "[")'")
    }
    if text.isEmpty, style == .plain, key.tag == nil {
      return try report(
        "the key before ':' is missing", at: key.span, help: "write an empty key as \"\"")
    }
    if let first = map.add(YAMLPair(key: key, value: value), named: text) {
      let isMerge = key.isMergeKey
      try report(
        "duplicate key '\(shortened(text))'", at: key.span,
        help: isMerge ? "to merge several maps, use a single key: '<<: [*first, *second]'" : nil,
        notes: [.init("first defined here", at: SourceLocation(file: file, span: first))])
    } else if key.isMergeKey, !composed.isMissing {
      guard let sources = value.mergeSources else {
        isReliable = false
        return try report(
          "'<<' expects a map or a list of maps, but found \(value.kindName)", at: value.span,
          help: "quote the key if you mean a literal '<<'")
      }
      map.merge(sources)
    }
  }

  private mutating func resolveAlias(_ name: String, _ event: borrowing Event, depth: Int)
    throws(Stop)
    -> BuiltNode
  {
    let span = span(event.start, event.end)
    let missing = BuiltNode(
      node: YAMLNode(content: .scalar("", .plain), span: span), size: 1, height: 0,
      isMissing: true)
    switch anchors[name] {
    case .done(var target):
      expandedNodes += target.size
      if expandedNodes > limits.maximumExpandedNodes {
        try stop(
          "aliases expand to more than \(limits.maximumExpandedNodes) nodes in total",
          at: span)
      }
      if depth + target.height > limits.maximumDepth { try stopTooDeep(at: span) }
      target.node = YAMLNode(
        content: target.node.content, span: span, tag: target.node.tag)
      return target
    case .open(let start):
      isReliable = false
      let anchor = SourceLocation(
        file: file, span: self.span(start, start + 1 + name.unicodeScalars.count))
      try report(
        "alias '*\(shortened(name))' refers to the value that contains it", at: span,
        notes: [.init("the value starts here", at: anchor)])
    case nil:
      isReliable = false
      let isSmall = anchors.count <= Self.maximumAnchorsCompared
      let near = isSmall ? Spelling.nearest(to: name, among: anchors.keys) : nil
      try report(
        "no anchor '&\(shortened(name))' is defined before this alias", at: span,
        help: near.map { "did you mean '*\(shortened($0))'?" }
          ?? "quote text that starts with '*'")
    }
    return missing
  }

  // MARK: Limits

  private mutating func checkDepth(_ depth: Int, _ event: borrowing Event) throws(Stop) {
    if depth > limits.maximumDepth {
      let start = contentStart(event)
      try stopTooDeep(at: SourceSpan(start: start, end: start + 1))
    }
  }

  private mutating func stopTooLarge(at span: SourceSpan) throws(Stop) {
    try stop("the file has more than \(limits.maximumNodes) keys and values", at: span)
  }

  private mutating func stopTooDeep(at span: SourceSpan) throws(Stop) {
    try stop("lists and maps are nested more than \(limits.maximumDepth) levels deep", at: span)
  }

  private mutating func stop(_ message: String, at span: SourceSpan) throws(Stop) {
    try report(message, at: span)
    throw Stop()
  }

  private mutating func report(
    _ message: String, at span: SourceSpan, help: String? = nil, notes: [Diagnostic.Note] = []
  ) throws(Stop) {
    let location = SourceLocation(file: file, span: span)
    diagnostics.append(Diagnostic(message, at: location, help: help, notes: notes))
    if diagnostics.count >= Self.maximumDiagnostics {
      diagnostics.append(
        Diagnostic("too many errors; the rest of the file was not read", at: location))
      throw Stop()
    }
  }

  // MARK: Spans

  private func byte(_ index: Int) -> Int { offsets.byte(of: index, in: bytes) }

  private func span(_ start: Int, _ end: Int) -> SourceSpan {
    SourceSpan(start: byte(start), end: byte(end))
  }

  /// The offset of a node's content, after its anchor and tag.
  private func contentStart(_ event: borrowing Event) -> Int {
    let start = byte(event.start)
    guard event.anchor != nil || event.tag != nil else { return start }
    let end = byte(event.end)
    var offset = start
    while offset < bytes.count,
      bytes[offset] == UInt8(ascii: "&") || bytes[offset] == UInt8(ascii: "!")
    {
      while offset < bytes.count, !isSpace(bytes[offset]) { offset += 1 }
      offset = skippingBlank(from: offset)
    }
    if case .scalar = event.kind, offset > end { return start }  // only an anchor and a tag
    return min(offset, bytes.count)
  }

  private func skippingBlank(from start: Int) -> Int {
    var offset = start
    while offset < bytes.count {
      if isSpace(bytes[offset]) {
        offset += 1
      } else if bytes[offset] == UInt8(ascii: "#") {
        while offset < bytes.count, bytes[offset] != 0x0A, bytes[offset] != 0x0D { offset += 1 }
      } else {
        break
      }
    }
    return offset
  }

  /// A flow collection ends at its bracket and a block collection at its last child. libyaml's end
  /// mark for a block collection is at the next token, so it is not used.
  private func collectionSpan(
    _ first: borrowing Event, _ last: borrowing Event, lastChild: SourceSpan?
  ) -> SourceSpan {
    let start = contentStart(first)
    let isBracketed =
      start < bytes.count
      && (bytes[start] == UInt8(ascii: "[") || bytes[start] == UInt8(ascii: "{"))
    let end = isBracketed && last.end > last.start ? byte(last.end) : Int(lastChild?.end ?? 0)
    return SourceSpan(start: start, end: max(start, end))
  }

  private func trimmed(_ end: Int, from start: Int) -> Int {
    var end = min(end, bytes.count)
    while end > start, isSpace(bytes[end - 1]) { end -= 1 }
    return end
  }

  private func isSpace(_ byte: UInt8) -> Bool {
    byte == 0x20 || byte == 0x09 || byte == 0x0A || byte == 0x0D
  }
}

/// Shortens a tag such as `tag:yaml.org,2002:str` to `!!str`. Other tags are returned as libyaml
/// resolved them.
private func shortTag(_ tag: String) -> String {
  let prefix = "tag:yaml.org,2002:"
  return tag.hasPrefix(prefix) ? "!!" + tag.dropFirst(prefix.count) : tag
}

/// Truncates text that would make a message too long.
private func shortened(_ text: String) -> String {
  text.count <= 60 ? text : text.prefix(57) + "…"
}
