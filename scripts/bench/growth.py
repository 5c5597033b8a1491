#!/usr/bin/env python3
"""Whether twice the input takes at most three times the processor time, shape by shape.

usage: growth.py DSDESIGN [--only SHAPE]... [--steps N]     the table; exit 1 where a shape grows faster
       growth.py --write SHAPE SIZE                         one description

Times are of `analyze --evidence none --format json`, the best of --runs, as multiples of the order platform's.
"""
import argparse
import math
import os
import pathlib
import resource
import subprocess
import sys
import tempfile

HEAD = """dsdesign: 1
system: {name: Grown, stage: production}
requirements: {availability: 99.9%, latency: {p99: 400ms}, data_loss: none}
"""
ONE_REGION = "topology: {regions: {r: {zones: [a, b, c]}}}\n"
DATABASE = "stores: {db: {product: postgresql, replicas: [r/a, r/b]}}\ndata: {x: {store: db, class: money}}\n"
PRODUCTS = ["postgresql", "redis", "etcd", "kafka", "cassandra"]


def each(size, form, between=", "):
    return between.join(form.replace("#", str(index)) for index in range(size))


def regions(size):
    """One store in so many regions, called from all."""
    return f"""topology: {{regions: {{{each(size, "r#: {zones: [a, b, c]}")}}}}}
stores:
  db: {{product: cockroachdb, replicas: [{each(size, "r#/a")}]}}
  pg: {{product: postgresql, replicas: [r0/a, r1/a, r2/a]}}
data: {{x: {{store: db, class: order}}, y: {{store: pg, class: money}}}}
operations:
  a: {{writes: [x], rate: 10/s, from: [{each(size, "r#")}]}}
  b: {{writes: [y], reads: [x], rate: 10/s, from: [r0]}}
"""


def services(size, needs):
    lines = "".join(
        f"  s{index}: {{runs_in: [r/a, r/b], instances: 2, depends_on: [{', '.join(f's{n}' for n in needs(index))}]}}\n"
        for index in range(size))
    return (f"{ONE_REGION}services:\n{lines}{DATABASE}"
            "operations: {a: {service: s0, calls: [s1], writes: [x], rate: 10/s, from: [r]}}\n")


def chain(size):
    """So many services, each of which needs the next."""
    return services(size, lambda index: range(index + 1, min(index + 2, size)))


def mesh(size):
    """Services that all need each other, with so many dependencies."""
    count = round(math.sqrt(size))
    return services(count, lambda index: [other for other in range(count) if other != index])


def stores(size):
    """One operation that writes so many stores."""
    lines = "".join(
        f"  s{index}: {{product: {PRODUCTS[index % len(PRODUCTS)]}, replicas: [r/a, r/b, q/a],"
        " failover: {mode: automatic, timeout: 30s}}\n" for index in range(size))
    return (f"topology: {{regions: {{r: {{zones: [a, b, c]}}, q: {{zones: [a, b]}}}}}}\nstores:\n{lines}"
            f"data: {{{each(size, 'd#: {store: s#, class: order}')}}}\n"
            f"operations: {{a: {{writes: [{each(size, 'd#')}], rate: 5/s, from: [r]}}}}\n")


def nodes(size):
    """A store of so many nodes."""
    replicas = ", ".join(f"{{place: r/{zone}, count: {size // 3}}}" for zone in "abc")
    return (f"{ONE_REGION}stores: {{db: {{product: etcd, replicas: [{replicas}]}}}}\n"
            "data: {x: {store: db}}\noperations: {a: {writes: [x], from: [r]}, b: {reads: [x], from: [r]}}\n")


def zones(size):
    """A store in so many zones of one region."""
    return (f"topology: {{regions: {{r: {{zones: [{each(size, 'z#')}]}}}}}}\n"
            f"stores: {{db: {{product: cassandra, replicas: [{each(size, 'r/z#')}]}}}}\n"
            "data: {x: {store: db}}\noperations: {a: {writes: [x], reads: [x], from: [r]}}\n")


def steps(size):
    """One operation of so many steps, each of which calls a service of its own."""
    return (f"{ONE_REGION}services: {{{each(size, 's#: {runs_in: [r/a, r/b]}')}}}\n{DATABASE}"
            f"operations: {{a: {{from: [r], steps: [{each(size, '{do: d#, calls: s#, writes: [x], undo: u#}')}]}}}}\n")


def operations(size):
    """So many operations on one item."""
    lines = each(size, "  o#: {reads: [x], writes: [x], from: [r]}\n", "")
    return f"{ONE_REGION}{DATABASE}operations:\n{lines}"


# Each with its smallest size.
SHAPES = {shape.__name__: (shape, size) for shape, size in [
    (regions, 10), (chain, 63), (mesh, 1250), (stores, 33), (nodes, 1000), (zones, 25), (steps, 50), (operations, 1250)]}


def measure(dsdesign, path, runs, patience):
    """Processor seconds and mebibytes; infinite where it fails or takes more than `patience` seconds."""
    def limit():
        resource.setrlimit(resource.RLIMIT_CPU, (patience, patience))
    best = (math.inf, 0)
    for _ in range(runs):
        process = subprocess.Popen([dsdesign, "analyze", str(path), "--evidence", "none", "--format", "json"],
                                   stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, preexec_fn=limit)
        _, status, usage = os.wait4(process.pid, 0)
        memory = usage.ru_maxrss / (2**20 if sys.platform == "darwin" else 2**10)
        if status:
            return math.inf, memory
        best = min(best, (usage.ru_utime + usage.ru_stime, memory))
    return best


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("dsdesign", nargs="?")
    parser.add_argument("--only", action="append", choices=SHAPES)
    parser.add_argument("--steps", type=int, default=4, help="sizes of each shape")
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--write", nargs=2, metavar=("SHAPE", "SIZE"))
    options = parser.parse_args()
    if options.write:
        print(HEAD + SHAPES[options.write[0]][0](int(options.write[1])), end="")
        return 0
    if not options.dsdesign:
        parser.error("name the program")
    platform = pathlib.Path(__file__).parents[2] / "templates/systems/order-platform.yaml"
    unit, _ = measure(options.dsdesign, platform, options.runs, 60)
    print("| shape | size: time (memory) | largest factor |\n|---|---|---|")
    is_kept = True
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        for name in options.only or SHAPES:
            shape, smallest = SHAPES[name]
            times, cells = [], []
            for size in (smallest << step for step in range(options.steps)):
                pathlib.Path(file.name).write_text(HEAD + shape(size))
                seconds, memory = measure(options.dsdesign, file.name, options.runs, math.ceil(200 * unit))
                times.append(seconds)
                cells.append(f"{size}: {seconds / unit:.1f} ({memory:.0f} MiB)")
                if seconds == math.inf:
                    break
            factor = max((after / before for before, after in zip(times, times[1:])), default=times[0])
            is_kept = is_kept and factor <= 3
            print(f"| {name} | {', '.join(cells)} | {factor:.1f} |", flush=True)
    return 0 if is_kept else 1


if __name__ == "__main__":
    sys.exit(main())
