"""With the policy replication: the primary is promoted, checked and stopped."""

from __future__ import annotations

import json

from ark_database.common import WRITE, health, healthy
from ark_database.duty import Duty
from ark_postgresql.access import Access
from ark_postgresql.archive import IS_STUCK, Backlog, FormerPrimaries
from ark_postgresql.history import HISTORY, TERM, History, Terms, parse_history, terms_text
from ark_postgresql.replicated import RESET, Disk
from ark_postgresql.senders import BY_SLOT, NAMING_IN_FORCE, SENDERS, Senders, outsider_warning
from ark_postgresql.server import major_of, quoted, row_of
from ark_postgresql.slots import LOCAL_SLOTS, slot
from ark_postgresql.streaming import Status

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any
    from ark import Finding, HealthWords, PrimaryStatus

# Ends the transactions of a standby whose replay waits for one of them.
UNBLOCK = """select count(pg_terminate_backend(pid)) from pg_stat_activity
  where backend_type = 'client backend' and xact_start is not null and pid <> pg_backend_pid() and exists (
    select from pg_stat_activity where backend_type = 'startup'
    and (wait_event_type in ('Lock', 'BufferPin') or starts_with(wait_event, 'RecoveryConflict')))"""

# What a replicated primary sees. Its position comes last, so that it is read after the standbys that may acknowledge.
PRIMARY = f"""select json_build_object('names', current_setting('synchronous_standby_names'),
  'naming', {NAMING_IN_FORCE}, 'senders', ({SENDERS}),
  'role', (%s), 'archiver_is_stuck', ({IS_STUCK}), 'archive_mode', current_setting('archive_mode'),
  'identity', (select system_identifier::text from pg_control_system()),
  'redo', (select redo_lsn - '0/0' from pg_control_checkpoint()),
  'history', pg_read_file('pg_wal/' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8) || '.history', 0, 1 << 24, true),
  'offset', pg_current_wal_flush_lsn() - '0/0')"""

# Before a promotion, in one call because clients wait: removes from the file $1 what ALTER SYSTEM must not decide, writes the input to
# the file $2, appends the line $4 to the history file $3, and creates the file $5, and $6 unless that is empty.
PREPARE = rf'''reset() {{ {RESET}; }}; write() {{ {WRITE}; }}
reset "$1" 'synchronous_standby_names|primary_conninfo|primary_slot_name'; write "$2"; printf '%s\n' "$4" >> "$3"; : > "$5"
[ -z "$6" ] || : > "$6"'''

CAUGHT_UP_BYTES = 16 << 20


class Primary(Access):
    """The copy of the node that owns the resource."""

    def restore(self) -> None:
        self.refuse_unfinished_recovery()
        self.let_go()
        status = self.running()
        if status and not status.in_recovery:
            if (terms := self.terms()).promoted_from:  # the last restore was interrupted
                self.record_term(terms, self.must('read the history', self.ask(HISTORY, self.place())))
            self.apply_settings()
            return
        if self.cluster.create and not self.initialised():
            self.create()
        standby = self.stop_receiving(status)
        if not self.initialised():
            raise self.denied(f'{self.data} holds no PostgreSQL data. Is its disk mounted?')
        disk, floor = self.whole_copy(standby), self.cluster.floor
        if floor and (disk.identity != floor.identity or disk.history.term() < floor.epoch or disk.end < floor.offset):
            raise self.denied(f'{self.data} has changed since it was chosen, and lacks acknowledged writes')
        # With strays, it would record a descent from a timeline that it has not reached. Raised limits would never get lower.
        if standby and (disk.strays or (self.ctx.cause == 'switchover' and any(standby.pending.values()))):
            self.halt()
            standby = None
        intent = terms_text(disk.identity, disk.history, self.cluster.term, promoted_from=disk.history.timeline)
        self.prepare(disk, standby, intent)
        if self.promote(Terms(intent)):
            if not standby:
                self.make_slots()
        elif standby:  # as when the former primary had a higher max_connections
            self.restore()
        else:
            raise self.broken(f'PostgreSQL ended in its promotion: {self.log_end()}')

    def create(self) -> None:
        self.require_version(major_of(self.must('run initdb', self.run('initdb', '--version'))))
        self.ctx.log.info(f'no node has data: creating a database in {self.data}')
        new = f'{self.own}/new'
        self.make_own_directory()
        self.ctx.gate()
        self.delete(new)
        self.must('create a database', self.run('initdb', '-D', new, '--auth-local=peer', '--auth-host=scram-sha-256',
                                                '--data-checksums', '--encoding=UTF8', '--locale=C.UTF-8'))
        self.must(f'move {new} to {self.data}', self.in_parent('mv', '-T', new, self.data))

    def prepare(self, disk: Disk, standby: Status | None, terms: str) -> None:
        """Afterwards a standby runs with the settings of the primary."""
        self.take_over()
        self.ctx.gate()
        if not standby:
            self.prepare_start()
        self.must('prepare the promotion', self.sh(
            PREPARE, f'{self.data}/postgresql.auto.conf', self.terms_file, self.history_file(disk.history.timeline),
            f'{TERM}{self.cluster.term}', self.claim, FormerPrimaries(self).new_note(), text=terms))
        if self.acknowledgers():
            self.delete(self.alone)
        if not standby:
            # A hot standby refuses lower limits than the last primary had, and may need a primary to open its first session.
            self.launch('-w', '-t', str(max(1, self.ctx.time_left() // 1000 - 3)), hot_standby='off',
                        recovery_target_timeline=str(disk.history.timeline))
            return
        self.reconfigure(**standby.fixed)
        self.ctx.wait_until(self.require_acknowledgers, timeout=10000, interval=20,
                            what=f'synchronous_standby_names to be {quoted(self.acknowledgers())}; see {self.own}/server.log')

    def require_acknowledgers(self) -> bool:
        if (names := self.make_slots()) != self.acknowledgers():
            raise self.transient(f'it is {quoted(names)}')
        return True

    def make_slots(self) -> str:
        """Keeps the WAL for the other nodes. Returns synchronous_standby_names, which saves a call."""
        slots = ', '.join(quoted(slot(node)) for node in self.others)
        answer = self.execute('create the replication slots', f"""
            select current_setting('synchronous_standby_names'), count(pg_create_physical_replication_slot(name, true))
            from unnest(array[{slots}]::name[]) as name where name not in (select slot_name from pg_replication_slots)""")
        return answer.rpartition('|')[0]

    def promote(self, terms: Terms) -> bool:
        """Returns when the server accepts writes, or with false when it has ended."""
        is_asked, pause = False, 10
        while self.alive():
            if self.ctx.time_left() < 3000:
                raise self.ctx.KitError('INDETERMINATE', f'PostgreSQL is still replaying its WAL. Next: read {self.own}/server.log')
            if not is_asked:  # refused until a former primary has recovered from its crash
                self.ctx.gate()
                is_asked = self.run('pg_ctl', '-D', self.data, '-s', '-W', 'promote').ok
                for _ in range(20 if is_asked else 0):  # clients wait, and each query would start two processes
                    if not self.ctx.exists(self.signal):
                        break
                    self.ctx.sleep(5)
            self.ctx.sleep(pause)
            row, error = self.query(f'select ({HISTORY}) where not pg_is_in_recovery()')
            if any(row):
                self.record_term(terms, '|'.join(row))
                return True
            if error and self.readiness() == 0:  # it accepts sessions, though not that of this kit
                self.confirm_settings()
                self.status()
            pause = min(2 * pause, 200)
            if pause == 200:
                self.query(UNBLOCK)
        return False

    def record_term(self, terms: Terms, answer: str) -> None:
        """Completes DATA.ark/terms from the answer to HISTORY, and the history file, from which standbys learn the terms."""
        history = parse_history(answer)
        as_written = history.text()
        terms.complete(terms.identity, history, was_primary=True)
        if history.text() != as_written:
            self.write(self.history_file(history.timeline), history.text())
        self.write(self.terms_file, terms_text(terms.identity, history, self.cluster.term))

    def remove(self) -> None:
        if self.is_demoted():
            return
        if self.alive() and (slots := ''.join(self.query(LOCAL_SLOTS)[0])):  # a warning of prepare_move would be no event
            self.ctx.warn(f'these replication slots do not move with the primary: {slots}. Next, if it moves: create them on the new primary')
        self.shut_down_in_time()
        self.release()

    def recover(self) -> None:
        if not self.initialised():
            raise self.broken(f'the data in {self.data} is gone')
        if self.ctx.exists(self.signal):
            raise self.broken('the server here is a replica')
        self.let_go()
        self.stop_if_hung()
        self.start()

    def quick_check(self) -> HealthWords:
        if self.is_demoted() and not self.alive():  # as after each remove, while clients wait
            return health('failed', 'PostgreSQL does not run')
        mine, verdict = self.checked_status()
        if not mine:
            return verdict or health('unknown', 'PostgreSQL gave no status')
        if mine.in_recovery:
            return health('failed', 'the server here is a replica')
        return healthy('; '.join(filter(None, [self.commit_warning(mine), mine.warning(self), Backlog(self).warning()])))

    def commit_warning(self, status: Status) -> str:
        """Empty if a commit that has to wait for standbys does so until they have it on disk."""
        if not self.acknowledgers() or status.commit in ('on', 'remote_apply'):
            return ''
        return f'commits do not wait for a replica to flush them, because synchronous_commit is {status.commit}. Next: set it to on'

    def standby_check(self) -> list[Finding]:
        is_standby = self.ctx.exists(self.signal) or self.ctx.exists(self.rewinding)
        return self.astray() if self.alive() and self.initialised() and not is_standby else []

    def lead(self) -> PrimaryStatus:
        from ark_postgresql.resource_config import ResourceConfig  # not while clients wait: Python compiles each import for every action
        config = ResourceConfig(self)
        config.apply_settings()  # before the first query: it may be the correction that lets sessions in again
        row, seen, senders = self.primary_state()
        status, outsiders = Status(row, self.settings()), senders.outside_acknowledgers
        if status.stale or not self.ctx.exists(self.replicated) or (status.reads_kit_file and seen['naming'] != BY_SLOT):
            if not seen['names']:
                self.take_over()
                self.write(self.alone)
            self.reconfigure(**status.fixed)
            self.await_reload(5000)
            row, seen, senders = self.primary_state()
            status = Status(row, self.settings())
            outsiders = outsiders or senders.outside_acknowledgers
        history = History(0, seen['history'] or '')
        self.admit(status.rules_file)
        config.apply_rules(status)
        with Duty(self, "repair the replicas' role"):
            if not seen['role']:
                self.ctx.gate()
                self.warn(self.set_up_role('commit'))
        self.drop_slots(status, wanted=[*map(slot, self.others)])
        with Duty(self, 'archive the WAL'):
            Backlog(self).drain()
            former = FormerPrimaries(self)
            former.warn(seen['archive_mode'], present=[*senders.members])
            former.archive_for_them(history)
        if seen['archiver_is_stuck']:
            self.ctx.warn(f'{self.ctx.node} has archived no WAL for more than a minute, although files are waiting.'
                          f' Next: read {self.log_files()[-1]}, and repair archive_command')
        if senders.outside_acknowledgers:
            self.ctx.warn(outsider_warning(senders.outside_acknowledgers[0]))
        self.warn(too_early := self.commit_warning(status))
        told = self.cluster.acknowledgers
        waits = self.waits_for_standbys(seen) and not too_early and seen['names'] == self.acknowledgers() and not outsiders
        # Each WAL sender loads the configuration by itself.
        acknowledging = {node for node, sender in senders.members.items() if sender['priority']}
        return {
            'position': {'identity': seen['identity'], 'epoch': history.term(), 'offset': seen['offset']},
            'unit': 'bytes',
            'acknowledgers': {'nodes': sorted({*told.nodes, *acknowledging}), 'count': told.count if waits else 0},
            'standbys': [{'node': node, 'offset': sender['flushed'], 'applied': sender['replayed'],
                          'caught_up': sender['state'] == 'streaming' and seen['offset'] - sender['flushed'] <= CAUGHT_UP_BYTES}
                         for node, sender in senders.members.items() if sender['state'] != 'stopping' and sender['flushed'] is not None],
        }

    def primary_state(self) -> tuple[list[str], dict[str, Any], Senders]:
        """The row of its status, the answer to PRIMARY, and its senders."""
        for _attempt in range(2):  # a member whose sender is just ending has no slot any more
            answer = self.ask(f'{self.status_query()}; {PRIMARY % self.role_query()}', self.place())
            if not answer.ok:
                raise self.transient(f'cannot read the state of the primary: {row_of(answer)[1]}')
            status, _, rest = answer.stdout.partition('\n{"names"')
            seen = json.loads('{"names"' + rest)
            senders = Senders(seen['senders'], self.others)
            if not senders.outside_acknowledgers:
                break
        return [status], seen, senders

    def waits_for_standbys(self, seen: dict[str, Any]) -> bool:
        """Commits begin to wait only when the checkpointer has loaded the configuration. A new checkpoint proves that it has."""
        if not seen['names']:
            if not self.ctx.exists(self.alone) or self.as_user('test', '-s', self.alone).ok:
                self.write(self.alone)
            return False
        if not self.ctx.exists(self.alone):
            return True
        since = self.as_user('cat', self.alone).stdout.strip()
        if not since.isdigit():
            self.write(self.alone, str(seen['offset']))
        elif seen['redo'] >= int(since):
            self.delete(self.alone)
            return False  # the position must be read afterwards
        self.checkpoint(100)
        return False
