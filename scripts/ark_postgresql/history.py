"""Timeline histories, and the term in which each timeline began."""

from __future__ import annotations

import json

from ark_postgresql.wal import lsn

# The timeline of a primary, and the text of its history file.
HISTORY = """select json_build_array(timeline, pg_read_file('pg_wal/' || timeline || '.history', 0, 1 << 24, true))
  from substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8) as timeline"""

TERM = '# ark term '  # in a timeline history file, before the line of the promotion in that term


class Promotion:
    """`timeline` has left `parent` at the position `at`. The term is None if ark did not promote it, or its comment is lost."""

    def __init__(self, timeline: int, parent: int, at: int, term: int | None) -> None:
        self.timeline, self.parent, self.at, self.term = timeline, parent, at, term
        self.place = (timeline, parent, at)

    def may_be(self, other: Promotion) -> bool:
        return self.place == other.place and (self.term == other.term or None in (self.term, other.term))


class History:
    """A timeline, and the promotions that led to it."""

    def __init__(self, timeline: int, text: str) -> None:
        self.timeline = timeline
        self.lines = [line for line in text.splitlines() if line.strip()[:1].isdigit()]
        self.promotions: list[Promotion] = []
        children = iter([*(int(line.split()[0]) for line in self.lines[1:]), timeline])
        term = None
        for line in text.splitlines():
            if line.startswith(TERM):
                term = int(line.split()[-1])
            elif line.strip()[:1].isdigit():
                self.promotions.append(Promotion(next(children), int(line.split()[0]), lsn(line.split()[1]), term))
                term = None

    def start(self) -> int:
        return self.promotions[-1].at if self.promotions else 0

    def term(self) -> int:
        """A promotion without a term has that of the one before."""
        return next((each.term for each in reversed(self.promotions) if each.term is not None), 0)

    def shared_with(self, other: History) -> int:
        """How many promotions both begin with."""
        same = [own.may_be(its) for own, its in zip(self.promotions, other.promotions)]
        return [*same, False].index(False)

    def text(self) -> str:
        return ''.join(f'{line}\n' if each.term is None else f'{TERM}{each.term}\n{line}\n' for each, line in zip(self.promotions, self.lines))


class Terms:
    """The file DATA.ark/terms. Old data has none."""

    def __init__(self, text: str) -> None:
        saved = json.loads(text or '{}')
        self.identity: str = saved.get('identity', '')
        self.term: int | None = saved.get('term')  # the cluster's, when the file was written
        self.promoted_from: int | None = saved.get('promoted_from')  # the timeline that this node was about to leave in that term
        self.known = {(timeline, parent, at): term for timeline, parent, at, term in saved.get('promotions', [])}

    def complete(self, identity: str, history: History, was_primary: bool) -> bool:
        """Puts the terms into a copy's history. False if the copy has received a timeline whose term it was never told."""
        is_mine = identity == self.identity
        known = self.known if is_mine else {}
        for each in history.promotions:
            if known.get(each.place) is not None:
                each.term = known[each.place]
        last = history.promotions[-1] if history.promotions else None
        if last and was_primary and last.place not in known:
            is_recorded = is_mine and last.parent == self.promoted_from  # otherwise it was promoted by hand, or by an older kit
            last.term = max(self.term or 0, history.term()) if is_recorded else history.term()
        return not is_mine or not last or last.term is not None or last.place in known


def parse_history(answer: str) -> History:
    """From the answer to HISTORY."""
    timeline, text = json.loads(answer)
    return History(int(timeline, 16), text or '')


def terms_text(identity: str, history: History, term: int, promoted_from: int | None = None) -> str:
    promotions = [[*each.place, each.term] for each in history.promotions]
    return json.dumps({'identity': identity, 'term': term, 'promoted_from': promoted_from, 'promotions': promotions})
