import Knowledge

/// The default settings of an older product version that give weaker guarantees than the newest
/// defaults. The analysis assumes them if the spec gives no version.
package struct WeakerDefaults {
  package struct Setting {
    package let name: String
    package let value: String
    package let newest: String

    package init(name: String, value: String, newest: String) {
      self.name = name
      self.value = value
      self.newest = newest
    }
  }

  /// The first version with the stronger defaults.
  package let before: Version
  package let settings: [Setting]

  package init(before: Version, settings: [Setting]) {
    self.before = before
    self.settings = settings
  }

  /// A description of the changed defaults, such as `w is 1 before 5.0, majority in the newest
  /// version`.
  package var text: String {
    settings.map { setting in
      "\(setting.name) is \(setting.value.isEmpty ? "empty" : setting.value) before \(before.text), "
        + "\(setting.newest.isEmpty ? "empty" : setting.newest) in the newest version"
    }.joined(separator: "; ")
  }
}
