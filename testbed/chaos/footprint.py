"""Prints what a node uses under configuration changes or noise on its ports. PASS means that nothing was disrupted, not that nothing grew."""

import argparse
import random
import re
import socket
import sys
import time
from contextlib import suppress
from pathlib import Path

import evidence
import watcher
from cluster import Cluster, running_cluster
from machine import Machine
from system import add_build_option, commit_of, isolate, run

ROUNDS = 4
CHANGES_PER_ROUND, NOISE_SECONDS = 250, 30


def change(cluster: Cluster, number: int) -> str:
    """Odd and even intervals alternate, so that each command is a change."""
    cluster.run_file(cluster.nodes[0], [f"resource set web --policy check-interval={2 + i % 2}s" for i in range(CHANGES_PER_ROUND)])
    return f"{number * CHANGES_PER_ROUND} changes"


def make_noise(cluster: Cluster, number: int) -> str:
    """Random bytes, each sent twice, of lengths from nothing to the largest datagram: to the heartbeat port, and every tenth to the consensus port."""
    dice, address, sent = random.Random(number), cluster.nodes[0].address, 0
    end = time.monotonic() + NOISE_SECONDS
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as udp:
        while time.monotonic() < end:
            noise = dice.randbytes(dice.randrange(dice.choices([200, 1400, 65_000], [80, 19, 1])[0]))
            udp.sendto(noise, (address, 7401))
            udp.sendto(noise, (address, 7401))
            if sent % 10 == 0:
                with socket.create_connection((address, 7400), timeout=30) as tcp, suppress(ConnectionError):  # the node hangs up
                    tcp.sendall(noise)
            sent += 1
            time.sleep(0.005)
    return f"{2 * sent} datagrams, {sent // 10} connections"


def footprint(node: Machine) -> dict[str, int]:
    (pid,) = node.processes("node")
    process = Path("/proc", str(pid))
    histogram = run(Path(process, "exe").resolve().with_name("jcmd"), str(pid), "GC.class_histogram")  # collects first
    return {
        "live heap, kB": int(histogram.split()[-1]) // 1024,
        "resident, kB": int(re.findall(r"VmRSS:\s*(\d+)", (process / "status").read_text())[0]),
        "threads": len(list((process / "task").iterdir())),
        "open files": len(list((process / "fd").iterdir())),
        "state directory, kB": int(run("du", "-sk", node.disk / "state").split()[0]),
        "log, kB": (node.home / "console.log").stat().st_size // 1024,
    }


def main() -> int:
    parser = argparse.ArgumentParser(prog="testbed/chaos/footprint", description=__doc__)
    parser.add_argument("load", choices=("changes", "noise"), help=f"a round is {CHANGES_PER_ROUND} changes, or {NOISE_SECONDS} s of noise")
    parser.add_argument("--rounds", type=int, default=ROUNDS, help=f"default: {ROUNDS}")
    add_build_option(parser)
    options = parser.parse_args()
    commit = commit_of(options.ark)
    isolate()
    work = evidence.new_directory()
    with evidence.kept_on_error(work), running_cluster(work, [options.ark.resolve()], size=3, seed=1) as cluster:
        cluster.start()
        began = time.monotonic()
        for number in range(1, options.rounds + 1):
            done = (change if options.load == "changes" else make_noise)(cluster, number)
            print(done, *(f"{name}: {value}" for name, value in footprint(cluster.nodes[0]).items()), sep="; ", flush=True)
        online = list(cluster.members(cluster.nodes[0]).values()).count("online")
        starts = [write for write in watcher.starts(cluster.journal()) if write.started > began]
        gap = watcher.longest_gap(cluster.journal(), "web", began)
    bugs = evidence.reported_bugs(evidence.merge_logs(work))

    passed = not starts and not bugs and online == len(cluster.nodes)
    print("PASS" if passed else "FAIL", options.load, f"commit={commit} starts={len(starts)} longest_gap={gap:.3f}s online={online} bugs={len(bugs)}")
    return evidence.finish(work, passed=passed)


if __name__ == "__main__":
    sys.exit(main())
