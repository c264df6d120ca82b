"""With the policy replication: a standby follows the primary."""

from __future__ import annotations

import json

from ark_database.common import last_line
from ark_postgresql.history import HISTORY, History, Terms
from ark_postgresql.replicated import Disk, Replicated
from ark_postgresql.server import quoted, row_of
from ark_postgresql.slots import slot
from ark_postgresql.streaming import UNUSED_SLOT, Status

# Whether no session is left for an ordinary user.
FULL = """select count(*) >= current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
  - coalesce(current_setting('reserved_connections', true)::int, 0) from pg_stat_activity where backend_type = 'client backend'"""


class Standby(Replicated):
    """The copy of a node that does not own the resource."""

    def follow(self) -> None:
        primary = self.source = self.ctx.owner
        if not primary or primary not in self.others:
            raise self.ctx.KitError('TRANSIENT', 'there is no primary to follow')
        self.let_go()
        self.take_over()
        status = self.running()
        if status and status.source and Terms(self).term != self.cluster.term:  # it could not be promoted, so it must not count as current
            self.source = None
            status = self.stop_receiving(status)
            self.source = primary
        if status and status.source and not (status.stale or 'primary_conninfo' in status.overridden or self.cluster.rebuild):
            if status.overridden:
                self.ctx.warn(status.override_warning(self))
            self.write_password()  # the cluster key may have changed
            return
        if not status or not status.in_recovery:
            self.halt()
            status = None
        theirs = self.attach(primary)  # while this fails, a standby that has lost its connection goes on trying by itself
        self.source = None
        status = self.stop_receiving(status)
        if self.cluster.rebuild or not self.initialised() or self.ctx.exists(self.rewinding):
            self.halt()
            self.copy(primary, replace=self.cluster.rebuild or self.ctx.exists(self.rewinding))
            status = None
        try:
            self.join(primary, theirs, status)
        except self.ctx.KitError as error:
            if not self.cluster.rebuild:
                raise
            self.ctx.warn(str(error))  # a failure would repeat the rebuild, and replace the old data that was kept

    def join(self, primary: str, theirs: History, status: Status | None) -> None:
        """Rewinds the copy if it has diverged, and connects it."""
        try:
            disk = self.on_disk(status)
        except self.ctx.KitError as error:
            self.rebuild(primary, str(error))
            raise
        fork = self.divergence(primary, disk, theirs)
        expected = {each.place for each in theirs.promotions}
        strays = [each for each in disk.strays if any(step.place not in expected for step in self.history_of(each).promotions)]
        if strays:  # PostgreSQL would steer for such a timeline, and never fetch another one of that number
            self.halt()
            self.delete(*map(self.history_file, strays))
            status = None
        for own, its in zip(disk.history.promotions[:disk.history.shared_with(theirs)], theirs.promotions):
            its.term = own.term if its.term is None else its.term
        self.source = primary
        if fork:
            self.await_checkpoint(primary, theirs.timeline)
            self.rewind(primary, fork)
        Terms(self).save(disk.identity, theirs, self.cluster.term)
        if fork:
            self.start_rewound(primary)
        else:
            self.connect(primary, status)

    def connect(self, primary: str, standby: Status | None) -> None:
        if standby:
            self.reconfigure(**standby.fixed)
        else:
            self.start()
        if not self.follows(primary):
            why = f'it does not follow {primary}: {self.log_end()}'
            if 'has already been removed' in why:
                self.rebuild(primary, why)
            raise self.ctx.KitError('TRANSIENT', f'{why}. Next: read {self.log_files()[-1]}')

    def follows(self, primary: str) -> bool:
        """Drops the slots that it had as a primary, too."""
        attempts = 0
        while attempts < 30:
            self.ctx.sleep(20 + 20 * attempts)
            status = self.status()
            if status.has_slots:
                self.execute('drop the slots of a former primary',
                             f'select pg_drop_replication_slot(slot_name) from pg_replication_slots where {UNUSED_SLOT}')
            if 'primary_conninfo' in status.overridden:
                self.reset_conninfo()
            elif status.source:
                return True
            attempts = min(attempts + 1, 15) if status.replaying else attempts + 1
        return False

    def query_as_standby(self, sql: str, primary: str) -> tuple[list[str], str]:
        """By a replication connection, which does not count against max_connections."""
        return row_of(self.ask(sql, self.place(self.members[primary], 'replication=database'), remote=True))

    def attach(self, primary: str) -> History:
        """Makes this node's slot on the primary, and returns the primary's history."""
        name, (address, port) = quoted(slot(self.ctx.node)), self.members[primary]
        row, error = self.query_as_standby(f'select count(pg_create_physical_replication_slot({name}, true)) where not exists'
                                           f' (select from pg_replication_slots where slot_name = {name}); {HISTORY}', primary)
        if not row:
            raise self.ctx.KitError('TRANSIENT', f'cannot reach the primary on {primary}: {error}. Next: check that {address} lets'
                                                 f' port {port} in, and listen_addresses there')
        timeline, text = json.loads(last_line('|'.join(row)))
        return History(int(timeline, 16), text or '')

    def divergence(self, primary: str, disk: Disk, history: History) -> tuple[int, int] | None:
        """Where the copy leaves the primary's history. It must not connect then: it could acknowledge what it cannot replay."""
        if self.cluster.floor and disk.identity != self.cluster.floor.identity:
            self.rebuild(primary, f'{self.data} holds another database')
        mine, shared = disk.history, disk.history.shared_with(history)
        if shared == len(mine.promotions):
            left = history.promotions[shared].at if shared < len(history.promotions) else None
            return (mine.timeline, left) if left is not None and max(disk.end, disk.needed) > left else None
        own, its = ({step.timeline for step in each.promotions[shared:]} for each in (mine, history))
        if not its or own & its:  # pg_rewind cannot tell timelines of one number apart
            self.rebuild(primary, f'this copy has a timeline {min(own & its or own)} that {primary} does not come from')
        return mine.timeline, mine.start()

    def await_checkpoint(self, primary: str, timeline: int) -> None:
        """pg_rewind takes the primary's timeline from its last checkpoint. A checkpoint goes on when its statement times out."""
        while (row := self.query('select timeline_id from pg_control_checkpoint()', self.members[primary]))[0] != [str(timeline)]:
            if not row[0]:
                if self.query_as_standby(FULL, primary)[0] == ['t']:
                    raise self.ctx.KitError('TRANSIENT', f'pg_rewind needs a session on {primary}, and all are taken (max_connections).'
                                                         ' Next: end some sessions there')
                raise self.ctx.KitError('TRANSIENT', f'cannot reach the primary on {primary}: {row[1]}')
            self.query('checkpoint', self.members[primary])
            self.ctx.sleep(200)
