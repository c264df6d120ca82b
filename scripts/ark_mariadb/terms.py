"""The terms of the primaries that have written a copy's data.

Each copy keeps them in a file, because a dump that is restored replaces any table. The table takes them from the primary to
its replicas, to backups and to earlier versions of the kit.
"""

from __future__ import annotations

from ark_mariadb.gtid import gtids, local_part, transactions
from ark_mariadb.server import quoted

TYPE_CHECKING = False  # GraalPy takes long to import typing
if TYPE_CHECKING:
    from ark import CopyPosition

# Each primary adds a row as its first write. `position` is the GTID position before that write.
TERMS = 'mysql.ark_terms'

CREATE_TERMS = (f'create table {TERMS} (number bigint primary key, term bigint not null, identity char(36) not null,'
                ' position text not null) engine = InnoDB')

# The kit reads only so many, because it gets only the end of a program's output.
MOST_TERMS = 20

ROWS = f'select number, term, identity, position from {TERMS}'
LAST_TERM = f'{ROWS} order by number desc limit 1'
RECENT_TERMS = f'select * from ({ROWS} order by number desc limit {MOST_TERMS}) as recent order by number'


class Term:
    """A row of TERMS. Number 0 stands for data that no primary has written to."""

    def __init__(self, number: str, term: str, identity: str, start: str = '') -> None:
        self.number = int(number)
        self.term = int(term)
        self.identity = identity
        self.start = start  # the position before its first write; an old file lacks it

    def __str__(self) -> str:
        return f'{self.number} {self.term} {self.identity} {self.start}'

    def is_same(self, other: Term) -> bool:
        return (self.number, self.term, self.identity) == (other.number, other.term, other.identity)

    def at(self, position: str) -> CopyPosition:
        """Old data has the local statements of its primary, and counts them. So all copies count those before the term."""
        inherited = local_part(self.start or position) if self.number else ''
        return {'identity': self.identity, 'epoch': self.term, 'offset': transactions(position) + sum(gtids(inherited).values())}


def reached(terms: list[Term], position: str) -> list[Term]:
    """Those whose first write a copy at this position has."""
    count = len(terms)
    while count and transactions(position) <= transactions(terms[count - 1].start):
        count -= 1
    return terms[:count]


def ending_with(terms: list[Term], last: Term) -> list[Term]:
    """Drops what a dump has brought from another database or from a later time."""
    earlier = [term for term in terms if term.identity == last.identity and term.number < last.number and term.term < last.term]
    return [*earlier, next((term for term in terms if term.is_same(last)), last)]


def fork_of(terms: list[Term], term: Term) -> str:
    """The position at which the next primary took over from that of this term; empty if none has."""
    return next((each.start for each in terms if each.number > term.number), '')


def replace_rows(terms: list[Term]) -> str:
    """One transaction. It is logged as statements, which a replica can apply whatever rows it has."""
    rows = ', '.join(f'({term.number}, {term.term}, {quoted(term.identity)}, {quoted(term.start)})' for term in terms)
    return ("set session transaction isolation level repeatable read; set binlog_format = 'STATEMENT';"
            f' start transaction; delete from {TERMS} where number >= {terms[0].number} or identity <> {quoted(terms[0].identity)};'
            f' insert into {TERMS} values {rows}; commit')
