import Diagnostics

/// Joins each workload with the objects that affect it: services, configuration, autoscalers and
/// disruption budgets.
struct Workloads {
  private let all: [Resource]
  private let neighborhoods: Neighborhoods
  /// The indices of the objects, keyed by kind and name, by the workload that they scale, and by a
  /// label that they select.
  private var index: [String: [Int]] = [:]
  private var selectors: [Int: [String]] = [:]
  /// The names of the workloads that each disruption budget covers, by the budget's index.
  private var covered: [Int: Set<String>] = [:]

  private static let controllers: Set = [
    "Deployment", "StatefulSet", "DeploymentConfig", "ReplicaSet", "ReplicationController",
    "Rollout",
    "DaemonSet", "CronJob", "CronWorkflow",
  ]

  init(_ resources: [Resource]) {
    all = resources
    neighborhoods = Neighborhoods(resources)
    for (position, resource) in resources.enumerated() {
      let kind = resource.shortKind
      var keys = resource.names.map { "\(kind) \($0)" }
      if let target = resource.attributes[path: "spec.scaleTargetRef.name"].text {
        keys.append("scales \(target)")
      }
      for key in keys { index[key, default: []].append(position) }
      if kind == "Service" || kind == "PodDisruptionBudget" {
        selectors[position] = Self.labels(Self.selector(of: resource))
      }
    }
    // Index each selector under its rarest label, because many selectors share common labels such
    // as `tier=backend`.
    var counts: [String: Int] = [:]
    for label in selectors.values.joined() { counts[label, default: 0] += 1 }
    for position in selectors.keys.sorted() {
      let rarest = selectors[position]?.min { counts[$0, default: 0] < counts[$1, default: 0] }
      // In `policy/v1`, an empty selector matches every pod.
      let object = all[position].attributes
      let selectsAll =
        object["apiVersion"].text == "policy/v1" && object[path: "spec.selector"].entries != nil
      let hasExpressions = !object[path: "spec.selector.matchExpressions"].elements.isEmpty
      guard let label = rarest ?? (selectsAll || hasExpressions ? "" : nil) else { continue }
      index["\(all[position].shortKind) selects \(label)", default: []].append(position)
    }
    for workload in resources where Self.controllers.contains(workload.shortKind) {
      let labels = Self.labels(workload.attributes[path: "spec.template.metadata.labels"])
      for budget in selecting("PodDisruptionBudget", labels, workload) {
        covered[budget, default: []].insert(workload.name)
      }
    }
  }

  private static func selector(of resource: Resource) -> Attribute {
    let selector = resource.attributes[path: "spec.selector"]
    return resource.shortKind == "Service" ? selector : selector["matchLabels"]
  }

  private static func matchesExpressions(of resource: Resource, _ labels: [String]) -> Bool {
    resource.attributes[path: "spec.selector.matchExpressions"].elements.allSatisfy { item in
      let key = "\(item["key"].text ?? "")="
      let isListed = item["values"].elements.contains { labels.contains(key + ($0.text ?? "")) }
      let exists = labels.contains { $0.hasPrefix(key) }
      return ["In": isListed, "NotIn": !isListed, "Exists": exists, "DoesNotExist": !exists][
        item["operator"].text ?? ""] ?? false
    }
  }

  private static func labels(_ map: Attribute) -> [String] {
    (map.entries ?? []).map { "\($0.key)=\($0.value.text ?? "")" }
  }

  private func related(_ key: String, to workload: Resource) -> [Int] {
    neighborhoods.related(index[key] ?? [], key: key, to: workload)
  }

  private func selecting(_ kind: String, _ labels: [String], _ workload: Resource) -> [Int] {
    (labels + [""]).flatMap { related("\(kind) selects \($0)", to: workload) }.filter {
      selectors[$0, default: []].allSatisfy(labels.contains)
        && Self.matchesExpressions(of: all[$0], labels)
    }.sorted()
  }

  /// Returns the data of the nearest ConfigMap with the given name. Several overlays may share a
  /// ConfigMap.
  private func configuration(_ name: Attribute, for workload: Resource) -> Attribute {
    let key = "ConfigMap \(name.text ?? "")"
    let nearest = neighborhoods.related(index[key] ?? [], key: key, to: workload, isShared: true)
    return nearest.count == 1 ? all[nearest[0]].attributes["data"] : .unknown
  }

  // MARK: Containers

  func containers(of position: Int) -> [Resource] {
    let workload = all[position]
    guard Self.controllers.contains(workload.shortKind) else { return [] }
    let spec = workload.attributes["spec"]
    let steps = spec[path: "workflowSpec.templates"].elements.map {
      $0["container"].or($0["script"])
    }
    let workflow = Attribute.fields(["containers": .of(steps.filter { !$0.isNull })])
    let job =
      steps.isEmpty
      ? spec[path: "jobTemplate.spec"] : .fields(["template": .fields(["spec": workflow])])
    let template = job.or(spec)["template"]
    let pod = template["spec"]
    let labels = Self.labels(template[path: "metadata.labels"])
    // A workload without pod labels is a patch, not a complete object, unless it is a CronJob.
    guard !labels.isEmpty || !job.isNull else { return [] }
    let scaler = related("scales \(workload.name)", to: workload).first.map {
      all[$0].attributes["spec"]
    }
    let least = scaler.map { $0["minReplicas"].or($0["minReplicaCount"]).or(.of(1)) }
    let replicas =
      least ?? (workload.shortKind == "DaemonSet" ? .unknown : spec["replicas"].or(.of(1)))
    let budget = selecting("PodDisruptionBudget", labels, workload).first
    let hosts = workload.names + selecting("Service", labels, workload).flatMap { all[$0].names }
    let shared = Attribute.fields([
      "platform": .of("cluster"), "controller": .of(job.isNull ? workload.shortKind : "CronJob"),
      "spec": spec, "pod": pod,
      "hosts": .of(hosts.map { .of($0) }), "replicas": replicas,
      "max_replicas": scaler.map { $0["maxReplicas"].or($0["maxReplicaCount"]) } ?? .null,
      "disruption_budget": budget.map {
        covered[$0]?.count == 1 ? all[$0].attributes["spec"] : .unknown
      } ?? .null,
      "stable_hostname": .of(workload.shortKind == "StatefulSet" || !pod["hostname"].isNull),
    ])
    return pod["containers"].elements.enumerated().map { position, container in
      let limit = container[path: "resources.limits.memory"]
      let bytes = limit.text.flatMap { Configuration.bytes($0, isDecimal: true) }
      let own = Attribute.fields([
        "is_main": .of(position == 0), "container": container,
        "memory_limit": limit.isNull
          ? limit : Attribute(bytes.map { .number($0) } ?? .unknown, at: limit.span),
        "mounts": .of(container["volumeMounts"].elements.map { mount($0, pod, workload) }),
      ])
      var resource = workload
      resource.kind = "container"
      resource.attributes = Container.attributes(
        image: container["image"],
        command: container["command"].elements + container["args"].elements,
        env: environment(of: container, workload),
        own: Attribute(.map((shared.entries ?? []) + (own.entries ?? []))))
      return resource
    }
  }

  /// Returns a container's environment variables. A Secret imported with `envFrom` is ignored,
  /// because it is assumed to hold credentials rather than settings.
  private func environment(of container: Attribute, _ workload: Resource) -> Attribute {
    var entries: [Attribute.Entry] = []
    for source in container["envFrom"].elements where !source["configMapRef"].isNull {
      let data = configuration(source[path: "configMapRef.name"], for: workload)
      let prefix = source["prefix"].text ?? ""
      entries +=
        data.entries?.map { ($0.key == "*" ? "*" : prefix + $0.key, $0.value) } ?? [
          Attribute.otherKeys
        ]
    }
    for variable in container["env"].elements {
      guard let name = variable["name"].text else { continue }
      var value = variable["value"].or(.of(""))
      if !variable["valueFrom"].isNull {
        let reference = variable[path: "valueFrom.configMapKeyRef"]
        value = configuration(reference["name"], for: workload)[reference["key"].text ?? ""].or(
          .unknown)
      }
      entries.append((name, value))
    }
    return .merging(entries)
  }

  private func mount(_ mount: Attribute, _ pod: Attribute, _ workload: Resource) -> Attribute {
    let (name, path) = (mount["name"].text, mount["mountPath"])
    let claims = workload.attributes[path: "spec.volumeClaimTemplates"].elements
    if claims.contains(where: { $0[path: "metadata.name"].text == name }) {
      return Container.mount(at: path, storage: .of("persistent", at: mount.span))
    }
    guard let volume = pod["volumes"].elements.first(where: { $0["name"].text == name }) else {
      return Container.mount(at: path, storage: .unknown)
    }
    let source = volume.entries?.first { $0.key != "name" }
    switch source?.key {
    case nil, "emptyDir", "ephemeral":
      return Container.mount(at: path, storage: .of("ephemeral", at: source?.value.span))
    case "configMap", "secret", "projected", "downwardAPI":
      return Container.mount(
        at: path, storage: .of("configuration"), files: files(mount, volume, workload))
    default:
      return Container.mount(
        at: path, storage: .of("persistent", at: source?.value.span), isShared: true)
    }
  }

  private func files(_ mount: Attribute, _ volume: Attribute, _ workload: Resource) -> [Attribute
    .Entry]
  {
    let path = mount["mountPath"].text ?? ""
    let data = configuration(volume[path: "configMap.name"], for: workload)
    guard var files = data.entries else {
      return [(mount["subPath"].isNull ? path + "/*" : path, .unknown)]
    }
    if let items = volume[path: "configMap.items"].items {
      files = items.map { ($0["path"].text ?? "", data[$0["key"].text ?? ""]) }
    }
    if let part = mount["subPath"].text {
      return files.filter { $0.key == part }.map { (path, $0.value) }
    }
    return files.map { (FileTree.resolve($0.key, in: path), $0.value) }
  }
}
