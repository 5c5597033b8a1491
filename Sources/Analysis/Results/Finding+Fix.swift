import Diagnostics
import Knowledge
import SystemModel
import YAMLDocument

extension Finding {
  /// The edits to the spec that resolve this finding, or `nil` if it needs a manual change.
  ///
  /// - Complexity: Parses the edited file on each call.
  public var fix: Fix? {
    if let verified = violation?.fix { return verified.fix }
    guard let changes = remedy?.changes, let name = changes.first?.store,
      let store = subject.graph.stores.first(where: { $0.name == name })
    else { return nil }
    let file = message.facts.file
    var edits: [TextEdit] = []
    var additions: [SettingChange] = []
    for change in changes {
      let names = store.product?.setting(named: change.setting)?.names ?? [change.setting]
      if let stated = names.lazy.compactMap({ store.value.settings?.value[$0] }).first {
        let value = SourceLocation(file: file, span: stated.span)
        let text = YAMLText.flow(.text(change.to), isJSON: YAMLText.isJSON(value.file.bytes))
        edits.append(TextEdit(replacing: value, with: text))
      } else {
        additions.append(change)
      }
    }
    if !additions.isEmpty {
      let declaration = SourceLocation(file: file, span: store.span).file
      // The spec may use another name for the `settings` key, such as `config`.
      let key = store.value.settings.map { file.text(of: $0.keySpan).filter(\.isLetter) }
      guard let edit = Self.edit(adding: additions, under: key ?? "settings", in: declaration)
      else { return nil }
      edits.append(edit)
    }
    let settings = ValueText.joined(changes.map { "`\($0.setting)=\($0.to)`" })
    return Fix(summary: "Set \(settings) on `\(name)`.", edits: edits)
  }

  private static func edit(adding changes: [SettingChange], under key: String, in file: SourceFile)
    -> TextEdit?
  {
    guard var edit = try? YAMLEdit(file) else { return nil }
    let stores = edit.spelling(ofKey: "stores")
    do {
      for change in changes {
        // `db: postgresql` is short for `db: {product: postgresql}`.
        if let product = edit.scalar(at: [stores, change.store]) {
          try edit.set([stores, change.store], to: .map([.init("product", .text(product))]))
        }
        try edit.set([stores, change.store, key, change.setting], to: .text(change.to))
      }
    } catch {
      return nil
    }
    return TextEdit(from: file, to: edit.file)
  }
}
