import Quantities
import ReferenceAlgorithms
import Simulation

extension PrimaryBackup: RegisterProcess {
  static func request(_ demand: RegisterRequest, client: Int, number: Int) -> Request {
    switch demand {
    case .read(let key): .read(key: key)
    case .write(let key, let value): .write(key: key, value: value)
    }
  }

  static func reply(_ response: Response) -> Reply<RegisterResult> {
    switch response {
    case .value(let value): .done(.values(value.map { [$0] } ?? []))
    case .written: .done(.written)
    case .notPrimary(let node): .elsewhere(node)
    }
  }
}

/// A benchmark of a primary and its standbys. The failover manager, if any, is co-located with a
/// standby, outside the primary's region or zone if possible.
struct PrimaryBackupBench: ClientBench {
  let run: ProtocolRun

  private var settings: PrimaryBackup.Settings {
    let replicas = run.deployment.nodes.count
    let awaited = max(1, min(run.settings.standbysAwaited, replicas - 1))
    let acknowledgement: PrimaryBackup.Acknowledgement
    switch run.kind {
    case _ where replicas == 1, .asynchronous: acknowledgement = .asynchronous
    case .semiSynchronous:
      acknowledgement = .semiSynchronous(
        copies: awaited, least: min(run.settings.minStandbys, awaited),
        timeout: run.settings.semiSynchronousTimeout)
    default: acknowledgement = .synchronous(copies: awaited)
    }
    var settings = PrimaryBackup.Settings(
      replicas: replicas, acknowledgement: acknowledgement, failover: failover)
    settings.nonVoters = run.settings.nonVoters
    settings.shrinkNeedsCoordinator = run.settings.managerControlsISR && failover != .none
    settings.promotesAnyReachable = run.kind == .asynchronous || run.settings.promotesAnyReachable
    settings.timeout = run.settings.failoverTimeout
    settings.heartbeat = min(run.settings.heartbeat, settings.timeout / 3)
    // The first standby starts an election one heartbeat interval after its timeout. Subtract that
    // interval, so that the election starts at the configured failover timeout.
    if failover == .election { settings.timeout -= settings.heartbeat }
    // In `stopped` mode, the failover manager stops the old primary. Model this by giving the
    // primary a lease that lasts for the whole failover timeout.
    settings.leaseTerm =
      run.settings.failover == .stopped ? settings.timeout : settings.timeout / 5 * 4
    if run.kind == .asynchronous { settings.lag = max(0, run.settings.lag) }
    settings.readsAtStandbys = run.settings.readsAtReplicas || run.settings.readsAtStandbys
    return settings
  }

  private var failover: PrimaryBackup.Failover {
    switch run.settings.failover {
    case _ where run.deployment.nodes.count == 1: .none
    case .none: .none
    case .unfenced: .coordinator(.none)
    case .fenced: .coordinator(.seal)
    case .leased, .stopped: .coordinator(.lease)
    case .election: .election
    }
  }

  var extraNodes: [Topology.SiteID] {
    guard case .coordinator = failover else { return [] }
    let places = run.deployment.places
    let (primary, standbys) = (places[run.deployment.nodes[0]], run.deployment.nodes.dropFirst())
    let apart =
      standbys.first { places[$0].region != primary.region }
      ?? standbys.first { places[$0].zone != primary.zone }
    return [apart ?? standbys.first].compactMap(\.self)
  }

  var roles: [String] {
    let replicas = run.deployment.nodes.indices.map { $0 == 0 ? "primary" : "standby" }
    return replicas + extraNodes.map { _ in "manager" }
  }

  var scenario: Scenario<RegisterWorkload<PrimaryBackup>> {
    let settings = settings
    let replicas = run.deployment.nodes.count
    var clients = clients(of: 0..<replicas, retries: false)
    if run.settings.readsAtStandbys, replicas > 1 {
      clients.readers = Array(1..<replicas)
    } else if run.settings.readsAtReplicas {
      clients.readers = Array(0..<replicas)
    }
    let regions = run.deployment.nodes.map { run.deployment.places[$0].region }
    let alone = regions.indices.dropFirst().filter {
      replicas - settings.nonVoters.count == 2 && run.settings.successorRunsAlone
        || regions[$0] != regions[0] && run.settings.remoteSuccessorRunsAlone
    }
    return scenario(RegisterWorkload(run.load), clients, disk: .init()) { node, disk, seed in
      var own = settings
      if alone.contains(node) || settings.nonVoters.contains(node) {
        own.acknowledgement = .asynchronous
      }
      return PrimaryBackup(node, settings: own, disk: disk, seed: seed)
    }
  }

  private func primary(in processes: [PrimaryBackup]) -> NodeID? {
    processes.indices.filter { processes[$0].role == .primary }.max {
      processes[$0].epoch < processes[$1].epoch
    }
  }

  func leader(in simulator: borrowing Simulator<PrimaryBackup>) -> NodeID? {
    primary(in: simulator.processes)
  }

  func violations(of result: RunResult<RegisterWorkload<PrimaryBackup>>) -> [ProtocolMetrics
    .ViolationCount]
  {
    let processes = result.simulator.processes
    let left = survivors(of: result)
    // If no standby has replaced a destroyed primary, an operator would promote the most up-to-date
    // standby.
    let owner =
      primary(in: processes).flatMap { left.contains($0) ? $0 : nil }
      ?? left.max { processes[$0].log.count < processes[$1].log.count }
    let log = owner.map { processes[$0].log } ?? []
    return result.violations(
      surviving: { _ in [] }, kept: log.map(\.value),
      since: run.load.warmUp,
      checksLinearizability: run.checksLinearizability)
  }
}
