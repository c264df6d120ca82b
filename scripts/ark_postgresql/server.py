"""Starts, stops and queries the PostgreSQL of one data directory."""

from __future__ import annotations

import time

from ark_database.common import DataDirectory, health, last_line

TYPE_CHECKING = False
if TYPE_CHECKING:
    from ark import Context, ExecResult, Finding, HealthWords
    Address = tuple[str, int]

# Kills every process of the data directory $1, even if that was deleted, and prints their pids.
# Starts no program per process: this has 100 ms.
END = r'''
# shellcheck disable=SC2013,SC2086 # pids, and paths in /proc
data=$1 commands='' directories=''
end() { for pid; do kill -KILL "$pid" 2>/dev/null && echo "$pid"; done; }
for process in /proc/[0-9]*; do
  read -r name 2>/dev/null < "$process/comm" || continue
  [ "$name" = postgres ] || continue
  commands="$commands $process/cmdline" directories="$directories $process/cwd"
done
if [ -n "$commands" ]; then
  for file in $(grep -lszxF -e "config_file=$data.ark/postgresql.conf" $commands); do
    process=${file%/*} children=''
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

# Prints the pid and the title of each child of the process $1.
CHILDREN = r'''children=$(cat "/proc/$1/task/$1/children") || exit
for pid in $children; do printf '%s ' "$pid"; tr '\0' ' ' < "/proc/$pid/cmdline"; echo; done'''

STARTING = 'ark starts PostgreSQL'  # in server.log, before each start

# An audited server logs these for each session of the kit.
CHATTER = ('LOCATION:  ', 'connection received', 'connection auth', 'disconnection: ')

# What the kit's sessions rely on, whatever the server, the database or the role sets.
SESSION = ' '.join(f'-c {setting}' for setting in [
    'statement_timeout=4s', 'lock_timeout=0', 'idle_session_timeout=0', 'idle_in_transaction_session_timeout=0',
    'default_transaction_read_only=off', r'default_transaction_isolation=read\ committed', 'search_path=pg_catalog',
    'standard_conforming_strings=on', 'client_min_messages=error', 'jit=off'])

OLDEST_VERSION = 15
INSTALL_NEWER = 'install a newer server package (Red Hat 9: dnf module install postgresql:16/server), and upgrade any data with pg_upgrade'

HUNG_SECONDS = 5  # for the shutdown of a server that does not answer

SHUTDOWN_CHECK_SECONDS = 2  # between the checks of a shutdown that takes long


class Server(DataDirectory):
    """PostgreSQL of this node's data directory."""

    def __init__(self, ctx: Context) -> None:
        super().__init__(ctx, ctx.param('data-directory'))
        self.sockets: str = ctx.param('socket-directory')
        self.config = f'{self.own}/postgresql.conf'
        self.settings_file = f'{self.own}/settings.conf'  # the parameter settings
        self.earlier_settings = f'{self.own}/settings.earlier'  # exists until a session has opened with a change
        self.both_configs = f'{self.own}/included.conf'  # includes the user's file, and then that one
        self.port: int = ctx.param('port')
        self.peer_user = self.user
        self.programs: str = ctx.param('bin-directory')

    def broken(self, why: str) -> Exception:
        return self.ctx.KitError('BROKEN', why)

    def transient(self, why: str) -> Exception:
        return self.ctx.KitError('TRANSIENT', why)

    def denied(self, why: str) -> Exception:
        return self.ctx.KitError('DENIED', why)

    def warn(self, text: str) -> None:
        if text:
            self.ctx.warn(text)

    def sh(self, script: str, *arguments: str, text: str = '') -> ExecResult:
        return self.as_user('sh', '-ec', script, 'sh', *arguments, text=text)

    def error_of(self, result: ExecResult) -> str:
        """PostgreSQL's tools end with a hint, or with what they clean up."""
        errors = [line for line in result.stderr.splitlines() if any(word in line for word in (': error: ', 'ERROR:', 'FATAL:', 'PANIC:'))]
        return errors[0].strip() if errors else 'it took too long' if result.timed_out else last_line(result.stderr)

    def program(self, name: str) -> str:
        return f'{self.programs or self.find_programs()}/{name}'

    def version(self) -> str:
        """The major version of the data; empty if there is none."""
        text = self.as_user('cat', f'{self.data}/PG_VERSION').stdout.strip() if self.initialised() else ''
        return text if text.isdigit() else ''

    def require_version(self, major: str) -> None:
        if is_too_old(major):
            raise self.denied(f'this kit needs PostgreSQL {OLDEST_VERSION} or later, not {major}. Next: {INSTALL_NEWER}')

    def find_programs(self) -> str:
        """As Debian and Ubuntu, PostgreSQL's own RPMs, Red Hat and Amazon Linux, and a build from source install them."""
        for process in self.ctx.processes(pid_file=f'{self.data}/postmaster.pid'):
            program, *arguments = process.command.split() or ['']
            if self.data in arguments and program.startswith('/usr/') and program.endswith('/bin/postgres'):
                self.programs = program.removesuffix('/postgres')
                return self.programs
        version = self.version()
        installed = [*(self.ctx.list_dir('/usr/lib/postgresql') or []),
                     *(name[6:] for name in self.ctx.list_dir('/usr') or [] if name.startswith('pgsql-'))]
        versions = [version] if version else sorted(filter(str.isdigit, installed), key=int, reverse=True)
        places = [place for each in versions for place in (f'/usr/lib/postgresql/{each}/bin', f'/usr/pgsql-{each}/bin')]
        for place in [*places, '/usr/bin', '/usr/local/pgsql/bin']:
            if self.ctx.exists(f'{place}/pg_ctl'):
                self.programs = place if version else ''  # data that is yet to come may need another version
                return place
        raise self.broken(f"{f'PostgreSQL {version}'.strip()} is not installed in a usual place. Next: install"
                          f' its server package, or: ark resource set {self.ctx.tag} bin-directory=DIRECTORY')

    def peer_password(self) -> str:
        """For the other servers, if it is not that of `password-secret`."""
        return ''

    def run(self, program: str, *arguments: str, timeout: int | None = None, detached: bool = False, remote: bool = False,
            text: str = '', options: str = '') -> ExecResult:
        argv = [self.program(program), *arguments]
        if detached:
            argv = ['env', '-i', 'PATH=/usr/local/bin:/usr/bin:/bin', 'LC_MESSAGES=C', *argv]
        secret = self.ctx.param('password-secret')
        environment = {'LC_ALL': 'C', 'PGOPTIONS': f'{SESSION} -c lc_messages=C{options}'}
        if remote and self.peer_password():  # only a superuser may set lc_messages
            secret = ''
            environment.update(PGPASSWORD=self.peer_password(), PGOPTIONS=SESSION)
        return self.exec(argv, timeout, user=self.user, cwd='/', env=environment, input=text,
                         secret_env={'PGPASSWORD': secret} if secret and not detached else {},
                         shared=detached)

    def place(self, at: Address | None = None, *more: str) -> str:
        host, port = at or (self.sockets, self.port)
        return ' '.join([f'host={host} port={port} dbname=postgres user={self.peer_user if at else self.user} connect_timeout=2',
                         *more])

    def ask(self, sql: str, place: str, remote: bool = False) -> ExecResult:
        """By psql, which adds the SQLSTATE to errors of a statement, though not to those of a connection."""
        return self.run('psql', '-XAtq', '-F', '|', '-v', 'VERBOSITY=verbose', '-d', place, '-c', sql, timeout=5000, remote=remote)

    def query(self, sql: str, at: Address | None = None) -> tuple[list[str], str]:
        """One row and no error, or an empty row and the error; a row is a list of texts."""
        return row_of(self.ask(sql, self.place(at), remote=bool(at)))

    def initialised(self) -> bool:
        return self.ctx.exists(f'{self.data}/PG_VERSION')

    def postmasters(self, user: str | None = None) -> list[int]:
        """The pid file may be gone, or from an earlier start or another node. With -C, postgres only prints a setting."""
        return ([process.pid for process in self.ctx.processes(pid_file=f'{self.data}/postmaster.pid', user=user)
                 if self.data in process.command.split()]
                or [process.pid for process in self.ctx.processes(name='postgres', user=user)
                    if f'config_file={self.config}' in process.command.split() and '-C' not in process.command.split()])

    def alive(self) -> bool:
        return bool(self.postmasters())

    def runs_with_kit_file(self) -> bool:
        return any(self.config in process.command for process in self.ctx.processes(pid_file=f'{self.data}/postmaster.pid'))

    def reload(self) -> None:
        if not [pid for pid in self.postmasters(self.user) if self.ctx.kill(pid, 'HUP')]:
            raise self.broken(f'cannot reload the configuration: PostgreSQL does not run as {self.user}')

    def log_files(self) -> list[str]:
        """server.log, and then the file of the logging collector, if that runs."""
        path = self.as_user('cat', f'{self.data}/current_logfiles').stdout.partition('\n')[0].partition(' ')[2]
        return [f'{self.own}/server.log', *([path if path.startswith('/') else f'{self.data}/{path}'] if path else [])]

    def log_end(self) -> str:
        """The last error since its last start, with its detail, or else the last line."""
        lines = [line for file in self.log_files() for line in since_last_start(self.as_user('tail', '-n', '200', '--', file).stdout)[-20:]]
        for line, after in reversed(list(zip(lines, [*lines[1:], '']))):
            is_refused_client = 'FATAL:' in line and ' the database system is ' in line
            if not is_refused_client and any(word in line for word in ('ERROR:', 'FATAL:', 'PANIC:')):
                detail = after.partition('DETAIL:')[2].strip()
                return (f'{line.strip()}: {detail}' if detail else line.strip())[:300].rstrip('.')
        return last_line('\n'.join(lines))[:300].rstrip('.')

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

    def included_config(self) -> str:
        """The file with all settings but those of the kit."""
        return self.both_configs if self.ctx.exists(self.both_configs) else self.users_config()

    def prepare_config(self) -> None:
        """Before a start."""
        self.include_settings()

    def include_settings(self) -> None:
        if self.ctx.exists(self.settings_file):
            self.write(self.both_configs, f'include {quoted(self.users_config())}\ninclude_if_exists {quoted(self.settings_file)}\n')

    def require_config(self) -> None:
        if self.initialised() and not self.ctx.exists(self.users_config()):
            raise self.broken(f'{self.users_config()} does not exist. Next: {self.advice_on_missing_config()}')

    def advice_on_missing_config(self) -> str:
        if self.ctx.param('config-file'):
            return f'copy it and the files that it names to this node, or: ark resource set {self.ctx.tag} config-file=FILE'
        return 'Debian and Ubuntu keep it in /etc/postgresql; follow "Adopt a running database" in docs/guides/postgresql.md'

    def defaults(self, settings: dict[str, str]) -> dict[str, str]:
        """Settings that the user's own file overrides."""
        return {'listen_addresses': self.ctx.param('listen')} if self.sets_listen_addresses() else {}

    def sets_listen_addresses(self) -> bool:
        """Once it was replicated: its clients rely on them, also when replication has ended."""
        return self.as_user('grep', '-qs', '^listen_addresses = ', self.config).ok

    def configure(self, **more: str) -> None:
        if not self.ctx.exists(self.config):
            self.make_own_directory()
        settings = {**self.settings(), **more}
        self.write(self.config, '# Written by ark. Your own settings belong in the file that is included here.\n'
                                f'{config_lines(self.defaults(settings))}include {quoted(self.included_config())}\n{config_lines(settings)}')

    def raised_limits(self, settings: dict[str, str]) -> dict[str, str]:
        """What a start with these settings needs on its command line."""
        return {}

    def launch(self, *options: str, **settings: str) -> None:
        """Starts it, in the role that its data directory shows, unless it runs already."""
        self.ctx.gate()
        if self.alive():
            return
        self.require_version(self.version())
        self.require_config()
        self.make_own_directory()
        self.prepare_config()
        self.configure(**settings)
        if not self.ctx.exists(self.sockets):  # below /run, it may be made only by a unit that is disabled
            self.must(f'create {self.sockets}', self.in_parent('install', '-d', '-o', self.user, self.sockets, of=self.sockets))
        self.unlock()
        self.as_user('sh', '-c', 'umask 077; rm -f "$1/current_logfiles"; echo "$2" >> "$1.ark/server.log"', 'sh', self.data, STARTING)
        arguments = ' '.join(f'-c {name}={value}' for name, value in {'config_file': self.config, **self.raised_limits(settings)}.items())
        self.ctx.gate()
        started = self.run('pg_ctl', '-D', self.data, '-l', f'{self.own}/server.log', '-o', arguments,
                           '-s', *options, 'start', detached=True)
        if not started.ok and not self.alive():
            raise self.broken(f'PostgreSQL did not start: {self.log_end() or last_line(started.stderr)}.'
                              f' Next: read {self.log_files()[-1]}')

    def start(self) -> None:
        """Returns when it answers."""
        self.launch('-w', '-t', str(max(1, self.ctx.time_left() // 1000 - 3)))
        self.ctx.wait_until(lambda: not self.alive() or self.require_answer(), interval=100,
                            timeout=max(1000, self.ctx.time_left() - 2000),
                            what=f'answers from PostgreSQL on port {self.port}; see {self.own}/server.log')
        if not self.alive():
            raise self.broken(f'PostgreSQL ended: {self.log_end()}. Next: read {self.log_files()[-1]}')

    def require_answer(self) -> bool:
        """A server that is ready and has room, but refuses this kit, will do so however long the start waits."""
        row, error = self.query('select 1')
        if not row and self.readiness() == 0:  # it may have become ready only since that query
            answer = self.ask('select 1', self.place())
            row, error = row_of(answer)
            if not row and self.verdict(answer, error)['health'] == 'failed' and self.readiness() == 0:
                raise self.denied(f'PostgreSQL runs, but refuses the session of this kit: {error}. Next: read {self.log_files()[-1]}')
        if not row:
            raise self.transient(error)
        return True

    def unlock(self) -> None:
        """Removes the files of a postmaster that is dead or runs on another node: PostgreSQL only compares a pid."""
        lock = f'{self.sockets}/.s.PGSQL.{self.port}.lock'
        self.delete(f'{self.data}/postmaster.pid', *([] if self.ctx.processes(pid_file=lock) else [lock]))

    def readiness(self, at: Address | None = None) -> int:
        """0: it accepts connections, 1: it is starting or stopping, 2: it does not respond."""
        return self.run('pg_isready', '-q', '-t', '2', '-d', self.place(at)).exit_code

    def hung(self) -> bool:
        row, error = self.query('select 1')
        return not row and ('timeout expired' in error or self.readiness() == 2)

    def stop(self) -> None:
        self.shut_down_in_time()
        self.end()

    def shut_down_in_time(self) -> None:
        """Cleanly, so that standbys get everything; by force when that does not end in time."""
        if self.alive():
            seconds = max(1, self.ctx.time_left() // 1000 - 15)
            self.shut_down(min(seconds, HUNG_SECONDS) if self.hung() else seconds)

    def stop_if_hung(self) -> None:
        """Afterwards it responds, or none of its processes is left."""
        if self.alive():
            if not self.hung():
                return
            self.ctx.gate()
            self.shut_down(HUNG_SECONDS)
        self.end()

    def shut_down(self, seconds: int) -> None:
        """PostgreSQL waits without a limit for its WAL senders and its archiver."""
        if [pid for pid in self.postmasters(self.user) if self.ctx.kill(pid, 'INT')]:
            for _ in range(60):  # pg_ctl looks only every 100 ms
                self.ctx.sleep(10)
                if not self.ctx.exists(f'{self.data}/postmaster.pid') and not self.alive():
                    return
        deadline, was_done = time.monotonic() + seconds, False
        while True:
            stopped = self.request_stop('fast', min(seconds, SHUTDOWN_CHECK_SECONDS))
            if stopped.ok or not self.alive():
                return
            if time.monotonic() >= deadline or not (stopped.timed_out or 'does not shut down' in stopped.stderr):
                self.ctx.warn(f'PostgreSQL did not shut down and was killed: {last_line(stopped.stderr)}')
                return
            state, children = self.control(3000).get('Database cluster state', ''), self.children()
            if state != 'shutting down':  # while it writes its last checkpoint, it waits for no sender
                self.end_outside_senders(children or [])
            remains = remains_of_shutdown(state, children)
            if was_done and remains is not None:
                if 'archiver' in remains:
                    self.ctx.warn('PostgreSQL had shut down except for its archiver, which was ended. The WAL that is not archived'
                                  f' is in {self.data}/pg_wal. Next: check why archive_command is slow or hangs')
                else:
                    self.ctx.warn(f'PostgreSQL had written its last checkpoint, but did not end and was killed. Next: read {self.own}/server.log')
                self.request_stop('immediate', HUNG_SECONDS + 2)  # this ends archive_command too, by force after 5 s
                return
            was_done = remains is not None

    def checkpoint(self, millis: int) -> None:
        """Writes the dirty buffers while clients still work, so that a shutdown has little left to write.

        Waits at most this long; the checkpoint then goes on.
        """
        answer = self.run('psql', '-Xq', '-v', 'VERBOSITY=verbose', '-d', self.place(), '-c', f'set statement_timeout = {max(1, millis)}',
                          '-c', 'checkpoint', timeout=millis + 3000)
        if not answer.ok and ' 57014: ' not in answer.stderr:
            self.ctx.log.warn(f'cannot request a checkpoint: {last_line(answer.stderr)}')

    def request_stop(self, mode: str, seconds: int) -> ExecResult:
        return self.run('pg_ctl', '-D', self.data, '-m', mode, '-s', '-w', '-t', str(seconds), 'stop', timeout=(seconds + 2) * 1000)

    def control(self, timeout: int | None = None) -> dict[str, str]:
        """What pg_controldata says; nothing if the control file cannot be read."""
        return control_values(self.run('pg_controldata', '-D', self.data, timeout=timeout).stdout)

    def children(self) -> list[list[str]] | None:
        """The pid of each process, and the words of its title; None if they cannot be read."""
        answers = [self.as_user('sh', '-c', CHILDREN, 'sh', str(pid)) for pid in self.postmasters()]
        return [line.split() for each in answers for line in each.stdout.splitlines()] if all(each.ok for each in answers) else None

    def has_standbys_as(self, user: str) -> bool:
        return False

    def end_outside_senders(self, children: list[list[str]]) -> None:
        """A server that is stopping takes no query, but the title of a sender names its user and its client."""
        ended = []
        for pid, *title in children:
            client = title[title.index('walsender') + 1:][:3] if 'walsender' in title else []
            if client and not self.has_standbys_as(client[0]) and self.as_user('sh', '-c', 'kill "$1"', 'sh', pid).ok:
                ended.append(' '.join(client))
        if ended:
            self.ctx.warn(f'receivers of WAL outside the cluster held up the shutdown, and were disconnected: {", ".join(ended)}.'
                          ' Next: check that they have the last changes')

    def astray(self) -> list[Finding]:
        """What should not run on this node, for standby_check."""
        stop = f"sudo -u {self.user} {self.program('pg_ctl')} -D {self.data} -m fast stop"
        return [{'severity': 'error', 'what': f'PostgreSQL runs in {self.data}', 'next': stop}]

    def preflight(self) -> list[Finding]:
        try:
            self.as_user('true')
            found = self.run('postgres', '--version')
        except self.ctx.KitError as error:
            return [{'severity': 'error', 'what': 'PostgreSQL cannot run here', 'why': str(error)}]
        change = f'install the server package, or: ark resource set {self.ctx.tag} bin-directory=DIRECTORY'
        if not found.ok:
            return [{'severity': 'error', 'what': f"{self.program('postgres')} does not run", 'why': last_line(found.stderr),
                     'next': change}]
        major, needed = major_of(found.stdout), self.version()
        if is_too_old(major):
            return [{'severity': 'error', 'what': f'this kit needs PostgreSQL {OLDEST_VERSION} or later', 'next': INSTALL_NEWER,
                     'why': f"{self.program('postgres')} is version {major}"}]
        if needed and major != needed:
            return [{'severity': 'error', 'what': f'the data needs PostgreSQL {needed}', 'next': change,
                     'why': f"{self.program('postgres')} is version {major}"}]
        if (needed or self.ctx.param('config-file')) and not self.ctx.exists(self.users_config()):
            return [{'severity': 'error' if needed else 'warning', 'what': f'{self.users_config()} does not exist',
                     'next': self.advice_on_missing_config()}]
        if needed:
            read = self.run('postgres', '-C', 'wal_level', '-D', self.data, '-c', f'config_file={self.users_config()}')
            if not read.ok:
                return [{'severity': 'error', 'what': 'PostgreSQL refuses its configuration', 'why': refusal_of(read),
                         'next': f'correct {self.users_config()}'}]
        return [{'severity': 'ok', 'what': f"PostgreSQL {major} runs as {self.user}{', and reads its configuration' * bool(needed)}"}]

    def examine(self, sql: str) -> tuple[list[str], HealthWords | None]:
        """The answer to a query, or the verdict on a server that gives none."""
        if not self.alive():
            return [], health('failed', f'PostgreSQL does not run: {self.log_end()}'.removesuffix(': '))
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
            return health('unknown', f'PostgreSQL runs, but has no session left for this check, or refuses it: {error}')
        return health('failed', error)


def row_of(answer: ExecResult) -> tuple[list[str], str]:
    if answer.ok:
        return answer.stdout.rstrip('\n').split('|'), ''
    return [], 'timeout expired' if answer.timed_out else answer.stderr.partition('\n')[0]


def refusal_of(answer: ExecResult) -> str:
    """Why postgres refuses a configuration. Its last line only sums up, and the token of a syntax error may be part of a password."""
    lines = [line for line in answer.stderr.splitlines() if 'LOG:  ' in line or 'FATAL:  ' in line]
    return (lines[0].partition(':  ')[2] if lines else last_line(answer.stderr)).partition(', near token')[0]


def since_last_start(log: str) -> list[str]:
    """PostgreSQL's first line names its compiler in every language."""
    lines = [line for line in log.splitlines() if not any(words in line for words in CHATTER)]
    starts = [index for index, line in enumerate(lines) if line == STARTING or ('PostgreSQL ' in line and ', compiled by ' in line)]
    return lines[starts[-1] + 1:] if starts else lines


def control_values(text: str) -> dict[str, str]:
    return {name: value.strip() for name, _, value in (line.partition(':') for line in text.splitlines())}


def last_ran_as_primary(control: dict[str, str]) -> bool:
    return control.get('Database cluster state') not in ('in archive recovery', 'shut down in recovery')


def remains_of_shutdown(state: str, children: list[list[str]] | None) -> list[str] | None:
    """The words in the titles of the processes; None until the last checkpoint is written and the WAL senders have ended."""
    words = [word for child in children or [] for word in child]
    return words if 'shut down' in state and children is not None and 'walsender' not in words else None


def config_lines(settings: dict[str, str]) -> str:
    return ''.join(f'{name} = {quoted(value)}\n' for name, value in settings.items())


def major_of(version: str) -> str:
    """From the output of --version."""
    return leading_digits(version.split()[2])


def is_too_old(major: str) -> bool:
    return bool(major) and int(major) < OLDEST_VERSION


def leading_digits(text: str) -> str:
    return text[:len(text) - len(text.lstrip('0123456789'))]


def quoted(value: str) -> str:
    return "'" + value.replace("'", "''") + "'"
