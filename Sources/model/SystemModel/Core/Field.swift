import YAMLDocument

/// The declaration of one field of a record.
struct Field<Owner: Sendable>: Sendable {
  let descriptor: FieldDescriptor
  let access: FieldAccess<Owner>

  /// Declares a field that is written under `key` and stored in the property at `path`.
  ///
  /// The property's type determines the syntax. `Stated<T>` is required. `Stated<T>?` is unknown
  /// when omitted. An omitted list or map is empty.
  ///
  /// Specialization is disabled, because the optimizer needs minutes to generate a separate copy
  /// for each of 250 fields.
  @_semantics("optimize.sil.specialize.generic.never")
  init<Storage: FieldStorage>(
    _ key: String, _ path: any WritableKeyPath<Owner, Storage> & Sendable,
    bounds: Bounds = .any, required: Bool = false, whenAbsent: FieldValue? = nil, _ doc: String,
    affects: [RequirementKind], isSafeguard: Bool = false
  ) {
    descriptor = FieldDescriptor(
      key: key, type: Storage.type, syntax: Storage.syntax, doc: doc,
      isRequired: required || Storage.isRequired, default: whenAbsent ?? Storage.whenAbsent,
      bounds: bounds, isDerived: false, affects: affects, isSafeguard: isSafeguard)
    let decode: FieldAccess<Owner>.Decode = { pair, owner, reader in
      if isSafeguard, reader.reportNegation(pair.value, syntax: Storage.syntax) { return }
      guard let storage = Storage.read(pair, by: &reader) else { return }
      if bounds != .any, let magnitude = storage.magnitude,
        let demand = bounds.violatedBound(on: magnitude)
      {
        reader.reportOutOfBounds(pair, demand: demand)
      }
      if case .count(let most) = bounds, storage.magnitude ?? 0 > Double(most) {
        reader.reportTooLarge(pair.value, most: "\(most)")
      }
      owner[keyPath: path] = storage
    }
    // Read stored properties by offset, which is ten times faster than using the key path.
    if let offset = MemoryLayout<Owner>.offset(of: path) {
      access = FieldAccess(decode) { owner in
        withUnsafeBytes(of: owner) { $0.load(fromByteOffset: offset, as: Storage.self).reflect() }
      }
    } else {
      access = FieldAccess(decode) { $0[keyPath: path].reflect() }
    }
  }

  /// Declares an optional field that has a default.
  @_semantics("optimize.sil.specialize.generic.never")
  init<Value: Statable>(
    _ key: String, _ path: any WritableKeyPath<Owner, Stated<Value>?> & Sendable,
    default value: Value, bounds: Bounds = .any, _ doc: String, affects: [RequirementKind]
  ) {
    self.init(key, path, bounds: bounds, whenAbsent: value.reflected, doc, affects: affects)
  }

  /// Declares a field that has no key in the file. It is derived from the record, for use in
  /// expressions.
  init(
    derived key: String, type: FieldType, _ doc: String,
    _ value: @escaping @Sendable (Owner) -> Stated<FieldValue>?
  ) {
    descriptor = FieldDescriptor(
      key: key, type: type, syntax: .text, doc: doc, isRequired: false, default: nil, bounds: .any,
      isDerived: true, affects: [], isSafeguard: false)
    access = FieldAccess({ _, _, _ in }, value)
  }

  /// Exposes the fields of an embedded record as fields of its owner.
  @_semantics("optimize.sil.specialize.generic.never")
  static func embedding<Part: Record>(
    _ path: any WritableKeyPath<Owner, Part> & Sendable
  ) -> [Field<Owner>] {
    Part.schema.fields.map { field in
      Field(
        descriptor: field.descriptor,
        access: FieldAccess(
          { field.access.decode($0, &$1[keyPath: path], &$2) },
          { field.access.reflect($0[keyPath: path]) }))
    }
  }

  private init(descriptor: FieldDescriptor, access: FieldAccess<Owner>) {
    self.descriptor = descriptor
    self.access = access
  }
}

/// The closures that decode and read a field.
///
/// This is a class so that `SharedList` can avoid retain/release contention when all cores read
/// records concurrently.
final class FieldAccess<Owner: Sendable>: Sendable {
  /// Decodes a value and stores it in the record.
  typealias Decode = @Sendable (YAMLPair, inout Owner, inout DescriptionReader) -> Void
  /// Returns the field's value, or `nil` if it is not specified.
  typealias Reflect = @Sendable (Owner) -> Stated<FieldValue>?

  let decode: Decode
  let reflect: Reflect

  init(_ decode: @escaping Decode, _ reflect: @escaping Reflect) {
    self.decode = decode
    self.reflect = reflect
  }
}
