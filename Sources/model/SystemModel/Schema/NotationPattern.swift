/// Regular expressions for the notations of a spec, in the syntax common to ECMAScript and Python.
///
/// They match everything that the reader accepts, so that an editor never marks a valid spec. They
/// also match some invalid units, which only the reader reports.
enum NotationPattern {
  /// A whole number such as `1,000`, `10k` or `2 million`.
  static let count = "\(number)(M|B|\(anySpelling(of: ["k", "thousand", "million", "billion"])))?"

  /// Matches each word in any letter case and with any separator between its parts.
  static func anySpelling(of words: [String]) -> String {
    let alternatives = words.map { word in
      word.map { character -> String in
        if character.isLetter { return "[\(character)\(character.uppercased())]" }
        return "-_".contains(character) ? "[-_ ]*" : String(character)
      }
      .joined()
    }
    return "(\(alternatives.joined(separator: "|")))"
  }

  static func quantity(_ kind: QuantityKind, positive: Bool) -> String {
    // The lookahead requires a nonzero digit.
    let nonzero = positive ? "(?=.*[1-9])" : ""
    let forms: [String] =
      switch kind {
      case .duration:
        [
          "\(nonzero)(\(number)[nu\u{B5}\u{3BC}mshdwyNUMSHDWY][a-zA-Z]*)+ *(ago)?",
          "\(nonzero)(P[0-9T][0-9A-Za-z.]+|[0-9]+(:[0-5][0-9]){2}(\\.[0-9]+)?|0|[zZ]ero)",
          "@?[a-zA-Z]{3,7}[lL][yY]", "([-0-9*/,]+ +){4}[^ ]+",
        ]
      case .rate:
        [
          "\(nonzero)\(number)[a-zA-Z ]*((/|[pP][eE][rR] |[aA][nN]? ) *[smhdSMHD][a-zA-Z]*|[pP][smSM])"
        ]
      case .size: ["\(nonzero)\(number)[bkmgtpBKMGTP][a-zA-Z]*"]
      case .percentage:
        [
          "\(nonzero)\(prefix)0*(100(\\.0+)?|[0-9]{0,2}(\\.[0-9]+)?)\(space)*(%|percent|nines)?"
        ]
      case .growth: ["\(nonzero)\(number)(x|X|×|times|%) *(/|per |a ) *[a-zA-Z]+"]
      case .drift: ["\(nonzero)\(number)ppm"]
      case .bandwidth: ["\(nonzero)\(number)[a-zA-Z]+(/s|ps)"]
      }
    return "^(\(forms.joined(separator: "|")))$"
  }

  private static let prefix = "[~<=≤≈ ]*"
  private static let space = "[ \u{A0}\u{202F}\u{2009}]"
  /// Matches a number in any form that `InformalNumber` parses, and any spaces before its unit.
  private static let number =
    "\(prefix)\\.?[0-9]+(([.,_']|\(space))[0-9]+)*([eE][0-9]+)?\(space)*"
}
