"""Breaks a real cluster by a seeded schedule, then checks what it promises. See docs/internals/testing.md.

Three services write to a common journal every 20 ms, while an operator creates resources. Most faults hit an owner or the
consensus leader, and last 0.3 to 15 s. More than half of them overlap with one on another machine. A power loss drops
unflushed writes, clocks step by up to a day, and the network has up to 3 s of delay and 30 percent loss.

A run fails if:
- a former owner writes after its successor. A resumed machine may do so for one heartbeat plus its release time (writes_after_pause)
- a node lacks a resource whose `create` succeeded
- a node is offline 5 minutes after the last fault, or a service, route, Elastic IP or displayed owner is wrong 5 minutes after that
- `ark status` misses a fault such as a hung disk, or a harmless fault such as a clone stops a service
- a node logs a bug
"""

import argparse
import csv
import itertools
import random
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict, dataclass, field
from pathlib import Path

import evidence
import watcher
from cluster import PATIENCE, SERVICES, Cluster, running_cluster
from faults import REPERTOIRE, CheckFailed, Fault
from machine import Machine
from schedule import Episode, Strike, episodes
from system import add_build_option, await_condition, commit_of, isolate


@dataclass
class Result:
    seed: int
    nodes: int
    minutes: float
    commit: str
    earlier: str
    faults: int = 0
    acknowledged: int = 0
    starts: int = 0
    writes_after_pause: int = 0
    failures: list[str] = field(default_factory=list)

    def row(self) -> dict[str, object]:
        return {"verdict": "FAIL" if self.failures else "PASS"} | asdict(self) | {"failures": "; ".join(self.failures)}


def holder(cluster: Cluster, role: str, dice: random.Random) -> str:
    if role == "leader":
        return str(cluster.view(dice.choice(cluster.nodes), "cluster quorum").get("voting", {}).get("consensus", {}).get("leader"))
    return cluster.serving().get(role, "")


def victims(cluster: Cluster, episode: Episode) -> list[Machine]:
    free, chosen = {node.name: node for node in cluster.nodes}, []
    for strike in episode.strikes:
        dice = random.Random(strike.seed)
        name = holder(cluster, strike.role, dice)
        chosen.append(free.pop(name if name in free else dice.choice(sorted(free))))
    return chosen


def play(cluster: Cluster, episode: Episode) -> None:
    def carry_out(strike: Strike, victim: Machine) -> None:
        time.sleep(strike.after)
        cluster.note(f"BEGIN {strike.fault} on {victim.name}, for {strike.lasts:.1f} s; serving: {cluster.serving()}")
        with REPERTOIRE[strike.fault].inject(cluster, victim, random.Random(strike.seed)):
            time.sleep(strike.lasts)
        cluster.note(f"END {strike.fault} on {victim.name}")

    alone = REPERTOIRE[episode.strikes[0].fault].alone
    if alone:
        cluster.await_members()
    with ThreadPoolExecutor() as threads:
        list(threads.map(carry_out, episode.strikes, victims(cluster, episode)))
    if alone:
        cluster.await_members()
    time.sleep(episode.rest)


def keep_changing(cluster: Cluster, seed: int, stop: threading.Event) -> set[str]:
    """Creates resources on random nodes, and returns those that the cluster has acknowledged."""
    dice, acknowledged = random.Random(seed), set()
    for number in itertools.count():
        if stop.wait(dice.uniform(2, 8)):
            break
        with cluster.changes_paused:
            if cluster.order(dice.choice(cluster.nodes), f"resource create change-{number} --kit writer --extend node-a:1"):
                acknowledged.add(f"change-{number}")
    return acknowledged


def await_recovery(cluster: Cluster) -> None:
    """Without any help from an operator."""

    def agrees() -> bool:
        serving = cluster.serving()
        if serving.keys() != set(SERVICES) or cluster.aws.vip_holders() | {cluster.aws.eip_holder()} != {serving["web"]}:
            return False
        shown = (cluster.view(node, "status").get("hierarchies", []) for node in cluster.nodes)
        return all({row["name"]: row["owner"] for row in rows if row["inService"]} == serving for rows in shown)

    cluster.await_members()
    await_condition("all services to run where routes and Elastic IP lead and where every node shows them", agrees, PATIENCE)


def chosen_faults(options: argparse.Namespace) -> dict[str, Fault]:
    possible = {name: fault for name, fault in REPERTOIRE.items() if options.nodes in fault.sizes}
    return {name: fault for name, fault in possible.items() if name in options.only}


def inject_and_check(cluster: Cluster, options: argparse.Namespace, result: Result) -> None:
    alone = {name: fault.alone for name, fault in chosen_faults(options).items()}
    deadline, stop = time.monotonic() + 60 * options.minutes, threading.Event()
    with ThreadPoolExecutor() as thread:
        changes = thread.submit(keep_changing, cluster, options.seed, stop)
        try:
            for episode in itertools.takewhile(lambda _: time.monotonic() < deadline, episodes(options.seed, alone)):
                result.faults += len(episode.strikes)
                play(cluster, episode)
        finally:
            stop.set()
    acknowledged = changes.result()
    result.acknowledged = len(acknowledged)
    cluster.note("all faults are over")
    await_recovery(cluster)
    for node in cluster.nodes:
        if lost := acknowledged - {row["tag"] for row in cluster.view(node, "resource list").get("resources", [])}:
            result.failures.append(f"{node.name} lacks acknowledged changes: {' '.join(sorted(lost))}")


def judge_journal(cluster: Cluster, result: Result) -> None:
    journal = cluster.journal()
    overlaps = watcher.overlaps(journal, cluster.rollbacks)
    wrong = watcher.unexplained(overlaps, cluster.pauses)
    result.starts, result.writes_after_pause = len(watcher.starts(journal)), len(overlaps) - len(wrong)
    if wrong:
        late, successor = wrong[0].late, wrong[0].successor
        result.failures.append(
            f"TWO OWNERS of {late.tag}, {len(wrong)} writes; the first: {late.node} in epoch {late.epoch} after {successor.node} in epoch {successor.epoch}"
        )


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="testbed/chaos/run", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seed", type=int, required=True)
    parser.add_argument("--minutes", type=float, default=6, help="how long new faults begin; default: 6")
    parser.add_argument("--nodes", type=int, choices=(2, 3), default=3, help="2: two nodes and a store; default: 3")
    parser.add_argument("--only", nargs="+", choices=REPERTOIRE, default=list(REPERTOIRE), metavar="FAULT", help=f"of: {' '.join(REPERTOIRE)}")
    add_build_option(parser)
    parser.add_argument("--earlier", type=Path, metavar="CHECKOUT", help="an earlier build; nodes are upgraded from it and go back to it")
    parser.add_argument("--record", type=Path, metavar="CSV", help="append the result to this file")
    options = parser.parse_args()
    if not chosen_faults(options):
        parser.error(f"none of these faults applies to {options.nodes} nodes")
    return options


def main() -> int:
    options = parse_options()
    builds = [checkout.resolve() for checkout in (options.earlier, options.ark) if checkout]
    result = Result(options.seed, options.nodes, options.minutes, commit_of(options.ark), commit_of(options.earlier) if options.earlier else "")
    isolate()
    work = evidence.new_directory()
    print(f"seed {options.seed}; to watch: tail -F {work}/timeline.log", flush=True)
    with evidence.kept_on_error(work), running_cluster(work, builds, options.nodes, options.seed) as cluster:
        try:
            cluster.start()
            inject_and_check(cluster, options, result)
        except (TimeoutError, CheckFailed) as failure:
            result.failures.append(str(failure))
        for node in cluster.nodes:
            answers = [cluster.ask(node, command) for command in ("status", "history events")]
            (node.home / "status.txt").write_text("".join(answer.stdout + answer.stderr for answer in answers))
        judge_journal(cluster, result)
    result.failures += evidence.reported_bugs(evidence.merge_logs(work))[:1]

    row = result.row()
    if options.record:
        with options.record.open("a", newline="") as file:
            table = csv.DictWriter(file, row, lineterminator="\n")
            if not file.tell():
                table.writeheader()
            table.writerow(row)
    print(row["verdict"], *(f"{name}={value}" for name, value in row.items() if name != "verdict" and value != ""))
    return evidence.finish(work, passed=not result.failures)


if __name__ == "__main__":
    sys.exit(main())
