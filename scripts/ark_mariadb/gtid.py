"""Positions are lists of GTIDs: domain-server-sequence,..."""

from __future__ import annotations

LARGEST_ID = 4294967295  # of a server or a domain


def gtids(position: str) -> dict[str, int]:
    """The highest sequence number for each domain-server."""
    highest: dict[str, int] = {}
    for gtid in filter(None, position.split(',')):
        origin, _, number = gtid.strip().rpartition('-')
        highest[origin] = max(int(number), highest.get(origin, 0))
    return highest


def latest(position: str) -> str:
    """The last GTID of each domain."""
    ascending = sorted(gtids(position).items(), key=lambda gtid: gtid[1])
    return ','.join({origin.partition('-')[0]: f'{origin}-{number}' for origin, number in ascending}.values())


def is_local(gtid: str) -> bool:
    """Whether a server has logged it by itself while it was a replica."""
    domain, server, _ = gtid.split('-')
    return int(domain) + int(server) == LARGEST_ID


def local_part(position: str) -> str:
    return ','.join(gtid for gtid in position.split(',') if gtid.strip() and is_local(gtid))


def replicated_part(position: str) -> str:
    return ','.join(gtid for gtid in position.split(',') if gtid.strip() and not is_local(gtid))


def transactions(position: str) -> int:
    """How many transactions of primaries lead to a position. Only positions of one history can be compared by this number."""
    return sum(gtids(latest(replicated_part(position))).values())


def includes(history: str, position: str) -> bool:
    """A higher number alone proves nothing: a former primary may have used it for a commit that no other member has."""
    known = gtids(history)
    return all(known.get(origin, 0) >= number for origin, number in gtids(replicated_part(position)).items())
