"""Runs trials on real servers and compares each outcome with what dsdesign says.

Ends with 1 where they differ and lab/differences.yaml gives no reason, with 2 where a trial could not be run.
"""
import argparse
import contextlib
import dataclasses
import importlib
import os
import signal
import sys

from .products import NAMES

try:
    import yaml

    from . import machine, table, times, trials
    from .servers import Setup
    from .waiting import Broken
    from .word import Word
except ModuleNotFoundError as missing:
    print(f"lab: skipped, Python lacks {missing.name} (lab/install.sh)")
    sys.exit(0 if {"--short", "--recorded"} & set(sys.argv) else 2)

# No outcome of these depends on a time.
SHORT = {
    "postgresql": [{"default_transaction_isolation": "repeatable read"}],
    "sqlite": [{"journal_mode": "WAL", "read_uncommitted": "0"}, {"journal_mode": "MEMORY"}],
    "redis": [{"appendonly": "no"}, {"appendonly": "yes", "appendfsync": "always"}],
}
MOST_TRIES = 10
DIFFERENCES = yaml.safe_load((table.ROOT / "lab/differences.yaml").read_text())


def load(name):
    """The product's `Servers`; None unless server and client are installed."""
    try:
        product = importlib.import_module(f"lab.products.{name}").Product
    except ModuleNotFoundError:
        return None
    return product if os.path.exists(product.program) else None


def judged(word, trial, seen, tries):
    return {"trial": trial.id, "seen": seen, "tries": tries, "possible": trial.is_possible(word),
            "tests": {fact: word[fact] for fact in trial.facts.split() if word[fact]}}


def agrees(outcome):
    return outcome["possible"] == bool(outcome["seen"])


def reason(run, outcome):
    if agrees(outcome) or outcome["possible"] is None:
        return None
    return next((entry["why"] for entry in DIFFERENCES for case in entry["cases"]
                 if case["product"] == run["product"] and outcome["trial"] in case["trials"]
                 and case["settings"].items() <= run["settings"].items()
                 and entry["seen"] == bool(outcome["seen"])), None)


def fails(run, outcome):
    return not agrees(outcome) and not reason(run, outcome)


def measure(dsdesign, product, version, setup, tries):
    word = Word(dsdesign, product, version, setup)
    run = {"product": product.product, "version": version, "nodes": setup.nodes, "settings": setup.settings,
           "outcomes": []}
    with contextlib.ExitStack() as stack:
        servers = None
        for trial in setup.trials:
            one = judged(word, trial, 0, 0)
            # What takes luck to be seen gets more tries before it counts as a difference.
            while one["tries"] < tries or one["possible"] and fails(run, one) and one["tries"] < MOST_TRIES:
                if servers is None or servers.is_spent:
                    stack.close()
                    servers = stack.enter_context(product(setup, trials.lost_without_power in setup.trials))
                one["seen"] += bool(trial.run(servers))
                one["tries"] += 1
            run["outcomes"].append(one)
    return run


def tell(run, is_verbose):
    """Prints the run, and returns how many of its outcomes differ without a reason."""
    settings = "".join(f" {name}={value}" for name, value in run["settings"].items())
    for outcome in run["outcomes"]:
        verdict = "DIFFERS" if fails(run, outcome) else "agrees" if agrees(outcome) else "known"
        if verdict == "DIFFERS" or is_verbose:
            says = {True: "possible", False: "not possible", None: "both"}[outcome["possible"]]
            print(f"{verdict:7} {run['product']}"
                  f" {run['version']} x{run['nodes']}{settings}: {outcome['trial']} {table.told(outcome)};"
                  f" dsdesign says {says}", flush=True)
    return sum(fails(run, outcome) for outcome in run["outcomes"])


def measured(options, product, has_disks):
    version = product.version()
    for setup in product.setups:
        if options.short and setup.settings not in SHORT.get(product.product, []):
            continue
        setup = dataclasses.replace(setup, trials=[
            trial for trial in setup.trials
            if (has_disks or trial is not trials.lost_without_power) and options.trial in (None, trial.id)])
        if setup.trials:
            tries = options.tries or (1 if options.short else product.tries)
            yield measure(options.dsdesign, product, version, setup, tries)


def recorded(options, product):
    known = {trial.id: trial for setup in product.setups for trial in setup.trials}
    for run in table.read():
        if run["product"] == product.product:
            word = Word(options.dsdesign, product, run["version"], Setup(run["nodes"], run["settings"], []))
            yield {**run, "outcomes": [judged(word, known[one["trial"]], one["seen"], one["tries"])
                                       for one in run["outcomes"]]}


def arguments():
    parser = argparse.ArgumentParser(prog="python3 -m lab", description=__doc__)
    parser.add_argument("dsdesign", type=os.path.abspath)
    parser.add_argument("products", nargs="*", metavar="product", help=f"of {', '.join(NAMES)}; all")
    parser.add_argument("--tries", type=int, help="of each trial; 3, and 2 for RabbitMQ")
    parser.add_argument("--trial", help="only the trial of that name")
    parser.add_argument("--short", action="store_true", help="a few trials that no load disturbs")
    parser.add_argument("--recorded", action="store_true", help="compare the recorded outcomes; starts no server")
    parser.add_argument("--times", action="store_true", help="in place of trials, time lag and takeover")
    parser.add_argument("--write", action="store_true", help="write knowledge/measured.yaml and the manual's table")
    options = parser.parse_intermixed_args()
    if unknown := [name for name in options.products if name not in NAMES]:
        parser.error(f"there is no product '{unknown[0]}' in the lab")
    if options.tries is not None and options.tries < 1:
        parser.error("--tries is 1 or more")
    if options.write and (options.short or options.trial or options.times):
        parser.error("--write takes all trials of a product")
    if not os.access(options.dsdesign, os.X_OK):
        parser.error(f"{options.dsdesign} is no program")
    return options


def main():
    options = arguments()
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda *_: sys.exit(2))
    is_light = options.short or options.recorded
    has_disks = not is_light and machine.withdraw() and os.path.exists("/dev/loop-control")
    if not (has_disks or is_light):
        if options.write:
            raise Broken("--write takes the loss of power too, and that takes root and loop devices")
        print("lab: no loss of power is tried; that takes root and loop devices")
    products = {name: product for name in NAMES if (product := load(name))}
    names = options.products or (SHORT if options.short else NAMES)
    if absent := ", ".join(name for name in (NAMES if options.write else names) if name not in products):
        if options.write or not is_light:
            raise Broken(f"not installed (lab/install.sh): {absent}")
        print(f"lab: skipped what is not installed: {absent}")
    chosen = [products[name] for name in names if name in products]
    if options.times:
        for product in filter(lambda product: product.timed, chosen):
            print(times.line(product, options.tries or product.tries), flush=True)
        return 0
    runs, failures = [], 0
    for product in chosen:
        for run in recorded(options, product) if options.recorded else measured(options, product, has_disks):
            failures += tell(run, is_verbose=not is_light)
            runs.append(run)
    if options.trial and not runs:
        raise Broken(f"these products have no trial '{options.trial}'")
    print(f"lab: {sum(len(run['outcomes']) for run in runs)} outcomes, {failures} differ without a reason")
    if options.write:
        kept = [run for run in table.read() if run["product"] not in {new["product"] for new in runs}]
        runs = sorted(kept + runs, key=lambda run: NAMES.index(run["product"]))
        table.write(runs)
        table.write_page(runs, products,
                         lambda run, one: "No reason is known." if fails(run, one) else reason(run, one))
    return 1 if failures else 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except Broken as broken:
        print(f"lab: {broken}", file=sys.stderr)
        sys.exit(2)
