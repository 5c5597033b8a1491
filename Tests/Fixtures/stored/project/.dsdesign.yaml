spec: system.yaml
ignore: [retries-without-backoff]
severity:
  event-beside-the-write: critical
evidence: none
fail_on: high
baseline: baseline.json
