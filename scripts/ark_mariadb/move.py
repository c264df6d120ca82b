"""The policy replication: what precedes a planned move, while clients still write."""

from __future__ import annotations

from ark_database.common import LONG_SECONDS
from ark_mariadb.divergence import Divergence
from ark_mariadb.gtid import includes
from ark_mariadb.peer import CLIENTS, VERB
from ark_mariadb.replicated import Replicated
from ark_mariadb.server import HUNG_MILLIS, LOCK_WAIT_TIMEOUT

LONG_WRITE = f"""select id, time, {VERB} as verb {CLIENTS} and time >= {LONG_SECONDS} and state not like '%semi-sync%' and info is not null
  and ({VERB} in ('INSERT', 'UPDATE', 'DELETE', 'REPLACE', 'LOAD', 'ALTER', 'CREATE', 'OPTIMIZE', 'REPAIR')
    or id in (select trx_mysql_thread_id from information_schema.innodb_trx where trx_rows_modified > 0))
  order by time_ms desc limit 1"""


class Move(Replicated):
    """A primary that does not answer refuses nothing."""

    def prepare_owner(self) -> None:
        self.refuse_backup()
        if write := self.ask(LONG_WRITE).fields:
            raise self.ctx.KitError('TRANSIENT', f"session {write['id']} has been running {write['verb']} for {write['time']} s, and clients would"
                                                 f" wait for its rollback. Next: wait for it, or in MariaDB there: KILL {write['id']};")

    def prepare_target(self) -> None:
        self.refuse_backup()
        if why := Divergence(self).find():
            raise self.rebuild_needed(why)
        if (trial := self.try_promotion()) and not trial.ok and not trial.timed_out and trial.code != LOCK_WAIT_TIMEOUT:
            raise self.ctx.KitError('DENIED', f'MariaDB refuses the statements of a promotion: {trial.error}. Next, {self.remedy()}')
        received = self.status().received
        self.await_replay(lambda: includes(self.status().applied, received), 'look there for a lock, a long statement or master_delay')

    def refuse_backup(self) -> None:
        """Only one backup can run at a time, and its first stage blocks nothing else. It ends with the session."""
        if self.ask('set lock_wait_timeout = 1; backup stage start', HUNG_MILLIS).code == LOCK_WAIT_TIMEOUT:
            raise self.ctx.KitError('TRANSIENT', 'a backup is running, and the move would end it. Next: wait for it, or end it')
