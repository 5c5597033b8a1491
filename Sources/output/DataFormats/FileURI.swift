import Foundation

/// The path of a file as a URI reference (RFC 3986).
enum FileURI {
  /// Converts absolute paths to `file` URIs and other paths to relative references.
  static func reference(_ path: String) -> String {
    if path == "<stdin>" { return "stdin" }
    var rest = path[...]
    while rest.hasPrefix("./") { rest = rest.dropFirst(2) }
    let encoded = rest.addingPercentEncoding(withAllowedCharacters: plain) ?? String(rest)
    return isAbsolute(path) ? "file://" + encoded : encoded
  }

  static func isAbsolute(_ path: String) -> Bool { path.hasPrefix("/") }

  /// The unreserved characters and the slash.
  private static let plain = CharacterSet(
    charactersIn: "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~/")
}
