"""probe.py ADDRESS PORT: asks echo.pl every 20 ms, and prints a line for each answer: time received, time sent (both in ns), node."""

import contextlib
import select
import socket
import sys
import time

INTERVAL = 0.02


def main(address: str, port: int) -> None:
    client = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    client.setblocking(False)
    due = time.monotonic()
    while True:
        if time.monotonic() >= due:
            due = max(due + INTERVAL, time.monotonic())
            with contextlib.suppress(OSError):  # no machine has the address at the moment
                client.sendto(b"%d" % time.time_ns(), (address, port))
        if select.select([client], [], [], max(0, due - time.monotonic()))[0]:
            sent, node = client.recv(256).decode().split()
            print(time.time_ns(), sent, node, sep=",", flush=True)


if __name__ == "__main__":
    main(sys.argv[1], int(sys.argv[2]))
