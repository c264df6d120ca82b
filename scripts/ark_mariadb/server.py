"""Starts, stops and queries one server."""

from __future__ import annotations

from ark_database.common import DataDirectory, health, last_line

TYPE_CHECKING = False  # GraalPy takes long to import typing
if TYPE_CHECKING:
    from ark import Context, ExecResult, Finding, HealthWords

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

# As Debian and Ubuntu, Red Hat and Amazon Linux, and MariaDB's own archives install it.
PROGRAMS = ('/usr/sbin/mariadbd', '/usr/libexec/mariadbd', '/usr/bin/mariadbd', '/usr/local/mysql/bin/mariadbd')

# Prints the version of the server $1 and any engine for its binary log, and checks the option file $2 without touching any data.
TRY_OPTIONS = r'''
"$1" --no-defaults --version || exit 3
empty=$(mktemp -d -p /tmp) || exit 1 # the TMPDIR of the node may be closed to this user
trap 'rm -rf "$empty"' EXIT
"$1" "$2" --datadir="$empty" --log-error= --skip-log-bin --help --verbose > "$empty/help" || exit
grep -i '^binlog-storage-engine  *innodb' "$empty/help" || true
'''

# What the kit's statements rely on, whatever the server's defaults are.
SESSION = """set max_statement_time = 0, autocommit = 1, completion_type = NO_CHAIN, sql_safe_updates = 0, sql_big_selects = 1, old_passwords = 0,
  sql_select_limit = 18446744073709551615, sql_mode = 'NO_BACKSLASH_ESCAPES,NO_AUTO_CREATE_USER'; set session transaction read write;
"""

HUNG_MILLIS = 15000
NO_SUCH_TABLE = 1146
LOCK_WAIT_TIMEOUT = 1205
NO_SUCH_QUERY = 1957
USER_IS_BLOCKED = 4150
CANNOT_CONNECT = (2002, 2003)
BUSY = (1040, 1053, 1203, 1226)  # too many connections, or it is shutting down
ACCESS_DENIED = (1044, 1045, 1227, 1698)
# The server is too old for SESSION, or the account's plugin is missing, its password has expired, or it is locked.
REFUSED_SESSION = (1064, 1193, 1231, 1524, 1820, 1862, USER_IS_BLOCKED, 4151)
NOT_RUN = (126, 127)  # exit codes: the client is not installed


class Answer:
    """The result of statements. `fields` needs each of them to return one row or none."""

    def __init__(self, result: ExecResult) -> None:
        lines = result.stdout.split('\n')
        self.ok, self.exit_code = result.ok, result.exit_code
        self.rows = [line.split('\t') for line in lines[1:] if line]  # of a single statement
        self.timed_out = result.timed_out
        self.fields = {name: value for names, values in zip(lines[::2], lines[1::2])
                       for name, value in zip(names.split('\t'), values.split('\t'))}
        self.error = 'MariaDB did not answer in time' if result.timed_out else last_line(result.stderr)
        # The client wraps what a server says before the handshake, such as a refusal because it is full.
        wrapped = self.error.partition('cannot be verified: ')[2]
        words = (f'ERROR {wrapped}' if wrapped else self.error).split()
        self.code = int(words[1]) if len(words) > 1 and words[0] == 'ERROR' and words[1].isdigit() else 0


class Server(DataDirectory):
    """The MariaDB of one data directory on this node."""

    def __init__(self, ctx: Context, data: str, socket: str) -> None:
        super().__init__(ctx, data)
        is_debian = ctx.exists('/etc/mysql/my.cnf')
        self.socket = socket or ('/run/mysqld/mysqld.sock' if is_debian else '/var/lib/mysql/mysql.sock')
        self.log = f'{self.own}/server.log'
        self.program: str = ctx.param('program') or next((path for path in PROGRAMS if ctx.exists(path)), PROGRAMS[0])
        self.config: str = ctx.param('config-file') or ('/etc/mysql/my.cnf' if is_debian else '/etc/my.cnf')
        self.defaults = f'--defaults-file={self.config}'
        self.options_file = f'{self.own}/options'  # what the option file said at the last start
        self.identity_file = f'{self.data}/ark-identity'  # names the data until a primary has written its term
        self.terms_file = f'{self.data}/ark-terms'  # the rows of TERMS up to that of the primary which it is, or has last followed
        self.source_file = f'{self.data}/ark-source'  # the row of TERMS of the primary that fills the relay log
        self.term_file = f'{self.data}/ark-term'  # the last row of TERMS, from a promotion until the server is a replica again

    def error_of(self, result: ExecResult) -> str:
        return first_error(result.stderr or result.stdout)

    def ask(self, sql: str, timeout: int = 5000) -> Answer:
        return self.client(['--protocol=socket', f'--socket={self.socket}', f'--user={self.user}'], sql, timeout, {})

    def query(self, sql: str) -> Answer:
        """For a duty, which must not take an error for an empty result."""
        answer = self.ask(sql)
        if not answer.ok:
            raise self.ctx.KitError('TRANSIENT', answer.error)
        return answer

    def client(self, options: list[str], sql: str, timeout: int, env: dict[str, str]) -> Answer:
        return Answer(self.exec(['mariadb', '--no-defaults', '--batch', '--skip-print-query-on-error', *options],
                                input=SESSION + sql, timeout=timeout, user=self.user, cwd='/', env=env))

    def change(self, what: str, sql: str) -> None:
        self.ctx.gate()
        answer = self.ask(sql, self.ctx.time_left())
        if not answer.ok:
            raise self.ctx.KitError('BROKEN', f'cannot {what}: {answer.error}. Next: read {self.log}')

    def staging(self) -> Server:
        """Where new data is made."""
        return Server(self.ctx, f'{self.own}/new', f'{self.own}/new.sock')

    def initialised(self) -> bool:
        return self.ctx.exists(f'{self.data}/mysql')

    def alive(self) -> bool:
        """Whether the server that this kit started runs. MariaDB writes its pid file only after crash recovery."""
        return bool(self.commands())

    def commands(self) -> list[str]:
        return [process.command for process in self.ctx.processes(name=self.program.rpartition('/')[2])
                if f' --datadir={self.data} --log-error={self.log} ' in process.command]

    def missing(self, *programs: str) -> list[str]:
        return self.as_user('sh', '-c', 'for name; do command -v "$name" > /dev/null || echo "$name"; done', 'sh', *programs).stdout.split()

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
            sockets = self.socket.rpartition('/')[0]
            if sockets and not self.ctx.exists(sockets):  # the distribution's unit, which is disabled, would create it
                self.must(f'create {sockets}', self.in_parent('install', '-d', '-o', self.user, '-m', '755', sockets, of=sockets))
            argv = [self.program, self.defaults, f'--datadir={self.data}', f'--log-error={self.log}',
                    f'--socket={self.socket}', f'--pid-file={self.own}/server.pid', *options]
            # Waits for the exec, so that alive() sees the server.
            launch = ('log=$1; options=$2; shift 2; "$1" "$2" --print-defaults > "$options"; "$@" >>"$log" 2>&1 &'
                      ' while read -r _ name state _ < /proc/$!/stat && [ "$name" = "(sh)" ] && [ "$state" != Z ]; do :; done')
            self.ctx.gate()
            self.must('start MariaDB', self.ctx.exec(
                [*(['env', '-i', 'PATH=/usr/bin:/bin'] if shared else []), 'sh', '-c', launch, 'sh', self.log, self.options_file, *argv],
                user=self.user, cwd='/', shared=shared))
        self.await_answer()

    def await_answer(self) -> None:
        self.ctx.wait_until(self.require_answer, timeout=max(self.ctx.time_left() - 10000, 1000),
                            what=f'an answer of MariaDB; see {self.log}')
        if not self.alive():
            raise self.ctx.KitError('BROKEN', f'MariaDB did not start: {self.complaint()}. Next: read {self.log}')

    def require_answer(self) -> bool:
        """Also returns when the server has ended."""
        if (error := self.silence()) is not None and self.alive():
            raise self.ctx.KitError('TRANSIENT', error)
        return True

    def silence(self) -> str | None:
        """Why it does not answer; None if it does. Raises an error that no waiting or restart can cure."""
        answer = self.ask('select 1')
        if answer.code in ACCESS_DENIED:
            raise self.ctx.KitError('DENIED', f'{answer.error}. Next, in MariaDB: GRANT ALL ON *.* TO {self.user}@localhost'
                                              ' IDENTIFIED VIA unix_socket WITH GRANT OPTION')
        if answer.code in REFUSED_SESSION:
            raise self.ctx.KitError('DENIED', f'MariaDB runs, but refuses the session of this kit: {answer.error}.'
                                              f' Next: check its version, and the account {self.user}@localhost')
        if answer.exit_code in NOT_RUN:
            raise self.ctx.KitError('DENIED', f'the client mariadb does not run: {answer.error}. Next: install the client package of MariaDB')
        return None if answer.ok or answer.code in BUSY else answer.error

    def stop(self) -> None:
        """Cleanly, and by force when that takes too long."""
        self.signal('TERM')
        deadline = max(self.ctx.time_left() - self.ctx.param('grace'), 10000)
        while self.signal('0'):
            if self.ctx.time_left() <= deadline:
                self.kill('it did not shut down in time')
            self.ctx.sleep(100)

    def kill(self, why: str) -> None:
        if self.signal('KILL'):
            self.ctx.warn(f'MariaDB was killed, because {why}. Its next start runs crash recovery; check the tables that do not use InnoDB')
            self.discard()

    def discard(self) -> None:
        """Kills a server whose data is not needed."""
        self.ctx.wait_until(lambda: not self.signal('KILL'), what='the end of MariaDB')

    def disk_is_full(self) -> bool:
        """MariaDB then lets commits wait for space, and goes on answering queries."""
        found = self.as_user('stat', '-f', '-c', '%a %S %d %c', self.data)
        if not found.ok:
            return False
        free_blocks, block_size, free_inodes, inodes = map(int, found.stdout.split())
        return free_blocks * block_size < 65536 or (inodes > 0 and free_inodes == 0)

    def require_room(self) -> None:
        if self.disk_is_full():
            raise self.ctx.KitError('TRANSIENT', f'the disk of {self.data} is full. Next: make room there')

    def stop_if_hung(self) -> None:
        if self.alive() and self.silence() is not None:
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
        # A dump that is being restored drops each system table for a moment.
        return {}, health('unknown' if answer.code in (*BUSY, *ACCESS_DENIED, NO_SUCH_TABLE) else 'failed', answer.error)

    def try_options(self) -> ExecResult:
        return self.as_user('sh', '-c', TRY_OPTIONS, 'sh', self.program, self.defaults)

    def preflight(self) -> list[Finding]:
        install = 'install the server package of MariaDB'
        try:
            tried = self.try_options()
        except self.ctx.KitError as error:
            return [{'severity': 'error', 'what': f'MariaDB cannot run as {self.user}', 'why': str(error), 'next': install}]
        version = tried.stdout.partition(' Ver ')[2].partition('-')[0].split('.')
        if len(version) != 3:
            return [{'severity': 'error', 'what': f'{self.program} does not run', 'why': last_line(tried.stderr),
                     'next': f'{install}, or: ark resource set {self.ctx.tag} program=PATH'}]
        replicates = bool(self.ctx.replication)
        if replicates and not (10, 11) <= (int(version[0]), int(version[1])) < (13, 0):
            return [{'severity': 'error', 'what': 'replication needs MariaDB 10.11, 11 or 12',
                     'why': f"{self.program} is version {'.'.join(version)}", 'next': 'install the server package of such a release'}]
        if replicates and 'binlog-storage-engine' in tried.stdout:
            return [{'severity': 'error', 'what': 'replication needs the binary log in files of its own',
                     'next': f'remove binlog_storage_engine from {self.config}'}]
        clients = ['mariadb', *(['mariadb-dump', 'mariadb-binlog', 'mariadb-install-db', 'awk'] if replicates else [])]
        if missing := self.missing(*clients):
            return [{'severity': 'error', 'what': f"not in PATH: {', '.join(missing)}",
                     'next': 'install the client and server packages of MariaDB'}]
        if not replicates and not self.ctx.exists(self.config) and not self.initialised() and self.ctx.param('config-file'):
            return [{'severity': 'absent', 'what': f'{self.config} is missing', 'why': 'it may be on the disk of the data'}]
        if not tried.ok:
            from ark_mariadb.option_file import explain
            return [{'severity': 'error', 'what': 'MariaDB refuses its configuration', 'why': explain(self, tried.stderr),
                     'next': f'correct {self.config}'}]
        return [{'severity': 'ok', 'what': f"MariaDB {'.'.join(version)} runs as {self.user}, and reads {self.config}"}]

    def stray(self, what: str) -> list[Finding]:
        return [{'severity': 'error', 'what': f'{what} in {self.data}, pid {pid}',
                 'next': f'systemctl disable --now mariadb; kill {pid}'} for pid in self.signal('0')]


def first_error(text: str) -> str:
    """The programs mark an error in different ways, and their last line is often only its consequence."""
    marks = ('ERROR', 'error: ', 'Error: ', ': Error ', "Couldn't ")
    return next((line for line in text.splitlines() if any(mark in line for mark in marks)), last_line(text))[:300]


def quoted(text: str) -> str:
    """A string of SQL, with NO_BACKSLASH_ESCAPES."""
    return "'" + text.replace("'", "''") + "'"
