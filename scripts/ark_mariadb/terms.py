"""The table in which each primary records its term, so that the term travels with the data."""

from __future__ import annotations

from ark_mariadb.gtid import gtids, local_part, transactions

TYPE_CHECKING = False  # GraalPy takes long to import typing
if TYPE_CHECKING:
    from ark import CopyPosition

# Each primary adds a row as its first write. `position` is the GTID position before that write.
TERMS = 'mysql.ark_terms'

CREATE_TERMS = (f'create table {TERMS} (number bigint primary key, term bigint not null, identity char(36) not null,'
                ' position text not null) engine = InnoDB')

LAST_TERM = f'select number, term, identity, position from {TERMS} order by number desc limit 1'


class Term:
    """A row of TERMS. Number 0 stands for data that no primary has written to."""

    def __init__(self, number: str, term: str, identity: str, start: str = '') -> None:
        self.number = int(number)
        self.term = int(term)
        self.identity = identity
        self.start = start  # the position before its first write; the file of a 0.3.0 primary lacks it

    def __str__(self) -> str:
        return f'{self.number} {self.term} {self.identity} {self.start}'

    def at(self, position: str) -> CopyPosition:
        """A node of 0.3.0 replicates the local statements of its primary, and counts them. So all copies count those before the term."""
        inherited = local_part(self.start or position) if self.number else ''
        return {'identity': self.identity, 'epoch': self.term, 'offset': transactions(position) + sum(gtids(inherited).values())}
