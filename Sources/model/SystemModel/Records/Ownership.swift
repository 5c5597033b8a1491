/// A reference to the row that owns a data item in another store, such as an uploaded file's
/// metadata row.
package struct Ownership: Record {
  package var data: Stated<DataName> = .missing(DataName(""))
  package var state: StatedList<String> = .init()

  package init() {}

  package static let schema = RecordSchema<Ownership>("an owner", main: "data") {
    Field("data", \.data, "Data item that holds the owning row.", affects: [])
    Field(
      "state", \.state, bounds: .atLeast(1),
      "States in which the owning row needs this item; by default, all of them.",
      affects: [.atomicity])
  }
}
