import TextFormatting
import Knowledge
import Markup
import ReportModel

/// Reconciles a report's decisions with a folder of decision records, one file per decision. A
/// review of alternatives adds one record, for the choice between them. A review of one spec adds a
/// record for each decision that is hard to reverse. Both kinds of review keep the existing records
/// of the same system up to date, and leave all others alone.
///
/// A record covers one topic for a set of subjects, and stays active while the decision is
/// unchanged. A proposed record is regenerated from the analysis; an accepted or rejected one is
/// left alone. When a decision changes, it gets a new number and the old record names its
/// successor. The user's notes, below the record's marker line, are never modified.
package struct RecordFolder {
  /// A file to write.
  package struct Change: Sendable, Equatable {
    /// The file name, relative to the folder.
    package let name: String
    /// The complete contents of the file.
    package let text: String
    package let isNew: Bool
    /// Whether the change overwrites the record's generated text, which someone may have edited.
    package let replacesBody: Bool
  }

  private let result: ReportResult
  private let decisions: ReportedRecords
  private var records: [RecordFile] = []
  private var texts: [String: String] = [:]
  private var last = 0

  /// Reads the existing records from the names and contents of the folder's Markdown files.
  package init(_ result: ReportResult, files: [(name: String, text: String)]) {
    (self.result, decisions) = (result, result.records())
    for file in files.sorted(by: { $0.name.utf8.lexicographicallyPrecedes($1.name.utf8) }) {
      last = max(last, RecordFile.number(of: file.name) ?? 0)
      guard let record = RecordFile(name: file.name, text: file.text), record.isAbout(result.system)
      else { continue }
      texts[file.name] = file.text
      records.append(record)
    }
  }

  /// Returns the files to write. New records come first, so that if a run is interrupted, the next
  /// run can complete its work.
  package func changes() -> [Change] {
    var folder = self
    if let options = result.options { folder.cover(options) }
    for choice in decisions.choices { folder.cover(choice) }
    folder.retire()
    let changed = folder.records.compactMap { record -> Change? in
      let old = texts[record.name]
      let text = record.text
      guard text != old else { return nil }
      let body = records.first { $0.name == record.name }?.body
      return Change(
        name: record.name, text: text, isNew: old == nil,
        replacesBody: old != nil && body != record.body)
    }
    return changed.filter(\.isNew) + changed.filter { !$0.isNew }
  }

  /// Refreshes the records for this decision, and adds a record for any subjects that the existing
  /// records do not cover.
  private mutating func cover(_ choice: ReportedRecords.Choice) {
    func body(_ subjects: [String]) -> String {
      RecordText(content: choice.content(subjects), result: result).text
    }
    var rest = choice.subjects
    let related = records.indices.filter {
      records[$0].isActive && records[$0].topic == choice.topic
    }
    for index in related where records[index].choice == choice.option {
      let held = rest.filter(records[index].subjects.contains)
      guard !held.isEmpty else { continue }
      rest.removeAll(where: held.contains)
      if records[index].isProposed { records[index].body = body(held) }
    }
    // Add a record only if the decision is important enough to have one, or if an outdated record
    // on the same topic must be superseded.
    rest = rest.filter { name in
      choice.isKey && result.options == nil
        || related.contains { records[$0].subjects.contains(name) }
    }
    guard !rest.isEmpty, !choice.isOptional else { return }
    propose(topic: choice.topic, choice: choice.option, subjects: rest, body: body(rest))
  }

  /// The topic of a record that compares specs. Its subjects are the names of those specs.
  static let optionsTopic = "decision"

  /// Refreshes or supersedes an active record that compares at least two of these specs, or else
  /// adds a record.
  private mutating func cover(_ compared: ReportedOptions) {
    let (files, body) = (compared.options.map(\.file), RecordText.text(of: compared, in: result))
    let earlier = records.firstIndex {
      $0.isActive && $0.topic == Self.optionsTopic
        && $0.subjects.count { Self.file($0, among: files) != nil } > 1
    }
    if let earlier, Self.file(records[earlier].subjects[0], among: files) == files[0] {
      if records[earlier].isProposed {
        records[earlier].body = body
        records[earlier].subjects = files
      }
      return
    }
    let choice = MarkdownText.plain(compared.options[0].name)
    propose(topic: Self.optionsTopic, choice: choice, subjects: files, body: body)
    if let earlier { records[earlier].status = "superseded by \(records[records.count - 1].name)" }
  }

  /// The one of `files` that a recorded path names. Either path may have been written from another
  /// folder, so one need only be the end of the other.
  private static func file(_ recorded: String, among files: [String]) -> String? {
    func names(_ path: String) -> [Substring] {
      path.split(separator: "/").reduce(into: []) { names, name in
        if name == ".." { _ = names.popLast() } else if name != "." { names.append(name) }
      }
    }
    let wanted = names(recorded)
    return files.first { names($0) == wanted }
      ?? files.first { zip(names($0).reversed(), wanted.reversed()).allSatisfy(==) }
  }

  /// Adds a record. Only the team can change its status to accepted.
  private mutating func propose(topic: String, choice: String, subjects: [String], body: String) {
    last += 1
    records.append(
      RecordFile(
        number: last, system: result.system.name, topic: topic, choice: choice, subjects: subjects,
        status: "proposed",
        date: result.system.date.map { VisibleText.line($0) }, body: body))
  }

  /// Removes subjects from old records when their decision has changed or no longer applies.
  private mutating func retire() {
    let now = current
    let holders = self.holders
    for index in records.indices
    where records[index].isActive && decisions.topics.contains(records[index].topic) {
      let record = records[index]
      var moved: [(key: String, members: [String])] = []
      var left: [String] = []
      for name in record.subjects {
        let key = "\(record.topic) \(name)"
        // Drop the subject from the record if the topic no longer applies to it.
        guard let choice = now[key] else { continue }
        guard choice != record.choice, let successor = holders["\(key) \(choice)"] else {
          left.append(name)
          continue
        }
        moved.add([name], to: successor)
      }
      if !left.isEmpty {
        records[index].subjects = left
        for move in moved { records[index].markSuperseded(move.members, for: move.key) }
      } else {
        records[index].status =
          moved.isEmpty
          ? "deprecated: the question no longer arises"
          : "superseded by \(Phrasing.joined(moved.map(\.key)))"
      }
    }
  }

  /// The currently chosen option, keyed by topic and subject.
  private var current: [String: String] {
    var current: [String: String] = [:]
    for (topic, subject) in decisions.questions { current["\(topic) \(subject)"] = "" }
    for choice in decisions.choices {
      for name in choice.subjects { current["\(choice.topic) \(name)"] = choice.option }
    }
    return current
  }

  /// The file names of the active records, keyed by topic, subject and option.
  private var holders: [String: String] {
    var holders: [String: String] = [:]
    for record in records where record.isActive {
      for name in record.subjects {
        let key = "\(record.topic) \(name) \(record.choice)"
        if holders[key] == nil { holders[key] = record.name }
      }
    }
    return holders
  }
}
