"""postgresql_report.py DIRECTORY: the table of compare-postgresql, from the files that postgresql-trials wrote there."""

import math
import os
import pathlib
import sys

from report import spread, values

SYSTEMS = ("ark", "patroni", "patroni-short")

# What is shown, the test, and its column.
FIGURES = (
    ("machine dies: no writes, ms", "crash", "outage_ms"),
    ("machine dies: the standby follows after, ms", "crash", "follow_ms"),
    ("machine dies: acknowledged rows lost", "crash", "lost"),
    ("switchover: no writes, ms", "move", "outage_ms"),
    ("switchover: the standby follows after, ms", "move", "follow_ms"),
    ("switchover: acknowledged rows lost", "move", "lost"),
    ("with 1 GB of dirty buffers: no writes, ms", "dirty", "outage_ms"),
    ("with 1 GB of dirty buffers: rows lost", "dirty", "lost"),
    ("load of the machine", "crash", "load"),
)


def main(work: pathlib.Path, is_synchronous: bool) -> int:
    correct = True
    print(f"{'min / median / max (number)':44}", *(f"{system:26}" for system in SYSTEMS))
    for title, test, column in FIGURES:
        found = [list(values(work, system, test, column)) for system in SYSTEMS]
        if any(found):
            print(f"{title:44}", *(f"{spread(each):26}" for each in found))
        if math.inf in found[0] or (column == "lost" and any(found[0]) and (is_synchronous or test != "crash")):
            correct = False
    if not correct:
        print("ark: NO successor, a standby that does NOT follow, or LOST rows")
    return 0 if correct else 1


if __name__ == "__main__":
    sys.exit(main(pathlib.Path(sys.argv[1]), os.environ.get("REPLICATION") != "asynchronous"))
