dsdesign: 1
system: {name: Monthly quota, stage: greenfield}
team: {engineers: 5, operators: 0}
requirements: {availability: 99.9%, data_loss: none, survive: zone}
topology: {regions: {eu: {zones: [a, b, c], provider: "aws:eu-west-1"}}}
uses:
  quota: {blueprint: rate-limit, limit: 10000, window: 30d, exact: true, rate: 200/s, keys: 5000, hottest_rate: 20/s, keep_for: 90d}
