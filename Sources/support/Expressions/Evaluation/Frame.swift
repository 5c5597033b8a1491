/// The state of an evaluation.
///
/// A frame is used for one evaluation or for several consecutive evaluations. The caller owns all
/// the memory that the frame points to, so creating a frame costs nothing.
struct Frame {
  /// The values of the environment's variables.
  let bindings: UnsafeBufferPointer<Value>
  /// Pointers to the values of macro variables, by slot. Most point into a list held by a fact.
  let locals: UnsafeMutableBufferPointer<UnsafePointer<Value>>
  private let traceReference: Unmanaged<Trace>?
  private let supposed: Unmanaged<Supposition>?
  /// Whether facts can be read directly, which requires that there is no trace or supposition.
  let isPlain: Bool
  /// The unknown or error that caused the most recent `Truth.neither` result.
  var neither: Value = .null
  /// The remaining budget for iteration and for building strings and lists.
  var budget: Int
  /// The memoization cache, if the frame is used for many evaluations. A frame with a trace never
  /// has a cache.
  var memo: ResultCache?

  /// The trace that records facts as they are read, or `nil` if tracing is off.
  var trace: Trace? { traceReference?.takeUnretainedValue() }

  /// Returns the hypothetical value of a fact, if the supposition overrides that fact.
  func supposed(_ record: Record, _ field: Int) -> Value? {
    supposed?._withUnsafeGuaranteedRef { $0.value(of: field, in: record) }
  }

  /// The record to read in place of `record`.
  func replacement(for record: Record) -> Record {
    supposed?._withUnsafeGuaranteedRef { $0.replacement(for: record) } ?? record
  }

  /// A pointer to a field's value, if reading it needs no tracing or override.
  @inline(__always)
  func pointer(of field: Int, in record: Record) -> UnsafePointer<Value>? {
    if !isPlain {
      guard traceReference == nil else { return nil }
      let isSupposed = supposed?._withUnsafeGuaranteedRef { $0.overrides(field, of: record.type) }
      if isSupposed ?? false { return nil }
      return pointer(of: UnsafePointer(replacement(for: record).storage + field))
    }
    return pointer(of: UnsafePointer(record.storage + field))
  }

  /// Returns the given pointer, or `nil` if it points to an unknown or an error, which require the
  /// slow path.
  @inline(__always)
  func pointer(of value: UnsafePointer<Value>) -> UnsafePointer<Value>? {
    switch value.pointee {
    case .unknown, .error: nil
    default: value
    }
  }

  private init(
    _ bindings: UnsafeBufferPointer<Value>,
    _ locals: UnsafeMutableBufferPointer<UnsafePointer<Value>>,
    _ traceReference: Unmanaged<Trace>?, _ supposed: Unmanaged<Supposition>?, budget: Int
  ) {
    self.bindings = bindings
    self.locals = locals
    self.traceReference = traceReference
    self.supposed = supposed
    isPlain = traceReference == nil && supposed == nil
    self.budget = budget
  }

  /// The default number of slots for macro variables, which is sufficient for most expressions.
  static let defaultSlotCount = 4

  /// Calls `evaluate` with a new frame.
  ///
  /// - Parameter slotCount: The number of slots for macro variables.
  @inline(__always)
  static func with<Result>(
    _ bindings: [Value], slotCount: Int, _ trace: Trace? = nil, _ supposition: Supposition? = nil,
    budget: Int = Program.fullBudget, _ evaluate: (inout Frame) -> Result
  ) -> Result {
    withExtendedLifetime((trace, supposition)) {
      bindings.withUnsafeBufferPointer { bindings in
        withLocals(slotCount) { locals in
          var frame = Frame(
            bindings, locals, trace.map(Unmanaged.passUnretained),
            supposition.map(Unmanaged.passUnretained), budget: budget)
          return evaluate(&frame)
        }
      }
    }
  }

  /// Calls `evaluate` with a frame that has `slotCount` new slots for macro variables and shares
  /// the rest of this frame's state.
  mutating func withOwnLocals<Result>(
    _ slotCount: Int, _ evaluate: (inout Frame) -> Result
  ) -> Result {
    Self.withLocals(slotCount) { locals in
      var own = Frame(bindings, locals, traceReference, supposed, budget: budget)
      own.memo = memo
      defer {
        budget = own.budget
        neither = own.neither
      }
      return evaluate(&own)
    }
  }

  @inline(__always)
  private static func withLocals<Result>(
    _ slotCount: Int, _ body: (UnsafeMutableBufferPointer<UnsafePointer<Value>>) -> Result
  ) -> Result {
    withUnsafeTemporaryAllocation(of: UnsafePointer<Value>.self, capacity: slotCount) { locals in
      // The slots need no initialization, because a macro sets its variable before it is read.
      body(locals)
    }
  }

  /// Deducts an amount from the budget. Returns an error if the budget is exhausted, and `nil`
  /// otherwise.
  mutating func spend(_ amount: Int) -> Value? {
    budget -= amount
    return budget < 0 ? Self.exhaustion : nil
  }

  /// Charges the value's size to the budget. Returns the value, or an error if the budget is
  /// exhausted.
  @inline(__always)
  mutating func charge(for value: Value) -> Value {
    switch value {
    case .string, .bytes, .list, .map: spend(value.weight(atMost: budget)) ?? value
    default: value
    }
  }

  /// Evaluates a whole expression. If the budget ran out, the result is unreliable and is replaced
  /// by an error.
  mutating func result(of root: Node) -> Value {
    let value = root.evaluate(&self)
    return budget < 0 ? Self.exhaustion : value
  }

  private static var exhaustion: Value {
    .failure(.limit, "evaluation takes too long or uses too much memory")
  }
}

extension Value {
  /// The size of a value in budget units: one per element and one per eight bytes of text.
  ///
  /// All nesting levels are counted, because a value that occurs twice inside another value is also
  /// printed twice.
  /// - Parameter limit: Counting stops above this size, so that shared values cannot make it run
  ///   forever.
  fileprivate func weight(atMost limit: Int) -> Int {
    switch self {
    case .string(let string): return string.utf8.count / 8
    case .bytes(let bytes): return bytes.count / 8
    case .list(let list):
      var weight = list.count
      for element in list where weight <= limit { weight += element.weight(atMost: limit - weight) }
      return weight
    case .map(let map):
      var weight = map.count
      for entry in map.entries where weight <= limit {
        weight += entry.key.weight(atMost: limit) + entry.value.weight(atMost: limit - weight)
      }
      return weight
    default: return 0
    }
  }
}

/// The facts that an evaluation read, in order.
final class Trace {
  var premises: [Premise] = []
}

/// The three-valued result of a condition.
enum Truth {
  case no, yes
  /// The result is unknown or an error. `Frame.neither` holds the value.
  case neither

  @inline(__always)
  init(_ bool: Bool) { self = bool ? .yes : .no }

  @inline(__always)
  var negated: Truth {
    switch self {
    case .no: .yes
    case .yes: .no
    case .neither: .neither
    }
  }
}

/// Combines the unknowns and errors of several operands. Unknowns merge and take precedence over
/// errors. Among errors, the first is kept.
struct UnknownOrError {
  private var facts: UnknownFacts?
  private var error: Value?

  var isEmpty: Bool { facts == nil && error == nil }

  mutating func add(_ other: Value) {
    if case .unknown(let more) = other {
      if facts == nil { facts = more } else { facts!.merge(more) }
    } else if error == nil {
      error = other
    }
  }

  /// The combined value; `null` if nothing was added.
  var combined: Value { facts.map(Value.unknown) ?? error ?? .null }
}
