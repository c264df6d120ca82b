"""redis_client.py PORT ADDRESS...: every 10 ms, tries to add a number to the set `writes` on each server.

Prints a line for each acknowledged write: the time in ns, the number of the server, and the number that was added.
"""

import contextlib
import os
import socket
import sys
import threading
import time

INTERVAL = 0.01


def session(machine: int, address: str, port: int) -> None:
    with socket.create_connection((address, port)) as connection, connection.makefile("rb") as answers:
        while True:
            number = time.time_ns()
            connection.sendall(f"SADD writes {number}\r\n".encode())
            answer = answers.readline()
            if not answer:
                return
            if answer.startswith(b":"):
                os.write(1, f"{time.time_ns()},{machine},{number}\n".encode())
            time.sleep(INTERVAL)


def attend(machine: int, address: str, port: int) -> None:
    while True:
        with contextlib.suppress(OSError):  # the server is down, or changes its role
            session(machine, address, port)
        time.sleep(INTERVAL)


if __name__ == "__main__":
    for arguments in enumerate(sys.argv[2:], start=1):
        threading.Thread(target=attend, args=(*arguments, int(sys.argv[1]))).start()
