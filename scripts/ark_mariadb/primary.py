"""The policy replication: promotion, checks and shutdown."""

from __future__ import annotations

from ark_database.common import health, healthy
from ark_database.duty import Duty, Inspection
from ark_mariadb import transfer
from ark_mariadb.divergence import Divergence
from ark_mariadb.gtid import gtids, transactions
from ark_mariadb.peer import CLIENTS, REPLICATOR, WAITING, WAIT_FOR_EVER, Status
from ark_mariadb.relay_log import RelayLog
from ark_mariadb.replicated import Replicated
from ark_mariadb.senders import Senders
from ark_mariadb.server import NO_SUCH_QUERY, NO_SUCH_TABLE
from ark_mariadb.settings import changes
from ark_mariadb.terms import CREATE_TERMS, LAST_TERM, TERMS, Term, replace_rows

TYPE_CHECKING = False  # GraalPy takes long to import typing
if TYPE_CHECKING:
    from ark import CopyPosition, HealthWords, PrimaryStatus

CAUGHT_UP_TRANSACTIONS = 1000

IDLE_EVENT = """select concat(event_schema, '.', event_name) as event from information_schema.events
  where status = 'SLAVESIDE_DISABLED' or status = 'ENABLED' and @@event_scheduler <> 'ON' limit 1"""

# A session that may be between the statements with which a dump drops, creates and fills a system table.
RESTORING = f"select id {CLIENTS} and db = 'mysql' and (command <> 'Sleep' or time < 10)"


class Primary(Replicated):
    """Its first write records its term."""

    def restore(self) -> None:
        if self.refusal():
            raise self.ctx.KitError('DENIED', self.refusal())
        self.begin()
        if self.may_accept_writes():
            own = self.own_term()
            if own and own.term == self.cluster.term:
                if self.cluster.acknowledgers.count:
                    self.wait_for_replicas()
                return
            self.stop_primary()
        if self.cluster.create and not self.initialised():
            self.ctx.log.info(f'no node has data: creating a database in {self.data}')
            self.move_in(self.install())
        if not self.initialised():
            raise self.ctx.KitError('DENIED', f'{self.data} holds no MariaDB data. Is its disk mounted?')
        self.require_room()
        self.run()
        divergence, relay_log = Divergence(self), RelayLog(self)
        difference = self.accepted(divergence.find())
        unapplied = self.accepted(relay_log.try_apply(urgent=True))
        self.require_floor(self.received_position() if unapplied else None)
        if unapplied:
            kept = f'{self.own}/unapplied-{self.cluster.term}'
            relay_log.keep(kept)
            unapplied += f'; they are kept in {kept}'
        self.promote()
        self.delete(divergence.diverged_file)
        if flaws := '; '.join(filter(None, [difference, unapplied])):
            report = f'the accepted copy was promoted as it is: {flaws}. Next, for each other node: ark data rebuild {self.ctx.tag} NODE'
            self.ctx.log.warn(report)  # the next check ends the warning
            self.ctx.warn(report)

    def accepted(self, flaw: str) -> str:
        """Refuses a copy with a flaw, unless an operator has chosen it."""
        if flaw and not self.cluster.accepted:
            raise self.ctx.KitError('BROKEN', f'{flaw}. Next, if no other copy takes over: ark data accept {self.ctx.tag} {self.ctx.node}')
        return flaw

    def require_floor(self, received: CopyPosition | None) -> None:
        """`received` counts instead of the applied position, as it did when the copy was chosen."""
        applied, floor = self.status().applied, self.cluster.floor
        mine = received or self.last_term(applied).at(applied)
        if floor and (mine['identity'] != floor.identity or mine['epoch'] < floor.epoch or mine['offset'] < floor.offset):
            raise self.ctx.KitError('DENIED', f'{self.data} has changed since it was chosen, and lacks acknowledged writes')

    def promote(self) -> None:
        """The term is written without waiting, because replicas connect only later."""
        self.change('leave the local domain', 'set global gtid_domain_id = 0')
        self.end_sessions('to promote this replica')  # each keeps the domain that it began with, and may hold a backup's lock
        self.admit_peers()  # first, or a replica of an earlier term could connect again with its password
        self.change('end replication', f'kill user {REPLICATOR}; reset slave all; set global rpl_semi_sync_master_enabled = OFF')
        self.delete(self.source_file, self.received_file)
        self.record_term()
        if self.cluster.acknowledgers.count:
            self.wait_for_replicas()
        self.change('accept writes', 'set global read_only = OFF')

    def record_term(self) -> Term:
        position = self.status().position
        if not position and not self.has_table():  # no term may start at the empty position, which Term takes for an unknown one
            self.change(f'create {TERMS}', CREATE_TERMS)
            position = self.status().position
        terms = self.history(position)
        last = terms[-1]
        if not last.number or last.term != self.cluster.term:
            terms.append(Term(str(last.number + 1), str(self.cluster.term), last.identity, position))
            create = '' if self.has_table() else f'{CREATE_TERMS}; '
            self.change('record the term', self.skip_to_floor(terms[-1]) + create + replace_rows(terms[1:]))
        self.keep_terms(terms[1:])
        self.write(self.term_file, str(terms[-1]))
        return terms[-1]

    def skip_to_floor(self, term: Term) -> str:
        """Leaves out the numbers of the transactions that an accepted copy could not apply, because a position must never go back."""
        missing = self.cluster.floor.offset - term.at(term.start)['offset'] if self.cluster.floor else 0
        last = max((number for origin, number in gtids(term.start).items() if origin.startswith('0-')), default=0)
        return f'set gtid_seq_no = {last + missing + 1}; ' if self.cluster.accepted and missing > 0 else ''

    def repair_table(self, own: Term) -> None:
        """After a dump was restored. Its commit may wait for a replica."""
        if not self.ctx.exists(self.terms_file):
            self.keep_terms(self.noted_terms())
        found = self.ask(f'set lock_wait_timeout = 1; {LAST_TERM}')
        if found.rows:
            is_due = not own.is_same(Term(*found.rows[0]))
        else:
            is_due = (found.ok or found.code == NO_SUCH_TABLE) and not self.ask(RESTORING).rows
        if is_due:
            sql = ('' if found.ok else f'{CREATE_TERMS}; ') + replace_rows(self.noted_terms())
            self.ctx.log.info(f'repairing {TERMS}, which a client has changed')
            self.change('write its rows', f'set lock_wait_timeout = 1, innodb_lock_wait_timeout = 1; {sql}')

    def wait_for_replicas(self) -> None:
        self.change('make commits wait for a replica', f'''{WAIT_FOR_EVER};
            set global sync_binlog = 1, global innodb_flush_log_at_trx_commit = 1; set global rpl_semi_sync_master_enabled = ON''')

    def remove(self) -> None:
        if self.ctx.exists(self.term_file) or self.may_accept_writes():
            self.stop_primary()

    def recover(self) -> None:
        if not self.initialised():
            raise self.ctx.KitError('BROKEN', f'the data in {self.data} is gone')
        self.begin()
        answer = self.ask(self.status_query())
        if answer.timed_out and self.ask('select 1', 2000).timed_out:  # the checks have waited already
            self.ctx.gate()
            self.kill('it did not answer')
        if answer.ok and answer.fields['managed'] != '1':
            self.stop()
            self.run()
            self.promote()
            return
        own = self.own_term()
        if not own or own.term != self.cluster.term:
            raise self.ctx.KitError('BROKEN', 'the server here is a replica')
        # The count may have risen since this action began; lead turns the waiting off.
        self.run('--gtid-domain-id=0', '--rpl-semi-sync-master-enabled=ON')
        self.change('accept writes', 'set global read_only = OFF')

    def quick_check(self) -> HealthWords:
        fields, verdict = self.examine(self.status_query())
        if verdict:
            return verdict
        if fields['managed'] != '1':
            return health('drifted', 'MariaDB was started without replication, and needs a restart')
        if self.disk_is_full():
            return health('failed', f'the disk of {self.data} is full')
        if not Status(fields).writable:
            return health('failed', 'the primary is read-only')
        found = self.ask(f'show master status; {IDLE_EVENT}', 2000).fields if fields['stalled'] == '0' else {}  # it queues behind a commit that waits
        warnings = []
        if filters := [name.lower() for name in ('Binlog_Do_DB', 'Binlog_Ignore_DB') if found.get(name)]:
            warnings.append(f'{", ".join(filters)} keeps writes from the replicas. Next: remove it from {self.config} on all nodes;'
                            f' ark resource restart {self.ctx.tag}; then rebuild the other copies')
        warnings.append(changes(self))
        if Status(fields).replicas:
            from ark_mariadb.comparison import due_warnings
            with Inspection(self, 'compare the settings of the replicas'):
                warnings += due_warnings(self)
        if event := found.get('event'):
            warnings.append(f'the scheduled event {event} does not run. Next, in MariaDB on {self.ctx.node}: SET GLOBAL event_scheduler = ON;'
                            f' ALTER EVENT {event} ENABLE (or DISABLE)')
        return healthy('. '.join(filter(None, warnings)))

    def status_query(self) -> str:
        return f'{super().status_query()}, (select count(*) {transfer.REQUESTS}) as requests'

    def lead(self) -> PrimaryStatus:
        senders = Senders(self)  # before the position, which must include what an outsider has acknowledged before it left
        mine, told = self.status(), self.cluster.acknowledgers
        if not mine.writable or mine.fields['managed'] != '1':
            raise self.ctx.KitError('TRANSIENT', 'the server here is not running as a primary')
        # If it has to be switched on, earlier commits may not have waited. The cluster learns that from a count of 0.
        waits = bool(told.count) and mine.waits and not mine.gives_up and mine.fields['protects'] == '1'
        if told.count and not waits:
            self.wait_for_replicas()
        elif not told.count and mine.waits:
            self.change('let commits go on alone', 'set global rpl_semi_sync_master_enabled = OFF')
        if self.refusal():
            raise self.ctx.KitError('DENIED', self.refusal())
        with Duty(self, f'repair the account {REPLICATOR}'):
            if mine.fields['admits'] != '1' or (len(set(senders.nodes)) < len(self.others) and self.is_blocked()):
                self.readmit_peers('set lock_wait_timeout = 1;')  # a write that waits for the table would hold up the status query
        own = self.own_term()
        if not own or own.term != self.cluster.term:  # the policy was set while it ran
            if mine.fields['stalled'] != '0':
                raise self.ctx.KitError('TRANSIENT', 'commits wait for a replica, so the term cannot be recorded yet')
            self.begin()
            own = self.record_term()
        elif mine.fields['stalled'] == '0':
            with Duty(self, f'repair {TERMS}'):
                self.repair_table(own)
        if mine.fields['requests'] != '0':
            with Duty(self, 'send a copy'):
                transfer.serve(self)
        replicas = self.replicas()
        if told.count and (doubt := senders.doubt(replicas)):
            self.ctx.warn(doubt)
            waits = False
        if told.count and mine.fields['stalled'] != '0':
            with Duty(self, 'release a commit whose acknowledgement was lost'):
                self.release(mine, replicas)
            with Duty(self, 'end a backup that waits for a commit'):
                transfer.end_if_blocked(self)
        position = own.at(mine.position)
        offsets = {node: own.at(its.received)['offset'] for node, its in replicas.items()}
        return {
            'position': position,
            'unit': 'transactions',
            'acknowledgers': {'nodes': sorted({*self.others, *senders.nodes} - {self.ctx.node}), 'count': int(waits)},
            'standbys': [{'node': node, 'offset': offset, 'caught_up': position['offset'] - offset <= CAUGHT_UP_TRANSACTIONS,
                          'applied': min(offset, own.at(replicas[node].applied)['offset'])}
                         for node, offset in offsets.items()],
        }

    def release(self, mine: Status, replicas: dict[str, Status]) -> None:
        """Ends the wait of a commit that an acknowledging replica has on its disk. The commit succeeds."""
        stalled, logged = mine.fields['stalled'], self.status().position  # read after that commit was seen waiting
        if any(its.acknowledges and transactions(its.received) >= transactions(logged) for its in replicas.values()):
            self.ctx.gate()
            if self.query(f'select query_id {WAITING} and query_id = {stalled}').rows:
                answer = self.ask(f'kill query id {stalled}')
                if not answer.ok and answer.code != NO_SUCH_QUERY:
                    raise self.ctx.KitError('TRANSIENT', answer.error)
