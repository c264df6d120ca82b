"""The policy replication: what every node does, and the position of its copy."""

from __future__ import annotations

from ark_mariadb import slave_pos
from ark_mariadb.divergence import Divergence
from ark_mariadb.gtid import LARGEST_ID, latest, transactions
from ark_mariadb.peer import REPLICATOR, STATUS, WAITING, WAIT_FOR_EVER, Peer, Status, kill_sessions
from ark_mariadb.relay_log import RelayLog
from ark_mariadb.server import HUNG_MILLIS, LOCK_WAIT_TIMEOUT, NO_SUCH_TABLE, USER_IS_BLOCKED, Answer, quoted
from ark_mariadb.terms import MOST_TERMS, RECENT_TERMS, TERMS, Term, ending_with, reached

TYPE_CHECKING = False  # GraalPy takes long to import typing
if TYPE_CHECKING:
    from typing import Literal
    from ark import Context, CopyPosition, ExecResult, Finding, Replication

REPLICATOR_RIGHTS = 'select, show databases, show view, trigger, event, reload, binlog monitor, replication slave, slave monitor'
GRANT = f'grant {REPLICATOR_RIGHTS} on *.* to {REPLICATOR}'
SENDING = "from information_schema.processlist where command = 'Binlog Dump'"

# Whether a dump has replaced the table of accounts since the server started, and any system table in the last ten seconds.
SYSTEM_TABLES = "from information_schema.tables where table_schema = 'mysql' and engine = 'Aria'"
REPLACING_TABLES = f"""exists (select 1 {SYSTEM_TABLES} and create_time > now() - interval 10 second)
  and exists (select 1 {SYSTEM_TABLES} and table_name = 'global_priv' and create_time > now() - interval
    (select variable_value from information_schema.global_status where variable_name = 'UPTIME') - 1 second)"""

# Prints the highest GTIDs in the logs in the directory $1 that follow as arguments. A second line says "whole" if the last
# of them ends with an InnoDB commit. A crash or a full disk may have cut off a file's last event.
END_OF_LOGS = r'''
cd "$1"; shift
for file; do
  sync "$file"
  errors=$(mariadb-binlog --no-defaults --skip-gtid-strict-mode --base64-output=decode-rows --skip-annotate-row-events "$file" 2>&1 >&3) ||
    case $errors in *'Could not read entry at offset'*) echo cut;; *) echo "$errors" >&2; exit 1;; esac
done 3>&1 | awk -F '\t' '
  function note(text) {
    for (; match(text, /[0-9]+-[0-9]+-[0-9]+/); text = substr(text, RSTART + RLENGTH)) {
      split(substr(text, RSTART, RLENGTH), id, "-"); origin = id[1] "-" id[2]
      if (id[3] + 0 > last[origin] + 0) last[origin] = id[3]
    }
  }
  $0 == "cut" { whole = 0 }
  listing { note($0); listing = $0 !~ /\]/; next }
  $1 !~ /^#[0-9]+ +[0-9:]+ server id [0-9]+ +end_log_pos / { next }
  $2 ~ /^Gtid list / { note($2); listing = $2 !~ /\]/; whole = 1 }
  $2 ~ /^GTID / { note($2); whole = 0 }
  $2 ~ /^Xid = / { whole = 1 }
  END { for (origin in last) printf "%s-%s,", origin, last[origin]; print whole ? "\nwhole" : "" }'
'''


class Replicated(Peer):
    """One resource for all servers. A copy's position is the last term that it has reached and the number of its transactions.

    What MariaDB's semi-synchronous replication leaves to this class:

    - A replica acknowledges a commit that is only in its relay log, and starting replication discards that log. So the log is
      synced, counts for the position, and is applied before a promotion or before replication is started again. An administrator
      may still discard it, so `follow` notes how far it reached, and a copy that has less has no position.
    - A statement on a replica, such as FLUSH PRIVILEGES, would take the number of the primary's next transaction. So each replica
      logs its own statements in a local domain, which is not replicated. If one of them has changed data, the copy has diverged.
    - The primary accepts the acknowledgement of any replica. So the password changes with the term, and a replica connects only
      after `follow` has told it whether to acknowledge. While an outsider may acknowledge, `lead` reports that no member is waited for.
    - An acknowledgement that is lost is not repeated, and blocks all commits. `lead` releases them.
    - Crash recovery either completes the commits that were waiting, or rolls them back together with some acknowledged ones. So a
      former primary stays stopped until it is known to be the next primary or a replica.
    """

    def __init__(self, ctx: Context, cluster: Replication) -> None:
        super().__init__(ctx, ctx.param('data-directory'), ctx.param('socket'))
        self.cluster = cluster
        self.peer_user = REPLICATOR
        self.peer_password = f'{cluster.secret}-{cluster.term}'
        self.received_file = f'{self.data}/ark-received'  # the epoch and offset of commits that were only in the relay log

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
          (select count(*) from mysql.global_priv where user = '{REPLICATOR}' and not json_contains(priv, '{{"account_locked": true}}')
            and (select count(*) from information_schema.user_privileges where grantee = "'{REPLICATOR}'@'%'") > {REPLICATOR_RIGHTS.count(',')}
            and json_value(priv, '$.authentication_string') = password({quoted(self.peer_password)})) as admits,
          (select count(*) {WAITING}) as waiting, (select coalesce(max(query_id), 0) {WAITING} and time >= 2) as stalled'''

    def begin(self) -> None:
        """Leaves the release step, and marks the data as replicated."""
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
        slave_pos.correct(self)

    def admit_peers(self, preamble: str = '') -> None:
        """Each server sets the password by itself, so that a replica that lags can be asked, too.

        All versions of the kit must derive the same password, which a policy may refuse as one without capitals or as a reused one.
        So the account is written as a row. That also unlocks it. If a dump has taken the kit's own account, the flush would lock it out.
        """
        self.change(f'set up the account {REPLICATOR}', f'''{preamble} set sql_log_bin = 0;
            replace into mysql.global_priv values ('%', '{REPLICATOR}', json_object('plugin', 'mysql_native_password',
              'authentication_string', password({quoted(self.peer_password)}), 'access', 0, 'password_lifetime', 0));
            insert into mysql.global_priv select 'localhost', {quoted(self.user)}, json_object('plugin', 'unix_socket', 'access', ~0)
              from dual where not exists (select 1 from mysql.global_priv where user = {quoted(self.user)});
            flush privileges; {GRANT}''')

    def readmit_peers(self, preamble: str = '') -> None:
        """Not in the middle of a restore. The dump's row would be refused as a duplicate, and the flush would load half of the privileges."""
        if self.ask(f'select 1 from mysql.global_priv where not ({REPLACING_TABLES}) limit 1').rows:
            self.admit_peers(preamble)

    def is_blocked(self) -> bool:
        """By max_password_errors: a peer in another term has tried its password."""
        login = ['--protocol=socket', f'--socket={self.socket}', f'--user={REPLICATOR}']
        return self.client(login, 'do 0', 5000, self.password()).code == USER_IS_BLOCKED

    def try_promotion(self) -> Answer | None:
        """Runs a promotion's kinds of statements so that they change nothing. None unless this is a replica that follows."""
        answer = self.ask(self.status_query()) if self.alive() else None
        if not answer or answer.fields.get('admits') != '1' or not Status(answer.fields).source:
            return None
        term = f"start transaction; insert into {TERMS} values (-1, 0, '', ''); rollback" if self.has_table() else ''
        return self.ask(f'''set sql_log_bin = 0, lock_wait_timeout = 1, innodb_lock_wait_timeout = 1; {WAIT_FOR_EVER};
            delete from mysql.global_priv where false; {GRANT}; {term}''')

    def has_table(self) -> bool:
        return self.ask(f'select 1 from {TERMS} limit 0').code != NO_SUCH_TABLE

    def kept_terms(self) -> list[Term]:
        return [Term(*line.split()) for line in self.read(self.terms_file).splitlines()]

    def keep_terms(self, terms: list[Term]) -> None:
        self.write(self.terms_file, ''.join(f'{term}\n' for term in terms[-MOST_TERMS:]))

    def terms_in_table(self) -> list[Term]:
        answer = self.ask(RECENT_TERMS)
        if not answer.ok and answer.code != NO_SUCH_TABLE:
            raise self.ctx.KitError('BROKEN', f'cannot read {TERMS}: {answer.error}. Next: read {self.log}')
        return [Term(*row) for row in answer.rows]

    def noted_terms(self) -> list[Term]:
        """Those that the files tell. Empty if only the table does, as in a backup. An old copy has a note of only the last term."""
        kept, own = self.kept_terms(), self.own_term()
        last = own or self.read_term(self.source_file)
        if last and (not kept or kept[-1].term < last.term):
            return ending_with(self.terms_in_table(), last)
        if not kept or own or kept[-1].term >= self.cluster.term:
            return kept
        # A replica that has missed an election may have reconnected by itself, and got later terms through its former primary.
        table = self.terms_in_table()
        is_outdated = table and table[-1].identity == kept[-1].identity and kept[-1].term < table[-1].term <= self.cluster.term
        return [] if is_outdated else kept

    def history(self, position: str) -> list[Term]:
        """The terms that lead to this copy's position, after number 0."""
        noted = self.noted_terms()
        if noted and noted[0].number > 1 and not reached(noted, position):  # it is further behind than the file goes back
            noted = []
        terms = noted or self.terms_in_table()
        if not terms and not self.ctx.exists(self.identity_file):
            self.write(self.identity_file, self.ctx.read_file('/proc/sys/kernel/random/uuid') or '')
        identity = terms[-1].identity if terms else self.read(self.identity_file).strip()
        return [Term('0', '0', identity), *(reached(noted, position) if noted else terms)]

    def last_term(self, position: str) -> Term:
        return self.history(position)[-1]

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
        if self.refusal():
            return [{'severity': 'error', 'what': self.refusal()}]
        findings, trial = super().preflight(), self.try_promotion()
        if trial and not trial.ok:
            is_busy = trial.timed_out or trial.code == LOCK_WAIT_TIMEOUT
            findings.append({'severity': 'unknown' if is_busy else 'error', 'what': 'MariaDB refuses the statements of a promotion',
                             'why': trial.error, 'next': 'try again when no backup or lock holds it up' if is_busy else self.remedy()})
        if any(finding['severity'] == 'error' for finding in findings):
            return findings
        from ark_mariadb import limits, rebuild
        return findings + rebuild.preflight(self) + limits.findings(self)

    def remedy(self) -> str:
        return f'in MariaDB: GRANT ALL ON *.* TO {self.user}@localhost WITH GRANT OPTION'

    def position(self) -> CopyPosition | Literal['empty']:
        self.begin()
        if self.may_accept_writes():
            self.stop_primary()
        if not self.initialised():
            return 'empty'
        position = self.read_position()
        if (position['epoch'], position['offset']) < self.noted_position():
            raise self.ctx.KitError('BROKEN', 'it has lost commits that it had acknowledged: START SLAVE and CHANGE MASTER discard the relay log.'
                                              f' Next: start the last primary, or, at the risk of losing writes: rm {self.received_file}')
        position['diverged'] = self.has_diverged()
        return position

    def has_diverged(self) -> bool:
        """The election needs the position in any case, and a promotion examines the copy again."""
        divergence = Divergence(self)
        if not self.ctx.exists(self.term_file) and self.alive():
            try:
                divergence.examine(self.status(), None)
            except self.ctx.KitError as error:
                self.ctx.log.warn(f'cannot tell whether this copy has diverged since its last check: {error}')
        return self.ctx.exists(divergence.diverged_file)

    def noted_position(self) -> tuple[int, int]:
        epoch, offset = self.read(self.received_file).split() or ['0', '0']
        return int(epoch), int(offset)

    def read_position(self) -> CopyPosition:
        own = self.own_term()
        if own and not self.signal('0'):
            end = self.end_of_logs()
            if end.ok and end.stdout.split()[1:] == ['whole']:
                return own.at(end.stdout.split()[0])
        if self.disk_is_full():
            return self.position_on_full_disk()
        self.run()
        return self.received_position() or self.applied_position()

    def end_of_logs(self, *more: str) -> ExecResult:
        return self.as_user('bash', '-eo', 'pipefail', '-c', END_OF_LOGS, 'bash', self.data, *self.logs('ark-bin')[-1:], *more)

    def position_on_full_disk(self) -> CopyPosition:
        """MariaDB can then neither stop receiving nor start. A transaction that it has only partly received counts, too."""
        self.ctx.gate()
        self.kill(f'the disk of {self.data} is full')
        source = self.read_term(self.source_file)
        if source:
            received = self.must('read the relay log', self.end_of_logs(*self.log_files('ark-relay'))).partition('\n')[0]
            if transactions(received) > transactions(source.start):
                return source.at(received)
        raise self.ctx.KitError('TRANSIENT', f'the disk of {self.data} is full. Next: make room there')

    def received_position(self) -> CopyPosition | None:
        """Stops receiving, and waits for no delay or lock. None if the term of the last transaction is not known without applying it."""
        source = self.read_term(self.source_file)
        if not source or not self.status().source:
            return None
        self.change('stop receiving', 'stop slave io_thread')
        mine = self.status()
        received = mine.received
        if not mine.applies_by_gtid:
            rest = RelayLog(self).unapplied()
            received = latest(f"{mine.applied},{rest.position if rest else ''}")
        return source.at(received) if transactions(received) > transactions(source.start) else None

    def applied_position(self) -> CopyPosition:
        """Stops receiving, and applies everything at once."""
        applied = RelayLog(self).apply(urgent=True).applied
        return self.last_term(applied).at(applied)

    def log_files(self, log: str) -> list[str]:
        files = self.logs(log)
        if not files:
            raise self.rebuild_needed(f'{self.data}/{log}.index is missing or empty')
        return files

    def stop_primary(self) -> None:
        if not self.end_writes():
            return
        answer = self.ask(f"{STATUS}, (select count(*) {SENDING} and user = '{REPLICATOR}') as members")
        end = transactions(Status(answer.fields).position) if answer.ok else 0
        before: list[int] = []
        deadline = 0
        while True:  # for as long as the replicas that are behind make progress
            replicas = self.replicas()
            behind = [offset for offset in (transactions(its.received) for its in replicas.values()) if offset < end]
            if behind != before:
                before, deadline = behind, max(self.ctx.time_left() - 5000, 20000)
            if not behind or self.ctx.time_left() < deadline:
                break
            self.ctx.sleep(50)
        # Administrators may write despite read_only, and a plain shutdown does not send their last commits. This one would wait for a dead replica,
        # and for an outsider that has stopped reading. Outsiders get the rest from the next primary.
        if answer.ok and not behind and 0 < int(answer.fields['members']) <= len(replicas):
            self.ask(kill_sessions(f"{SENDING} and user <> '{REPLICATOR}'") + 'shutdown wait for all slaves')
        self.stop()
