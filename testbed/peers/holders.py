"""holders.py VIP OWNER SINCE OWNER_COUNTS_FROM LOG...: prints for how many ms two or more machines have held the VIP.

OWNER held the VIP at SINCE. Before OWNER_COUNTS_FROM it was dead or frozen, and does not count. Times are in ns since 1970.
Each LOG is named *.MACHINE, and has the output of "TZ=UTC ip -ts -o monitor address".
"""

import datetime
import pathlib
import re
import sys
import time
from collections.abc import Iterable, Iterator
from typing import NamedTuple


class Change(NamedTuple):
    at: float
    machine: str
    holds: bool


def changes(vip: str, log: pathlib.Path) -> Iterator[Change]:
    for found in re.finditer(rf"^\[(\S+)\] (Deleted )?.* inet {re.escape(vip)}/", log.read_text(), re.MULTILINE):
        at = datetime.datetime.fromisoformat(found[1]).replace(tzinfo=datetime.timezone.utc)
        yield Change(at.timestamp() * 1e9, log.suffix[1:], not found[2])


def overlap(history: Iterable[Change], owner: str, since: float, owner_counts_from: float, until: float) -> float:
    holders, total, last = {owner}, 0.0, since
    for change in [*sorted(it for it in history if it.at > since), Change(until, "", False)]:
        if len(holders - {owner}) > 1:
            total += change.at - last
        elif len(holders) > 1:
            total += max(0, change.at - max(last, owner_counts_from))
        holders = holders | {change.machine} if change.holds else holders - {change.machine}
        last = change.at
    return total


def main(vip: str, owner: str, since: str, owner_counts_from: str, *logs: str) -> None:
    history = [change for log in logs for change in changes(vip, pathlib.Path(log))]
    print(round(overlap(history, owner, int(since), int(owner_counts_from), time.time_ns()) / 1e6))


if __name__ == "__main__":
    main(*sys.argv[1:])
