#!/usr/bin/env python3
"""The nodes of forced-stops, reduced to their lease and a service.

owner ORDERS          renews the guard's lease for each heartbeat that is answered, and ends when the lease has run out
standby FILE SECONDS  answers heartbeats until the lease and that release time have passed; then prints the time in microseconds, and FILE
write PREFIX          writes files that contain their names to /srv/data, and prints the name of each when it is synced
"""

import itertools
import os
import socket
import sys
import time
from pathlib import Path

STANDBY = ("10.0.0.1", 7401)

# The defaults, in seconds.
HEARTBEAT = 0.25
LEASE = 1.5


def boottime() -> float:
    return time.clock_gettime(time.CLOCK_BOOTTIME)


def owner(orders_path: str) -> None:
    with open(orders_path, "w") as orders, socket.socket(type=socket.SOCK_DGRAM) as link:
        link.settimeout(HEARTBEAT)
        until = float("inf")
        while boottime() < until:
            link.sendto(str(boottime()).encode(), STANDBY)
            try:
                until = float(link.recv(100)) + LEASE
            except TimeoutError:
                continue
            print("lease", int(until * 1e9), int((time.time() - boottime()) * 1000), file=orders, flush=True)
            time.sleep(HEARTBEAT)


def standby(path: str, release: float) -> None:
    with socket.socket(type=socket.SOCK_DGRAM) as link:
        link.bind(STANDBY)
        try:
            while True:
                link.sendto(*link.recvfrom(100))
                link.settimeout(LEASE + release)
        except TimeoutError:
            print(time.time_ns() // 1000, Path(path).read_text())


def write(prefix: str) -> None:
    directory = os.open("/srv/data", os.O_RDONLY)
    for number in itertools.count():
        name = f"{prefix}-{number}"
        with open(f"/srv/data/{name}", "w") as file:
            print(name, file=file, flush=True)
            os.fsync(file.fileno())
        os.fsync(directory)
        print(name, flush=True)
        time.sleep(0.05)


match sys.argv[1:]:
    case ["owner", orders_path]:
        owner(orders_path)
    case ["standby", path, seconds]:
        standby(path, float(seconds))
    case ["write", prefix]:
        write(prefix)
    case _:
        sys.exit(__doc__)
