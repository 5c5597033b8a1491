import TextFormatting

/// Encloses a name from the spec in backticks, for the model checker's texts.
func code(_ name: String) -> String { CodeSpans.enclosing(name) }
