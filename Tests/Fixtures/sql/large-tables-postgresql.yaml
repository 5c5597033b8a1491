# Each kind of query, on large tables.
dsdesign: 1
system: {name: Large tables, stage: greenfield}
constraints: {required: [postgresql]}
topology: {regions: {eu: {zones: [a, b, c], provider: "aws:eu-west-1"}}}
data:
  visits: {class: order, type: log, key: shop-id, size: 1500GB, expires_after: 60d}
  articles: {class: content, size: 1GB}
  scores: {items: 1000}
operations:
  visit: {rate: 100/s, writes: [visits, scores]}
  history: {rate: 5/s, reads: {visits: {query: list, by: [shop-id, created-at]}}}
  count: {rate: 1/min, reads: {visits: {query: aggregate, by: [shop-id, created-at], rows: 1000}}}
  save: {rate: 1/s, writes: [articles]}
  find: {rate: 5/s, reads: {articles: {query: text}}}
  top: {rate: 5/s, reads: {scores: {query: rank}}}
