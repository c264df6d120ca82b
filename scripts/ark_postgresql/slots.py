"""Replication slots."""

from __future__ import annotations


def slot(node: str) -> str:
    """The name of a node's replication slot, which may have only small letters, digits and underscores."""
    plain = ''.join(letter if letter.isascii() and letter.isalnum() else '_' for letter in node.lower())
    return f'ark_{plain[:50]}_{fingerprint(node)}'


def fingerprint(text: str) -> str:
    """Tells texts apart, and is too short to reveal a secret."""
    return f"{int.from_bytes(text.encode(), 'big') % 16777213:06x}"
