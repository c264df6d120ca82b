"""The repertoire. Each fault lasts while its context is open, and undoes what it broke when that closes."""

import errno
import os
import random
import secrets
import shutil
import signal
import threading
import time
import zipfile
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from cluster import AWS_ADDRESS, PATIENCE, SERVICES, Cluster
from machine import Machine
from network import Impairment
from system import await_condition, run
from watcher import Pause

STEADY_SECONDS = 10  # several checks of a service

Steps = Iterator[None]
Definition = Callable[[Cluster, Machine, random.Random], Steps]


class CheckFailed(Exception):
    """The cluster has handled a fault wrongly, so the run's verdict is FAIL."""


@dataclass(frozen=True)
class Fault:
    inject: Callable[[Cluster, Machine, random.Random], AbstractContextManager[None]]
    alone: bool
    sizes: tuple[int, ...]


REPERTOIRE: dict[str, Fault] = {}


def fault(*, alone: bool = False, sizes: tuple[int, ...] = (2, 3)) -> Callable[[Definition], Definition]:
    """`alone`: it begins and ends with all nodes online, since a second fault would be more than the cluster promises to survive."""

    def register(definition: Definition) -> Definition:
        name = definition.__name__.replace("_", "-")
        REPERTOIRE[name] = Fault(contextmanager(definition), alone, sizes)
        return definition

    return register


def peers(cluster: Cluster, victim: Machine) -> list[Machine]:
    return [node for node in cluster.nodes if node is not victim]


def addresses(*machines: Machine) -> frozenset[str]:
    return frozenset(machine.address for machine in machines)


def both_ways(one: frozenset[str], other: frozenset[str], loss: float = 1.0, jitter: float = 0.0, only_udp: bool = False) -> list[Impairment]:
    return [Impairment(one, other, loss, jitter, only_udp), Impairment(other, one, loss, jitter, only_udp)]


def move(cluster: Cluster, asked: Machine, service: str, dice: random.Random) -> None:
    owner = cluster.serving().get(service)
    target = dice.choice([node.name for node in cluster.nodes if node.name != owner])
    cluster.order(asked, f"switchover {service} --to {target} --yes --no-wait")


@contextmanager
def off(*machines: Machine) -> Steps:
    for machine in machines:
        machine.power_off()
    yield
    for machine in machines:
        machine.power_on()


def await_problem(cluster: Cluster, nodes: list[Machine], text: str, *, shown: bool = True) -> None:
    def agrees(node: Machine) -> bool:
        status = cluster.view(node, "status")
        return bool(status) and shown == any(text in problem["text"] for problem in status["problems"])

    for node in nodes:
        await_condition(f"the status of {node.name} {'to show' if shown else 'to drop'} '{text}'", partial(agrees, node), PATIENCE)


@contextmanager
def undisturbed(cluster: Cluster) -> Iterator[Machine]:
    """Yields the owner of `web`, whose process must outlast the context. Unlike `db`, it has no reason of its own to move."""

    def is_steady() -> bool:
        write = cluster.last_writes().get("web")
        return write is not None and write.at - write.started > STEADY_SECONDS and "web" in cluster.serving()

    await_condition("web to run for a while", is_steady, PATIENCE)
    before = cluster.last_writes()["web"]
    yield cluster.await_owner("web")
    cluster.await_owner("web")
    if cluster.last_writes()["web"].started != before.started:
        raise CheckFailed(f"web was healthy on {before.node}, and was stopped")


# Processes and machines


@fault()
def power_loss(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    with off(victim):
        yield


@fault(alone=True)
def power_loss_everywhere(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    with off(*cluster.nodes):
        yield


@fault()
def kill_node(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    with victim.node_stopped(signal.SIGKILL):
        yield


@fault()
def kill_helper(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    victim.send(dice.choice(["guard", "kit-host"]), signal.SIGKILL)
    yield


@fault()
def freeze_process(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    program = dice.choice(["node", "node", "kit-host"])
    victim.send(program, signal.SIGSTOP)
    yield
    victim.send(program, signal.SIGCONT)


@fault()
def freeze_machine(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    start = time.monotonic()
    with victim.frozen():
        yield
    cluster.pauses.append(Pause(victim.name, start, time.monotonic()))


@fault()
def clock_step(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    seconds = dice.choice([-1, 1]) * dice.choice([0.2, 2, 3600, 86400])
    victim.step_clock(seconds)
    yield
    victim.step_clock(-seconds)


@contextmanager
def clone_of(cluster: Cluster, original: Machine) -> Steps:
    """The spare machine runs under the name of a node, with whatever is on its disk. The cluster has to name it, and to ignore it."""
    spare = cluster.spare
    (spare.home / "ark.conf").write_text((original.home / "ark.conf").read_text().replace(f'"{original.address}:', f'"{spare.address}:'))
    with undisturbed(cluster):
        spare.power_on()
        await_problem(cluster, peers(cluster, original), spare.address)
        time.sleep(2 * STEADY_SECONDS)  # longer than it takes to get the vote of a store and to start services with it
        yield
        spare.power_off()
    spare.replace_disk()
    cluster.configure(spare)


@fault(alone=True)
def empty_clone(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    with clone_of(cluster, victim):
        yield


@fault(alone=True)
def copied_clone(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    with victim.disk_frozen():
        shutil.copy(victim.image, cluster.spare.image)
    # Release steps count for one boot. All machines here share a boot id, so the clone would take them for its own.
    script = 'mount -o loop "$0" "$1" && rm -r "$1/state/release" && umount "$1"'
    run("unshare", "--mount", "sh", "-c", script, cluster.spare.image, cluster.spare.home / "disk")
    with clone_of(cluster, victim):
        yield


# Network


@fault()
def partition(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    others = dice.sample(peers(cluster, victim), dice.randint(1, len(cluster.nodes) - 1))
    with cluster.switch.impaired(*both_ways(addresses(victim), addresses(*others))):
        yield


@fault()
def one_way_cut(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    with cluster.switch.impaired(dice.choice(both_ways(addresses(victim), addresses(*peers(cluster, victim))))):
        yield


@fault()
def heartbeats_blocked(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    with cluster.switch.impaired(*both_ways(addresses(victim), addresses(*peers(cluster, victim)), only_udp=True)):
        yield


@fault()
def delay_and_loss(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    loss, jitter = dice.choice([0, 0.05, 0.3]), dice.choice([0.05, 0.5, 3])
    with cluster.switch.impaired(*both_ways(addresses(victim), addresses(*peers(cluster, victim)), loss, jitter)):
        yield


@fault()
def another_key(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    key = victim.home / "another.key"
    key.touch(0o600)
    key.write_text(secrets.token_urlsafe(32))
    with victim.node_stopped(signal.SIGTERM):
        cluster.configure(victim, f'ark.cluster.key-file = "{key}"')
    yield
    with victim.node_stopped(signal.SIGTERM):
        cluster.configure(victim)


@fault()
def own_name_on_loopback(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    file = victim.home / "ark.conf"
    with victim.node_stopped(signal.SIGTERM):
        file.write_text(file.read_text().replace(f"{victim.address}:7400", "localhost:7400"))
    yield
    with victim.node_stopped(signal.SIGTERM):
        cluster.configure(victim)


@fault(alone=True)
def late_address(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    """The node starts before the machine has its consensus address. It has to join over its other address, and to bind that one later."""
    late, file = "10.79.0.1", victim.home / "ark.conf"
    missing = f"consensus does not listen at {late}:7400"
    with victim.node_stopped(signal.SIGTERM):
        file.write_text(file.read_text().replace(f"{victim.address}:7400", f"{late}:7400"))
    cluster.await_members()
    await_problem(cluster, cluster.nodes, missing)
    yield
    with victim.address_added(late):
        await_problem(cluster, cluster.nodes, missing, shown=False)
    with victim.node_stopped(signal.SIGTERM):
        cluster.configure(victim)


@fault()
def second_interface(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    victim.add_interface("lan1")
    yield
    victim.delete_interface("lan1")


# Disks


@fault()
def full_disk(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    with (victim.disk / "ballast").open("wb", buffering=0) as ballast:
        try:
            while True:
                ballast.write(bytes(4096))
        except OSError as error:
            if error.errno != errno.ENOSPC:
                raise
    yield
    os.unlink(victim.disk / "ballast")


@fault()
def slow_disk(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    """Writes stand still, again and again."""
    stall, over = dice.choice([0.3, 2, 60]), threading.Event()

    def stall_repeatedly() -> None:
        while not over.wait(0.05):
            with victim.disk_frozen():
                over.wait(stall)

    stalling = threading.Thread(target=stall_repeatedly)
    stalling.start()
    try:
        yield
    finally:
        over.set()
        stalling.join()


@fault(alone=True)
def hung_disk(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    """The node keeps sending heartbeats. Every node has to name it, and the others have to take over."""

    def is_replaced() -> bool:
        serving = cluster.serving()
        is_lost = all(cluster.members(node).get(victim.name) == "lost" for node in peers(cluster, victim))
        return is_lost and serving.keys() == set(SERVICES) and victim.name not in serving.values()

    with victim.disk_frozen():
        await_problem(cluster, cluster.nodes, f"the state disk of {victim.name} hangs")
        await_condition(f"the other nodes to take over from {victim.name}", is_replaced, PATIENCE)
        yield


@fault(alone=True)
def lost_disk(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    with off(victim):
        victim.replace_disk()
        yield


@fault(alone=True)
def old_disk(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    copy = victim.home / "copy.img"
    with off(victim):
        shutil.copy(victim.image, copy)
    cluster.await_members()
    yield
    with off(victim):
        copy.replace(victim.image)


@fault(alone=True, sizes=(3,))
def two_empty_disks(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    """A majority starts without its disks, and must form no cluster of its own. Then the disks are found."""
    others = peers(cluster, victim)
    with off(*others):
        for machine in others:
            machine.image.replace(machine.home / "copy.img")
            machine.replace_disk()
    for machine in others:
        await_condition(f"{machine.name} to start", machine.socket.exists, PATIENCE)
    yield
    with off(*others):
        for machine in others:
            (machine.home / "copy.img").replace(machine.image)


@fault(sizes=(2,))
def store_away(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    (cluster.work / "store").rename(cluster.work / "store.away")
    yield
    (cluster.work / "store.away").rename(cluster.work / "store")


@fault(alone=True, sizes=(2,))
def read_only_store(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    """Both nodes have to warn before the vote is needed."""
    warning = "if a node fails now, the services stop"
    await_problem(cluster, cluster.nodes, warning, shown=False)
    with undisturbed(cluster), ExitStack() as mounts:
        for node in cluster.nodes:
            mounts.enter_context(node.read_only(cluster.work / "store"))
        await_problem(cluster, cluster.nodes, warning)
        yield
    await_problem(cluster, cluster.nodes, warning, shown=False)


@fault(alone=True, sizes=(2,))
def store_from_backup(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    """The victim decides with the store, and the other node with an older copy of it. When they meet, both have to say so, and the victim to stay out."""
    (other,), store, backup = peers(cluster, victim), cluster.work / "store", cluster.work / "store.backup"

    def await_all_services_on(node: Machine) -> None:
        await_condition(f"all services to run on {node.name}", lambda: cluster.serving() == dict.fromkeys(SERVICES, node.name), PATIENCE)

    with cluster.changes_paused:  # what the victim acknowledges from here on is lost with its history
        with victim.frozen(), other.frozen():
            shutil.copytree(store, backup)
        other.power_off()
        await_condition(f"{other.name} to be lost", lambda: cluster.members(victim).get(other.name) == "lost", PATIENCE)
        await_all_services_on(victim)
        victim.power_off()
        shutil.rmtree(store)
        backup.rename(store)
        cluster.rollbacks.append(time.monotonic())
        other.power_on()
        await_all_services_on(other)
        with undisturbed(cluster):
            victim.power_on()
            await_problem(cluster, cluster.nodes, "have diverged")
            yield
            with off(victim):
                victim.replace_disk()
            cluster.await_members()


# AWS


@fault()
def aws_fails(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    effect = dice.choice(["throttle", "denied", "error-afterwards", "lost-reply", "refused", "hang", "latency", "late", "doubled"])
    delay = {"millis": 5000} if effect in ("latency", "late", "doubled") else {}
    with cluster.aws.faulty({"effect": effect, "probability": dice.choice([0.5, 1])} | delay):
        move(cluster, victim, "web", dice)
        yield


@fault()
def aws_unreachable(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    with cluster.switch.impaired(*both_ways(addresses(victim), frozenset([AWS_ADDRESS]))):
        yield


@fault(alone=True)
def route_deleted(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    await_condition("all routes to lead to one node", lambda: "no node" not in cluster.aws.vip_holders(), PATIENCE)
    cluster.aws.delete_route(dice.choice(cluster.aws.tables()))
    yield


@fault(alone=True)
def second_eip(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    with cluster.aws.second_eip():
        yield


# Services and kits


@fault()
def kill_service(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    victim.send("service.pl", signal.SIGKILL)
    yield


@fault()
def hang_service(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    """It is never continued: the cluster has to replace it."""
    victim.send("service.pl", signal.SIGSTOP)
    yield


@fault()
def broken_kit(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    with victim.marked(dice.choice(["check-hangs", "restore-hangs", "restore-fails"])):
        cluster.order(victim, f"switchover {dice.choice(['web', 'db'])} --to {victim.name} --yes --no-wait")
        yield


@fault(alone=True)
def lost_execute_bit(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    """A deployment drops the mode of a kit's check on all nodes. The service is as healthy as before."""
    checks = [node.home / "scripts" / "writer" / "quickCheck" for node in cluster.nodes]
    with undisturbed(cluster):
        for check in checks:
            check.chmod(0o644)
        time.sleep(STEADY_SECONDS)
        yield
        for check in checks:
            check.chmod(0o755)


@fault()
def slow_release(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    """The release step of `db` takes longer than the release time, but no longer than its kit declares."""
    with victim.marked("release-is-slow"), REPERTOIRE[dice.choice(["kill-node", "partition"])].inject(cluster, victim, dice):
        yield


@fault(alone=True)
def unit_keeps_crashing(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    """systemd would restart it for ever: the cluster has to move it."""
    owner = cluster.await_owner("app")
    with owner.marked("unit-crashes"):
        owner.send("journal\0app\0", signal.SIGKILL)
        yield
        await_condition(f"app to leave {owner.name}", lambda: cluster.serving().get("app", owner.name) != owner.name, PATIENCE)


@fault(alone=True)
def unit_started_on_standby(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    """The cluster has to show it. That copy writes nothing, since the cluster cannot prevent it."""
    standby = dice.choice(peers(cluster, cluster.await_owner("app")))

    def is_shown() -> bool:
        standby.manage_unit("start")  # again: a release in between stops it
        status = cluster.view(victim, "status")
        has_moved_there = any(row["name"] == "app" and row["owner"] == standby.name for row in status.get("hierarchies", []))
        return has_moved_there or any("systemctl stop app.service" in problem["next"] for problem in status.get("problems", []))

    with standby.marked("unit-is-idle"):
        standby.manage_unit("start")
        yield
        await_condition(f"the status to show the unit on {standby.name}", is_shown, PATIENCE)
    standby.manage_unit("stop")


def chatter_lines(log: Path) -> int:
    """Without the summaries, each of which quotes a line."""
    return sum(b"chatter" in line and b"left out" not in line for line in log.read_bytes().splitlines())


@fault(alone=True)
def log_flood(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    """Each check logs 1,000 different lines; 300 a minute may reach the log."""
    kit, console = victim.home / "scripts" / "chatty.js", victim.home / "console.log"
    kit.write_text(
        "export function restore() {}\nexport function remove() {}\nexport function quickCheck(ctx) {\n"
        "  for (let i = 0; i < 1000; i++) ctx.log.info('chatter ' + Math.random().toString(36));\n  return true;\n}\n"
    )
    start, before = time.monotonic(), chatter_lines(console)
    cluster.insist(f"resource create chatty --kit chatty --extend {victim.name}:1 --policy check-interval=1s")
    cluster.insist("resource start chatty")
    yield
    cluster.insist("resource stop chatty --yes")
    cluster.insist("resource delete chatty")
    kit.unlink()
    lines, seconds = chatter_lines(console) - before, time.monotonic() - start
    if lines > 300 * (seconds // 60 + 2):
        raise CheckFailed(f"{victim.name} has logged {lines} lines of one resource in {seconds:.0f} s")


@fault()
def stray_files(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    """Next to the kit, which must go on working: a name that is not ASCII, and scripts as Windows saves them."""
    script = "// 受注\r\nexport function restore() {}\r\nexport function remove() {}\r\n"
    files = {"メモ.txt": b"memo", "wide.js": script.encode("utf-16"), "legacy.js": script.encode("shift_jis")}
    for name, content in files.items():
        (victim.home / "scripts" / name).write_bytes(content)
    yield
    for name in files:
        (victim.home / "scripts" / name).unlink()


@fault()
def jar_without_dependency(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    jar = victim.disk / "state" / "plugins" / "aaa-1.0.jar"
    jar.parent.mkdir(parents=True, exist_ok=True)
    with zipfile.ZipFile(jar, "w") as archive:
        archive.writestr("META-INF/MANIFEST.MF", "Manifest-Version: 1.0\nPlugin-Id: aaa\nPlugin-Version: 1.0\nPlugin-Dependencies: base\n")
    victim.send("kit-host", signal.SIGKILL)
    yield
    jar.unlink()


# The operator


@fault()
def switchover(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    move(cluster, victim, dice.choice(SERVICES), dice)
    yield


@fault()
def tag_with_blank(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    tag = dice.choice(["my web", "受注\u3000二"])
    if cluster.order(victim, f"resource create '{tag}' --kit writer"):
        raise CheckFailed(f"the tag '{tag}' was accepted")
    yield


@fault()
def other_build(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    """An upgrade, or the way back. With only one build it is a clean stop and start."""
    with victim.node_stopped(signal.SIGTERM):
        victim.install(dice.choice(cluster.builds))
        yield


@fault()
def restart_in_maintenance(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    cluster.order(victim, f"node maintenance {victim.name} on")
    with victim.node_stopped(signal.SIGTERM):
        yield
    cluster.insist(f"node maintenance {victim.name} off")


@fault(alone=True)
def restart_beside_busy_resource(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    """Another resource of the owner is in a long restore. Only that one may be stopped."""
    with undisturbed(cluster) as owner:
        cluster.insist(f"resource create busy --kit slow --extend {owner.name}:1")
        with owner.marked("restore-is-slow"):
            cluster.insist("resource start busy --no-wait")
            await_condition("the restore of busy to begin", (owner.home / "run" / "busy").exists, PATIENCE)
            cluster.insist(f"node maintenance {owner.name} on")
            with owner.node_stopped(signal.SIGTERM):
                yield
        for command in (f"node maintenance {owner.name} off", "resource stop busy --yes", "resource delete busy"):
            cluster.insist(command)
        cluster.await_members()


@fault(sizes=(3,))
def change_timing(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    """Two nodes have no third vote while their timing changes, so they would not survive another fault."""
    cluster.order(victim, f"cluster set timing lease={dice.choice([4, 6])}s")
    yield
    cluster.insist("cluster set timing default")


@fault()
def other_timing_in_file(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    with victim.node_stopped(signal.SIGTERM):
        cluster.configure(victim, "ark.timing { lease = 6 s, fence = 2 s }")
    yield
    cluster.configure(victim)


@fault(sizes=(3,))
def add_and_remove_node(cluster: Cluster, victim: Machine, dice: random.Random) -> Steps:
    spare = cluster.spare

    def is_removed() -> bool:
        if cluster.order(dice.choice(cluster.nodes), f"node remove {spare.name} --yes"):
            return True
        return all(len(cluster.members(node)) == len(cluster.nodes) for node in cluster.nodes)

    spare.power_on()
    cluster.order(victim, f"node add {spare.name} {spare.address}")
    yield
    await_condition(f"{spare.name} to be removed", is_removed, PATIENCE)
    spare.power_off()
    spare.replace_disk()
