# A detector that fails over sooner than the longest process pause.
dsdesign: 1
system: {name: Gateway, stage: production}
requirements: {recovery_time: 2m}
topology:
  regions: {east: {zones: [a, b, c]}}
  pauses: {max: 5s}
services:
  gateway: {runs_in: [east/a, east/b, east/c], instances: 3}
operations:
  route: {service: gateway, from: [east], rate: 100/s}
failure_detection:
  watchdog: {watches: gateway, method: heartbeat, interval: 500ms, missed: 3, on_suspect: failover, observers: 3}
