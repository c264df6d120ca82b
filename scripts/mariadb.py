"""MariaDB 10.11: one data directory that moves, or replication by GTID. Copy it and adapt it.

mode = shared-disk: one resource. Its data directory is on a disk that moves with the hierarchy.

mode = replication: two kinds of resources, as in postgresql.py, which share the server of a node:

  role = member    one for each node: keeps the server running as a read-only replica of the current primary
  role = primary   one, extended to all of them: restore promotes the replica of its node, remove makes it a replica again

The file DATA.ark/primary says that the server belongs to the primary resource; the member leaves it alone then. A server
always starts read-only and follows nobody, so a node that returns cannot be a second primary.

A replica acknowledges a commit when it is in its relay log, and MariaDB discards the relay log whenever replication is
started. So a replica may lack commits that it has acknowledged. A server that still has them all is called complete here.
It is marked (COMPLETE) when it has caught up with a primary, and each start of the server or of replication clears the mark.

The database user owns DATA and DATA.ark, and could redirect root with a link there. So that user does all work in them.
"""

from __future__ import annotations

TYPE_CHECKING = False  # GraalPy takes long to import typing
if TYPE_CHECKING:
    from typing import Literal
    from ark import Context, Copy, ExecResult, Finding, HealthWords, Kit

kit: Kit = {
    'summary': 'MariaDB, with its data on a shared disk or with replication',
    'version': '1.0',
    'needs': ['exec', 'processes', 'files'],
    'timeouts': {'restore': '30m', 'remove': '5m', 'quickCheck': '30s', 'recover': '30m'},
    'parameters': {
        'mode': {'values': ['shared-disk', 'replication'], 'default': 'shared-disk', 'help': 'where the data is'},
        'role': {'values': ['member', 'primary'], 'default': 'member', 'help': 'replication: which resource this is'},
        'data-directory': {'required': True, 'help': 'absolute path; the log goes to the same path with .ark appended'},
        'config-file': {'default': '/etc/mysql/my.cnf', 'help': 'the only option file that the server reads'},
        'program': {'default': '/usr/sbin/mariadbd', 'help': 'the server; the client programs are found in PATH'},
        'port': {'type': 'integer', 'default': 3306, 'min': 1, 'max': 65535, 'help': 'shared-disk: TCP port'},
        'socket': {'default': '/run/mysqld/mysqld.sock', 'help': 'the unix socket; each server on a node has its own'},
        'user': {'default': 'mysql', 'help': 'runs the server; also the account of this kit, identified by unix_socket'},
        'grace': {'type': 'duration', 'default': '2m', 'help': 'how long a clean shutdown may take; then it is killed'},
        'members': {'type': 'list', 'default': '', 'help': 'replication: node=address:port of every member'},
        'replication-user': {'default': 'ark', 'help': 'replication: the account with which members connect to each other'},
        'password': {'default': '', 'help': 'replication: the password of that account, as secret:NAME'},
        'synchronous': {'type': 'flag', 'default': True, 'help': 'primary: a commit waits until one replica has it'},
        'max-silence': {'type': 'duration', 'default': '0s',
                        'help': 'primary, not synchronous: promote a replica that was up to date this long ago, and lose'
                                ' later commits; 0s: never'},
        'trust': {'default': '', 'help': 'primary: a node to promote although it may lack commits; clear it afterwards'},
        'rebuild': {'type': 'flag', 'default': False,
                    'help': 'member: replace data that cannot follow the primary with a copy; the old data is kept once'},
    },
}

# Prints the pid of every server of the data directory $1, whoever started it, and sends it the signal $2.
SIGNAL = r'''
for process in /proc/[0-9]*; do
  read -r name 2>/dev/null < "$process/comm" || continue
  case $name in mariadbd|mysqld) ;; *) continue;; esac
  if grep -qszxF -e "--datadir=$1" "$process/cmdline" || [ "$process/cwd" -ef "$1" ]; then
    kill -s "$2" "${process#/proc/}" 2>/dev/null && echo "${process#/proc/}"
  fi
done
'''

# The release step. It also takes the server away from the primary resource, as the user $3.
RELEASE = SIGNAL + r'''
[ -e "$1.ark/primary" ] || exit 0
as=
if [ "$(id -u)" = 0 ]; then as="setpriv --reuid $3 --regid $(id -g "$3") --init-groups"; fi
exec $as rm -f -- "$1.ark/primary"
'''

# Replaces the file $1 with the input, in one step.
WRITE = 'new=$(mktemp "$1.XXXXXX"); cat > "$new"; chmod 644 "$new"; sync "$new"; mv -fT "$new" "$1"'

# Ends with 3 if this user can neither write next to $1 nor replace a directory above it.
OUT_OF_REACH = r'''
directory=${1%/*}
[ -w "$directory/" ] && exit 0
while [ -n "$directory" ]; do
  if [ -O "$directory" ] || { [ -w "$directory" ] && [ ! -k "$directory" ]; }; then exit 0; fi
  directory=${directory%/*}
done
exit 3
'''

DURABILITY = 'select @@innodb_flush_log_at_trx_commit in (1, 3) and (not @@log_bin or @@sync_binlog = 1) as durable'

# The mark is a switch that other members can read, and that changes nothing with GTIDs: when master.info is written.
COMPLETE = 'rpl_semi_sync_slave_delay_master'

NEVER_MILLIS = 4294967295  # 49 days; after this timeout MariaDB acknowledges commits that no replica has

STATUS = f'''show slave status;
select @@read_only as read_only, @@gtid_binlog_pos as logged, @@gtid_slave_pos as applied, @@gtid_binlog_state as history,
  @@{COMPLETE} as caught_up, @@rpl_semi_sync_master_enabled as waits,
  @@rpl_semi_sync_master_timeout < {NEVER_MILLIS} or not @@rpl_semi_sync_master_wait_no_slave as gives_up,
  (select variable_value from information_schema.global_status where variable_name = 'RPL_SEMI_SYNC_SLAVE_STATUS') as acknowledges,
  (select variable_value from information_schema.global_status where variable_name = 'SLAVES_CONNECTED') as replicas,
  (select variable_value from information_schema.global_status where variable_name = 'RPL_SEMI_SYNC_MASTER_CLIENTS') as acknowledging'''

# $1 is the socket of the new server; the other arguments name the primary.
COPY = r'''
socket=$1; shift
mariadb-dump --no-defaults "$@" --all-databases --routines --events --hex-blob --single-transaction --master-data --gtid \
    --flush-privileges --max-allowed-packet=1G --ignore-table=mysql.gtid_slave_pos |
  env -u MYSQL_PWD mariadb --no-defaults --socket="$socket" --user="$(id -un)" --binary-mode --max-allowed-packet=1G \
    --init-command='set sql_log_bin = 0'
'''

BUSY = (1040, 1053, 1203, 1226)  # too many connections, or it is shutting down
ACCESS_DENIED = (1044, 1045, 1227, 1698)
CANNOT_SEND_BINLOG = '1236'


class Answer:
    """The result of statements that return one row or none."""

    def __init__(self, result: ExecResult) -> None:
        lines = result.stdout.split('\n')
        self.ok = result.ok
        self.timed_out = result.timed_out
        self.fields = {name: value for names, values in zip(lines[::2], lines[1::2])
                       for name, value in zip(names.split('\t'), values.split('\t'))}
        self.error = 'MariaDB did not answer in time' if result.timed_out else last_line(result.stderr)
        # The client wraps what a server says before the handshake, such as a refusal because it is full.
        wrapped = self.error.partition('cannot be verified: ')[2]
        words = (f'ERROR {wrapped}' if wrapped else self.error).split()
        self.code = int(words[1]) if len(words) > 1 and words[0] == 'ERROR' and words[1].isdigit() else 0


class Status:
    """What a server says about replication. Positions are lists of GTIDs: domain-server-sequence,..."""

    def __init__(self, fields: dict[str, str]) -> None:
        self.writable = fields['read_only'] in ('0', 'OFF')
        self.position = latest(f"{fields['logged']},{fields['applied']}")
        self.history = f"{fields['history']},{self.position}"
        self.received = fields.get('Gtid_IO_Pos', '')
        self.source = (fields['Master_Host'], int(fields['Master_Port'])) if 'Master_Host' in fields else None
        self.receives = fields.get('Slave_IO_Running') == 'Yes'
        self.applies = fields.get('Slave_SQL_Running') == 'Yes'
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

    def follows(self, place: tuple[str, int]) -> bool:
        return self.source == place and self.receives and self.applies and self.acknowledges


class Server:
    """The MariaDB of one data directory on this node."""

    def __init__(self, ctx: Context, data: str, socket: str) -> None:
        self.ctx = ctx
        self.data = data.rstrip('/')
        self.socket = socket
        self.own = self.data + '.ark'
        self.log = f'{self.own}/server.log'
        self.user: str = ctx.param('user')
        self.defaults = f"--defaults-file={ctx.param('config-file')}"
        if not self.data.startswith('/'):
            raise ctx.KitError('NOT_STARTED', f"data-directory '{data}' is not an absolute path below /")

    def ask(self, sql: str, timeout: int = 5000) -> Answer:
        return self.client([f'--socket={self.socket}', f'--user={self.user}'], sql, timeout, {})

    def client(self, options: list[str], sql: str, timeout: int, env: dict[str, str]) -> Answer:
        return Answer(self.ctx.exec(['mariadb', '--no-defaults', '--batch', '--skip-print-query-on-error', *options],
                                    input=sql, timeout=timeout, user=self.user, cwd='/', env=env))

    def change(self, what: str, sql: str) -> None:
        self.ctx.gate()
        answer = self.ask(f"set sql_mode = 'NO_BACKSLASH_ESCAPES'; {sql}", self.ctx.time_left())
        if not answer.ok:
            raise self.ctx.KitError('BROKEN', f'cannot {what}: {answer.error}. Next: read {self.log}')

    def must(self, what: str, result: ExecResult) -> None:
        if not result.ok:
            raise self.ctx.KitError('BROKEN', f'cannot {what}: {first_error(result.stderr or result.stdout)}')

    def as_user(self, *argv: str, text: str = '') -> ExecResult:
        return self.ctx.exec(argv, user=self.user, cwd='/', input=text)

    def read(self, path: str) -> str:
        """Empty if there is no such file."""
        return self.as_user('cat', path).stdout

    def write(self, path: str, text: str = '') -> None:
        self.must(f'write {path}', self.as_user('sh', '-ec', WRITE, 'sh', path, text=text))

    def delete(self, path: str) -> None:
        if self.ctx.exists(path):
            self.must(f'remove {path}', self.as_user('rm', '-rf', '--', path))

    def in_parent(self, *argv: str) -> ExecResult:
        """Changes the directory that contains the data: as root only where the database user cannot interfere."""
        if self.as_user('sh', '-c', OUT_OF_REACH, 'sh', self.data).exit_code == 3:
            return self.ctx.exec(argv)
        return self.as_user(*argv)

    def initialised(self) -> bool:
        return self.ctx.exists(f'{self.data}/mysql')

    def alive(self) -> bool:
        """Whether the server that this kit started runs. MariaDB writes its pid file only after crash recovery."""
        return any(f' --datadir={self.data} --log-error={self.log} ' in process.command
                   for process in self.ctx.processes(name=self.ctx.param('program').rpartition('/')[2]))

    def signal(self, name: str) -> list[str]:
        result = self.ctx.exec(['/bin/sh', '-c', SIGNAL + 'exit 0', 'ark-signal', self.data, name])
        self.must('look for MariaDB', result)
        return result.stdout.split()

    def let_go(self) -> None:
        self.ctx.let_go(['/bin/sh', '-c', RELEASE, 'ark-end', self.data, 'KILL', self.user])

    def complaint(self) -> str:
        """The first error since the last start, or else the last line of the log."""
        return first_error(self.as_user('tail', '-n', '100', self.log).stdout.rpartition('Starting MariaDB')[2])

    def make_own_directory(self) -> None:
        self.ctx.gate()
        if not self.as_user('test', '-d', self.own, '-a', '-w', self.own).ok:
            self.must(f'create {self.own} for {self.user}', self.in_parent('install', '-d', '-o', self.user, '-m', '750', self.own))

    def start(self, options: list[str], *, shared: bool) -> None:
        """Returns when it answers. A shared server does not belong to the resource that starts it."""
        if not self.alive():
            strangers = self.signal('0')
            if strangers:
                raise self.ctx.KitError('DENIED', f'a MariaDB that ark did not start uses {self.data} (pid {strangers[0]}).'
                                                  ' Next: systemctl disable --now mariadb')
            self.make_own_directory()
            argv = [self.ctx.param('program'), self.defaults, f'--datadir={self.data}', f'--log-error={self.log}',
                    f'--socket={self.socket}', f'--pid-file={self.own}/server.pid', *options]
            # Waits for the exec, so that alive() sees the server.
            launch = ('log=$1; shift; "$@" >>"$log" 2>&1 &'
                      ' while read -r _ name state _ < /proc/$!/stat && [ "$name" = "(sh)" ] && [ "$state" != Z ]; do :; done')
            self.ctx.gate()
            self.must('start MariaDB', self.ctx.exec(
                [*(['env', '-i', 'PATH=/usr/bin:/bin'] if shared else []), 'sh', '-c', launch, 'sh', self.log, *argv],
                user=self.user, cwd='/', shared=shared))
        self.await_answer()

    def await_answer(self) -> None:
        self.ctx.wait_until(lambda: self.answers() or not self.alive(), timeout=max(self.ctx.time_left() - 10000, 1000),
                            what=f'an answer of MariaDB; see {self.log}')
        if not self.alive():
            raise self.ctx.KitError('BROKEN', f'MariaDB did not start: {self.complaint()}. Next: read {self.log}')

    def answers(self) -> bool:
        answer = self.ask('select 1')
        if answer.code in ACCESS_DENIED:
            raise self.ctx.KitError('DENIED', f'{answer.error}. Next, in MariaDB: GRANT ALL ON *.* TO {self.user}@localhost'
                                              ' IDENTIFIED VIA unix_socket')
        return answer.ok or answer.code in BUSY

    def stop(self) -> None:
        """Cleanly, and by force when that takes too long."""
        self.signal('TERM')
        deadline = max(self.ctx.time_left() - self.ctx.param('grace'), 10000)
        while self.signal('0'):
            if self.ctx.time_left() <= deadline:
                self.ctx.warn('MariaDB did not shut down in time and was killed; its next start runs crash recovery')
                self.kill()
            self.ctx.sleep(100)

    def kill(self) -> None:
        self.ctx.wait_until(lambda: not self.signal('KILL'), what='the end of MariaDB')

    def stop_if_hung(self) -> None:
        if self.alive() and not self.answers():
            self.ctx.gate()
            self.stop()

    def examine(self, sql: str) -> tuple[dict[str, str], HealthWords | None]:
        """The answer to a query, or the verdict on a server that gives none."""
        if not self.alive():
            return {}, health('failed', f'MariaDB does not run. Next: read {self.log}')
        if not self.initialised():
            return {}, health('failed', f'MariaDB runs, but its data in {self.data} is gone')
        answer = self.ask(sql)
        if answer.ok:
            return answer.fields, None
        if answer.timed_out:
            return {}, health('unanswered', answer.error)
        return {}, health('unknown' if answer.code in BUSY + ACCESS_DENIED else 'failed', answer.error)

    def stray(self, what: str) -> list[Finding]:
        return [{'severity': 'error', 'what': f'{what} in {self.data}, pid {pid}',
                 'next': f'systemctl disable --now mariadb; kill {pid}'} for pid in self.signal('0')]


class SharedDisk(Server):
    """One data directory, in service where its disk is."""

    def restore(self) -> None:
        if not self.initialised():
            raise self.ctx.KitError('DENIED', f'{self.data} has no MariaDB data. Next: check that its disk is mounted; for a new'
                                              f' database: mariadb-install-db --user={self.user} --datadir={self.data}')
        self.let_go()
        self.start([f"--port={self.ctx.param('port')}"], shared=False)

    def remove(self) -> None:
        self.stop()

    def recover(self) -> None:
        self.stop_if_hung()
        self.restore()

    def quick_check(self) -> HealthWords:
        fields, verdict = self.examine(DURABILITY)
        return verdict or healthy('' if fields['durable'] == '1' else 'a crash of this node can lose commits. Next: set'
                                  ' innodb_flush_log_at_trx_commit = 1 and sync_binlog = 1')

    def standby_check(self) -> list[Finding]:
        return self.stray('MariaDB runs')


class Replication(Server):
    """What the member and the primary resource have in common."""

    def __init__(self, ctx: Context, data: str, socket: str) -> None:
        super().__init__(ctx, data, socket)
        self.members: dict[str, tuple[str, int]] = {}
        for entry in ctx.param('members') or []:
            node, _, place = entry.partition('=')
            address, _, port = place.rpartition(':')
            if not (node and address and port.strip().isdigit()) or node.strip() in self.members:
                raise ctx.KitError('NOT_STARTED', f"members: '{entry}' is not node=address:port of a further node")
            self.members[node.strip()] = (address.strip(' []'), int(port))
        if ctx.node not in self.members:
            raise ctx.KitError('NOT_STARTED', f'members does not name {ctx.node}. Next: add {ctx.node}=ADDRESS:PORT to it')
        self.others = [node for node in self.members if node != ctx.node]
        self.silent: dict[str, str] = {}  # why a member gave no status
        self.claim = f'{self.own}/primary'
        self.wanted = f'{self.own}/member'
        self.up_to_date = f'{self.own}/up-to-date'
        self.asynchronous = f'{self.own}/asynchronous'  # when last seen, the primary did not wait for replicas
        self.second_id = f'{self.own}/second-server-id'
        self.was_primary = f'{self.data}/ark-was-primary'  # then it is complete; contains ON if its commits waited for a replica

    def options(self) -> list[str]:
        server_id = int.from_bytes(self.ctx.node.encode(), 'big') % 2147483629 * 2 + (2 if self.ctx.exists(self.second_id) else 1)
        return [f'--port={self.members[self.ctx.node][1]}', f'--server-id={server_id}', '--read-only', '--skip-slave-start',
                '--log-bin=ark-bin', '--relay-log=ark-relay', '--log-slave-updates', '--binlog-format=ROW',
                '--gtid-strict-mode', '--sync-binlog=1', '--innodb-flush-log-at-trx-commit=1', '--event-scheduler=OFF',
                '--slave-net-timeout=10', '--rpl-semi-sync-master-enabled=OFF', '--rpl-semi-sync-master-wait-no-slave=ON',
                '--rpl-semi-sync-master-wait-point=AFTER_SYNC', f'--rpl-semi-sync-master-timeout={NEVER_MILLIS}',
                '--rpl-semi-sync-slave-enabled=OFF', '--rpl-semi-sync-slave-kill-conn-timeout=1',
                f'--{COMPLETE}=OFF', f'--init-slave=set global {COMPLETE} = OFF']

    def start_replica(self, *options: str) -> None:
        self.start([*self.options(), *options], shared=True)
        if self.ctx.exists(self.was_primary):
            self.change('mark the former primary as complete', f'set global {COMPLETE} = ON')

    def claimed(self) -> bool:
        return self.ctx.exists(self.claim)

    def account(self, node: str) -> list[str]:
        address, port = self.members[node]
        return ['--protocol=tcp', f'--host={address}', f'--port={port}', f"--user={self.ctx.param('replication-user')}"]

    def password(self) -> dict[str, str]:
        return {'MYSQL_PWD': self.ctx.param('password') or ''}

    def status(self) -> Status:
        answer = self.ask(STATUS)
        if not answer.ok:
            raise self.ctx.KitError('BROKEN', f'cannot read the state of replication: {answer.error}. Next: read {self.log}')
        return Status(answer.fields)

    def status_of(self, node: str) -> Status | None:
        answer = self.client([*self.account(node), '--connect-timeout=2'], STATUS, 4000, self.password())
        if not answer.ok:
            self.silent[node] = answer.error
        return Status(answer.fields) if answer.ok else None

    def follow(self, node: str) -> None:
        """Replicates from that member; replication must be stopped. This discards the relay log."""
        address, port = self.members[node]
        self.ctx.gate()
        self.delete(self.was_primary)
        self.change(f'replicate from {node}', f'''
            set global {COMPLETE} = OFF, global rpl_semi_sync_slave_enabled = ON, global rpl_semi_sync_master_enabled = OFF;
            set global gtid_slave_pos = {quoted(self.status().position)};
            change master to master_host = {quoted(address)}, master_port = {port}, master_use_gtid = slave_pos,
              master_user = {quoted(self.ctx.param('replication-user'))},
              master_password = {quoted(self.ctx.param('password') or '')}, master_connect_retry = 1;
            start slave''')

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


class Member(Replication):
    """Keeps this node's server running as a replica, unless the primary resource has it."""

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
            self.copy(*primary)
        if primary and not self.alive() and self.read(self.was_primary) == 'ON':
            self.roll_back()
        else:
            self.start_replica()
        obstacle = self.join()
        primary = self.acting() if obstacle and self.ctx.param('rebuild') else None
        if primary:
            self.ctx.log.warn(obstacle)
            self.copy(*primary)
            self.start_replica()
            obstacle = self.join()
        if obstacle:
            self.stop()
            raise self.ctx.KitError('DENIED', f'{obstacle}. Next, to replace its data with a copy of the primary:'
                                              f' ark resource set {self.ctx.tag} rebuild=true --now')

    def roll_back(self) -> None:
        """Starts a former primary so that crash recovery undoes its unfinished commits; only once another primary has taken over.

        The new primary may have some of them. A replica skips commits with its own server id, so this one changes its id.
        """
        self.ctx.gate()
        self.delete(self.was_primary)
        if self.ctx.exists(self.second_id):
            self.delete(self.second_id)
        else:
            self.write(self.second_id)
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
            self.follow(node)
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

    def copy(self, node: str, its: Status) -> None:
        """Loads a dump of the primary into a new directory, which replaces the data only when it is complete."""
        self.ctx.log.warn(f'copying {node} into {self.data}')
        new = Server(self.ctx, f'{self.own}/new', f'{self.own}/new.sock')
        tmpdir = f'--tmpdir={self.own}'  # a server that starts deletes the temporary tables of others
        new.let_go()
        self.ctx.gate()
        self.stop()
        new.kill()
        self.delete(new.data)
        self.must(f'create {new.data}', self.ctx.exec(
            ['mariadb-install-db', self.defaults, f'--datadir={new.data}', f'--auth-root-socket-user={self.user}',
             '--skip-test-db', '--skip-log-bin', tmpdir], user=self.user, cwd='/'))
        try:
            new.start([*self.options(), '--skip-networking', '--max-allowed-packet=1G', tmpdir], shared=False)
            self.must(f'copy {node}', self.ctx.exec(['bash', '-o', 'pipefail', '-c', COPY, 'ark-copy', new.socket,
                                                     *self.account(node)], user=self.user, cwd='/', env=self.password()))
            position = new.ask('select @@gtid_slave_pos as position').fields.get('position')
            if not position:
                raise self.ctx.KitError('BROKEN', f'the copy of {node} has no GTID position. Next: read {new.log}')
            earlier = [f'{origin}-{number}' for origin, number in gtids(its.history).items() if origin not in gtids(position)]
            new.change('set the position of the copy', 'reset slave all; reset master; set global gtid_binlog_state = '
                       + quoted(','.join([*earlier, position])))
        finally:
            new.stop()
        self.ctx.gate()
        if self.initialised():
            old = f'{self.own}/replaced'
            self.delete(old)
            self.must(f'move {self.data} to {old}', self.in_parent('mv', '-T', self.data, old))
        self.must(f'move {new.data} to {self.data}', self.in_parent('mv', '-T', new.data, self.data))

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


class Primary(Replication):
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
        if not missing:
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
        if noted_boot == boot and (now - float(noted)) * 1000 < self.ctx.param('max-silence'):
            self.ctx.log.warn(f'{absent}: commits of the last {now - float(noted):.0f} s may be lost')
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
        self.follow(best)
        mine = self.fetch(seen[best].position)
        if not mine.has(seen[best].position):
            raise self.ctx.KitError('DENIED', f'{best} has commits that this node cannot fetch: {mine.error}. Next: promote {best}')

    def waiting(self) -> str:
        return 'ON' if self.ctx.param('synchronous') and self.others else 'OFF'

    def accept_writes(self) -> None:
        self.change('accept writes', f'''
            set global rpl_semi_sync_master_timeout = {NEVER_MILLIS}, global rpl_semi_sync_master_wait_no_slave = ON;
            set global rpl_semi_sync_master_enabled = {self.waiting()}; set global read_only = OFF''')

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
        """A shutdown would complete the commits that wait for a replica. So those end by force, unacknowledged."""
        if self.ask('set lock_wait_timeout = 10; set global read_only = ON', 12000).ok:
            super().stop()
        else:
            self.kill()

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

    def may_accept_writes(self) -> bool:
        """Asks the server, because the files that mark a primary may have been deleted."""
        if not self.alive():
            return False
        return not self.initialised() or self.ask('select @@read_only + 0 as read_only').fields.get('read_only') == '0'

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
            return healthy('commits wait, because no replica acknowledges them. Next: restore a member, or go on without one:'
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
        for node in self.others:
            its = self.status_of(node)
            if not its or not its.follows(self.members[self.ctx.node]):
                copies.append({'node': node, 'state': 'outdated', 'why': 'it does not follow the primary',
                               'next': f'check the member resource of {node} and the network: ark status'})
            elif its.complete:
                copies.append({'node': node, 'state': 'current'})
            else:
                copies.append({'node': node, 'state': 'outdated', 'why': 'it has not caught up with the primary yet'})
        if mine.waits and not mine.gives_up and all(copy['state'] == 'outdated' for copy in copies[1:]):
            return copies[:1]  # commits wait for a replica, so a failover may still be safe: doubt() decides
        return copies

    def standby_check(self) -> list[Finding]:
        """A replica belongs on a standby, and a second primary does not."""
        if not self.alive():
            return self.stray('a MariaDB that ark did not start runs')
        return self.stray('MariaDB accepts writes') if self.status().writable else []


def gtids(position: str) -> dict[str, int]:
    """The highest sequence number for each domain-server."""
    highest: dict[str, int] = {}
    for gtid in filter(None, position.split(',')):
        origin, _, number = gtid.strip().rpartition('-')
        highest[origin] = max(int(number), highest.get(origin, 0))
    return highest


def latest(position: str) -> str:
    """The last GTID of each domain."""
    ascending = sorted(gtids(position).items(), key=lambda gtid: gtid[1])
    return ','.join({origin.partition('-')[0]: f'{origin}-{number}' for origin, number in ascending}.values())


def includes(history: str, position: str) -> bool:
    """A higher number alone proves nothing: a former primary may have used it for a commit that no other member has."""
    known = gtids(history)
    return all(known.get(origin, 0) >= number for origin, number in gtids(position).items())


def health(word: Literal['drifted', 'failed', 'unanswered', 'unknown'], reason: str) -> HealthWords:
    return {'health': word, 'reason': reason}


def healthy(warning: str = '') -> HealthWords:
    return {'health': 'healthy', 'warning': warning}


def last_line(text: str) -> str:
    return text.strip().rpartition('\n')[2].strip()


def first_error(text: str) -> str:
    return next((line for line in text.splitlines() if 'ERROR' in line), last_line(text))[:300]


def quoted(text: str) -> str:
    """A string of SQL, with NO_BACKSLASH_ESCAPES."""
    return "'" + text.replace("'", "''") + "'"


def of(ctx: Context) -> SharedDisk | Member | Primary:
    data, socket = ctx.param('data-directory'), ctx.param('socket')
    if ctx.param('mode') == 'shared-disk':
        return SharedDisk(ctx, data, socket)
    return Primary(ctx, data, socket) if ctx.param('role') == 'primary' else Member(ctx, data, socket)


def restore(ctx: Context) -> None:
    of(ctx).restore()


def remove(ctx: Context) -> None:
    of(ctx).remove()


def recover(ctx: Context) -> None:
    of(ctx).recover()


def quick_check(ctx: Context) -> HealthWords:
    return of(ctx).quick_check()


def deep_check(ctx: Context) -> HealthWords:
    """No answer counts as failed here."""
    found = quick_check(ctx)
    return health('failed', found['reason']) if found['health'] == 'unanswered' else found


def standby_check(ctx: Context) -> list[Finding]:
    return of(ctx).standby_check()


def data_check(ctx: Context) -> list[Copy]:
    resource = of(ctx)
    return resource.data_check() if isinstance(resource, Primary) else []
