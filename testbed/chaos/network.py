"""The network between the machines: a switch in user space that can cut, delay and lose the packets of each direction."""

import errno
import fcntl
import heapq
import os
import random
import select
import socket
import struct
import threading
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass

TUNSETIFF, IFF_TUN, IFF_NO_PI = 0x400454CA, 0x0001, 0x1000  # linux/if_tun.h


@dataclass(frozen=True)
class Impairment:
    """What happens to packets from any of `sources` to any of `destinations`. Each is delayed by up to `jitter` seconds on its own."""

    sources: frozenset[str]
    destinations: frozenset[str]
    loss: float = 1.0
    jitter: float = 0.0
    only_udp: bool = False

    def applies(self, source: str, destination: str, protocol: int) -> bool:
        return source in self.sources and destination in self.destinations and (protocol == socket.IPPROTO_UDP or not self.only_udp)


class Switch:
    """Forwards IPv4 packets between TUN devices, in a thread of its own. Not every kernel has netem; all have TUN."""

    def __init__(self, seed: int) -> None:
        self._random = random.Random(seed)
        self._lock = threading.Lock()
        self._ports: dict[str, int] = {}
        self._impairments: list[Impairment] = []
        self._delayed: list[tuple[float, str, bytes]] = []
        self._readable = select.epoll()
        self._bytes_sent: Counter[tuple[str, str]] = Counter()
        threading.Thread(target=self._forward, daemon=True).start()

    def plug(self, device: str, address: str) -> None:
        """Creates the device in this network namespace. It gets the packets for the address."""
        port = os.open("/dev/net/tun", os.O_RDWR | os.O_NONBLOCK)
        fcntl.ioctl(port, TUNSETIFF, struct.pack("16sH", device.encode(), IFF_TUN | IFF_NO_PI))
        with self._lock:
            self._ports[address] = port

    def connect(self, address: str) -> None:
        """Begins to read from a device, once it is in its namespace and up: until then it polls as an error."""
        with self._lock:
            self._readable.register(self._ports[address], select.EPOLLIN)

    def unplug(self, address: str) -> None:
        with self._lock:
            os.close(self._ports.pop(address))

    def bytes_sent(self) -> Counter[tuple[str, str]]:
        """So far, by source and destination, with IP headers."""
        with self._lock:
            return self._bytes_sent.copy()

    @contextmanager
    def impaired(self, *impairments: Impairment) -> Iterator[None]:
        with self._lock:
            self._impairments += impairments
        try:
            yield
        finally:
            with self._lock:
                for impairment in impairments:
                    self._impairments.remove(impairment)

    def _forward(self) -> None:
        with suppress(PermissionError):  # busy nodes outrank any nice value of this session, and would stall their own network
            os.sched_setscheduler(0, os.SCHED_RR, os.sched_param(1))
        while True:
            ready = self._readable.poll(max(0.0, self._delayed[0][0] - time.monotonic()) if self._delayed else -1)
            with self._lock:
                for port in {port for port, _ in ready} & set(self._ports.values()):
                    self._receive(port)
                while self._delayed and self._delayed[0][0] <= time.monotonic():
                    _, destination, packet = heapq.heappop(self._delayed)
                    if destination in self._ports:
                        self._deliver(destination, packet)

    def _receive(self, port: int) -> None:
        try:
            packet = os.read(port, 65536)
        except BlockingIOError:  # the number belongs to a new device by now
            return
        if packet[0] >> 4 != 4:
            return
        source, destination = socket.inet_ntoa(packet[12:16]), socket.inet_ntoa(packet[16:20])
        self._bytes_sent[source, destination] += len(packet)
        due = time.monotonic()
        for impairment in self._impairments:
            if impairment.applies(source, destination, packet[9]):
                if self._random.random() < impairment.loss:
                    return
                due += self._random.uniform(0, impairment.jitter)
        heapq.heappush(self._delayed, (due, destination, packet))

    def _deliver(self, destination: str, packet: bytes) -> None:
        try:
            os.write(self._ports[destination], packet)
        except OSError as error:
            if error.errno != errno.EIO:  # the device is not up yet
                raise
