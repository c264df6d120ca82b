"""Turns a seed into episodes of faults. Pure: the same seed gives the same episodes; how long each takes depends on the machine."""

import random
from collections.abc import Iterator, Mapping
from dataclasses import dataclass

# Victims are named by their role when the episode begins, because most faults only matter on an owner.
ROLES = ("web", "web", "db", "db", "app", "leader", "any")


@dataclass(frozen=True)
class Strike:
    fault: str
    role: str
    after: float
    lasts: float
    seed: int


@dataclass(frozen=True)
class Episode:
    """Its strikes overlap, hit different machines, and are all undone before the rest begins."""

    strikes: tuple[Strike, ...]
    rest: float


def episodes(seed: int, alone: Mapping[str, bool]) -> Iterator[Episode]:
    """Goes through all faults in a random order, again and again. `alone` says for each whether it must not overlap with another."""
    dice = random.Random(seed)
    combinable = sorted(name for name in alone if not alone[name])

    def strike(fault: str, after: float) -> Strike:
        lasts = dice.choice([dice.uniform(0.3, 3), dice.uniform(3, 15)])  # around the lease, or well beyond it
        return Strike(fault, dice.choice(ROLES), after, lasts, dice.getrandbits(32))

    while True:
        for fault in dice.sample(sorted(alone), len(alone)):
            strikes = [strike(fault, 0)]
            others = [other for other in combinable if other != fault]
            if not alone[fault] and others and dice.random() < 0.6:
                strikes.append(strike(dice.choice(others), dice.uniform(0, strikes[0].lasts)))
            yield Episode(tuple(strikes), dice.uniform(0, 10))
