import YAMLDocument

/// The kind of entry that a name in the spec can refer to.
public enum NameTarget: String, Hashable, Sendable, CaseIterable {
  case data, store, service, region, place
  /// A store or a service.
  case component
  /// A store, a service or a region.
  case watched

  /// The noun with an article, for messages.
  var title: String {
    switch self {
    case .data: "a data item"
    case .store: "a store"
    case .service: "a service"
    case .region: "a region"
    case .place: "a location (region or region/zone)"
    case .component: "a store or service"
    case .watched: "a store, service or region"
    }
  }

  /// The plural noun, for tables.
  var plural: String {
    switch self {
    case .data: "data items"
    case .store: "stores"
    case .service: "services"
    case .region: "regions"
    case .place: "locations"
    case .component: "stores and services"
    case .watched: "stores, services and regions"
    }
  }

  /// The sections of the file that declare such names.
  var sections: [NameSection] {
    switch self {
    case .data: [.data]
    case .store: [.stores]
    case .service: [.services]
    case .region, .place: [.regions]
    case .component: [.stores, .services]
    case .watched: [.stores, .services, .regions]
    }
  }
}

/// A phantom type that identifies what a `Name` refers to.
public protocol NameKind: Sendable {
  static var target: NameTarget { get }
}

/// A reference to an entry that the spec declares.
public struct Name<Kind: NameKind>: Hashable, Sendable {
  /// The name as written; names are case-sensitive.
  public let text: String

  public init(_ text: String) { self.text = text }
}

extension Name: CustomStringConvertible {
  public var description: String { text }
}

// swift-format-ignore: AllPublicDeclarationsHaveDocumentation
extension Name: Statable {
  public static var syntax: Syntax { .name(Kind.target) }
  public static var type: FieldType { .name(Kind.target) }
  public var reflected: FieldValue { .name(text) }

  public static func read(_ node: YAMLNode, by reader: inout DescriptionReader) -> Name? {
    guard case .scalar(let text, _) = node.content, !node.isNull else {
      let isCopied = reader.key == "store" && node.items != nil
      reader.reportMismatch(
        node, wanted: "the name of \(Kind.target.title)",
        help: isCopied ? "if a data item is in several stores, list them under `stores`" : nil)
      return nil
    }
    reader.refer(to: Kind.target, text, at: node.span)
    return Name(text)
  }
}

// swift-format-ignore: AllPublicDeclarationsHaveDocumentation
/// The kinds of name, as types.
public enum Names {
  public enum Data: NameKind { public static var target: NameTarget { .data } }
  public enum Store: NameKind { public static var target: NameTarget { .store } }
  public enum Service: NameKind { public static var target: NameTarget { .service } }
  public enum Region: NameKind { public static var target: NameTarget { .region } }
  /// Stores and services.
  public enum Component: NameKind { public static var target: NameTarget { .component } }
  /// Stores, services and regions.
  public enum Watched: NameKind { public static var target: NameTarget { .watched } }
}

/// The name of a data item.
public typealias DataName = Name<Names.Data>
/// The name of a store.
public typealias StoreName = Name<Names.Store>
/// The name of a service.
public typealias ServiceName = Name<Names.Service>
/// The name of a region.
public typealias RegionName = Name<Names.Region>
/// The name of a store or a service.
public typealias ComponentName = Name<Names.Component>
/// The name of a store, a service or a region.
public typealias WatchedName = Name<Names.Watched>
