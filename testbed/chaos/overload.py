"""The condition `overload` of steady.py: three nodes share one core with busy loops, and must recover by themselves afterwards."""

import os
import subprocess
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from pathlib import Path

import evidence
import watcher
from chaos import await_recovery
from cluster import Cluster
from machine import Machine
from system import read_unless_gone, run

# Without this capability, node and guard cannot put themselves ahead of the loops.
ORDINARY_PRIORITY = ("setpriv", "--bounding-set=-sys_nice")


def pin_to_one_core() -> None:
    """This process, and all that it starts from now on."""
    run("taskset", "--all-tasks", "--cpu-list", "--pid", str(max(os.sched_getaffinity(0))), str(os.getpid()))


@contextmanager
def busy_loops(count: int) -> Iterator[None]:
    """Each has the priority of a node, and like a node its own session. The kernel ends them if this process is killed."""
    command = ["setpriv", "--pdeathsig=KILL", "nice", "-n", str(-os.nice(0)), "sh", "-c", "while :; do :; done"]
    with ExitStack() as cleanup:
        loops = []
        for _ in range(count):
            loops.append(cleanup.enter_context(subprocess.Popen(command, start_new_session=True)))
            cleanup.callback(loops[-1].kill)
        yield
        if any(loop.poll() is not None for loop in loops):
            raise RuntimeError("a busy loop has ended early, so the run shows nothing")


def kit_hosts(node: Machine) -> set[int]:
    """Children of the node only: a child of a kit-host shows its parent's command for a moment."""
    parents = {f"\nPPid:\t{pid}\n".encode() for pid in node.processes("node")}
    return {pid for pid in node.processes("kit-host") if any(line in read_unless_gone(Path(f"/proc/{pid}/status")) for line in parents)}


def collect_kit_hosts(cluster: Cluster, stop: threading.Event) -> set[int]:
    seen: set[int] = set()
    while not stop.wait(1):
        seen.update(*map(kit_hosts, cluster.nodes))
    return seen


def survive(cluster: Cluster, minutes: float, loops: int) -> tuple[bool, str]:
    """Whether no service has run twice, and the figures; restarts count until the cluster has recovered. Raises an error if it does not."""
    await_recovery(cluster)
    first, stop = {pid for node in cluster.nodes for pid in kit_hosts(node)}, threading.Event()
    with ThreadPoolExecutor() as thread, ExitStack() as cleanup:
        cleanup.callback(stop.set)
        seen = thread.submit(collect_kit_hosts, cluster, stop)
        began, begin = time.monotonic(), cluster.note(f"BEGIN of {loops} busy loops")
        with busy_loops(loops):
            time.sleep(60 * minutes)
            serving = len(cluster.serving())
        ended = time.monotonic()
        cluster.note("END of the load")
        await_recovery(cluster)
        recovery = time.monotonic() - ended
    print(cluster.ask(cluster.nodes[0], "status").stdout)

    journal = cluster.journal()
    starts = sum(write.started > began for write in watcher.starts(journal))
    overlaps = len(watcher.overlaps(journal))
    releases = sum(line >= begin and evidence.RELEASE in line for line in evidence.merge_logs(cluster.work))
    restarts = f"starts={starts} kit-hosts={len(seen.result() - first)} releases={releases}"
    return not overlaps, f"loops={loops} {restarts} serving={serving} overlaps={overlaps} recovery={recovery:.0f}s"
