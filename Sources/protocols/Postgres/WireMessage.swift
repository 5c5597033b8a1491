/// Builds the messages of PostgreSQL's frontend/backend protocol, version 3.
struct MessageWriter {
  private(set) var bytes: [UInt8] = []

  /// - Parameter kind: The first byte; `nil` for the startup message, which has none.
  mutating func message(_ kind: Unicode.Scalar?, _ body: (inout MessageWriter) -> Void = { _ in }) {
    if let kind { bytes.append(UInt8(ascii: kind)) }
    let start = bytes.count
    int32(0)
    body(&self)
    let length = bytes.count - start
    for index in 0..<4 {
      bytes[start + index] = UInt8(truncatingIfNeeded: length >> (24 - 8 * index))
    }
  }

  mutating func int16(_ number: Int) {
    bytes.append(UInt8(truncatingIfNeeded: number >> 8))
    bytes.append(UInt8(truncatingIfNeeded: number))
  }

  mutating func int32(_ number: Int) {
    int16(number >> 16)
    int16(number)
  }

  /// Writes text that ends with a zero byte.
  mutating func string(_ text: String) {
    bytes.append(contentsOf: text.utf8)
    bytes.append(0)
  }

  /// Writes text after its length, which is -1 for NULL.
  mutating func value(_ text: String?) {
    int32(text?.utf8.count ?? -1)
    if let text { bytes.append(contentsOf: text.utf8) }
  }
}

/// Reads the body of one message. Reading past its end yields zeros.
struct MessageReader {
  let kind: Unicode.Scalar
  var bytes: ArraySlice<UInt8>

  mutating func byte() -> UInt8 { bytes.popFirst() ?? 0 }

  mutating func int16() -> Int { Int(byte()) << 8 | Int(byte()) }

  mutating func int32() -> Int { Int(Int32(truncatingIfNeeded: int16() << 16 | int16())) }

  mutating func typeID() -> SQLValue.TypeID { SQLValue.TypeID(truncatingIfNeeded: int32()) }

  mutating func skip(_ count: Int) { bytes = bytes.dropFirst(count) }

  mutating func string() -> String {
    let text = bytes.prefix { $0 != 0 }
    skip(text.count + 1)
    return String(decoding: text, as: UTF8.self)
  }

  mutating func value() -> String? {
    let length = int32()
    guard length >= 0 else { return nil }
    defer { skip(length) }
    return String(decoding: bytes.prefix(length), as: UTF8.self)
  }

  /// The fields of an error or a notice, by their one-letter codes.
  mutating func fields() -> [Unicode.Scalar: String] {
    var fields: [Unicode.Scalar: String] = [:]
    while case let code = byte(), code != 0 { fields[Unicode.Scalar(code)] = string() }
    return fields
  }
}
