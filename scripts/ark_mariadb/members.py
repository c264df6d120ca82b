"""The member resources of 0.2.0.

mode = replication is the older form of replication, with two kinds of resources, which share the server of a node:

  role = member    one for each node: keeps the server running as a read-only replica of the current primary
  role = primary   one, extended to all of them: restore promotes the replica of its node, remove makes it a replica again

The file DATA.ark/primary says that the server belongs to the primary resource; the member leaves it alone then. A server
always starts read-only and follows nobody, so a node that returns cannot be a second primary.

A replica acknowledges a commit when it is in its relay log, and MariaDB discards the relay log whenever replication is
started. So a member may lack commits that it has acknowledged. A member that still has them all is called complete here.
It is marked (COMPLETE) when it has caught up with a primary, and each start of the server or of replication clears the mark.
"""

from __future__ import annotations

import time

from ark_database.common import health, healthy, removed_member
from ark_mariadb.gtid import includes
from ark_mariadb.peer import COMPLETE, STATUS, WAIT_FOR_EVER, Peer, Status
from ark_mariadb.rebuild import Rebuild, preflight as rebuild_preflight
from ark_mariadb.senders import Senders

TYPE_CHECKING = False  # GraalPy takes long to import typing
if TYPE_CHECKING:
    from ark import Context, Copy, Finding, HealthWords


class MemberBased(Peer):
    """What the member and the primary resource have in common."""

    def __init__(self, ctx: Context, data: str, socket: str) -> None:
        super().__init__(ctx, data, socket)
        self.claim = f'{self.own}/primary'
        self.up_to_date = f'{self.own}/up-to-date'
        self.asynchronous = f'{self.own}/asynchronous'  # when last seen, the primary did not wait for replicas

    def start_replica(self, *options: str) -> None:
        self.start([*self.options(), *options], shared=True)
        if self.ctx.exists(self.was_primary):
            self.change('mark the former primary as complete', f'set global {COMPLETE} = ON')

    def claimed(self) -> bool:
        return self.ctx.exists(self.claim)

    def fetch(self, position: str) -> Status:
        """Waits until it has that position, cannot go on, or has had no connection for 15 s."""
        connected = self.ctx.time_left()
        while True:
            mine = self.status()
            flows = mine.receives and mine.applies
            connected = self.ctx.time_left() if flows else connected
            if mine.stuck or (flows and mine.has(position)) or connected - self.ctx.time_left() > 15000:
                return mine
            self.ctx.sleep(100)

    def clock(self) -> tuple[str, float]:
        """Which start of this machine it is, and the seconds since then."""
        boot, uptime = (self.ctx.read_file(f'/proc/{name}') or '' for name in ('sys/kernel/random/boot_id', 'uptime'))
        return boot.strip(), float(uptime.split()[0])


class Member(MemberBased):
    """Keeps this node's server running as a replica, unless the primary resource has it."""

    def preflight(self) -> list[Finding]:
        return super().preflight() + rebuild_preflight(self)

    def acting(self) -> tuple[str, Status] | None:
        """The member that answers as the primary."""
        for node in self.others:
            status = self.status_of(node)
            if status and status.writable:
                return node, status
        return None

    def no_primary(self) -> str:
        return 'no primary answers' + ''.join(f'; {node}: {why}' for node, why in self.silent.items())

    def restore(self) -> None:
        self.let_go()
        self.make_own_directory()
        self.write(self.wanted)
        if self.claimed() and self.alive():
            return
        self.delete(self.claim)
        primary = self.acting()
        if not self.initialised():
            if not primary:
                self.ctx.warn(f'{self.data} is empty, and {self.no_primary()}')
                return
            Rebuild(self, *primary).run()
        if primary and not self.alive() and self.read(self.was_primary) == 'ON':
            self.roll_back()
        else:
            self.start_replica()
        obstacle = self.join()
        primary = self.acting() if obstacle and self.ctx.param('rebuild') else None
        if primary:
            self.ctx.log.warn(obstacle)
            Rebuild(self, *primary).run()
            self.start_replica()
            obstacle = self.join()
        if obstacle:
            self.stop()
            raise self.ctx.KitError('DENIED', f'{obstacle}. Next, to replace its data with a copy of the primary:'
                                              f' ark resource set {self.ctx.tag} rebuild=true --now')

    def roll_back(self) -> None:
        """Starts a former primary so that crash recovery undoes its unfinished commits; only once another primary has taken over."""
        self.ctx.gate()
        self.delete(self.was_primary)
        self.change_server_id()
        self.start_replica('--init-rpl-role=SLAVE')

    def join(self) -> str:
        """Follows the primary and catches up with it. Returns why this data cannot do so, if that is certain."""
        primary = self.acting()
        if self.claimed():
            return ''
        if not primary:
            self.ctx.warn(self.no_primary())
            return ''
        node, its = primary
        if not self.status().follows(self.members[node]):
            self.change('stop replication', 'set global read_only = ON; stop slave')
            mine, now = self.status(), self.status_of(node)
            if self.claimed() or not now or not now.writable:
                return ''  # the next check finds the next primary
            if not mine.position:
                return f'the data in {self.data} is not a copy of {node}'
            if not now.has(mine.position):
                return f'this server has commits that {node} lacks (here {mine.position}, there {now.position})'
            self.replicate_from(node, now)
            its = now  # includes whatever was in the relay log
        mine = self.fetch(its.position)
        if self.claimed():
            return ''
        if mine.stuck:
            return f'it cannot follow {node}: {mine.error}'
        if not mine.has(its.position) or not mine.follows(self.members[node]):
            self.ctx.warn(f'it has not caught up with {node}: {mine.error}')
            return ''
        self.change('mark the replica as complete', f'set global read_only = ON, global {COMPLETE} = ON')
        return ''

    def recover(self) -> None:
        if not self.claimed():
            self.stop_if_hung()
            self.restore()

    def remove(self) -> None:
        self.delete(self.wanted)
        if self.claimed() and self.alive():
            self.ctx.warn('the server keeps running until the primary resource leaves this node')
        else:
            self.stop()

    def quick_check(self) -> HealthWords:
        if not self.ctx.exists(self.wanted) and (self.claimed() or not self.initialised()):
            return removed_member()
        if self.claimed():
            return healthy()
        now = self.clock()
        primary = self.acting()
        if not self.initialised():
            return health('drifted', f'{self.data} is empty, and {primary[0]} can be copied') if primary else healthy(
                f'{self.data} is empty, and {self.no_primary()}')
        fields, verdict = self.examine(STATUS)
        if self.claimed():
            return healthy()
        if verdict:
            return verdict
        mine = Status(fields)
        if mine.writable:
            return health('failed', 'this replica accepts writes: read_only is off')
        if not primary:
            return healthy(self.no_primary())
        node, its = primary
        if its.waits and not its.gives_up:
            self.delete(self.asynchronous)
        elif not self.ctx.exists(self.asynchronous):
            self.write(self.asynchronous)
        if mine.stuck:
            return health('failed', f'replication has stopped: {mine.error}')
        if not mine.follows(self.members[node]):
            return health('drifted', f'it does not follow {node}' + (f': {mine.error}' if mine.error else ''))
        if not mine.complete:
            return health('drifted', f'it has not caught up with {node} since replication was started')
        if includes(f'{mine.history},{mine.received}', its.position):
            self.write(self.up_to_date, f'{now[0]} {now[1]}')
        return healthy()

    def standby_check(self) -> list[Finding]:
        return []


class Primary(MemberBased):
    """Promotes this node's replica, and demotes it again."""

    def restore(self) -> None:
        self.let_go()
        if self.claimed() and self.initialised():
            self.start_replica()
            if self.status().writable:
                return
        self.await_replica()
        self.ctx.gate()
        self.write(self.claim)
        try:
            self.catch_up(self.survey())
        except self.ctx.KitError:
            self.delete(self.claim)
            raise
        self.change('end replication', 'stop slave; reset slave all')
        if not self.status().position:
            self.change('write the first GTID', 'flush privileges')  # tells copies of this data from other data
        self.write(self.was_primary, self.waiting())
        self.delete(self.asynchronous)
        self.accept_writes()

    def await_replica(self) -> None:
        """The member resource of this node may still be starting the server."""
        for _ in range(50):
            if self.alive():
                self.await_answer()
                return
            self.ctx.sleep(200)
        raise self.ctx.KitError('NOT_STARTED', f'no replica runs on {self.ctx.node}. Next: restore its member resource')

    def survey(self) -> dict[str, Status]:
        """The members that answer, once they have applied their relay logs. Refuses if they may not have every commit."""
        while True:
            answers = [(self.ctx.node, self.status()), *((node, self.status_of(node)) for node in self.others)]
            seen = {node: status for node, status in answers if status}
            for node, status in seen.items():
                if status.writable:
                    raise self.ctx.KitError('DENIED', f'{node} accepts writes already. Next: stop MariaDB there')
            if not any(status.applies and not status.has(status.received) for status in seen.values()):
                break
            self.ctx.sleep(200)
        doubt = self.doubt(seen)
        if doubt and self.ctx.param('trust') != self.ctx.node:
            raise self.ctx.KitError('DENIED', f'{self.ctx.node} may lack commits: {doubt}. Next: bring the missing members back,'
                                              f' or accept the loss: ark resource set {self.ctx.tag} trust={self.ctx.node}')
        if doubt:
            self.ctx.log.warn(f'promoting {self.ctx.node} because it is trusted, although {doubt}')
        return seen

    def doubt(self, seen: dict[str, Status]) -> str:
        """Why an acknowledged commit may be on none of these servers; empty if there is no reason."""
        if not seen[self.ctx.node].position:
            return 'its data has never been part of this replication'
        missing = [node for node in self.others if node not in seen or not seen[node].position]
        last = seen.get(self.ctx.last_owner or '')
        if not missing or (last and last.complete and not last.source):  # the last primary has every commit
            return ''
        absent = ', '.join(f'{node} has no replicated data' if node in seen else f'{node} does not answer ({self.silent[node]})'
                           for node in missing)
        synchronous = self.ctx.param('synchronous') and not self.ctx.exists(self.asynchronous)
        for node in seen if synchronous else [self.ctx.node]:
            if node not in missing and not seen[node].complete:
                return f'{absent}, and {node} has not caught up since MariaDB or replication was last started or stopped there'
        if synchronous:  # each commit is on two members
            return absent if len(missing) > 1 else ''
        boot, now = self.clock()
        noted_boot, _, noted = self.read(self.up_to_date).partition(' ')
        if noted_boot == boot:
            silence = now - float(noted)
            if self.ctx.last_owner_lost:  # a primary that is lost commits nothing
                silence = max(0.0, silence - max(0.0, time.time() - self.ctx.last_owner_lost / 1000))
            if silence * 1000 < self.ctx.param('max-silence'):
                self.ctx.log.warn(f'{absent}: the commits of {silence:.0f} s may be lost')
                return ''
        return f'{absent}, replication is asynchronous, and this replica was not seen up to date within max-silence'

    def catch_up(self, seen: dict[str, Status]) -> None:
        """Fetches what this member lacks from the member that has everything."""
        best = next((node for node in seen if all(seen[node].has(other.position) for other in seen.values())), None)
        if best is None:
            positions = ', '.join(f'{node} at {status.position}' for node, status in seen.items())
            raise self.ctx.KitError('DENIED', f'the members have diverged: {positions}. Next: take the member whose commits you'
                                              ' give up out of service')
        if best == self.ctx.node:
            return
        if not seen[self.ctx.node].position:
            raise self.ctx.KitError('DENIED', f'the data in {self.data} is not a copy of {best}. Next: promote {best}')
        self.ctx.log.info(f'fetching the commits up to {seen[best].position} from {best}')
        self.change('stop replication', 'stop slave')
        self.replicate_from(best, seen[best])
        mine = self.fetch(seen[best].position)
        if not mine.has(seen[best].position):
            raise self.ctx.KitError('DENIED', f'{best} has commits that this node cannot fetch: {mine.error}. Next: promote {best}')

    def waiting(self) -> str:
        return 'ON' if self.ctx.param('synchronous') and self.others else 'OFF'

    def accept_writes(self) -> None:
        self.change('accept writes', f'{WAIT_FOR_EVER}; set global rpl_semi_sync_master_enabled = {self.waiting()};'
                                     ' set global read_only = OFF')

    def recover(self) -> None:
        if not self.initialised():
            raise self.ctx.KitError('BROKEN', f'the data in {self.data} is gone')
        if not (self.claimed() and self.ctx.exists(self.was_primary)):
            raise self.ctx.KitError('BROKEN', 'the server here is a replica')
        self.let_go()
        self.stop_if_hung()
        self.start([*self.options(), f'--rpl-semi-sync-master-enabled={self.waiting()}'], shared=True)
        self.accept_writes()

    def stop(self) -> None:
        if self.end_writes():
            super().stop()

    def remove(self) -> None:
        promoted = self.claimed() and self.ctx.exists(self.was_primary)
        if promoted or self.may_accept_writes():  # otherwise it is still a replica, and must keep its relay log
            self.stop()  # ends the sessions of clients, too
            if self.ctx.exists(self.wanted) and self.initialised():
                self.hand_over()
        elif not self.claimed():
            return
        self.delete(self.claim)
        if not self.ctx.exists(self.wanted):
            super().stop()

    def hand_over(self) -> None:
        """Starts it as a replica, so that the next primary can fetch the last commits."""
        try:
            self.start_replica()
        except self.ctx.KitError as error:
            self.ctx.warn(f'MariaDB is stopped, but does not answer as a replica yet: {error}')

    def quick_check(self) -> HealthWords:
        if not self.claimed():
            return health('failed', 'the server here is a replica')
        fields, verdict = self.examine(STATUS)
        if verdict:
            return verdict
        mine = Status(fields)
        if not mine.writable:
            return health('failed', 'the primary is read-only')
        if mine.waits != (self.waiting() == 'ON'):
            return health('drifted', f'rpl_semi_sync_master_enabled is not {self.waiting()}')
        if mine.waits and mine.gives_up:
            return health('drifted', 'rpl_semi_sync_master_timeout or rpl_semi_sync_master_wait_no_slave was changed')
        if mine.waits and not mine.acknowledging:
            return healthy('commits wait, because no replica acknowledges them. Next: start a member, or go on without one:'
                           f' ark resource set {self.ctx.tag} synchronous=false trust={self.ctx.node} --now')
        if self.ctx.param('trust'):
            return healthy('it was promoted with trust. Next, when all members follow:'
                           f' ark resource set {self.ctx.tag} trust= --now')
        return healthy(f'{mine.replicas} of {len(self.others)} replicas follow' if mine.replicas < len(self.others) else '')

    def data_check(self) -> list[Copy]:
        """A replica is current while it follows this server and is complete."""
        answer = self.ask(STATUS)
        mine = Status(answer.fields) if answer.ok else None
        if not mine or not mine.writable:
            return []  # quick_check reports this
        copies: list[Copy] = [{'node': self.ctx.node, 'state': 'current'}]
        senders, replicas = Senders(self), self.replicas()
        doubt = senders.doubt(replicas) if mine.waits else ''
        for node in self.others:
            its = replicas.get(node)
            if doubt:
                copies.append({'node': node, 'state': 'outdated', 'why': doubt})
            elif not its or not its.acknowledges:
                copies.append({'node': node, 'state': 'outdated', 'why': 'it does not follow the primary',
                               'next': f'check the member resource of {node} and the network: ark status'})
            elif its.complete:
                copies.append({'node': node, 'state': 'current'})
            else:
                copies.append({'node': node, 'state': 'outdated', 'why': 'it has not caught up with the primary yet'})
        if mine.waits and not mine.gives_up and not doubt and all(copy['state'] == 'outdated' for copy in copies[1:]):
            return copies[:1]  # commits wait for a replica, so a failover may still be safe: doubt() decides
        return copies
