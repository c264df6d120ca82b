"""Timeline histories, and the term in which each timeline began."""

from __future__ import annotations

from ark_postgresql.wal import lsn

TYPE_CHECKING = False  # GraalPy takes long to import typing
if TYPE_CHECKING:
    Promotion = tuple[int, int, int]  # the term, the timeline that it left, and where
    History = tuple[int, list[Promotion]]  # a timeline, and the promotions that led to it

# The timeline of a primary, and the text of its history file.
HISTORY = """select json_build_array(timeline, pg_read_file('pg_wal/' || timeline || '.history', 0, 1 << 24, true))
  from substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8) as timeline"""

TERM = '# ark term '  # in a timeline history file, before the line of the promotion in that term


def promotions(history: str) -> list[Promotion]:
    """The lines of a timeline history file. A promotion that ark has not marked has the term of the one before."""
    found: list[Promotion] = []
    term = 0
    for line in history.splitlines():
        fields = line.split()
        if line.startswith(TERM):
            term = int(fields[-1])
        elif len(fields) > 1 and fields[0].isdigit():
            found.append((term, int(fields[0]), lsn(fields[1])))
    return found


def term_of(lineage: list[Promotion]) -> int:
    return lineage[-1][0] if lineage else 0
