import ReferenceAlgorithms

extension OperationBenchmarks {
  static let missedHeartbeats = AlgorithmBenchmarks(
    "missed-heartbeats", "Recording a heartbeat, and checking it against a fixed timeout.",
    by: "members", [1]
  ) { _ in
    let monitor = { @Sendable in MissedHeartbeats(interval: 1_000_000_000, missed: 3) }
    return BenchmarkSubject([
      OperationBenchmark("heartbeat", state: monitor) { monitor, count in
        for beat in 0..<count {
          let now = Int64(beat) * 1_000_000_000
          keep(monitor.suspects(at: LocalTime(nanoseconds: now + jitter(beat))))
          monitor.recordHeartbeat(at: LocalTime(nanoseconds: now))
        }
      }
    ])
  }

  static let phiAccrual = AlgorithmBenchmarks(
    "phi-accrual", "Recording a heartbeat, and computing φ with the exact normal tail.",
    by: "intervals", [10, 100, 1_000]
  ) { window in
    let monitor = { @Sendable in
      var monitor = PhiAccrualMonitor(settings: .init(window: window))
      for beat in 0...window {
        monitor.recordHeartbeat(
          at: LocalTime(nanoseconds: Int64(beat) * 1_000_000_000 + jitter(beat)))
      }
      return monitor
    }
    let start = Int64(window + 1) * 1_000_000_000
    return BenchmarkSubject(
      [
        OperationBenchmark("heartbeat", state: { (monitor: monitor(), beat: 0) }) { state, count in
          for _ in 0..<count {
            state.beat += 1
            let now = start + Int64(state.beat) * 1_000_000_000 + jitter(state.beat)
            state.monitor.recordHeartbeat(at: LocalTime(nanoseconds: now))
          }
          keep(state)
        },
        OperationBenchmark("phi", state: monitor) { monitor, count in
          for question in 0..<count {
            let now = start + Int64(question % 1_000) * 1_000_000
            keep(monitor.phi(at: LocalTime(nanoseconds: now)))
          }
        },
      ],
      metadataBytes: nil, state: monitor)
  }

  /// A deterministic jitter of up to 64 ms.
  private static func jitter(_ beat: Int) -> Int64 { Int64(beat * 37 % 64) * 1_000_000 }

  static let lease = AlgorithmBenchmarks(
    "lease",
    "A holder's expiry check, and the lock service's response when n holders request in turn. One "
      + "acquires or renews the lease, and the others are rejected.", by: "holders", [1, 10, 100]
  ) { holders in
    BenchmarkSubject([
      OperationBenchmark("check", state: { leaseHolder() }) { holder, count in
        for question in 0..<count {
          keep(holder.holds(at: LocalTime(nanoseconds: Int64(question % 1_000_000))))
        }
      },
      OperationBenchmark(
        "ask", state: { LeasedLock(0, settings: .init(nodes: holders + 2), disk: .init()) }
      ) { service, count in
        var effects = Effects<LeasedLock>()
        for question in 0..<count {
          let now = LocalTime(nanoseconds: Int64(question) * 1_000)
          let holder = 2 + question % holders
          service.step(.message(.acquire(sent: now), from: holder), at: now, effects: &effects)
          keep(effects)
          effects.list.removeAll(keepingCapacity: true)
        }
      },
    ])
  }

  /// A holder that has acquired the lock.
  private static func leaseHolder() -> LeasedLock {
    var settings = LeasedLock.Settings(nodes: 3)
    settings.idleTimeout = nil
    let group = DirectGroup(
      (0..<3).map { LeasedLock($0, settings: settings, disk: .init()) }, observing: 2)
    return group.nodes[2]
  }
}
