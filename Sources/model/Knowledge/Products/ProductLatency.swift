/// A product's request latency, declared only if it differs greatly from the default store latency.
package struct ProductLatency: Sendable {
  package let medianMilliseconds: Double
  package let p99Milliseconds: Double
  package let sources: [Source]
}
