# A permission check that must be current, and reads an asynchronous replica.
dsdesign: 1
system: {name: Access}
topology:
  regions: {east: {zones: [a, b]}}
stores:
  db: {product: postgresql, replicas: [east/a, east/b]}
data:
  grant: {store: db}
operations:
  revoke: {writes: [grant]}
  check: {reads: [grant], reads_from: follower, requirements: {consistency: linearizable}}
