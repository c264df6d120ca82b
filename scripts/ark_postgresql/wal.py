"""Positions in the WAL, and the names of its files."""

from __future__ import annotations


def lsn(text: str) -> int:
    high, low = text.split('/')
    return (int(high, 16) << 32) + int(low, 16)


def lsn_text(position: int) -> str:
    return f'{position >> 32:X}/{position & 0xFFFFFFFF:X}'


def segment(timeline: int, position: int, size: int) -> str:
    return f'{timeline:08X}{position >> 32:08X}{(position & 0xFFFFFFFF) // size:08X}'


def segment_end(name: str, size: int) -> int:
    return (int(name[8:16], 16) << 32) + (int(name[16:24], 16) + 1) * size


def segments(files: set[str], timeline: int, start: int, size: int) -> list[str]:
    """The WAL files from this position on, up to the first gap."""
    names: list[str] = []
    while (name := segment(timeline, start + len(names) * size, size)) in files:
        names.append(name)
    return names


def record_end(start: int, length: int, size: int, page: int) -> int:
    """Where a WAL record ends: each page that it enters has a header, and the first page of a segment has a longer one."""
    while length > page - start % page:
        length -= page - start % page
        start += page - start % page
        start += 24 if start % size else 40
    return start + length + -length % 8
