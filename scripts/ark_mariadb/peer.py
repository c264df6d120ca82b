"""What both forms of replication share: its settings and status, new data directories, and the end of writes."""

from __future__ import annotations

from ark_mariadb import slave_pos
from ark_mariadb.gtid import includes, latest, replicated_part
from ark_mariadb.server import HUNG_MILLIS, LOCK_WAIT_TIMEOUT, NO_SUCH_TABLE, Answer, Server, quoted

TYPE_CHECKING = False  # GraalPy takes long to import typing
if TYPE_CHECKING:
    from ark import Context, Finding

# The mark is a switch that other members can read, and that changes nothing with GTIDs: when master.info is written.
COMPLETE = 'rpl_semi_sync_slave_delay_master'

# After its timeout MariaDB acknowledges commits that no replica has, and no value turns the timeout off.
NEVER_MILLIS = 3153600000000  # 100 years

LONG_MILLIS = 4294967295  # 49 days: the largest value of a 32-bit server

WAIT_FOR_EVER = (f'set global rpl_semi_sync_master_timeout = {NEVER_MILLIS}, global rpl_semi_sync_master_wait_no_slave = ON,'
                 ' global rpl_semi_sync_master_wait_point = AFTER_SYNC')

STATUS = f'''show slave status;
select @@read_only as read_only, @@gtid_binlog_pos as logged, @@gtid_slave_pos as applied, @@gtid_binlog_state as history,
  @@server_id as server_id, @@version as version, @@have_ssl = 'YES' as tls,
  @@{COMPLETE} as caught_up, @@rpl_semi_sync_master_enabled as waits,
  @@rpl_semi_sync_master_timeout < {LONG_MILLIS} or not @@rpl_semi_sync_master_wait_no_slave as gives_up,
  (select variable_value from information_schema.global_status where variable_name = 'RPL_SEMI_SYNC_SLAVE_STATUS') as acknowledges,
  (select variable_value from information_schema.global_status where variable_name = 'SLAVES_CONNECTED') as replicas,
  (select variable_value from information_schema.global_status where variable_name = 'RPL_SEMI_SYNC_MASTER_CLIENTS') as acknowledging'''

CANNOT_SEND_BINLOG = '1236'
WRITABLE = ('0', 'OFF')  # read_only is a word since MariaDB 12

REPLICATOR = 'ark_replicator'
WAITING = "from information_schema.processlist where state = 'Waiting for semi-sync ACK from slave'"
COMMITTING = "'Commit', 'Writing to binlog', 'Waiting for semi-sync ACK from slave'"

# Ends the sessions of clients. Those that wait for a lock go first, so that none of them gets as far as its commit.
CLIENTS = f"""from information_schema.processlist where id <> connection_id() and command not in ('Binlog Dump', 'Daemon', 'Killed')
  and user not in ('system user', 'event_scheduler', '{REPLICATOR}')"""

# Messages name a statement by its first word only, because the rest may be confidential.
VERB = "upper(regexp_substr(info, '[[:alpha:]]+'))"


def kill_sessions(source: str) -> str:
    """Statements that end the sessions which `select id SOURCE` finds."""
    return f"""delimiter //
begin not atomic
  declare continue handler for 1094 begin end; -- it has ended by itself
  for client in (select id {source}) do kill connection client.id; end for;
end//
"""


def first_server_id(node: str) -> int:
    """A node also has the next one."""
    return int.from_bytes(node.encode(), 'big') % 2147483629 * 2 + 1


class Status:
    """What a server says about replication. Positions are lists of GTIDs: domain-server-sequence,..."""

    def __init__(self, fields: dict[str, str]) -> None:
        self.fields = fields
        self.writable = fields['read_only'] in WRITABLE
        self.position = latest(f"{fields['logged']},{fields['applied']}")
        self.history = f"{fields['history']},{self.position}"
        self.received = fields.get('Gtid_IO_Pos', '')
        self.source = (fields['Master_Host'], int(fields['Master_Port'])) if 'Master_Host' in fields else None
        foreign = [gtid for gtid in fields['history'].split(',') if f"-{fields['server_id']}-" not in gtid]
        # Without what a replica has logged by itself. After a crash, its log may be one statement ahead of gtid_slave_pos.
        self.applied = latest(','.join([*foreign, fields['applied']])) if self.source else self.position
        self.delay = int(fields.get('SQL_Delay', '0'))
        self.filters = [name.lower() for name, value in fields.items() if name.startswith('Replicate_') and value]
        self.receives = fields.get('Slave_IO_Running') == 'Yes'
        self.applies = fields.get('Slave_SQL_Running') == 'Yes'
        self.applies_by_gtid = self.applies and fields['Using_Gtid'] != 'No'
        self.complete = fields['caught_up'] == '1' and (self.applies or not self.source)
        self.acknowledges = fields['acknowledges'] == 'ON'
        self.waits = fields['waits'] == '1'
        self.gives_up = fields['gives_up'] == '1'  # then it does not wait for long
        self.replicas = int(fields['replicas'])
        self.acknowledging = int(fields['acknowledging'])
        self.error = (fields.get('Last_SQL_Error') or fields.get('Last_IO_Error') or '')[:300]
        self.stuck = fields.get('Last_SQL_Errno', '0') != '0' or fields.get('Last_IO_Errno') == CANNOT_SEND_BINLOG

    def has(self, position: str) -> bool:
        return includes(self.history, position)

    def replicates(self, server_id: int) -> bool:
        """For a primary, which its replicas may know by another address."""
        return self.receives and self.applies and self.fields['Master_Server_Id'] == str(server_id)

    def follows(self, place: tuple[str, int]) -> bool:
        return self.source == place and self.receives and self.applies and self.acknowledges


class Peer(Server):
    """One of several servers that replicate."""

    def __init__(self, ctx: Context, data: str, socket: str) -> None:
        super().__init__(ctx, data, socket)
        self.peer_user = self.peer_password = ''  # the account with which the servers connect to each other
        self.members: dict[str, tuple[str, int]] = {}
        for entry in ctx.param('members') or []:
            node, _, place = entry.partition('=')
            address, _, port = place.rpartition(':')
            if not (node and address and port.strip().isdigit()) or node.strip() in self.members:
                raise ctx.KitError('NOT_STARTED', f"members: '{entry}' is not node=address:port of a further node")
            self.members[node.strip()] = (address.strip(' []'), int(port))
        if ctx.replication:
            self.members = {node: self.members.get(node, (address, ctx.param('port')))
                            for node, address in ctx.replication.addresses.items()}
        if ctx.node not in self.members:
            raise ctx.KitError('NOT_STARTED', f'members does not name {ctx.node}. Next: add {ctx.node}=ADDRESS:PORT to it')
        self.others = [node for node in self.members if node != ctx.node]
        self.silent: dict[str, str] = {}  # why a member gave no status
        self.second_id = f'{self.own}/second-server-id'
        self.was_primary = f'{self.data}/ark-was-primary'  # then it is complete; contains ON if its commits waited for a replica

    def server_id(self) -> int:
        return first_server_id(self.ctx.node) + self.ctx.exists(self.second_id)

    def change_server_id(self) -> None:
        """Before commits are rolled back: the new primary may have some of them, and a replica skips commits with its own id."""
        if self.ctx.exists(self.second_id):
            self.delete(self.second_id)
        else:
            self.write(self.second_id)

    def options(self) -> list[str]:
        return [f'--port={self.members[self.ctx.node][1]}', f'--server-id={self.server_id()}', '--read-only=ON', '--skip-slave-start',
                '--log-bin=ark-bin', '--log-bin-index=ark-bin.index', '--relay-log=ark-relay', '--relay-log-index=ark-relay.index',
                '--log-slave-updates', '--binlog-format=ROW',
                '--gtid-strict-mode', '--sync-binlog=1', '--innodb-flush-log-at-trx-commit=1', '--event-scheduler=OFF',
                '--slave-net-timeout=10', '--rpl-semi-sync-master-enabled=OFF', '--rpl-semi-sync-master-wait-no-slave=ON',
                '--rpl-semi-sync-master-wait-point=AFTER_SYNC', f'--rpl-semi-sync-master-timeout={NEVER_MILLIS}',
                '--rpl-semi-sync-slave-enabled=OFF', '--rpl-semi-sync-slave-kill-conn-timeout=1',
                f'--{COMPLETE}=OFF', f'--init-slave=set global {COMPLETE} = OFF']

    def start(self, options: list[str], *, shared: bool) -> None:
        """Crash recovery needs an index, which an old copy has wherever the option file said."""
        for log in ('ark-bin', 'ark-relay'):
            if not self.ctx.exists(f'{self.data}/{log}.index') and not self.alive() and (files := self.logs(log)):
                self.write(f'{self.data}/{log}.index', ''.join(f'./{file}\n' for file in files))
        super().start(options, shared=shared)

    def logs(self, log: str) -> list[str]:
        """The files of ark-bin or ark-relay, oldest first."""
        if self.ctx.exists(f'{self.data}/{log}.index'):
            return [line.rpartition('/')[2] for line in self.read(f'{self.data}/{log}.index').split()]
        files = [name for name in self.ctx.list_dir(self.data) or [] if name.removeprefix(f'{log}.').isdigit() and not name.isdigit()]
        return sorted(files, key=lambda name: (len(name), name))

    def account(self, node: str) -> list[str]:
        """The clients of MariaDB 11.4 would refuse an older server without TLS."""
        address, port = self.members[node]
        return ['--protocol=tcp', f'--host={address}', f'--port={port}', f'--user={self.peer_user}', '--skip-ssl-verify-server-cert']

    def password(self) -> dict[str, str]:
        return {'MYSQL_PWD': self.peer_password}

    def status_query(self) -> str:
        return STATUS

    def ask_status(self) -> Answer:
        """A dump that is being restored drops each system table for a moment."""
        deadline = self.ctx.time_left() - 3000
        while (answer := self.ask(self.status_query())).code == NO_SUCH_TABLE and self.ctx.time_left() > deadline:
            self.ctx.sleep(100)
        return answer

    def status(self) -> Status:
        answer = self.ask_status()
        if not answer.ok:
            raise self.ctx.KitError('BROKEN', f'cannot read the state of replication: {answer.error}. Next: read {self.log}')
        return Status(answer.fields)

    def ask_node(self, node: str, sql: str, timeout: int = 4000) -> Answer:
        return self.client([*self.account(node), '--connect-timeout=2'], sql, timeout, self.password())

    def status_of(self, node: str) -> Status | None:
        answer = self.ask_node(node, STATUS)
        if not answer.ok:
            self.silent[node] = answer.error
        return Status(answer.fields) if answer.ok else None

    def replicas(self) -> dict[str, Status]:
        """By their own account: the primary keeps the connection of a dead replica for minutes."""
        seen = {node: self.status_of(node) for node in self.others}
        return {node: its for node, its in seen.items() if its and its.replicates(self.server_id())}

    def point_at(self, node: str, its: Status, acknowledge: str = 'ON', skip: str = '') -> None:
        """Replication must be stopped. This discards the relay log. `skip` is the position of that node in the local domains."""
        address, port = self.members[node]
        start = ','.join(filter(None, [replicated_part(self.status().position), skip]))
        self.ctx.gate()
        self.delete(self.was_primary)
        slave_pos.create_if_missing(self)
        self.change(f'replicate from {node}', f'''
            set global {COMPLETE} = OFF, global rpl_semi_sync_slave_enabled = {acknowledge}, global rpl_semi_sync_master_enabled = OFF;
            set global gtid_strict_mode = OFF; set global gtid_slave_pos = {quoted(start)}; set global gtid_strict_mode = ON;
            change master to master_host = {quoted(address)}, master_port = {port}, master_use_gtid = slave_pos, master_ssl = {int(its.fields['tls'])},
              master_user = {quoted(self.peer_user)}, master_password = {quoted(self.peer_password)}, master_connect_retry = 1''')

    def empty_staging(self) -> Server:
        new = self.staging()
        new.let_go()
        self.make_own_directory()
        new.discard()
        self.delete(new.data)
        return new

    def install(self) -> Server:
        """A new data directory next to the present one. It has its own tmpdir, because a server deletes temporary tables at its start."""
        new = self.empty_staging()
        self.must(f'create {new.data}', self.ctx.exec(
            ['mariadb-install-db', self.defaults, f'--datadir={new.data}', f'--auth-root-socket-user={self.user}',
             '--skip-test-db', '--skip-log-bin', '--autocommit=1', f'--tmpdir={self.own}'], user=self.user, cwd='/'))
        return new

    def move_in(self, new: Server) -> None:
        self.must(f'flush {new.data}', self.as_user('sync', '-f', new.data))
        self.ctx.gate()
        if self.initialised():
            old = f'{self.own}/replaced'
            self.delete(old)
            self.must(f'move {self.data} to {old}', self.in_parent('mv', '-T', self.data, old))
        self.must(f'move {new.data} to {self.data}', self.in_parent('mv', '-T', new.data, self.data))
        self.must(f'flush {self.data}', self.as_user('sync', '-f', self.data))

    def end_writes(self) -> bool:
        """Makes the server read-only, and ends the sessions that prevent it. False if the server had to be killed.

        A shutdown or a KILL would complete the commits that wait for a replica. So those end with the server, unacknowledged.
        """
        began = self.ctx.time_left()
        while True:
            answer = self.ask('set lock_wait_timeout = 1; set global read_only = ON', HUNG_MILLIS)
            if answer.ok:
                return True
            waited = began - self.ctx.time_left()
            if answer.code != LOCK_WAIT_TIMEOUT:
                why = f'it could not be made read-only ({answer.error})'
            elif self.disk_is_full():
                why = f'the disk of {self.data} is full'
            elif waited > self.ctx.param('grace') or self.ctx.time_left() < 20000:
                why = 'its writes did not end in time'
            elif self.ask(f'select count(*) as commits {WAITING} and time_ms > 500').fields.get('commits') == '0':
                self.end_sessions('to stop the primary')
                continue
            elif waited > 10000:
                why = 'commits were waiting for a replica'
            else:
                continue
            self.kill(why)
            return False

    def end_sessions(self, purpose: str) -> None:
        oldest = self.ask(f'select id, user, time, {VERB} as verb {CLIENTS} and info is not null and time >= 1 order by time_ms desc limit 1').fields
        ended = self.ask(kill_sessions(f"{CLIENTS} and coalesce(state, '') not in ({COMMITTING}) order by command = 'Sleep', time_ms"), HUNG_MILLIS)
        if not ended.ok:
            self.ctx.log.warn(f'cannot end the sessions of clients {purpose}: {ended.error}')
        elif oldest:
            self.ctx.warn(f"the sessions of clients were ended {purpose}; session {oldest['id']} of {oldest['user']} had been"
                          f" running {oldest['verb']} for {oldest['time']} s")
        else:
            self.ctx.log.info(f'the sessions of clients were ended {purpose}')

    def may_accept_writes(self) -> bool:
        """Asks the server, because the files that mark a primary may have been deleted."""
        if not self.alive():
            return False
        return not self.initialised() or self.ask('select @@read_only as read_only').fields.get('read_only') in WRITABLE

    def standby_check(self) -> list[Finding]:
        """A replica belongs on a standby, and a second primary does not."""
        if not self.alive():
            return self.stray('a MariaDB that ark did not start runs')
        return self.stray('MariaDB accepts writes') if self.status().writable else []
