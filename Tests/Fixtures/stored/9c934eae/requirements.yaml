dsdesign: 1
system: Seat reservations
requirements: {data_loss: none, survive: zone}
topology: {regions: {site: {zones: [a, b, c]}}}
data:
  seats: {class: booking, invariants: [unique]}
operations:
  reserve: {reads: [seats], writes: [seats], rate: 20/s, guard: none}
  show: {reads: [seats], rate: 200/s}
