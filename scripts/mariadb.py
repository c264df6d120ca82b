"""MariaDB 10.11: a primary with replicas, or one data directory that moves. Copy it and adapt it.

With the policy `replication`, one resource stands for all servers (class Replicated). The cluster chooses the primary from the
positions of the copies, and says whether a commit waits for a replica. The servers reach each other as ark_replicator.

Without that policy, mode = shared-disk: the data directory is on a disk that moves with the hierarchy.

mode = replication is the older form of replication, with two kinds of resources, which share the server of a node:

  role = member    one for each node: keeps the server running as a read-only replica of the current primary
  role = primary   one, extended to all of them: restore promotes the replica of its node, remove makes it a replica again

The file DATA.ark/primary says that the server belongs to the primary resource; the member leaves it alone then. A server
always starts read-only and follows nobody, so a node that returns cannot be a second primary.

A replica acknowledges a commit when it is in its relay log, and MariaDB discards the relay log whenever replication is
started. So a member may lack commits that it has acknowledged. A member that still has them all is called complete here.
It is marked (COMPLETE) when it has caught up with a primary, and each start of the server or of replication clears the mark.

The database user owns DATA and DATA.ark, and could redirect root with a link there. So that user does all work in them.
"""

from __future__ import annotations

import time

TYPE_CHECKING = False  # GraalPy takes long to import typing
if TYPE_CHECKING:
    from typing import Literal
    from ark import Context, Copy, CopyPosition, ExecResult, Finding, HealthWords, Kit, PrimaryStatus, Replication

kit: Kit = {
    'summary': 'MariaDB, with replication or with its data on a shared disk',
    'version': '1.0',
    'needs': ['exec', 'processes', 'files'],
    'timeouts': {'restore': '30m', 'remove': '5m', 'quickCheck': '30s', 'recover': '30m'},
    'parameters': {
        'mode': {'values': ['shared-disk', 'replication'], 'default': 'shared-disk',
                 'help': 'without the policy replication: where the data is'},
        'role': {'values': ['member', 'primary'], 'default': 'member', 'help': 'mode=replication: which resource this is'},
        'data-directory': {'required': True, 'help': 'absolute path; the log goes to the same path with .ark appended'},
        'config-file': {'default': '', 'help': 'the only option file that the server reads; empty: /etc/mysql/my.cnf or /etc/my.cnf'},
        'program': {'default': '', 'help': 'the server; empty: where the packages put it. The client programs are found in PATH'},
        'port': {'type': 'integer', 'default': 3306, 'min': 1, 'max': 65535, 'help': 'TCP port, unless members names it'},
        'socket': {'default': '', 'help': "the unix socket, one for each server on a node; empty: the distribution's"},
        'user': {'default': 'mysql', 'help': 'runs the server; also the account of this kit, identified by unix_socket'},
        'grace': {'type': 'duration', 'default': '2m', 'help': 'how long a clean shutdown may take; then it is killed'},
        'members': {'type': 'list', 'default': '',
                    'help': 'node=address:port of every server; with the policy replication, only if not at the addresses of the nodes'},
        'replication-user': {'default': 'ark', 'help': 'mode=replication: the account with which members connect to each other'},
        'password': {'default': '', 'help': 'mode=replication: the password of that account, as secret:NAME'},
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

# After its timeout MariaDB acknowledges commits that no replica has, and no value turns the timeout off.
NEVER_MILLIS = 3153600000000  # 100 years
LONG_MILLIS = 4294967295  # 49 days: the largest value of a 32-bit server

WAIT_FOR_EVER = (f'set global rpl_semi_sync_master_timeout = {NEVER_MILLIS}, global rpl_semi_sync_master_wait_no_slave = ON,'
                 ' global rpl_semi_sync_master_wait_point = AFTER_SYNC')

# As Debian and Ubuntu, Red Hat and Amazon Linux, and MariaDB's own archives install it.
PROGRAMS = ('/usr/sbin/mariadbd', '/usr/libexec/mariadbd', '/usr/bin/mariadbd', '/usr/local/mysql/bin/mariadbd')

STATUS = f'''show slave status;
select @@read_only as read_only, @@gtid_binlog_pos as logged, @@gtid_slave_pos as applied, @@gtid_binlog_state as history,
  @@server_id as server_id,
  @@{COMPLETE} as caught_up, @@rpl_semi_sync_master_enabled as waits,
  @@rpl_semi_sync_master_timeout < {LONG_MILLIS} or not @@rpl_semi_sync_master_wait_no_slave as gives_up,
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

# Prints the version of the server $1, and checks the option file $2 without touching any data.
TRY_OPTIONS = r'''
"$1" --no-defaults --version || exit 3
empty=$(mktemp -d -p /tmp) || exit 1 # the TMPDIR of the node may be closed to this user
trap 'rm -rf "$empty"' EXIT
"$1" "$2" --datadir="$empty" --log-error= --skip-log-bin --help --verbose > /dev/null
'''

REPLICATOR = 'ark_replicator'
REPLICATOR_RIGHTS = 'select, show view, trigger, event, reload, binlog monitor, replication slave, slave monitor'

# Each primary adds a row as its first write. `position` is the GTID position before that write.
TERMS = 'mysql.ark_terms'
CREATE_TERMS = (f'create table {TERMS} (number bigint primary key, term bigint not null, identity char(36) not null,'
                ' position text not null) engine = InnoDB')
LAST_TERM = f'select number, term, identity, position from {TERMS} order by number desc limit 1'

WAITING = "from information_schema.processlist where state = 'Waiting for semi-sync ACK from slave'"
COMMITTING = "'Commit', 'Writing to binlog', 'Waiting for semi-sync ACK from slave'"

# $1 is the socket and $2 the applied position; the input shows the events of all relay logs. If these have whole transactions beyond
# that position, it prints the file and offset of the first, and the position after the last. A crash may have cut off a file's last event.
UNAPPLIED = r'''
errors=$(mktemp -p /tmp) || exit 1
trap 'rm -f "$errors"' EXIT
mariadb --no-defaults --socket="$1" --user="$(id -un)" --batch --skip-column-names --quick --force \
    --skip-print-query-on-error 2> "$errors" | awk -F '\t' -v applied="$2" '
  BEGIN { for (i = split(applied, list, ","); i > 0; i--) { split(list[i], id, "-"); have[id[1]] = id[3] + 0 } }
  $3 == "Gtid" && match($6, /GTID [0-9]+-[0-9]+-[0-9]+/) {
    single = RSTART == 1; gtid = substr($6, RSTART + 5, RLENGTH - 5); split(gtid, id, "-")
    open = id[3] + 0 > have[id[1]]
    if (open && !first) first = $1 " " $2
  }
  open && ($3 == "Xid" || $3 == "XA_prepare" || ($3 ~ /^Query/ && (single || $6 == "COMMIT" || $6 == "ROLLBACK"))) {
    last[id[1]] = gtid; open = 0
  }
  END { for (domain in last) end = end "," last[domain]; if (end) print first, substr(end, 2) }'
[[ ${PIPESTATUS[*]} == [01]' 0' ]] || exit 1
! grep -v 'Wrong offset or I/O error' "$errors" >&2
'''

# Prints the GTID position at the end of the binary log in $1, unless that ends with something else than an InnoDB commit.
END_OF_BINLOG = r'''
cd "$1"; file=$(tail -n 1 ark-bin.index); sync "$file"
mariadb-binlog --no-defaults --base64-output=decode-rows --skip-annotate-row-events "$file" | awk -F '\t' '
  function note(text) {
    for (; match(text, /[0-9]+-[0-9]+-[0-9]+/); text = substr(text, RSTART + RLENGTH)) {
      split(substr(text, RSTART, RLENGTH), id, "-"); last[id[1] "-" id[2]] = id[3]
    }
  }
  listing { note($0); listing = $0 !~ /\]/; next }
  $1 !~ /^#[0-9]+ +[0-9:]+ server id [0-9]+ +end_log_pos / { next }
  $2 ~ /^Gtid list / { note($2); listing = $2 !~ /\]/; whole = 1 }
  $2 ~ /^GTID / { note($2); whole = 0 }
  $2 ~ /^Xid = / { whole = 1 }
  END { for (origin in last) if (whole) printf "%s-%s,", origin, last[origin] }'
'''

# Saves the transactions after the position $2 from the binary log in $1 to the directory $3, and prints their number.
# Crash recovery undoes only the last few, so two files are enough. A log that cannot be read is copied.
KEEP = r'''
if [ ! -d "$3" ]; then
  cd "$1"; files=$(tail -n 2 ark-bin.index)
  rm -rf "$3.new"; mkdir -m 700 "$3.new"
  mariadb-binlog --no-defaults --verbose --skip-gtid-strict-mode --start-position="$2" $files > "$3.new/transactions.sql" ||
    cp $files "$3.new"
  sync -f "$3.new"; mv -T "$3.new" "$3"
fi
grep -c 'SET @@session.gtid_seq_no=' "$3/transactions.sql" || [ "$(ls "$3")" != transactions.sql ] || rm -r "$3"
'''

# $1 is the socket and $2 a domain; the input shows the events of one binary log. Prints the number that the domain had when the file
# began, and that of its last transaction that may have changed data. Each is 0 if there is none.
LAST_WRITE = r'''
mariadb --no-defaults --socket="$1" --user="$(id -un)" --batch --skip-column-names --quick | awk -F '\t' -v domain="$2" '
  function number(text,  id) {
    if (!match(text, "[[, ]" domain "-[0-9]+-[0-9]+")) return 0
    split(substr(text, RSTART + 1, RLENGTH - 1), id, "-"); return id[3]
  }
  $3 == "Gtid_list" { began = number($6) }
  $3 == "Gtid" { open = number($6); next }
  open && $3 ~ /^(Query|Table_map|Execute_load)/ {
    text = tolower($6); sub(/^use `[^`]*`; /, "", text); gsub(/\\[nt]/, " ", text)
    if (text !~ /^( |\/\*[^!m][^*]*\*\/)*(flush|analyze +tables?|optimize +tables?)[ `]/ &&
        text !~ /^truncate .* generated by server for memory table after a restart \*\/$/) written = open
  }
  END { print began + 0, written + 0 }'
'''

# Ends the sessions of clients. Those that wait for a lock go first, so that none of them gets as far as its commit.
CLIENTS = f"""from information_schema.processlist where id <> connection_id() and command not in ('Binlog Dump', 'Daemon', 'Killed')
  and user not in ('system user', 'event_scheduler', '{REPLICATOR}')"""
END_SESSIONS = f"""delimiter //
begin not atomic
  declare continue handler for 1094 begin end; -- it has ended by itself
  for client in (select id {CLIENTS} and coalesce(state, '') not in ({COMMITTING}) order by command = 'Sleep', time_ms) do
    kill connection client.id;
  end for;
end//"""

LARGEST_ID = 4294967295  # of a server or a domain
CAUGHT_UP_TRANSACTIONS = 1000
HUNG_MILLIS = 15000

NO_SUCH_TABLE = 1146
LOCK_WAIT_TIMEOUT = 1205
NO_SUCH_QUERY = 1957
BUSY = (1040, 1053, 1203, 1226)  # too many connections, or it is shutting down
ACCESS_DENIED = (1044, 1045, 1227, 1698)
CANNOT_SEND_BINLOG = '1236'


class Answer:
    """The result of statements. `fields` needs each of them to return one row or none."""

    def __init__(self, result: ExecResult) -> None:
        lines = result.stdout.split('\n')
        self.ok = result.ok
        self.rows = [line.split('\t') for line in lines[1:] if line]  # of a single statement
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
        self.fields = fields
        self.writable = fields['read_only'] in ('0', 'OFF')
        self.position = latest(f"{fields['logged']},{fields['applied']}")
        self.history = f"{fields['history']},{self.position}"
        self.received = fields.get('Gtid_IO_Pos', '')
        self.source = (fields['Master_Host'], int(fields['Master_Port'])) if 'Master_Host' in fields else None
        foreign = [gtid for gtid in fields['history'].split(',') if f"-{fields['server_id']}-" not in gtid]
        # Without what a replica has logged by itself. After a crash, its log may be one statement ahead of gtid_slave_pos.
        self.applied = latest(','.join([*foreign, fields['applied']])) if self.source else self.position
        self.delay = int(fields.get('SQL_Delay', '0'))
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


class Server:
    """The MariaDB of one data directory on this node."""

    def __init__(self, ctx: Context, data: str, socket: str) -> None:
        self.ctx = ctx
        self.data = data.rstrip('/')
        is_debian = ctx.exists('/etc/mysql/my.cnf')
        self.socket = socket or ('/run/mysqld/mysqld.sock' if is_debian else '/var/lib/mysql/mysql.sock')
        self.own = self.data + '.ark'
        self.log = f'{self.own}/server.log'
        self.user: str = ctx.param('user')
        self.program: str = ctx.param('program') or next((path for path in PROGRAMS if ctx.exists(path)), PROGRAMS[0])
        self.config: str = ctx.param('config-file') or ('/etc/mysql/my.cnf' if is_debian else '/etc/my.cnf')
        self.defaults = f'--defaults-file={self.config}'
        self.replicated = f'{self.own}/replicated'  # the data is, or was, under the policy replication
        self.identity_file = f'{self.data}/ark-identity'  # names the data until a primary has written its term
        self.term_file = f'{self.data}/ark-term'  # the last row of TERMS, from a promotion until the server is a replica again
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

    def in_parent(self, *argv: str, of: str = '') -> ExecResult:
        """Changes the directory that contains the data, or `of`: as root only where the database user cannot interfere."""
        if self.as_user('sh', '-c', OUT_OF_REACH, 'sh', of or self.data).exit_code == 3:
            return self.ctx.exec(argv)
        return self.as_user(*argv)

    def staging(self) -> Server:
        """Where new data is made."""
        return Server(self.ctx, f'{self.own}/new', f'{self.own}/new.sock')

    def initialised(self) -> bool:
        return self.ctx.exists(f'{self.data}/mysql')

    def alive(self) -> bool:
        """Whether the server that this kit started runs. MariaDB writes its pid file only after crash recovery."""
        return any(f' --datadir={self.data} --log-error={self.log} ' in process.command
                   for process in self.ctx.processes(name=self.program.rpartition('/')[2]))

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
                self.kill('it did not shut down in time')
            self.ctx.sleep(100)

    def kill(self, why: str) -> None:
        if self.signal('KILL'):
            self.report(f'MariaDB was killed, because {why}. Its next start runs crash recovery; check the tables that do not use InnoDB')
            self.discard()

    def discard(self) -> None:
        """Kills a server whose data is not needed."""
        self.ctx.wait_until(lambda: not self.signal('KILL'), what='the end of MariaDB')

    def report(self, text: str) -> None:
        """Also to the log, because not every action can show a warning."""
        self.ctx.log.warn(text)
        self.ctx.warn(text)

    def disk_is_full(self) -> bool:
        """MariaDB then lets commits wait for space, and goes on answering queries."""
        found = self.as_user('stat', '-f', '-c', '%a %S %d %c', self.data)
        if not found.ok:
            return False
        free_blocks, block_size, free_inodes, inodes = map(int, found.stdout.split())
        return free_blocks * block_size < 65536 or (inodes > 0 and free_inodes == 0)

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

    def preflight(self) -> list[Finding]:
        install = 'install the server package of MariaDB'
        try:
            tried = self.as_user('sh', '-c', TRY_OPTIONS, 'sh', self.program, self.defaults)
        except self.ctx.KitError as error:
            return [{'severity': 'error', 'what': f'MariaDB cannot run as {self.user}', 'why': str(error), 'next': install}]
        version = tried.stdout.partition(' Ver ')[2].partition('-')[0].split('.')
        if len(version) != 3:
            return [{'severity': 'error', 'what': f'{self.program} does not run', 'why': last_line(tried.stderr),
                     'next': f'{install}, or: ark resource set {self.ctx.tag} program=PATH'}]
        replicates = bool(self.ctx.replication) or self.ctx.param('mode') == 'replication'
        if replicates and (int(version[0]), int(version[1])) < (10, 11):
            return [{'severity': 'error', 'what': 'replication needs MariaDB 10.11 or later',
                     'why': f"{self.program} is version {'.'.join(version)}", 'next': 'install a newer server package'}]
        clients = ['mariadb', *(['mariadb-dump', 'mariadb-binlog', 'mariadb-install-db', 'awk'] if replicates else [])]
        missing = self.as_user('sh', '-c', 'for name; do command -v "$name" > /dev/null || echo "$name"; done', 'sh', *clients)
        if missing.stdout:
            return [{'severity': 'error', 'what': f"not in PATH: {', '.join(missing.stdout.split())}",
                     'next': 'install the client and server packages of MariaDB'}]
        if not replicates and not self.ctx.exists(self.config) and not self.initialised() and self.ctx.param('config-file'):
            return [{'severity': 'dependent', 'what': f'{self.config} is missing', 'why': 'it may be on the disk of the data'}]
        if not tried.ok:
            return [{'severity': 'error', 'what': 'MariaDB refuses its configuration', 'why': first_error(tried.stderr),
                     'next': f'correct {self.config}'}]
        return [{'severity': 'ok', 'what': f"MariaDB {'.'.join(version)} runs as {self.user}, and reads {self.config}"}]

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
        self.delete(self.term_file)
        self.start([f"--port={self.ctx.param('port')}"], shared=False)
        if self.ctx.exists(self.replicated):  # its writes are no longer logged, so it becomes another database than its replicas
            self.change('end replication', f'set global rpl_semi_sync_master_enabled = OFF; drop table if exists {TERMS}')
            self.delete(self.identity_file)
            self.delete(self.replicated)

    def remove(self) -> None:
        self.stop()

    def recover(self) -> None:
        self.stop_if_hung()
        self.restore()

    def quick_check(self) -> HealthWords:
        fields, verdict = self.examine(DURABILITY)
        if not verdict and self.ctx.exists(self.replicated):
            return health('drifted', 'its commits may still wait for a replica')
        return verdict or healthy('' if fields['durable'] == '1' else 'a crash of this node can lose commits. Next: set'
                                  ' innodb_flush_log_at_trx_commit = 1 and sync_binlog = 1')

    def standby_check(self) -> list[Finding]:
        return self.stray('MariaDB runs')


class Peer(Server):
    """One of several servers that replicate."""

    def __init__(self, ctx: Context, data: str, socket: str) -> None:
        super().__init__(ctx, data, socket)
        self.peer_user: str = ctx.param('replication-user')
        self.peer_password: str = ctx.param('password') or ''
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
        return int.from_bytes(self.ctx.node.encode(), 'big') % 2147483629 * 2 + (2 if self.ctx.exists(self.second_id) else 1)

    def change_server_id(self) -> None:
        """Before commits are rolled back: the new primary may have some of them, and a replica skips commits with its own id."""
        if self.ctx.exists(self.second_id):
            self.delete(self.second_id)
        else:
            self.write(self.second_id)

    def options(self) -> list[str]:
        return [f'--port={self.members[self.ctx.node][1]}', f'--server-id={self.server_id()}', '--read-only', '--skip-slave-start',
                '--log-bin=ark-bin', '--relay-log=ark-relay', '--log-slave-updates', '--binlog-format=ROW',
                '--gtid-strict-mode', '--sync-binlog=1', '--innodb-flush-log-at-trx-commit=1', '--event-scheduler=OFF',
                '--slave-net-timeout=10', '--rpl-semi-sync-master-enabled=OFF', '--rpl-semi-sync-master-wait-no-slave=ON',
                '--rpl-semi-sync-master-wait-point=AFTER_SYNC', f'--rpl-semi-sync-master-timeout={NEVER_MILLIS}',
                '--rpl-semi-sync-slave-enabled=OFF', '--rpl-semi-sync-slave-kill-conn-timeout=1',
                f'--{COMPLETE}=OFF', f'--init-slave=set global {COMPLETE} = OFF']

    def account(self, node: str) -> list[str]:
        address, port = self.members[node]
        return ['--protocol=tcp', f'--host={address}', f'--port={port}', f'--user={self.peer_user}']

    def password(self) -> dict[str, str]:
        return {'MYSQL_PWD': self.peer_password}

    def status_query(self) -> str:
        return STATUS

    def status(self) -> Status:
        answer = self.ask(self.status_query())
        if not answer.ok:
            raise self.ctx.KitError('BROKEN', f'cannot read the state of replication: {answer.error}. Next: read {self.log}')
        return Status(answer.fields)

    def ask_node(self, node: str, sql: str) -> Answer:
        return self.client([*self.account(node), '--connect-timeout=2'], sql, 4000, self.password())

    def status_of(self, node: str) -> Status | None:
        answer = self.ask_node(node, STATUS)
        if not answer.ok:
            self.silent[node] = answer.error
        return Status(answer.fields) if answer.ok else None

    def replicate_from(self, node: str, acknowledge: str = 'ON', skip: str = '') -> None:
        """Replication must be stopped. This discards the relay log. `skip` is the position of that node in the local domains."""
        address, port = self.members[node]
        start = ','.join(filter(None, [replicated_part(self.status().position), skip]))
        self.ctx.gate()
        self.delete(self.was_primary)
        self.change(f'replicate from {node}', f'''
            set global {COMPLETE} = OFF, global rpl_semi_sync_slave_enabled = {acknowledge}, global rpl_semi_sync_master_enabled = OFF;
            set global gtid_strict_mode = OFF; set global gtid_slave_pos = {quoted(start)}; set global gtid_strict_mode = ON;
            change master to master_host = {quoted(address)}, master_port = {port}, master_use_gtid = slave_pos,
              master_user = {quoted(self.peer_user)}, master_password = {quoted(self.peer_password)}, master_connect_retry = 1;
            start slave''')

    def install(self) -> Server:
        """A new data directory next to the present one. It has its own tmpdir, because a server deletes temporary tables at its start."""
        new = self.staging()
        new.let_go()
        self.make_own_directory()
        new.discard()
        self.delete(new.data)
        self.must(f'create {new.data}', self.ctx.exec(
            ['mariadb-install-db', self.defaults, f'--datadir={new.data}', f'--auth-root-socket-user={self.user}',
             '--skip-test-db', '--skip-log-bin', f'--tmpdir={self.own}'], user=self.user, cwd='/'))
        return new

    def copy(self, node: str, its: Status) -> None:
        """Loads a dump of the primary into a new directory, which replaces the data only when it is complete."""
        self.ctx.log.warn(f'copying {node} into {self.data}')
        self.ctx.gate()
        if self.alive():
            self.end_writes()
        self.stop()
        new = self.install()
        try:
            new.start([*self.options(), '--skip-networking', '--max-allowed-packet=1G', f'--tmpdir={self.own}'], shared=False)
            self.must(f'copy {node}', self.ctx.exec(['bash', '-o', 'pipefail', '-c', COPY, 'ark-copy', new.socket,
                                                     *self.account(node)], user=self.user, cwd='/', env=self.password()))
            position = new.ask('select @@gtid_slave_pos as position').fields.get('position')
            if not position:
                raise self.ctx.KitError('BROKEN', f'the copy of {node} has no GTID position. Next: read {new.log}')
            earlier = [f'{origin}-{number}' for origin, number in gtids(its.history).items() if origin not in gtids(position)]
            new.change('set the position of the copy', 'reset slave all; reset master; set global gtid_binlog_state = '
                       + quoted(replicated_part(','.join([*earlier, position]))))
        finally:
            new.stop()
        self.move_in(new)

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
        """Names the oldest statement by its first word only, because the rest may be confidential."""
        oldest = self.ask(f"""select id, user, time, upper(regexp_substr(info, '[[:alpha:]]+')) as verb {CLIENTS} and info is not null
                              and time >= 1 order by time_ms desc limit 1""").fields
        ended = self.ask(END_SESSIONS, HUNG_MILLIS)
        if not ended.ok:
            self.ctx.log.warn(f'cannot end the sessions of clients {purpose}: {ended.error}')
        elif oldest:
            self.report(f"the sessions of clients were ended {purpose}; session {oldest['id']} of {oldest['user']} had been"
                        f" running {oldest['verb']} for {oldest['time']} s")
        else:
            self.ctx.log.info(f'the sessions of clients were ended {purpose}')

    def may_accept_writes(self) -> bool:
        """Asks the server, because the files that mark a primary may have been deleted."""
        if not self.alive():
            return False
        return not self.initialised() or self.ask('select @@read_only + 0 as read_only').fields.get('read_only') == '0'

    def standby_check(self) -> list[Finding]:
        """A replica belongs on a standby, and a second primary does not."""
        if not self.alive():
            return self.stray('a MariaDB that ark did not start runs')
        return self.stray('MariaDB accepts writes') if self.status().writable else []


class Term:
    """A row of TERMS. Number 0 stands for data that no primary has written to."""

    def __init__(self, number: str, term: str, identity: str, start: str = '') -> None:
        self.number = int(number)
        self.term = int(term)
        self.identity = identity
        self.start = start  # the position before its first write; the file of a 0.3.0 primary lacks it

    def __str__(self) -> str:
        return f'{self.number} {self.term} {self.identity} {self.start}'

    def at(self, position: str) -> CopyPosition:
        """A node of 0.3.0 replicates the local statements of its primary, and counts them. So all copies count those before the term."""
        inherited = local_part(self.start or position) if self.number else ''
        return {'identity': self.identity, 'epoch': self.term, 'offset': transactions(position) + sum(gtids(inherited).values())}


class Replicated(Peer):
    """One resource for all servers. A copy's position is the last term in its data and the number of its transactions.

    What MariaDB's semi-synchronous replication leaves to this class:

    - A replica acknowledges a commit that is only in its relay log, and starting replication discards that log. So the log is
      synced, counts for the position, and is applied before a promotion or before replication is started again.
    - A statement on a replica, such as FLUSH PRIVILEGES, would take the number of the primary's next transaction. So each replica
      logs its own statements in a local domain, which is not replicated. If one of them has changed data, the copy has diverged.
    - The primary accepts the acknowledgement of any replica. So the password changes with the term, and a replica connects only
      after `follow` has told it whether to acknowledge.
    - An acknowledgement that is lost is not repeated, and blocks all commits. `lead` releases them.
    - Crash recovery either completes the commits that were waiting, or rolls them back together with some acknowledged ones. So a
      former primary stays stopped until it is known to be the next primary or a replica.
    """

    def __init__(self, ctx: Context, cluster: Replication) -> None:
        super().__init__(ctx, ctx.param('data-directory'), ctx.param('socket'))
        self.cluster = cluster
        self.peer_user = REPLICATOR
        self.peer_password = f'{cluster.secret}-{cluster.term}'
        self.source_file = f'{self.data}/ark-source'  # the row of TERMS of the primary that fills the relay log
        self.examined_file = f'{self.data}/ark-examined'  # the GTIDs up to which this server's own statements have been examined
        self.diverged_file = f'{self.data}/ark-diverged'  # why this copy differs from the primary's

    def local_domain(self) -> int:
        return LARGEST_ID - self.server_id()

    def options(self) -> list[str]:
        """The logs are small, because a position may be read from them."""
        return [*super().options(), '--sync-relay-log=1', '--sync-relay-log-info=1', '--sync-master-info=1', '--relay-log-recovery=OFF',
                '--relay-log-purge=ON', '--max-relay-log-size=16M', '--max-binlog-size=128M', f'--report-host=ark:{self.ctx.node}',
                f'--gtid-domain-id={self.local_domain()}']

    def status_query(self) -> str:
        return f'''{STATUS}, @@log_bin and @@server_id = {self.server_id()} as managed,
          @@sync_relay_log = 1 and @@gtid_strict_mode and @@global.gtid_domain_id = {self.local_domain()} as replica_settings,
          @@sync_binlog = 1 and @@innodb_flush_log_at_trx_commit in (1, 3) and @@rpl_semi_sync_master_wait_point = 'AFTER_SYNC' and
            (select variable_value from information_schema.global_status where variable_name = 'RPL_SEMI_SYNC_MASTER_STATUS') = 'ON'
            as protects,
          (select count(*) from mysql.global_priv where user = '{REPLICATOR}' and json_value(priv, '$.access') > 0
            and json_value(priv, '$.authentication_string') = password({quoted(self.peer_password)})) as admits,
          (select count(*) {WAITING}) as waiting, (select coalesce(max(query_id), 0) {WAITING} and time >= 2) as stalled'''

    def begin(self) -> None:
        """Takes the server over from a member resource, if there is one."""
        self.let_go()
        if not self.ctx.exists(self.replicated):
            self.make_own_directory()
            self.write(self.replicated)

    def run(self, *options: str) -> None:
        """Starts the server read-only, unless it runs. A server in crash recovery refuses connections, and does not hang."""
        if self.alive() and self.ask('select 1', HUNG_MILLIS).timed_out:
            self.ctx.gate()
            self.kill(f'it did not answer for {HUNG_MILLIS // 1000} s')
        self.start([*self.options(), *options], shared=True)

    def admit_peers(self) -> None:
        """Each server sets the password by itself, so that a replica that lags can be asked, too."""
        self.change(f'set up the account {REPLICATOR}', f'''set sql_log_bin = 0;
            create or replace user {REPLICATOR} identified by {quoted(self.peer_password)};
            grant {REPLICATOR_RIGHTS} on *.* to {REPLICATOR}''')

    def last_term(self) -> Term:
        answer = self.ask(LAST_TERM)
        if answer.rows:
            return Term(*answer.rows[0])
        if not answer.ok and answer.code != NO_SUCH_TABLE:
            raise self.ctx.KitError('BROKEN', f'cannot read {TERMS}: {answer.error}. Next: read {self.log}')
        if not self.ctx.exists(self.identity_file):
            self.write(self.identity_file, self.ctx.read_file('/proc/sys/kernel/random/uuid') or '')
        return Term('0', '0', self.read(self.identity_file).strip())

    def own_term(self) -> Term | None:
        """Of a primary, or of a former primary that has not been a replica since."""
        return self.read_term(self.term_file)

    def read_term(self, path: str) -> Term | None:
        words = self.read(path).split()
        return Term(*words) if len(words) in (3, 4) else None

    def rebuild_needed(self, why: str) -> Exception:
        return self.ctx.KitError('BROKEN', f'{why}. Next, to replace this copy and keep its data in {self.own}/replaced:'
                                           f' ark data rebuild {self.ctx.tag} {self.ctx.node}')

    def refusal(self) -> str:
        if self.cluster.acknowledgers.count <= 1:
            return ''
        return f'MariaDB cannot wait for more than one replica. Next: ark resource set {self.ctx.tag} --policy synchronous-copies=1'

    def preflight(self) -> list[Finding]:
        return [{'severity': 'error', 'what': self.refusal()}] if self.refusal() else super().preflight()

    # ---- any node

    def position(self) -> CopyPosition | Literal['empty']:
        self.begin()
        if self.may_accept_writes():
            self.stop_primary()
        if not self.initialised():
            return 'empty'
        own = self.own_term()
        if own and not self.signal('0'):
            end = self.ctx.exec(['bash', '-eo', 'pipefail', '-c', END_OF_BINLOG, 'bash', self.data], user=self.user, cwd='/')
            if end.ok and end.stdout:
                return own.at(end.stdout)
        self.run()
        return self.received_position() or self.applied_position()

    def received_position(self) -> CopyPosition | None:
        """Stops receiving, and waits for no delay or lock. None if the term of the last transaction is not known without applying it."""
        source = self.read_term(self.source_file)
        if not source or not self.status().source:
            return None
        self.change('stop receiving', 'stop slave io_thread')
        mine = self.status()
        received = mine.received if mine.applies_by_gtid else latest(f'{mine.applied},{self.unapplied()[2]}')
        return source.at(received) if transactions(received) > transactions(source.start) else None

    def applied_position(self) -> CopyPosition:
        """Stops receiving, and applies everything at once."""
        applied = self.apply_relay_log(urgent=True).applied
        return self.last_term().at(applied)

    def apply_relay_log(self, *, urgent: bool) -> Status:
        """Ends with replication stopped. If it is urgent, no client may hold it up."""
        if self.status().source:
            self.change('stop receiving', 'stop slave io_thread')
            mine = self.status()
            if mine.delay or not (mine.applies_by_gtid and self.await_applied(mine.received, urgent)):
                self.replay(urgent)
            self.change('stop replication', 'stop slave' + (f'; change master to master_delay = {mine.delay}' if mine.delay else ''))
        return self.status()

    def await_applied(self, position: str, urgent: bool) -> bool:
        applied, since = '', self.ctx.time_left()
        while True:
            mine = self.status()
            if includes(mine.applied, position) or not mine.applies:
                return includes(mine.applied, position)
            if mine.applied != applied:
                applied, since = mine.applied, self.ctx.time_left()
            elif urgent and since - self.ctx.time_left() > 1000:
                self.end_sessions(f'to apply the relay log from {applied} to {position}')
                since = self.ctx.time_left()
            self.ctx.sleep(50)

    def unapplied(self) -> list[str]:
        """Stops replication. The file and offset at which the relay log goes on, and the position at its end; empty if all is applied."""
        self.change('stop replication', 'stop slave')
        files = self.log_files('ark-relay.index')
        found = self.as_user('bash', '-c', UNAPPLIED, 'bash', self.socket, self.status().applied,
                             text=''.join(f'show relaylog events in {quoted(file)};\n' for file in files))
        self.must('read the relay log', found)
        return found.stdout.split() or ['', '', '']

    def log_files(self, index: str) -> list[str]:
        files = [line.rpartition('/')[2] for line in self.read(f'{self.data}/{index}').split()]
        if not files:
            raise self.rebuild_needed(f'{self.data}/{index} is missing or empty')
        return files

    def replay(self, urgent: bool) -> None:
        """Applies a relay log after a restart or an error, or without its delay. MariaDB keeps it only if it is addressed by file and offset."""
        if urgent and self.status().applies:
            self.end_sessions('to stop replication')
        file, offset, end = self.unapplied()
        if not end:
            return
        self.change('apply the relay log', f'change master to master_use_gtid = no, master_delay = 0, relay_log_file = {quoted(file)},'
                                           f' relay_log_pos = {int(offset)}; start slave sql_thread')
        if not self.await_applied(end, urgent):
            raise self.rebuild_needed(f'cannot apply the transactions that this copy has received: {self.status().error}')

    # ---- what a replica has logged by itself

    def refuse_if_diverged(self, its: Status | None = None) -> None:
        """A copy that differs stops receiving, so that it neither acknowledges commits nor counts as current. `its` is of the primary."""
        mine, examined = self.status(), self.read(self.examined_file)
        logged, known = gtids(mine.fields['history']), gtids(examined)
        local = f'{self.local_domain()}-{self.server_id()}'
        own = {origin: number for origin, number in logged.items()
               if origin.endswith(f'-{self.server_id()}') and number != known.get(origin)
               and (origin == local or self.is_errant(f'{origin}-{number}', mine, its))}
        for origin, number in own.items():
            why = (self.local_write(known.get(origin, 0) if known.get(origin, 0) < number else 0) if origin == local else
                   f"it has logged {origin}-{number} by itself, in place of a transaction of the primary")
            if why:
                self.write(self.diverged_file, why)
        if own:
            self.write(self.examined_file, ','.join(f'{origin}-{number}' for origin, number in {**known, **own}.items()))
        if self.ctx.exists(self.diverged_file):
            self.change('stop receiving', 'stop slave io_thread')
            raise self.rebuild_needed(f'this copy differs from the primary: {self.read(self.diverged_file)} (noted in {self.diverged_file})')

    @staticmethod
    def is_errant(gtid: str, mine: Status, its: Status | None) -> bool:
        """For a GTID of this server outside of its local domain. Version 0.3.0 went on after one, so only the primary can tell for sure."""
        if its:
            return not its.has(gtid)
        return gtid in mine.fields['logged'].split(',') and not includes(mine.applied, gtid)

    def local_write(self, examined: int) -> str:
        """Why the local domain may have changed data after that number; empty if it has only FLUSH, ANALYZE TABLE and OPTIMIZE TABLE."""
        for file in reversed(self.log_files('ark-bin.index')):
            found = self.as_user('bash', '-o', 'pipefail', '-c', LAST_WRITE, 'bash', self.socket, str(self.local_domain()),
                                 text=f'show binlog events in {quoted(file)}')
            self.must(f'read {file}', found)
            began, written = map(int, found.stdout.split())
            if written > examined:
                return f'a client has written to it, in transaction {self.local_domain()}-{self.server_id()}-{written} of {file}'
            if began <= examined:
                return ''
        return 'a client has run statements on it, and their binary log is deleted'

    # ---- a replica

    def follow(self) -> None:
        primary, told = self.ctx.owner, self.cluster.acknowledgers
        if not primary or primary not in self.others:
            raise self.ctx.KitError('TRANSIENT', 'there is no primary to follow')
        acknowledges = not told.count or self.ctx.node in told.nodes
        self.begin()
        if not self.cluster.rebuild and self.initialised():
            self.join(primary, acknowledges)
            return
        self.copy(primary, self.primary_status(primary))
        try:
            self.join(primary, acknowledges)
        except self.ctx.KitError as error:  # a failure would repeat the rebuild, and that would delete the replaced data
            self.ctx.warn(str(error))

    def join(self, primary: str, acknowledges: bool) -> None:
        if self.is_set_up(primary, acknowledges):
            self.refuse_if_diverged()
        else:
            its = self.prepare(primary)
            self.admit_peers()
            self.delete(self.source_file)
            self.change('sync the relay log', 'set global sync_relay_log = 1, global sync_relay_log_info = 1')
            self.replicate_from(primary, 'ON' if acknowledges else 'OFF', skip=local_part(its.position))
        self.await_connection(primary)
        if not self.ctx.exists(self.source_file):
            self.note_source(primary)

    def note_source(self, primary: str) -> None:
        """A primary that got the policy while it ran may not have recorded its term yet; the next call tries again."""
        rows = self.ask_node(primary, LAST_TERM).rows
        if rows and Term(*rows[0]).term == self.cluster.term:
            self.write(self.source_file, str(Term(*rows[0])))

    def is_set_up(self, primary: str, acknowledges: bool) -> bool:
        """Such a replica reconnects by itself."""
        answer = self.ask(self.status_query()) if self.alive() else None
        if not answer or not answer.ok:
            return False
        mine = Status(answer.fields)
        return (mine.source == self.members[primary] and mine.applies and mine.fields['Slave_IO_Running'] != 'No' and not mine.writable
                and mine.acknowledges == acknowledges and mine.fields['admits'] == mine.fields['replica_settings'] == '1')

    def await_connection(self, primary: str) -> None:
        deadline = self.ctx.time_left() - 5000
        while True:
            mine = self.status()
            if mine.stuck:
                self.change('stop receiving', 'stop slave io_thread')
                raise self.rebuild_needed(f'it cannot follow {primary}: {mine.error}')
            if mine.receives and mine.applies and mine.fields['Master_Log_File']:  # the primary has accepted its position
                return
            if self.ctx.time_left() < deadline:
                raise self.unreachable(primary, mine.error or 'no connection')
            self.ctx.sleep(50)

    def unreachable(self, primary: str, error: str) -> Exception:
        address, port = self.members[primary]
        return self.ctx.KitError('TRANSIENT', f'cannot reach the primary on {primary}: {error}. Next: check that {address} lets'
                                              f' port {port} in, and bind-address there')

    def primary_status(self, primary: str) -> Status:
        its = self.status_of(primary)
        if not its or not its.writable:
            raise self.unreachable(primary, self.silent.get(primary, 'it is read-only'))
        return its

    def term_on(self, primary: str, number: int) -> Term | None:
        answer = self.ask_node(primary, f'select number, term, identity, position from {TERMS} where number = {number}')
        if not answer.ok:
            raise self.unreachable(primary, answer.error)
        return Term(*answer.rows[0]) if answer.rows else None

    def fork(self, primary: str, term: Term) -> str:
        """The position at which the next primary took over from that of this term; empty if none has."""
        successor = self.term_on(primary, term.number + 1)
        return successor.start if successor else ''

    def prepare(self, primary: str) -> Status:
        """Leaves a running server that does not replicate, and has nothing that the primary lacks. Returns the primary's status."""
        own = self.own_term()
        if own and self.may_accept_writes():
            self.stop_primary()
        if own and not self.signal('0'):
            self.roll_back(primary, own)
        self.delete(self.term_file)
        self.run()
        if self.status().fields['managed'] != '1':
            self.stop()
            self.run()
        self.change('stop receiving', f'set global read_only = ON, global gtid_domain_id = {self.local_domain()}; stop slave io_thread')
        self.refuse_if_diverged()
        if self.status().source == self.members[primary]:
            self.apply_relay_log(urgent=False)
        else:  # the floor covers what it has acknowledged to an earlier primary
            self.change('stop replication', 'stop slave')
        mine, term, its, floor = self.status(), self.last_term(), self.primary_status(primary), self.cluster.floor
        if not transactions(mine.position) or (term.number and floor and term.identity != floor.identity):
            raise self.rebuild_needed(f'{self.data} holds another database')
        fork = self.fork(primary, term) if term.number else ''
        # A primary that was restored from a backup uses the same GTIDs for other transactions, but in another term.
        has_term = not term.number or str(self.term_on(primary, term.number)) == str(term)
        if not has_term or not its.has(mine.position) or (fork and transactions(mine.position) > transactions(fork)):
            raise self.rebuild_needed(f'this copy has transactions that {primary} lacks: it is at {replicated_part(mine.position)}, and'
                                      f' {primary} went on from {replicated_part(fork or its.position)}')
        self.refuse_if_diverged(its)
        return its

    def roll_back(self, primary: str, own: Term) -> None:
        """Starts a former primary so that crash recovery undoes its unfinished commits. The new primary has the acknowledged ones."""
        fork, kept = self.fork(primary, own), f'{self.own}/discarded-{own.term}'
        if not fork:
            return
        self.ctx.gate()
        saved = self.as_user('sh', '-ec', KEEP, 'sh', self.data, fork, kept)
        self.must(f'save the last transactions in {kept}', saved)
        self.delete(self.term_file)  # the binary log no longer tells its position
        self.change_server_id()
        self.run('--init-rpl-role=SLAVE', '--rpl-semi-sync-slave-enabled=ON')  # releases of 10.11 differ in which one counts
        if self.ctx.exists(kept):
            self.report(f'this former primary had transactions that {primary} lacks: {saved.stdout.strip()} of them are kept in {kept}')

    # ---- the primary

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
        self.run()
        self.refuse_if_diverged()
        mine, floor = self.applied_position(), self.cluster.floor
        if floor and (mine['identity'] != floor.identity or mine['epoch'] < floor.epoch or mine['offset'] < floor.offset):
            raise self.ctx.KitError('DENIED', f'{self.data} has changed since it was chosen, and lacks acknowledged writes')
        self.promote()

    def promote(self) -> None:
        """The term is written without waiting, because replicas connect only later."""
        self.change('leave the local domain', 'set global gtid_domain_id = 0')
        self.end_sessions('to promote this replica')  # each keeps the domain that it began with, and may hold a backup's lock
        self.change('end replication', f'kill user {REPLICATOR}; reset slave all; set global rpl_semi_sync_master_enabled = OFF')
        self.admit_peers()
        self.delete(self.source_file)
        self.record_term()
        if self.cluster.acknowledgers.count:
            self.wait_for_replicas()
        self.change('accept writes', 'set global read_only = OFF')

    def record_term(self) -> Term:
        last = self.last_term()
        if not last.number or last.term != self.cluster.term:
            if self.ask(f'select 1 from {TERMS} limit 0').code == NO_SUCH_TABLE:
                self.change(f'create {TERMS}', CREATE_TERMS)
            self.change('record the term', f'insert into {TERMS} values ({last.number + 1}, {self.cluster.term},'
                                           f' {quoted(last.identity)}, {quoted(self.status().position)})')
            last = self.last_term()
        self.write(self.term_file, str(last))
        return last

    def wait_for_replicas(self) -> None:
        self.change('make commits wait for a replica', f'''{WAIT_FOR_EVER};
            set global sync_binlog = 1, global innodb_flush_log_at_trx_commit = 1; set global rpl_semi_sync_master_enabled = ON''')

    def stop_primary(self) -> None:
        if not self.end_writes():
            return
        answer = self.ask(STATUS)
        end = transactions(Status(answer.fields).position) if answer.ok else 0
        before: list[int] = []
        deadline = 0
        while True:  # for as long as the replicas that are behind make progress
            behind = [offset for offset in (transactions(its.received) for its in self.replicas().values()) if offset < end]
            if behind != before:
                before, deadline = behind, max(self.ctx.time_left() - 5000, 20000)
            if not behind or self.ctx.time_left() < deadline:
                break
            self.ctx.sleep(50)
        self.stop()

    def remove(self) -> None:
        if self.ctx.exists(self.term_file) or self.may_accept_writes():
            self.stop_primary()

    def recover(self) -> None:
        if not self.initialised():
            raise self.ctx.KitError('BROKEN', f'the data in {self.data} is gone')
        self.begin()
        answer = self.ask(self.status_query())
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
        return healthy() if Status(fields).writable else health('failed', 'the primary is read-only')

    def lead(self) -> PrimaryStatus:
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
        if mine.fields['admits'] != '1':
            self.admit_peers()
        own = self.own_term()
        if not own or own.term != self.cluster.term:  # the policy was set while it ran
            if mine.fields['stalled'] != '0':
                raise self.ctx.KitError('TRANSIENT', 'commits wait for a replica, so the term cannot be recorded yet')
            self.begin()
            own = self.record_term()
        replicas = self.replicas()
        if told.count and mine.fields['stalled'] != '0':
            self.release(mine, replicas)
        position = own.at(mine.position)
        offsets = {node: own.at(its.received)['offset'] for node, its in replicas.items()}
        return {
            'position': position,
            'unit': 'transactions',
            'acknowledgers': {'nodes': sorted({*self.others, *(self.registered() if mine.replicas > len(replicas) else [])}),
                              'count': int(waits)},
            'standbys': [{'node': node, 'offset': offset, 'caught_up': position['offset'] - offset <= CAUGHT_UP_TRANSACTIONS}
                         for node, offset in offsets.items()],
        }

    def replicas(self) -> dict[str, Status]:
        """By their own account: the primary keeps the connection of a dead replica for minutes."""
        seen = {node: self.status_of(node) for node in self.others}
        return {node: its for node, its in seen.items() if its and its.replicates(self.server_id())}

    def registered(self) -> list[str]:
        """The nodes that are connected, also those that the resource is no longer extended to."""
        answer = self.ask('show slave hosts')
        if not answer.ok:
            raise self.ctx.KitError('TRANSIENT', f'cannot list the replicas: {answer.error}')
        return [row[1][4:] for row in answer.rows if row[1].startswith('ark:')]

    def release(self, mine: Status, replicas: dict[str, Status]) -> None:
        """Ends the wait of a commit that an acknowledging replica has on its disk. The commit succeeds."""
        stalled, logged = mine.fields['stalled'], self.status().position  # read after that commit was seen waiting
        if any(its.acknowledges and transactions(its.received) >= transactions(logged) for its in replicas.values()):
            self.ctx.gate()
            if self.ask(f'select query_id {WAITING} and query_id = {stalled}').rows:
                answer = self.ask(f'kill query id {stalled}')
                if not answer.ok and answer.code != NO_SUCH_QUERY:
                    raise self.ctx.KitError('TRANSIENT', f'cannot release a commit whose acknowledgement was lost: {answer.error}')


class MemberBased(Peer):
    """What the member and the primary resource have in common."""

    def __init__(self, ctx: Context, data: str, socket: str) -> None:
        super().__init__(ctx, data, socket)
        self.claim = f'{self.own}/primary'
        self.wanted = f'{self.own}/member'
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
            self.replicate_from(node)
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


class FormerMember(Server):
    """A member whose server has gone over to a resource with the policy replication. It changes nothing."""

    def restore(self) -> None:
        self.ctx.log.info('a resource with the policy replication runs this server')

    remove = recover = restore

    def quick_check(self) -> HealthWords:
        tag = self.ctx.tag
        return healthy(f'this member is no longer needed. Next: ark remove {tag}; ark resource delete {tag}')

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
        self.replicate_from(best)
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
            if not its or not its.replicates(self.server_id()) or not its.acknowledges:
                copies.append({'node': node, 'state': 'outdated', 'why': 'it does not follow the primary',
                               'next': f'check the member resource of {node} and the network: ark status'})
            elif its.complete:
                copies.append({'node': node, 'state': 'current'})
            else:
                copies.append({'node': node, 'state': 'outdated', 'why': 'it has not caught up with the primary yet'})
        if mine.waits and not mine.gives_up and all(copy['state'] == 'outdated' for copy in copies[1:]):
            return copies[:1]  # commits wait for a replica, so a failover may still be safe: doubt() decides
        return copies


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


def is_local(gtid: str) -> bool:
    """Whether a server has logged it by itself while it was a replica."""
    domain, server, _ = gtid.split('-')
    return int(domain) + int(server) == LARGEST_ID


def local_part(position: str) -> str:
    return ','.join(gtid for gtid in position.split(',') if gtid.strip() and is_local(gtid))


def replicated_part(position: str) -> str:
    return ','.join(gtid for gtid in position.split(',') if gtid.strip() and not is_local(gtid))


def transactions(position: str) -> int:
    """How many transactions of primaries lead to a position. Only positions of one history can be compared by this number."""
    return sum(gtids(latest(replicated_part(position))).values())


def includes(history: str, position: str) -> bool:
    """A higher number alone proves nothing: a former primary may have used it for a commit that no other member has."""
    known = gtids(history)
    return all(known.get(origin, 0) >= number for origin, number in gtids(replicated_part(position)).items())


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


def of(ctx: Context) -> Replicated | SharedDisk | Member | FormerMember | Primary:
    data, socket = ctx.param('data-directory'), ctx.param('socket')
    if ctx.replication:
        return replicated(ctx)
    if ctx.param('mode') == 'shared-disk':
        return SharedDisk(ctx, data, socket)
    if ctx.param('role') == 'primary':
        return Primary(ctx, data, socket)
    former = FormerMember(ctx, data, socket)
    return former if ctx.exists(former.replicated) else Member(ctx, data, socket)


def replicated(ctx: Context) -> Replicated:
    if not ctx.replication:
        raise ctx.KitError('DENIED', f'{ctx.tag} has no policy replication')
    return Replicated(ctx, ctx.replication)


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


def preflight(ctx: Context) -> list[Finding]:
    return of(ctx).preflight()


def follow(ctx: Context) -> None:
    replicated(ctx).follow()


def unfollow(ctx: Context) -> None:
    server = Server(ctx, ctx.param('data-directory'), ctx.param('socket'))
    server.staging().discard()
    server.stop()


def position(ctx: Context) -> CopyPosition | Literal['empty']:
    return replicated(ctx).position()


def lead(ctx: Context) -> PrimaryStatus:
    return replicated(ctx).lead()
