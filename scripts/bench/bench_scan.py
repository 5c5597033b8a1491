#!/usr/bin/env python3
"""Compares `dsdesign scan` with checkov on a generated repository, and measures how it scales.

Usage: bench_scan.py DSDESIGN [CHECKOV]
"""

import json
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

FILES = 500
MAX_SHARE_OF_CHECKOV = 0.1
MAX_GROWTH = 12.0

# The files of one team. NAME is replaced by the team's name.
TEAM = {
    "k8s/api.yaml": """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME-api, namespace: NAME}
spec:
  replicas: 3
  selector: {matchLabels: {app: NAME-api}}
  template:
    metadata: {labels: {app: NAME-api, tier: backend}}
    spec:
      containers:
        - name: api
          image: example/NAME:1.0
          env:
            - {name: DATABASE_HOST, value: NAME-db-rw}
            - {name: DB_POOL, value: "10"}
          resources: {limits: {memory: 512Mi}}
---
apiVersion: v1
kind: Service
metadata: {name: NAME-api, namespace: NAME}
spec: {selector: {app: NAME-api}, ports: [{port: 80}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: NAME-api, namespace: NAME}
spec: {minAvailable: 2, selector: {matchLabels: {app: NAME-api}}}
""",
    "k8s/db.yaml": """\
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: NAME-db, namespace: NAME}
spec:
  instances: 3
  storage: {size: 20Gi}
""",
    "compose.yaml": """\
services:
  NAME-worker:
    image: example/NAME:1.0
    environment: {BROKER_URL: "redis://NAME-redis:6379/0"}
  NAME-redis:
    image: redis:7
    command: redis-server --maxmemory ${MEMORY:-256mb}
    volumes: ["jobs:/data"]
volumes: {jobs: {}}
""",
    "terraform/main.tf": """\
variable "multi_az" {
  default = false
}

locals {
  prefix = "NAME-${terraform.workspace}"
}

resource "aws_db_instance" "NAME" {
  identifier              = "${local.prefix}-db"
  engine                  = "postgres"
  instance_class          = "db.m6g.large"
  multi_az                = var.multi_az
  backup_retention_period = 7
}

resource "aws_sqs_queue" "NAME" {
  for_each = toset(["orders", "mail"])
  name     = "${local.prefix}-${each.key}"
}
""",
    "template.yaml": """\
AWSTemplateFormatVersion: "2010-09-09"
Resources:
  NAMEQueue:
    Type: AWS::SQS::Queue
    Properties: {VisibilityTimeout: 30}
  NAMEConsumer:
    Type: AWS::Lambda::Function
    Properties: {Timeout: 60, Role: role, Code: {ZipFile: pass}}
  NAMESource:
    Type: AWS::Lambda::EventSourceMapping
    Properties:
      EventSourceArn: !GetAtt NAMEQueue.Arn
      FunctionName: !Ref NAMEConsumer
""",
}


def generate(folder: Path, count: int) -> Path:
    for team in range(count // len(TEAM)):
        name = f"team{team}"
        for path, text in TEAM.items():
            file = folder / name / path
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(text.replace("NAME", name))
    return folder


def measure(command: list[str], runs: int) -> tuple[float, str]:
    """Returns the median wall time in seconds, and the output."""
    times = []
    output = ""
    for _ in range(runs):
        start = time.perf_counter()
        output = subprocess.run(command, check=True, capture_output=True, text=True).stdout
        times.append(time.perf_counter() - start)
    return statistics.median(times), output


def scan(tool: str, folder: Path, count: int) -> float:
    seconds, output = measure([tool, "scan", str(folder), "--format", "json"], runs=5)
    report = json.loads(output)
    read = sum(len(entry["files"]) for entry in report["scan"]["read"])
    if read != count:
        sys.exit(f"scan read {read} of {count} files")
    print(f"dsdesign scan, {count} files: {seconds:.2f} s, {len(report['findings'])} findings")
    return seconds


def main() -> int:
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    with tempfile.TemporaryDirectory() as scratch:
        small = generate(Path(scratch, "small"), FILES)
        large = generate(Path(scratch, "large"), 10 * FILES)
        own = scan(sys.argv[1], small, FILES)
        growth = scan(sys.argv[1], large, 10 * FILES) / own
        print(f"ten times the files: {growth:.1f} times as long (limit {MAX_GROWTH:.0f})")
        if len(sys.argv) == 2:
            return int(growth > MAX_GROWTH)
        # Compose files have no checks in checkov, so it reads fewer files than dsdesign does.
        options = ["--skip-download", "--soft-fail", "--output", "json"]
        frameworks = ["--framework", "kubernetes", "terraform", "cloudformation"]
        other, _ = measure([sys.argv[2], "--directory", str(small), *options, *frameworks], runs=1)
        share = own / other
        print(f"checkov, {FILES} files: {other:.1f} s")
        print(f"dsdesign takes {share:.1%} of that (limit {MAX_SHARE_OF_CHECKOV:.0%})")
        return int(growth > MAX_GROWTH or share > MAX_SHARE_OF_CHECKOV)


if __name__ == "__main__":
    sys.exit(main())
