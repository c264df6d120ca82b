"""PostgreSQL 15 and later: one data directory that moves, or streaming replication. Copy it and adapt it.

mode = shared-disk: one resource. Its data directory is on a disk that moves with the hierarchy.

mode = streaming: a resource is in service on one node at a time, and a standby must run on the others. So there are two
kinds of resources, made with this same kit:

  role = member    one for each node, extended to that node only: keeps the server running as a standby that follows
                   the current primary, and repairs a server that has diverged by pg_rewind
  role = primary   one, extended to all of them; VIPs and routes depend on it: restore promotes the standby of
                   its node, remove shuts the primary down cleanly and returns the server to its member

The server of a node belongs to the primary resource from its promotion on (DATA.ark/primary), and whenever its data has no
standby.signal. Otherwise it belongs to the member. So the two never work on one server at the same time. A server is
always started as a standby, except in the local recovery of a primary that has died.

The database user owns DATA and DATA.ark, and could redirect root with a link there. So that user does all work in them.

PostgreSQL is started with an empty environment: it belongs to two resources, and not to the action that has started it.
When its node loses its lease, the release step (END below) stops it and turns it into a standby.

Needs for streaming: the members reach each other with the user of `user` for replication and for queries (pg_hba.conf,
listen_addresses, a password in ~/.pgpass of that user or by `password-secret`), and no tablespaces.
"""

from __future__ import annotations

import json

TYPE_CHECKING = False  # GraalPy takes long to import typing
if TYPE_CHECKING:
    from typing import Any, Literal
    from ark import Context, Copy, ExecResult, Finding, HealthWords, Kit
    Address = tuple[str, int]

kit: Kit = {
    'summary': 'PostgreSQL, with its data on a shared disk or with streaming replication',
    'version': '1.0',
    'needs': ['exec', 'processes', 'files', 'network', 'secrets'],
    'timeouts': {'restore': '30m', 'remove': '60s', 'quickCheck': '15s', 'recover': '30m'},
    'parameters': {
        'mode': {'values': ['shared-disk', 'streaming'], 'default': 'shared-disk', 'help': 'where the data is'},
        'role': {'values': ['member', 'primary'], 'default': 'member', 'help': 'streaming: which resource this is'},
        'data-directory': {'required': True, 'help': 'absolute path; what this kit keeps goes to the same with .ark'},
        'bin-directory': {'default': '/usr/lib/postgresql/15/bin', 'help': 'where pg_ctl is'},
        'config-file': {'default': '', 'help': 'postgresql.conf; empty: the one in the data directory'},
        'port': {'type': 'integer', 'default': 5432, 'min': 1, 'max': 65535, 'help': 'shared-disk: TCP port'},
        'socket-directory': {'default': '/var/run/postgresql', 'help': 'where the unix socket goes'},
        'user': {'default': 'postgres', 'help': 'whom it runs as; also the database user of this kit, a superuser'},
        'password-secret': {'default': '', 'help': 'name of the secret with the password of that user'},
        'members': {'type': 'list', 'default': '', 'help': 'streaming: node=address:port of every member'},
        'max-lag': {'type': 'integer', 'default': 1048576, 'min': 0,
                    'help': 'asynchronous: bytes that a standby may be behind and still be promoted'},
        'max-silence': {'type': 'duration', 'default': '60s',
                        'help': 'asynchronous: a standby is promoted only if it was seen following within this time'},
        'synchronous': {'type': 'flag', 'default': False, 'help': 'a commit waits until one standby has it on disk'},
        'rebuild': {'type': 'flag', 'default': False,
                    'help': 'may copy the primary again where pg_rewind cannot help; the old data is kept once'},
        'keep-wal': {'type': 'integer', 'default': 1024, 'min': 0, 'help': 'MB of WAL kept for standbys that are away'},
        'trust': {'default': '', 'help': 'node to promote although not all members were seen: at the first start, or when'
                                         ' their data is given up; take it away afterwards'},
    },
}

# Sends SIGKILL to every process of the data directory $1, and prints their pids. It needs no file of that directory,
# which may have been deleted. Starts no program per process: this has 100 ms.
END = r'''
data=$1 commands= directories=
end() { for pid; do kill -KILL "$pid" 2>/dev/null && echo "$pid"; done; }
for process in /proc/[0-9]*; do
  read -r name 2>/dev/null < "$process/comm" && [ "$name" = postgres ] || continue
  commands="$commands $process/cmdline" directories="$directories $process/cwd"
done
if [ -n "$commands" ]; then
  for file in $(grep -lszxF -e "config_file=$data.ark/postgresql.conf" $commands); do
    process=${file%/*} children=
    pid=${process#/proc/}
    kill -STOP "$pid" 2>/dev/null  # the postmaster first, so that no child is missed
    read -r children 2>/dev/null < "$process/task/$pid/children"
    end "$pid" $children
  done
  # Orphans, and a server that this kit did not start.
  real=$(realpath -m -- "$data")
  find $directories -maxdepth 0 -printf '%h %l\n' 2>/dev/null | while read -r process directory; do
    if [ "$process/cwd" -ef "$data" ] || [ "$directory" = "$real (deleted)" ]; then end "${process#/proc/}"; fi
  done
fi
'''

# After END: makes a standby of the data, as the user $2.
DEMOTE = END + r'''
as=
if [ "$(id -u)" = 0 ]; then as="setpriv --reuid $2 --regid $(id -g "$2") --init-groups"; fi
exec $as sh -ec 'if [ -e "$1/PG_VERSION" ] && [ ! -e "$1/standby.signal" ]; then : > "$1/standby.signal"; fi
                 rm -f "$1.ark/primary" "$1.ark/promoting"' sh "$data"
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

# Runs pg_waldump, and prints the number of commits and the position of the last record.
COMMITS = r'''"$@" | awk '{ sub(/.* lsn: /, "") } /^[0-9A-F]+\/[0-9A-F]+, prev / { last = $1 }
                         /^[^ ]+ prev [^ ]+ desc: COMMIT(_PREPARED)? / { commits++ } END { print commits + 0, last }' '''

# A standby has no receive position until it has replayed all WAL on its disk and asks for more.
POSITION = '''select pg_is_in_recovery(),
  coalesce((select max(('x' || substr(name, 1, 8))::bit(32)::int) from pg_ls_waldir() where name ~ '^[0-9A-F]{24}$'), 0),
  (case when pg_is_in_recovery() then greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())
        else pg_current_wal_flush_lsn() end - '0/0')::bigint,
  (coalesce(pg_last_wal_replay_lsn(), '0/0') - '0/0')::bigint,
  pg_is_in_recovery() and pg_last_wal_receive_lsn() is null and length(current_setting('primary_conninfo')) > 0'''

SYNCHRONOUS = """select current_setting('synchronous_standby_names') <> ''
  and current_setting('synchronous_commit') not in ('off', 'local')"""

STATUS = f"""select json_build_object('in_recovery', pg_is_in_recovery(), 'synchronous', ({SYNCHRONOUS}),
  'receiver', (select json_build_array(sender_host, sender_port, greatest(latest_end_lsn - flushed_lsn, 0)::bigint)
               from pg_stat_wal_receiver where status = 'streaming'),
  'standbys', (select json_object_agg(application_name, lag) from (
                 select application_name, min(pg_current_wal_flush_lsn() - flush_lsn)::bigint as lag from pg_stat_replication
                 where state = 'streaming' and flush_lsn is not null and not pg_is_in_recovery() group by 1) as standbys),
  'settings', (select json_object_agg(name, json_build_array(setting, coalesce(sourcefile, ''), context))
               from pg_settings where name in (%s)))"""

HUNG_SECONDS = 5  # for the shutdown of a server that does not answer


class Position:
    """The position of a server: a later timeline wins, then the later end of the WAL on its disk."""

    def __init__(self, row: list[str]) -> None:
        self.in_recovery = row[0] == 't'
        self.reached = (int(row[1]), int(row[2]))
        self.replayed = int(row[3])
        self.replaying = row[4] == 't'  # then its disk may have more than `reached`

    def __str__(self) -> str:
        return f'timeline {self.reached[0]}, {self.reached[1]:X}'


class Status:
    """What a server says about replication, and how its settings differ from those of the kit."""

    def __init__(self, row: list[str], wanted: dict[str, str]) -> None:
        fields = json.loads('|'.join(row))
        receiver = fields['receiver']
        self.in_recovery: bool = fields['in_recovery']
        self.synchronous: bool = fields['synchronous']
        self.source: Address | None = (receiver[0], receiver[1]) if receiver else None
        self.lag: int = receiver[2] if receiver else 0
        self.standbys: dict[str, int] = fields['standbys'] or {}  # the lag of each, in bytes
        self.stale: list[str] = []  # a reload repairs these
        self.overridden: dict[str, str] = {}  # the file that sets each
        for name, (value, file, context) in sorted(fields['settings'].items()):
            if value != wanted[name] and not file.endswith('.ark/postgresql.conf'):
                self.overridden[name] = file
            elif value != wanted[name] and context != 'postmaster':
                self.stale.append(name)

    def override_warning(self) -> str:
        altered = [name for name, file in self.overridden.items() if file.endswith('/postgresql.auto.conf')]
        if altered:
            resets = ''.join(f'ALTER SYSTEM RESET {name}; ' for name in altered)
            return f'postgresql.auto.conf overrides {", ".join(altered)}. Next, in psql here: {resets}SELECT pg_reload_conf();'
        if self.overridden:
            return (f'{", ".join(self.overridden)} is not as the kit sets it. Next, in psql here, to see what sets it:'
                    ' SELECT name, source, sourcefile FROM pg_settings;')
        return ''


class Server:
    """PostgreSQL of this node's data directory."""

    def __init__(self, ctx: Context) -> None:
        self.ctx = ctx
        self.data: str = ctx.param('data-directory').rstrip('/')
        self.own = self.data + '.ark'
        self.user: str = ctx.param('user')
        self.sockets: str = ctx.param('socket-directory')
        self.config = f'{self.own}/postgresql.conf'
        self.port: int = ctx.param('port')
        if not self.data.startswith('/'):
            raise ctx.KitError('NOT_STARTED', f"data-directory '{self.data}' is not an absolute path below /")

    def as_user(self, *argv: str, text: str = '') -> ExecResult:
        return self.ctx.exec(argv, user=self.user, cwd='/', input=text)

    def must(self, what: str, result: ExecResult) -> str:
        if not result.ok:
            raise self.ctx.KitError('BROKEN', f'cannot {what}: {last_line(result.stderr)}')
        return result.stdout

    def write(self, path: str, text: str = '') -> None:
        self.must(f'write {path}', self.as_user('sh', '-ec', WRITE, 'sh', path, text=text))

    def delete(self, *paths: str) -> None:
        present = [path for path in paths if self.ctx.exists(path)]
        if present:
            self.must(f'remove {present[0]}', self.as_user('rm', '-rf', '--', *present))

    def in_parent(self, *argv: str) -> ExecResult:
        """Changes the directory that contains the data: as root only where the database user cannot interfere."""
        if self.as_user('sh', '-c', OUT_OF_REACH, 'sh', self.data).exit_code == 3:
            return self.ctx.exec(argv)
        return self.as_user(*argv)

    def make_own_directory(self) -> None:
        if not self.as_user('test', '-d', self.own, '-a', '-w', self.own).ok:
            self.must(f'create {self.own} for {self.user}', self.in_parent('install', '-d', '-o', self.user, '-m', '755', self.own))

    def program(self, name: str) -> str:
        return f"{self.ctx.param('bin-directory')}/{name}"

    def run(self, program: str, *arguments: str, timeout: int | None = None, detached: bool = False) -> ExecResult:
        argv = [self.program(program), *arguments]
        if detached:
            argv = ['env', '-i', 'PATH=/usr/local/bin:/usr/bin:/bin', 'LC_MESSAGES=C', *argv]
        secret = self.ctx.param('password-secret')
        return self.ctx.exec(argv, timeout=timeout or self.ctx.time_left(), user=self.user, cwd='/',
                             env={'LC_ALL': 'C', 'PGOPTIONS': '-c statement_timeout=4s -c lc_messages=C'},
                             secret_env={'PGPASSWORD': secret} if secret and not detached else {},
                             shared=detached)  # member and primary resource use one server

    def place(self, at: Address | None = None, *more: str) -> str:
        host, port = at or (self.sockets, self.port)
        return ' '.join([f'host={host} port={port} dbname=postgres user={self.user} connect_timeout=2', *more])

    def ask(self, sql: str, place: str) -> ExecResult:
        """By psql, which adds the SQLSTATE to errors of a statement, though not to those of a connection."""
        return self.run('psql', '-XAtq', '-F', '|', '-v', 'VERBOSITY=verbose', '-d', place, '-c', sql, timeout=5000)

    def query(self, sql: str, at: Address | None = None) -> tuple[list[str], str]:
        """One row and no error, or an empty row and the error; a row is a list of texts."""
        return row_of(self.ask(sql, self.place(at)))

    def position(self, at: Address | None = None) -> Position | None:
        if at and not self.ctx.tcp_connect(at[0], at[1], 1000):
            return None
        row, _ = self.query(POSITION, at)
        return Position(row) if row else None

    def initialised(self) -> bool:
        return self.ctx.exists(f'{self.data}/PG_VERSION')

    def alive(self) -> bool:
        """Whether its postmaster lives. The pid file may be gone, or from an earlier start or another node."""
        return (any(self.data in process.command.split() for process in self.ctx.processes(pid_file=f'{self.data}/postmaster.pid'))
                or any(f'config_file={self.config}' in process.command.split() for process in self.ctx.processes(name='postgres')))

    def log_end(self) -> str:
        """The last error in its log, or else the last line."""
        lines = self.as_user('tail', '-n', '20', f'{self.own}/server.log').stdout.splitlines()
        complaints = [line for line in lines if any(word in line for word in ('ERROR:', 'FATAL:', 'PANIC:'))]
        return last_line('\n'.join(complaints or lines))[:300]

    def let_go(self) -> None:
        self.ctx.let_go(['/bin/sh', '-c', END, 'ark-end', self.data])

    def end(self) -> None:
        """Kills all remaining processes, and waits until they are gone."""
        while self.must('end PostgreSQL', self.ctx.exec(['/bin/sh', '-c', END, 'ark-end', self.data])):
            self.ctx.sleep(20)

    def settings(self) -> dict[str, str]:
        """Written as pg_settings shows them, so that they can be compared."""
        return {'port': str(self.port), 'unix_socket_directories': self.sockets}

    def users_config(self) -> str:
        return self.ctx.param('config-file') or f'{self.data}/postgresql.conf'

    def configure(self, **more: str) -> None:
        self.make_own_directory()
        lines = [f'{name} = {quoted(value)}\n' for name, value in {**self.settings(), **more}.items()]
        self.write(self.config, '# Written by ark. Your own settings belong in the file that is included here.\n'
                                f'include {quoted(self.users_config())}\n' + ''.join(lines))

    def launch(self, *options: str) -> None:
        """Starts it, in the role that its data directory shows, unless it runs already."""
        self.ctx.gate()
        if self.alive():
            return
        self.configure()
        self.unlock()
        self.ctx.gate()
        started = self.run('pg_ctl', '-D', self.data, '-l', f'{self.own}/server.log', '-o', f'-c config_file={self.config}',
                           '-s', *options, 'start', detached=True)
        if not started.ok and not self.alive():
            raise self.ctx.KitError('BROKEN', f'PostgreSQL did not start: {self.log_end() or last_line(started.stderr)}.'
                                              f' Next: read {self.own}/server.log')

    def start(self) -> None:
        """Returns when it answers."""
        self.launch('-w', '-t', str(max(1, self.ctx.time_left() // 1000 - 3)))
        self.ctx.wait_until(lambda: not self.alive() or bool(self.query('select 1')[0]), interval=100,
                            timeout=max(1000, self.ctx.time_left() - 2000),
                            what=f'answers from PostgreSQL on port {self.port}; see {self.own}/server.log')
        if not self.alive():
            raise self.ctx.KitError('BROKEN', f'PostgreSQL ended: {self.log_end()}. Next: read {self.own}/server.log')

    def unlock(self) -> None:
        """Removes the files of a postmaster that is dead or runs on another node: PostgreSQL only compares a pid."""
        lock = f'{self.sockets}/.s.PGSQL.{self.port}.lock'
        self.delete(f'{self.data}/postmaster.pid', *([] if self.ctx.processes(pid_file=lock) else [lock]))

    def readiness(self) -> int:
        """0: it accepts connections, 1: it is starting or stopping, 2: it does not respond."""
        return self.run('pg_isready', '-q', '-t', '2', '-d', self.place()).exit_code

    def hung(self) -> bool:
        row, error = self.query('select 1')
        return not row and ('timeout expired' in error or self.readiness() == 2)

    def stop(self) -> None:
        """Cleanly, so that standbys get everything; by force when that does not end in time."""
        if self.alive():
            seconds = max(1, self.ctx.time_left() // 1000 - 15)
            self.shut_down(min(seconds, HUNG_SECONDS) if self.hung() else seconds)
        self.end()

    def stop_if_hung(self) -> None:
        """Afterwards it responds, or none of its processes is left."""
        if self.alive():
            if not self.hung():
                return
            self.ctx.gate()
            self.shut_down(HUNG_SECONDS)
        self.end()

    def shut_down(self, seconds: int) -> None:
        stopped = self.run('pg_ctl', '-D', self.data, '-m', 'fast', '-s', '-w', '-t', str(seconds), 'stop',
                           timeout=(seconds + 2) * 1000)
        if not stopped.ok and self.alive():
            self.ctx.warn(f'PostgreSQL did not shut down and was killed: {last_line(stopped.stderr)}')

    def astray(self) -> list[Finding]:
        """What should not run on this node, for standby_check."""
        stop = f"sudo -u {self.user} {self.program('pg_ctl')} -D {self.data} -m fast stop"
        return [{'severity': 'error', 'what': f'PostgreSQL runs in {self.data}', 'next': stop}]

    def examine(self, sql: str) -> tuple[list[str], HealthWords | None]:
        """The answer to a query, or the verdict on a server that gives none."""
        if not self.alive():
            return [], health('failed', f'PostgreSQL does not run: {self.log_end()}')
        if not self.initialised():
            return [], health('failed', f'PostgreSQL runs, but its data in {self.data} is gone')
        answer = self.ask(sql, self.place())
        row, error = row_of(answer)
        return row, None if row else self.verdict(answer, error)

    def verdict(self, answer: ExecResult, error: str) -> HealthWords:
        """What a failed query says about a server that runs. Goes by codes, because servers write in many languages."""
        if 'timeout expired' in error:  # psql's own words, which are English here
            return health('unanswered', error)
        if answer.exit_code != 2:  # it was connected; 57014: the statement took too long
            return health('unknown' if ' 57014: ' in error else 'failed', error)
        ready = self.readiness()
        if ready == 1:
            return health('unknown', 'PostgreSQL is starting or stopping, and accepts no connections')
        # Replication connections have slots of their own, so one succeeds where all sessions are taken.
        if ready == 0 and self.ask('IDENTIFY_SYSTEM', self.place(None, 'replication=database')).ok:
            return health('unknown', 'PostgreSQL runs, but has no session left for this check (max_connections)')
        return health('failed', error)


class SharedDisk(Server):
    """One data directory, in service where its disk is."""

    def restore(self) -> None:
        if not self.initialised():
            raise self.ctx.KitError('DENIED', f'{self.data} holds no PostgreSQL data here. Is its disk mounted?')
        self.let_go()
        self.stop_if_hung()
        self.start()

    def remove(self) -> None:
        self.stop()

    def recover(self) -> None:
        self.restore()

    def quick_check(self) -> HealthWords:
        return self.examine('select 1')[1] or healthy()

    def standby_check(self) -> list[Finding]:
        return self.astray() if self.alive() else []


class Streaming(Server):
    """Shared by the member and the primary resource."""

    def __init__(self, ctx: Context) -> None:
        super().__init__(ctx)
        self.members: dict[str, Address] = {}
        for entry in ctx.param('members') or []:
            node, _, place = entry.partition('=')
            address, _, port = place.rpartition(':')
            if not (node and address and port.isdigit()):
                raise ctx.KitError('DENIED', f"members: '{entry}' is not node=address:port")
            self.members[node.strip()] = (address, int(port))
        if ctx.node not in self.members:
            raise ctx.KitError('DENIED', f'{ctx.node} is not among the members {", ".join(self.members)}; set: members')
        self.port = self.members[ctx.node][1]
        self.others = {node: place for node, place in self.members.items() if node != ctx.node}
        self.signal = f'{self.data}/standby.signal'
        self.claim = f'{self.own}/primary'
        self.promoting = f'{self.own}/promoting'
        self.wanted = f'{self.own}/member'
        self.rewinding = f'{self.own}/rewinding'
        self.seen = f'{self.own}/seen.json'
        self.asynchronous = f'{self.own}/asynchronous'  # when last seen, the primary did not wait for standbys

    def demotion(self) -> list[str]:
        return ['/bin/sh', '-c', DEMOTE, 'ark-end', self.data, self.user]

    def let_go(self) -> None:
        self.ctx.let_go(self.demotion())

    def demote(self) -> None:
        """From now on it belongs to the member, and starts as a standby."""
        self.must(f'make a standby of {self.data}', self.ctx.exec(self.demotion()))

    def is_primarys(self) -> bool:
        """Whether the server here belongs to the primary resource; otherwise it belongs to the member."""
        if self.ctx.exists(self.claim) or self.ctx.exists(self.promoting):
            return True
        return self.initialised() and not self.ctx.exists(self.signal) and not self.ctx.exists(self.rewinding)

    def conninfo(self, places: list[Address], *more: str) -> str:
        return ' '.join(['host=' + ','.join(address for address, _ in places),
                         'port=' + ','.join(str(port) for _, port in places), f'user={self.user}',
                         'connect_timeout=3 keepalives_idle=5 keepalives_interval=2 keepalives_count=3', *more])

    def following(self, places: list[Address], *more: str) -> str:
        """The WAL receiver ignores connect_timeout: only tcp_user_timeout gets it past a dead address."""
        password = [f'passfile={self.own}/pgpass'] if self.ctx.param('password-secret') else []
        return self.conninfo(places, f'application_name={self.ctx.node} tcp_user_timeout=3000', *password, *more)

    def settings(self) -> dict[str, str]:
        names = ', '.join(f'"{node}"' for node in sorted(self.others))
        return {
            **super().settings(), 'hot_standby': 'on', 'wal_log_hints': 'on', 'wal_keep_size': str(self.ctx.param('keep-wal')),
            'recovery_target_timeline': 'latest', 'wal_retrieve_retry_interval': '500', 'wal_receiver_status_interval': '1',
            'wal_receiver_timeout': '5000', 'wal_sender_timeout': '5000', 'cluster_name': self.ctx.node,
            'synchronous_standby_names': f'ANY 1 ({names})' if self.ctx.param('synchronous') and names else '',
            'primary_conninfo': self.following(list(self.others.values()), 'target_session_attrs=read-write')
            if self.others else '',
        }

    def configure(self, **more: str) -> None:
        level = self.run('postgres', '-C', 'wal_level', '-D', self.data, '-c', f'config_file={self.users_config()}').stdout
        super().configure(wal_level='logical' if level.strip() == 'logical' else 'replica', max_wal_senders='10', **more)
        secret = self.ctx.param('password-secret')
        if secret:
            self.ctx.exec(['sh', '-c', 'umask 077; printf "*:*:*:*:%s\\n" "$PGPASSWORD" > "$1"', 'sh', f'{self.own}/pgpass'],
                          user=self.user, cwd='/', secret_env={'PGPASSWORD': secret})

    def reconfigure(self, **more: str) -> None:
        self.ctx.gate()
        self.configure(**more)
        self.must('reload the configuration', self.run('pg_ctl', '-D', self.data, '-s', 'reload'))

    def apply_settings(self) -> None:
        """Puts the parameters of this resource in force: the server may have been started with others."""
        if self.status().stale:
            self.reconfigure()
            self.ctx.wait_until(lambda: not self.status().stale, timeout=10000, interval=50,
                                what=f'PostgreSQL to load its configuration; see {self.own}/server.log')

    def reset_conninfo(self) -> None:
        """Removes a primary_conninfo of ALTER SYSTEM or pg_basebackup -R, which ties a standby to one primary."""
        if 'primary_conninfo' in self.status().overridden:
            self.ctx.gate()
            self.ctx.log.warn('removing primary_conninfo from postgresql.auto.conf')
            self.must('reset primary_conninfo', self.ask('alter system reset primary_conninfo', self.place()))
            self.reconfigure()

    def status_query(self) -> str:
        return STATUS % ', '.join(map(quoted, self.settings()))

    def status(self) -> Status:
        row, error = self.query(self.status_query())
        if not row:
            raise self.ctx.KitError('BROKEN', f'cannot read the state of replication: {error}. Next: read {self.own}/server.log')
        return Status(row, self.settings())

    def look_around(self) -> dict[str, Position]:
        """The other members that answer."""
        positions = {node: self.position(place) for node, place in self.others.items()}
        return {node: position for node, position in positions.items() if position}

    def acting(self) -> str | None:
        """The member that answers as a primary, or none."""
        return next((node for node, position in self.look_around().items() if not position.in_recovery), None)

    def now(self) -> tuple[float, str]:
        """Seconds since this machine has started, and which start that was."""
        uptime, boot = (self.ctx.read_file(f'/proc/{name}') or '' for name in ('uptime', 'sys/kernel/random/boot_id'))
        return float(uptime.split()[0]), boot.strip()

    def last_following(self) -> tuple[float, int] | None:
        """Seconds since this node was last seen following, and its lag then; None if not since this machine has started."""
        seen: dict[str, Any] = json.loads(self.as_user('cat', self.seen).stdout or '{}')
        at, boot = self.now()
        return (at - seen['at'], seen['lag']) if seen.get('boot') == boot else None


class Member(Streaming):
    """Keeps this node's server running as a standby, while the primary resource is elsewhere or nowhere."""

    def restore(self) -> None:
        self.let_go()
        self.make_own_directory()
        self.write(self.wanted)
        if self.alive() and self.is_primarys():
            return
        self.bring_back()

    def recover(self) -> None:
        if not self.is_primarys():
            self.bring_back()

    def bring_back(self) -> None:
        primary = self.acting()
        if not self.initialised():
            self.demote()
            if not primary:
                self.ctx.warn(f'{self.data} is empty, and no primary answers to copy from')
                return
            self.copy(primary)
        self.stop_if_hung()
        if not self.alive():
            self.demote()
            if primary and self.died_as_primary():
                self.rejoin(primary)
                return
        try:
            self.start()
        except self.ctx.KitError as error:
            if not primary:
                raise
            if self.fork(primary) is None:
                self.rebuild(primary, str(error))
            else:  # a standby that has replayed beyond the fork refuses to start
                self.rejoin(primary)
            return
        if self.is_primarys():
            return
        self.apply_settings()
        if not primary:
            self.ctx.warn('no primary answers to follow')
            return
        if not self.status().source:
            self.reset_conninfo()
        if not self.follows(primary):
            self.rejoin(primary)

    def control(self) -> dict[str, str]:
        """What pg_controldata says; nothing if the control file cannot be read."""
        lines = self.run('pg_controldata', '-D', self.data).stdout.splitlines()
        return {name: value.strip() for name, _, value in (line.partition(':') for line in lines)}

    def died_as_primary(self) -> bool:
        """Then it may have written data that no other member has. A copy that was never started looks the same, except for its label."""
        return self.control().get('Database cluster state') == 'in production' and not self.ctx.exists(f'{self.data}/backup_label')

    def history(self, primary: str) -> dict[int, int]:
        """Where the primary's history leaves each earlier timeline."""
        its = self.position(self.members[primary])
        if not its or its.reached[0] == 1:
            return {}
        text, _ = self.query(f"select pg_read_file('pg_wal/{its.reached[0]:08X}.history')", self.members[primary])
        lines = [line.split() for line in '|'.join(text).splitlines()]
        return {int(fields[0]): lsn(fields[1]) for fields in lines if len(fields) > 1 and fields[0].isdigit()}

    def fork(self, primary: str) -> tuple[int, int] | None:
        """The timeline of the data here and where the primary has left it, if it has."""
        control = self.control()
        if 'Bytes per WAL segment' not in control:
            return None
        timeline = max(int(control["Latest checkpoint's TimeLineID"]), int(control["Min recovery ending loc's timeline"]))
        position = self.history(primary).get(timeline)
        return None if position is None else (timeline, position)

    def rejoin(self, primary: str) -> None:
        """By pg_rewind, which removes what only this node has written; by a copy when that does not help."""
        self.ctx.log.warn(f'pg_rewind undoes what this server may have written and {primary} does not have')
        self.query('checkpoint', self.members[primary])  # pg_rewind reads the timeline of the last checkpoint
        self.stop()
        self.configure()
        self.unlock()
        self.ctx.gate()
        self.keep_discarded(primary)
        self.write(self.rewinding)  # marks it as the member's while there is no signal file
        self.delete(self.signal)  # otherwise pg_rewind could not first recover a server that died as a primary
        source = self.conninfo([self.members[primary]], 'dbname=postgres')
        rewound = self.run('pg_rewind', '-D', self.data, f'--source-server={source}', f'--config-file={self.config}')
        self.demote()
        self.delete(self.rewinding)
        if not rewound.ok:
            self.rebuild(primary, f'pg_rewind: {last_line(rewound.stderr)}')
            return
        try:
            self.start()
        except self.ctx.KitError as error:
            self.rebuild(primary, str(error))
            return
        self.reset_conninfo()  # pg_rewind has brought the primary's postgresql.auto.conf
        if not self.follows(primary):
            self.rebuild(primary, f'it does not follow {primary}: {self.log_end()}')

    def keep_discarded(self, primary: str) -> None:
        """Copies the WAL after the fork to DATA.ark/rewound if it has commits, and reports them."""
        fork = self.fork(primary)
        if not fork:
            return
        timeline, start = fork
        wal, kept = f'{self.data}/pg_wal', f'{self.own}/rewound'
        found = self.as_user('sh', '-c', COMMITS, 'sh', self.program('pg_waldump'), '-p', wal, '-t', str(timeline), '-s', lsn_text(start))
        commits, _, last = self.must(f'read {wal}', found).strip().partition(' ')
        if commits == '0':
            return
        size, end = int(self.control()['Bytes per WAL segment']), lsn(last.rstrip(','))
        # The last record may end in the next segment.
        names = [f'{wal}/{timeline:08X}{at >> 32:08X}{(at & 0xFFFFFFFF) // size:08X}' for at in range(start, end + 2 * size, size)]
        self.must(f'create {kept}', self.as_user('mkdir', '-p', '-m', '700', kept))
        self.must(f'copy the WAL to {kept}', self.as_user('xargs', '-0', 'cp', '-t', kept, text='\0'.join(filter(self.ctx.exists, names))))
        self.ctx.warn(f'pg_rewind discards commits that {primary} does not have: {commits}, in {(end - start) // 1024 + 1} kB of WAL.'
                      f' Next, to see them: pg_waldump -p {kept} -t {timeline} -s {lsn_text(start)}')

    def rebuild(self, primary: str, why: str) -> None:
        if not self.ctx.param('rebuild'):
            raise self.ctx.KitError('BROKEN', f'{why}. To replace the data here with a copy of {primary}: ark resource set'
                                              f' {self.ctx.tag} rebuild=true; ark resource clear {self.ctx.tag}')
        self.ctx.log.warn(why)
        self.stop()
        self.copy(primary)
        self.start()

    def copy(self, primary: str) -> None:
        """Copies the whole primary; one copy of the old data is kept as DATA.ark/replaced."""
        self.ctx.log.warn(f'copying {primary} into {self.data}')
        new, old = f'{self.own}/new', f'{self.own}/replaced'
        self.ctx.gate()
        self.delete(new)
        self.must(f'copy {primary}', self.run('pg_basebackup', '-D', new, '-X', 'stream', '-c', 'fast', '-d',
                                              self.conninfo([self.members[primary]])))
        self.write(f'{new}/standby.signal')
        if self.initialised():
            self.delete(old)
            self.must(f'move {self.data} to {old}', self.in_parent('mv', '-T', self.data, old))
        self.must(f'move {new} to {self.data}', self.in_parent('mv', '-T', new, self.data))

    def follows(self, primary: str) -> bool:
        """Whether it streams soon after it has replayed its own WAL. Returns at once when it never will."""
        attempts = 0
        while attempts < 50:
            if self.query("select 1 from pg_stat_wal_receiver where status = 'streaming'")[0] == ['1']:
                return True
            mine = self.position()
            if self.is_astray(primary, mine):
                return False
            attempts += 0 if mine and mine.replaying else 1
            self.ctx.sleep(200)
        return False

    def is_astray(self, primary: str, mine: Position | None) -> bool:
        """Whether it has replayed something that is not in the history of the primary."""
        its = self.position(self.members[primary])
        if not mine or not its or mine.reached[0] == its.reached[0]:
            return False
        history = self.history(primary)
        return bool(history) and mine.replayed > history.get(mine.reached[0], -1)

    def quick_check(self) -> HealthWords:
        if self.is_primarys():
            return healthy()
        if not self.initialised():
            primary = self.acting()
            return health('failed', f'{self.data} is empty, and {primary} can be copied') if primary else healthy(
                f'{self.data} is empty, and no primary answers to copy from')
        if not self.alive():
            self.ctx.sleep(1000)  # the primary resource may just be handing it over
        row, verdict = self.examine(self.status_query())
        if self.is_primarys():
            return healthy()
        if verdict:
            return verdict
        mine = Status(row, self.settings())
        if not mine.in_recovery:
            return health('unknown', 'it is a primary that is being demoted')
        if not mine.source:
            return self.alone(mine)
        self.note(mine.source, mine.lag)
        if mine.stale:
            return drifted(mine)
        behind = mine.lag > self.ctx.param('max-lag')
        return healthy(mine.override_warning() or (f'{mine.lag} bytes behind the primary, more than max-lag' if behind else ''))

    def note(self, source: Address, lag: int) -> None:
        """It follows: records this, its lag and whether the primary waits for standbys, for the case that the primary is lost."""
        at, boot = self.now()
        self.write(self.seen, json.dumps({'at': at, 'boot': boot, 'lag': lag}))
        waits, _ = self.query(SYNCHRONOUS + ', pg_is_in_recovery()', source)
        if waits == ['t', 'f']:
            self.delete(self.asynchronous)
        elif waits == ['f', 'f'] and not self.ctx.exists(self.asynchronous):
            self.write(self.asynchronous)

    def alone(self, mine: Status) -> HealthWords:
        primary = self.acting()
        if not primary:
            return healthy('no primary answers to follow')
        position = self.position()
        if self.is_astray(primary, position):
            return health('failed', f'it has gone another way than {primary}, and cannot follow without pg_rewind')
        if 'primary_conninfo' in mine.overridden:
            return health('drifted', f'it does not follow {primary}, because postgresql.auto.conf overrides primary_conninfo')
        last = self.last_following()
        if (last and last[0] < 15) or (position and position.replaying):
            return healthy(f'not following {primary} yet')
        return health('failed', f'it does not follow {primary}: {self.log_end()}')

    def remove(self) -> None:
        self.delete(self.wanted)
        if self.is_primarys() and self.alive():
            try:  # the primary resource may be on its way out, too
                self.ctx.wait_until(lambda: not self.is_primarys() or not self.alive(), timeout=10000, interval=100,
                                    what='the primary resource to leave this server')
            except self.ctx.KitError:
                if not self.is_primarys():
                    raise
                self.ctx.warn('the server runs on, because the primary resource is here')
                return
        self.stop()

    def standby_check(self) -> list[Finding]:
        return []


class Primary(Streaming):
    """The primary role: promotes this node's standby, and demotes it again."""

    def restore(self) -> None:
        self.let_go()
        mine = self.await_standby()
        self.ctx.gate()
        if not mine.in_recovery:
            self.write(self.claim)
            self.delete(self.promoting)
            self.apply_settings()
            return
        self.write(self.promoting)  # from here on the member leaves the configuration alone
        try:
            seen = self.survey()
            self.catch_up(mine, seen)
            self.judge(seen)
            self.apply_settings()
        except self.ctx.KitError:
            self.delete(self.promoting)
            raise
        self.promote()

    def await_standby(self) -> Position:
        """The member resource of this node keeps a server running; it may still be starting it."""
        absent = 0
        while absent < 50:
            position = self.position()
            if position and not position.replaying:
                return position
            absent = 0 if self.alive() else absent + 1
            if self.ctx.time_left() < 5000:
                raise self.ctx.KitError('INDETERMINATE', f'PostgreSQL here is still starting or replaying its WAL: {self.log_end()}')
            self.ctx.sleep(200)
        raise self.ctx.KitError('BROKEN', f'no standby runs on {self.ctx.node}. Next: look at its member resource')

    def survey(self) -> dict[str, Position]:
        """The other members that answer. One that has just started gets a few seconds to replay its WAL."""
        for _ in range(10):
            seen = self.look_around()
            for node, position in seen.items():
                if not position.in_recovery:
                    raise self.ctx.KitError('DENIED', f'{node} answers as a primary; stop PostgreSQL there')
            if not any(position.replaying for position in seen.values()):
                break
            self.ctx.sleep(300)
        return seen

    def catch_up(self, mine: Position, seen: dict[str, Position]) -> None:
        """Fetches what this member lacks from the member that has most."""
        ahead = [node for node in seen if seen[node].reached > mine.reached]
        if not ahead:
            return
        best = max(ahead, key=lambda node: seen[node].reached)
        self.ctx.log.info(f'{best} has {seen[best]}, this node {mine}: fetching the rest')
        self.reset_conninfo()
        self.reconfigure(primary_conninfo=self.following([self.members[best]]))
        try:
            self.ctx.wait_until(lambda: (self.position() or mine).reached >= seen[best].reached, timeout=10000, interval=100,
                                what='the rest of the WAL')
        except self.ctx.KitError:
            raise self.ctx.KitError('DENIED', f'{best} has {seen[best]}, which this node ({mine}) could not fetch from it;'
                                              f' {best} must be the primary')
        finally:
            self.reconfigure()

    def judge(self, seen: dict[str, Position]) -> None:
        """Refuses the promotion if a member whose position is unknown may have commits that this node must not lose."""
        unknown = [f'{node} is still replaying its WAL' if node in seen else f'{node} does not answer'
                   for node in self.others if node not in seen or seen[node].replaying]
        doubt = self.doubt(len(unknown)) if unknown else ''
        if doubt and self.ctx.param('trust') != self.ctx.node:
            raise self.ctx.KitError('DENIED', f'{self.ctx.node} may lack commits: {", ".join(unknown)}, and {doubt}. Next: wait for'
                                              f' those members, or accept the loss: ark resource set {self.ctx.tag} trust={self.ctx.node}')

    def doubt(self, unknown: int) -> str:
        if self.ctx.param('synchronous'):
            if unknown > 1:
                return 'they may be the only members that have an acknowledged commit'
            if not self.ctx.exists(self.asynchronous):
                return ''
        last, limit = self.last_following(), self.ctx.param('max-silence') / 1000
        if not last:
            return 'this standby was not seen following since this machine has started'
        silence, lag = last
        if silence > limit:
            return f'this standby was last seen following {silence:.0f} s ago (max-silence {limit:.0f} s)'
        if lag > self.ctx.param('max-lag'):
            return f'this standby was {lag} bytes behind (max-lag {self.ctx.param("max-lag")})'
        return ''

    def promote(self) -> None:
        self.ctx.gate()
        self.write(self.claim)
        seconds = max(1, self.ctx.time_left() // 1000 - 3)
        promoted = self.run('pg_ctl', '-D', self.data, '-s', '-w', '-t', str(seconds), 'promote')
        row, error = self.query('select pg_is_in_recovery()')
        if row != ['f']:
            raise self.ctx.KitError('INDETERMINATE', f'promotion: {error or last_line(promoted.stderr)}')
        self.delete(self.promoting, self.asynchronous)
        self.start_checkpoint()

    def start_checkpoint(self) -> None:
        """pg_rewind needs the first checkpoint of a timeline: start it now, not in a few minutes, and do not wait for it."""
        self.as_user('sh', '-c', 'exec "$@" >/dev/null 2>&1 &', 'sh', self.program('psql'), '-Xqd',
                     f'host={self.sockets} port={self.port} dbname=postgres user={self.user}', '-c', 'checkpoint')

    def remove(self) -> None:
        was_alive = self.alive()
        if not self.is_primarys() and (self.initialised() or not was_alive):
            return
        self.stop()
        self.demote()
        if was_alive and self.initialised() and self.ctx.exists(self.wanted):
            self.launch('-W')
            if not self.ctx.exists(self.wanted):
                self.stop()

    def standby_check(self) -> list[Finding]:
        """A replica belongs on a standby, and a second primary does not."""
        return self.astray() if self.alive() and self.is_primarys() else []

    def recover(self) -> None:
        if not self.initialised():
            raise self.ctx.KitError('BROKEN', f'the data in {self.data} is gone')
        if not self.is_primarys() or self.ctx.exists(self.promoting):
            raise self.ctx.KitError('BROKEN', 'the server here is a standby')
        self.stop_if_hung()
        self.start()
        self.apply_settings()

    def quick_check(self) -> HealthWords:
        if self.initialised() and not self.is_primarys():
            return health('failed', 'the server here is a standby')
        row, verdict = self.examine(self.status_query())
        if verdict:
            return verdict
        mine = Status(row, self.settings())
        if mine.in_recovery:
            return health('failed', 'the server here is in recovery')
        return drifted(mine) if mine.stale else healthy(mine.override_warning() or self.warning(mine))

    def warning(self, mine: Status) -> str:
        following = len(self.others.keys() & mine.standbys.keys())
        if self.ctx.param('synchronous') and self.others and not mine.synchronous:
            return 'commits do not wait for a standby, because synchronous_commit is off or local. Next: set it to on'
        if mine.synchronous and not following:
            return ('commits wait, because no standby follows. Next: restore a member, or go on without one:'
                    f' ark resource set {self.ctx.tag} synchronous=false trust={self.ctx.node} --now')
        if self.ctx.param('trust'):
            return 'trust is set; take it away when all members follow'
        return f'{following} of {len(self.others)} standbys follow' if following < len(self.others) else ''

    def data_check(self) -> list[Copy]:
        """The primary's view: a standby that is cut off cannot know how far behind it is."""
        row, _ = self.query(self.status_query())
        mine = Status(row, self.settings()) if row else None
        if not mine or mine.in_recovery:
            return []  # quick_check reports this
        copies: list[Copy] = [{'node': self.ctx.node, 'state': 'current'}]
        if mine.synchronous and not self.others.keys() & mine.standbys.keys():
            return copies  # no commit is acknowledged, so no copy falls behind
        for node in self.others:
            if node not in mine.standbys:
                copies.append({'node': node, 'state': 'outdated', 'why': 'it does not follow the primary',
                               'next': f'check the member resource of {node} and the network: ark status'})
            elif mine.synchronous or mine.standbys[node] <= self.ctx.param('max-lag'):  # catch_up fetches the rest
                copies.append({'node': node, 'state': 'current'})
            else:
                copies.append({'node': node, 'state': 'outdated', 'why': 'it is more than max-lag behind the primary'})
        return copies


def row_of(answer: ExecResult) -> tuple[list[str], str]:
    if answer.ok:
        return answer.stdout.rstrip('\n').split('|'), ''
    return [], 'timeout expired' if answer.timed_out else answer.stderr.partition('\n')[0]


def lsn(text: str) -> int:
    high, low = text.split('/')
    return (int(high, 16) << 32) + int(low, 16)


def lsn_text(position: int) -> str:
    return f'{position >> 32:X}/{position & 0xFFFFFFFF:X}'


def health(word: Literal['drifted', 'failed', 'unanswered', 'unknown'], reason: str) -> HealthWords:
    return {'health': word, 'reason': reason}


def healthy(warning: str = '') -> HealthWords:
    return {'health': 'healthy', 'warning': warning}


def drifted(status: Status) -> HealthWords:
    return health('drifted', f'the server runs with another value of {", ".join(status.stale)}')


def last_line(text: str) -> str:
    lines = [line.strip() for line in text.splitlines() if line.strip()]
    return lines[-1] if lines else ''


def quoted(value: str) -> str:
    return "'" + value.replace("'", "''") + "'"


def of(ctx: Context) -> SharedDisk | Member | Primary:
    if ctx.param('mode') == 'shared-disk':
        return SharedDisk(ctx)
    return Primary(ctx) if ctx.param('role') == 'primary' else Member(ctx)


def restore(ctx: Context) -> None:
    of(ctx).restore()


def remove(ctx: Context) -> None:
    of(ctx).remove()


def quick_check(ctx: Context) -> HealthWords:
    return of(ctx).quick_check()


def recover(ctx: Context) -> None:
    of(ctx).recover()


def deep_check(ctx: Context) -> HealthWords:
    """With streaming, no answer counts as failed here."""
    found = quick_check(ctx)
    if found['health'] == 'unanswered' and ctx.param('mode') == 'streaming':
        return health('failed', f"no answer: {found['reason']}")
    return found


def standby_check(ctx: Context) -> list[Finding]:
    return of(ctx).standby_check()


def data_check(ctx: Context) -> list[Copy]:
    resource = of(ctx)
    return resource.data_check() if isinstance(resource, Primary) else []
