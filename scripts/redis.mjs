// Redis or Valkey: a primary with replicas, or data on a disk that moves with the hierarchy. Copy it and adapt it.
//
// The configuration is redis.conf in the data directory, so every node reads the data in the same way, and Redis never
// starts empty where the disk is missing. The kit does not change how Redis saves: a Redis that is started with another
// appendonly setting ignores the data that it has.
//
// Redis overwrites its environment and its command line. Its processes are found by their working directory, which also
// finds a child that still writes a snapshot after the server was killed.
//
// With the policy replication=asynchronous, a server always starts as a replica of nothing, and such a server refuses replicas
// of its own. It becomes the primary only after its data was checked. So a primary that restarts empty cannot empty the others.
// Redis forgets its replication offset at a restart. So the primary writes its position into the data at every check: into a key (KEY),
// and into a library of functions (LIBRARY), which neither eviction nor FLUSHALL removes. A replica notes the last one that it has seen.
//
// At a planned move, the primary becomes a replica without a restart. So clients wait for no saving or loading, and Redis needs no full copy.

export const kit = {
  summary: 'Redis or Valkey, with replicas or with its data on a shared disk',
  version: '1.0',
  type: 'managed',
  needs: ['exec', 'files'],
  synchronous: false,
  timeouts: { restore: '10m', remove: '3m', quickCheck: '10s', recover: '10m', release: '0s' },
  linuxOnly: true,
  standalonePreflight: true,
  dataDirectory: 'data-directory',
  parameters: {
    'data-directory': { required: true, help: 'absolute path; has redis.conf, and gets redis.log and redis.pid' },
    port: { type: 'integer', default: 6379, min: 1, max: 65535, help: 'TCP port, unless members names it' },
    members: { type: 'list', default: '', help: 'replicated: node=address:port of every server, if not at the addresses of the nodes' },
    address: { default: '127.0.0.1', help: 'where the checks connect: one of the addresses after bind in redis.conf' },
    password: { default: '', help: 'what requirepass says, as secret:NAME' },
    user: { default: '', help: "runs the server, and owns the data directory; empty: the package's user, such as redis" },
    program: { default: '', help: 'the server; empty: redis-server, valkey-server or redis6-server. Its client is next to it, or in PATH' },
    'may-differ': { type: 'list', default: '', live: true, help: 'replicated: settings, and users as user:NAME, that may differ between the nodes' },
    durable: { type: 'flag', default: true, help: 'warn when the configuration can lose acknowledged writes' },
    grace: { type: 'duration', default: '2m', help: 'how long it may save when it stops; then it is killed' },
  },
};

const PROGRAMS = ['/usr/bin', '/usr/local/bin'].flatMap((place) => ['redis', 'valkey', 'redis6'].map((name) => `${place}/${name}-server`));

// Prints the pid of every Redis process in the directory $1, even if that was deleted, and sends it the signal $2. $3 is the server's name.
const SIGNAL = String.raw`
deleted="$(realpath -m -- "$1") (deleted)"
for process in /proc/[0-9]*; do
  read -r name 2>/dev/null < "$process/comm" || continue
  case $name in "$3"|redis*-server|valkey-server|redis-rdb-*|redis-aof-*|valkey-rdb-*|valkey-aof-*) ;; *) continue;; esac
  pid=${'$'}{process#/proc/}
  [ "$process/cwd" -ef "$1" ] || [ "$(readlink "$process/cwd")" = "$deleted" ] || continue
  kill -s "$2" "$pid" 2>/dev/null && echo "$pid"
done
exit 0`;

const file = (ctx, name) => `${ctx.param('data-directory')}/${name}`;
const lines = (text) => text.split(/\r?\n/).filter((line) => line.trim());
const fields = (info) => Object.fromEntries(lines(info).map((line) => line.split(/:(.*)/, 2)));
const program = (ctx) => ctx.param('program') || (PROGRAMS.find((path) => ctx.exists(path)) ?? PROGRAMS[0]);
const programName = (ctx) => program(ctx).split('/').pop();
const signalArgv = (ctx, name) => ['/bin/sh', '-c', SIGNAL, 'ark-signal', ctx.param('data-directory'), name, programName(ctx).slice(0, 15)];
const asUser = (ctx, argv, input = '') => ctx.exec(argv, { user: user(ctx), cwd: '/', input });

const DUTY_MILLIS = 5000;

/**
 * Runs a side duty, on which neither serving nor replicating depends. Its failure or hang is a warning, and the next action tries again.
 * Each of its programs leaves half of the action's time to the rest. One with a timeout of its own reports that as usual.
 */
function duty(ctx, what, work) {
  const exec = (argv, options = {}) => {
    const result = ctx.exec(argv, { ...options, timeout: Math.ceil(Math.min(options.timeout ?? DUTY_MILLIS, ctx.timeLeft() / 2)) });
    if (result.timedOut && !options.timeout) throw new ctx.KitError('TRANSIENT', `${argv[0]} did not end in time`);
    return result;
  };
  try {
    return work({ ...ctx, exec });
  } catch (e) {
    ctx.warn(`${ctx.node} cannot ${what}: ${e instanceof Error ? e.message : e}. Next: remove the cause; the kit tries again by itself`);
    return undefined;
  }
}

/** The packages name their user after the server: redis, valkey or redis6. */
function user(ctx) {
  if (ctx.param('user')) return ctx.param('user');
  const known = lines(ctx.readFile('/etc/passwd') ?? '').map((line) => line.split(':')[0]);
  return [/^(redis\d*|valkey)-server$/.exec(programName(ctx))?.[1], 'redis', 'valkey'].find((name) => known.includes(name)) ?? 'redis';
}

function client(ctx) {
  const servers = [program(ctx), ...PROGRAMS].filter((path) => /^\/.*-server$/.test(path));
  return servers.map((path) => path.replace(/server$/, 'cli')).find((path) => ctx.exists(path)) ?? 'redis-cli';
}

/** Where the other nodes reach the server of a node. */
function place(ctx, node) {
  const entries = (ctx.param('members') ?? []).map((entry) => {
    const parts = /^\s*([^=\s]+)=\[?(.+?)\]?:(\d+)\s*$/.exec(entry);
    if (!parts) throw new ctx.KitError('NOT_STARTED', `members: '${entry}' is not node=address:port`);
    return { node: parts[1], address: parts[2], port: Number(parts[3]) };
  });
  return entries.find((entry) => entry.node === node) ?? { address: ctx.replication?.addresses[node], port: ctx.param('port') };
}

const local = (ctx) => ({ address: ctx.param('address'), port: place(ctx, ctx.node).port });

/** The pids of the processes that got the signal; signal 0 only finds them. */
function signal(ctx, name) {
  const sent = ctx.exec(signalArgv(ctx, name));
  if (!sent.ok) throw new ctx.KitError('INDETERMINATE', `cannot look for Redis: ${sent.stderr}`);
  return lines(sent.stdout);
}

/** Without arguments, the client reads commands from its input. */
function call(ctx, { address, port }, command, { input = '', timeout = 5000 } = {}) {
  const env = ctx.param('password') ? { REDISCLI_AUTH: ctx.param('password') } : {};
  return ctx.exec([client(ctx), '-h', address, '-p', port, ...command], { env, input, timeout });
}

const ask = (ctx, ...command) => call(ctx, local(ctx), command);

/**
 * Asks the server. A refusal says what an administrator must fix.
 * @returns {{ health: 'healthy' | 'failed' | 'unanswered' | 'unknown', reason?: string, refusal?: boolean, info?: any }}
 */
function examine(ctx) {
  const pids = signal(ctx, '0');
  if (pids.length === 0) return { health: 'failed', reason: `Redis does not run. Next: read ${file(ctx, 'redis.log')}` };
  if (!ctx.exists(file(ctx, 'redis.conf'))) return { health: 'failed', reason: `Redis runs, but ${file(ctx, 'redis.conf')} is gone` };
  const answer = ask(ctx, 'INFO');
  if (answer.timedOut) return { health: 'unanswered', reason: 'Redis did not answer within 5 s' };
  if (answer.exitCode === 126 || answer.exitCode === 127) {
    return { health: 'unknown', reason: `${client(ctx)} does not run: ${said(answer)}. Next: install it`, refusal: true };
  }
  if (answer.exitCode > 127) return { health: 'unknown', reason: `${client(ctx)} did not run to its end: exit code ${answer.exitCode}` };
  const info = fields(answer.stdout);
  if (!info.process_id) return failure(ctx, lines(`${answer.stderr}\n${answer.stdout}`).join('; '));
  if (!pids.includes(info.process_id)) {
    const reason = `another Redis answers on port ${local(ctx).port}, pid ${info.process_id}. Next: stop it, or choose another port`;
    return { health: 'failed', reason, refusal: true };
  }
  if (info.role !== 'master' && !ctx.replication) {
    return { health: 'failed', reason: 'Redis is a replica. Next: remove replicaof from redis.conf', refusal: true };
  }
  return info.loading === '1' ? { health: 'unknown', reason: 'Redis is loading its data' } : { health: 'healthy', info };
}

/**
 * What an error says about a server that runs.
 * @returns {ReturnType<typeof examine>}
 */
function failure(ctx, error) {
  if (/\b(NOAUTH|WRONGPASS|NOPERM)\b/.test(error)) {
    const next = `ark resource set ${ctx.tag} password=secret:NAME --now`;
    return { health: 'unknown', reason: `Redis refuses the check: ${error}. Next: ${next}`, refusal: true };
  }
  if (/\bBUSY\b/.test(error)) return { health: 'unanswered', reason: error };
  // A server without a free connection may close the new one before its error is read.
  return { health: /max number of clients|reset by peer|Broken pipe|closed the connection/.test(error) ? 'unknown' : 'failed', reason: error };
}

/** What puts writes at risk in a server that works; empty if nothing does. */
function risk(ctx, info) {
  if (info.aof_last_write_status !== 'ok' || info.rdb_last_bgsave_status !== 'ok') {
    return `Redis cannot save, and may refuse writes. Next: check the disk, and read ${file(ctx, 'redis.log')}`;
  }
  if (ctx.replication && info.maxmemory !== '0' && info.maxmemory_policy.startsWith('allkeys') && !hasFunctions(ctx)) {
    return `Redis may evict the key ${KEY}, which can prevent a failover. Next: use Redis 7 or later and allow FUNCTION, or a volatile maxmemory-policy`;
  }
  if (!ctx.param('durable')) return '';
  if (ctx.replication) {
    return info.aof_enabled === '1' ? '' : 'without appendonly yes, a power cut of all nodes loses the writes since the last snapshot.'
      + ` Next: set it with CONFIG SET first, then in redis.conf, on every node; or accept it: ark resource set ${ctx.tag} durable=false --now`;
  }
  const words = lines(ask(ctx, 'CONFIG', 'GET', '*appendfsync*').stdout);
  const setting = (name) => words[words.indexOf(name) + 1];
  if (info.aof_enabled === '1' && setting('appendfsync') === 'always' && setting('no-appendfsync-on-rewrite') === 'no') return '';
  return 'a crash can lose acknowledged writes unless Redis has appendonly yes, appendfsync always and no-appendfsync-on-rewrite no.'
    + ` Next: set them with CONFIG SET first, then in redis.conf; or accept it: ark resource set ${ctx.tag} durable=false --now`;
}

/** After it has failed to save, Redis answers PING as it answers a write. */
const refusesWrites = (ctx, info) => (info.aof_last_write_status !== 'ok' || info.rdb_last_bgsave_status !== 'ok')
  && ask(ctx, 'PING').stdout.startsWith('MISCONF');

const cannotSave = (ctx) => `Redis refuses writes, because it cannot save. Next: check the disk, and read ${file(ctx, 'redis.log')}`;

// Prints the directives of the configuration in $1. STARTED keeps them from the last start.
const DIRECTIVES = String.raw`cd "$1"; umask 077; grep -v '^[[:space:]]*\(#\|$\)' redis.conf`;
const STARTED = 'ark-started';

// The kit sets these, and CONFIG REWRITE adds the last.
const OVERRIDDEN = /^(dir|port|daemonize|supervised|pidfile|logfile|(replica|slave)(of|-read-only|-serve-stale-data)|(master|primary)auth|user)$/;

/** A value as CONFIG GET prints it, between spaces. */
function normal(value) {
  const words = value.toLowerCase().replace(/["'\\]/g, '').trim().split(/\s+/).map((word) => {
    const [, number, unit, binary] = /^(\d+)([kmg])(b?)$/.exec(word) ?? [];
    return number ? Number(number) * (binary ? 1024 : 1000) ** ('kmg'.indexOf(unit) + 1) : word.replace(/^replica$/, 'slave');
  });
  return ` ${words.join(' ')} `;
}

/** The directives that have changed since the start and are not in force. */
function pendingNames(ctx) {
  const diff = asUser(ctx, ['sh', '-c', `${DIRECTIVES} | diff ${STARTED} -`, 'sh', ctx.param('data-directory')]).stdout;
  const changes = [...diff.matchAll(/^([<>])\s+(\S+)(.*)$/gm)].map(([, side, name, value]) => ({ isNew: side === '>', name: name.toLowerCase(), value }));
  return [...new Set(changes.map(({ name }) => name))].filter((name) => !OVERRIDDEN.test(name)).filter((name) => {
    const answer = ask(ctx, 'CONFIG', 'GET', name);
    const [known, running] = answer.stdout.split('\n');
    if (known !== name) return answer.ok && !known; // such as rename-command
    const isInForce = ({ value }) => normal(running).includes(normal(value));
    const own = changes.filter((each) => each.name === name);
    return own.some(({ isNew }) => isNew) ? !own.filter(({ isNew }) => isNew).every(isInForce) : own.some(isInForce);
  });
}

function pendingRestart(ctx) {
  const pending = pendingNames(ctx);
  return pending.length === 0 ? '' : `${pending.join(', ')} changed in ${file(ctx, 'redis.conf')} on ${ctx.node}, and awaits a restart.`
    + ` Next: ark ${ctx.replication ? 'data' : 'resource'} restart ${ctx.tag}`;
}

// A script of sed that prints what a configuration includes.
const INCLUDED = String.raw`s/["']//g; s/^[[:space:]]*include[[:space:]]//ip`;

// Prints a line that changes with the program $2, the configuration in $1 and the files that it includes.
const STAMP = String.raw`
cd "$1"; files=redis.conf; included=redis.conf
for depth in 1 2 3 4 5; do
  included=$(sed -n "$3" $included); [ "$included" ] || break
  files="$files $included"
done
exec stat -L --printf '%i %s %z, ' -- "$(command -v "$2")" $files`;

// Notes that spare later checks their work. If one cannot be written, the next check repeats it.
const TRIED = 'ark-tried'; // the stamp of the last configuration that Redis has accepted
const COMPARED = 'ark-compared'; // when the replicas were last found to have the primary's settings
const readNote = (ctx, name) => asUser(ctx, ['cat', file(ctx, name)]).stdout;
const writeNote = (ctx, name, text) => asUser(ctx, ['sh', '-c', 'exec cat > "$1"', 'sh', file(ctx, name)], text);

// Prints "FILE, line N" for the line $2 with the text on the input, in the configuration in $1 or a file that it includes.
const LOCATE = String.raw`
cd "$1"; number=$2; script=$3; text=$(cat)
search() {
  case $(sed -n "$number"p "$1") in *"$text"*) echo "$(realpath -s "$1"), line $number"; exit;; esac
  [ "$2" = 5 ] || for included in $(sed -n "$script" "$1"); do search "$included" $(($2 + 1)); done
}
search redis.conf 0`;

/** Redis has no option to test a configuration, so it gets a last line that it must refuse. It then ends before it has touched any data. */
const tryConfig = (ctx) => ctx.exec([program(ctx), file(ctx, 'redis.conf'), '--port', 'ark-test'],
  { user: user(ctx), cwd: ctx.param('data-directory'), timeout: 5000 });

/** Why Redis refuses its configuration, with the file and line; empty if it does not. The line is not quoted, because it may hold a password. */
function configError(ctx, whenAccepted = () => {}, trial = tryConfig(ctx)) {
  const directory = ctx.param('data-directory');
  const { stderr } = trial;
  const [, number, text, why] = /at line (\d+)\n>>> '(.*)'\n(.*)/.exec(stderr) ?? [];
  if (!number) return lines(stderr).find((line) => /error/i.test(line)) ?? '';
  if (text.includes('ark-test')) {
    whenAccepted();
    return '';
  }
  const located = asUser(ctx, ['sh', '-c', LOCATE, 'sh', directory, number, INCLUDED], text).stdout.trim();
  return `${located || `${file(ctx, 'redis.conf')}, line ${number}`}: ${why}`;
}

/** Like configError, but it does not try a configuration again that Redis has accepted. */
function newConfigError(ctx) {
  const stamp = asUser(ctx, ['sh', '-ec', STAMP, 'sh', ctx.param('data-directory'), program(ctx), INCLUDED]);
  if (stamp.ok && stamp.stdout === readNote(ctx, TRIED)) return '';
  const trial = tryConfig(ctx);
  if (trial.timedOut || trial.exitCode > 125) throw new ctx.KitError('TRANSIENT', `${program(ctx)} did not run to its end: ${said(trial)}`);
  return configError(ctx, () => writeNote(ctx, TRIED, stamp.stdout), trial);
}

/** A warning about what has changed in the configuration since the start; empty if there is nothing to say. */
const changes = (ctx) => duty(ctx, 'check its configuration', findChanges);

function findChanges(ctx) {
  const error = newConfigError(ctx);
  return error ? `Redis would not start again on ${ctx.node}: ${error}. Next: correct the file` : pendingRestart(ctx);
}

/** Whether the server itself runs, and not only a child of it. */
const runs = (ctx) => signal(ctx, '0').includes((ctx.readFile(file(ctx, 'redis.pid')) ?? '').trim());

/** Whether the running server has logged that it serves clients. */
function isReady(ctx) {
  const pid = (ctx.readFile(file(ctx, 'redis.pid')) ?? '').trim();
  return lines(asUser(ctx, ['tail', '-n', '20', file(ctx, 'redis.log')]).stdout)
    .some((line) => line.startsWith(`${pid}:`) && line.includes('Ready to accept connections'));
}

const kill = (ctx) => ctx.waitUntil(() => signal(ctx, 'KILL').length === 0, { what: 'the end of Redis' });

function start(ctx) {
  ctx.gate();
  kill(ctx);
  const directory = ctx.param('data-directory');
  const options = ['--dir', directory, '--port', local(ctx).port, '--daemonize', 'yes', '--supervised', 'no',
    '--pidfile', file(ctx, 'redis.pid'), '--logfile', file(ctx, 'redis.log')];
  if (ctx.replication) options.push('--replica-read-only', 'yes', '--replica-serve-stale-data', 'yes', '--replicaof', ...NOWHERE);
  asUser(ctx, ['sh', '-c', `${DIRECTIVES} > ${STARTED} || rm -f ${STARTED}`, 'sh', directory]);
  ctx.gate();
  const started = ctx.exec([program(ctx), file(ctx, 'redis.conf'), ...options], { user: user(ctx), cwd: directory, shared: !!ctx.replication });
  if (!started.ok) {
    throw new ctx.KitError('DENIED', `Redis did not start: ${configError(ctx) || lines(started.stderr).at(-1)}. Next: check ${file(ctx, 'redis.conf')}`);
  }
}

/** Starts the server unless it runs, and returns its INFO when it has loaded its data. */
function run(ctx) {
  if (!ctx.param('data-directory').startsWith('/') || !ctx.exists(file(ctx, 'redis.conf'))) {
    throw new ctx.KitError('DENIED', `there is no ${file(ctx, 'redis.conf')}. Next: check that data-directory is an absolute path and`
      + ' that its disk is mounted; for a new server, create that file');
  }
  ctx.letGo(signalArgv(ctx, 'KILL'));
  if (!runs(ctx)) start(ctx);
  let hasFailed = false;
  const { info } = ctx.waitUntil(() => {
    const wasReady = hasFailed && isReady(ctx); // before the question, which may otherwise have come too early
    const { health, reason, refusal, info } = examine(ctx);
    if (refusal) throw new ctx.KitError('DENIED', reason);
    hasFailed = health === 'failed';
    if (hasFailed && wasReady && runs(ctx)) {
      throw new ctx.KitError('DENIED', `Redis is ready, but does not serve this kit: ${reason}. Next: check that ${file(ctx, 'redis.conf')}`
        + ` allows INFO, and has ${ctx.param('address')} after bind; or: ark resource set ${ctx.tag} address=ADDRESS`);
    }
    if (health !== 'healthy' && signal(ctx, '0').length > 0) throw new Error(reason);
    return { info };
  }, { what: 'an answer of Redis' });
  if (!info || !runs(ctx)) {
    const last = lines(asUser(ctx, ['tail', '-n', '2', file(ctx, 'redis.log')]).stdout).join('; ');
    throw new Error(`Redis ended: ${last}. Next: read ${file(ctx, 'redis.log')}`);
  }
  return info;
}

/** Returns whether the server has shut down by itself. */
function stop(ctx) {
  const deadline = Math.max(ctx.timeLeft() - ctx.param('grace'), 5000);
  for (let round = 0; runs(ctx) && ctx.timeLeft() > deadline; round++) {
    if (round % 100 === 0) signal(ctx, 'TERM'); // it saves first, and keeps running if it cannot, or still writes its first AOF
    ctx.sleep(50);
  }
  if (runs(ctx)) ctx.warn(`Redis did not stop in time and was killed. Next: read ${file(ctx, 'redis.log')}`);
  kill(ctx);
  return !ctx.exists(file(ctx, 'redis.pid'));
}

// ---- replication

const NOWHERE = ['127.0.0.1', '0'];

/** Holds `offset,term,identity,state`. The state is `final` if no write can have followed, and otherwise `open`. */
const KEY = 'ark:replication';

/** Has the same mark in a comment. It needs Redis 7. */
const LIBRARY = 'ark_replication';
const READ_LIBRARY = ['FUNCTION', 'LIST', 'LIBRARYNAME', LIBRARY, 'WITHCODE'];
const library = (mark) => `#!lua name=${LIBRARY}\n--[[\n${mark}\n]]\nredis.register_function('${LIBRARY}', function() end)`;
const hasFunctions = (ctx) => !ask(ctx, 'FUNCTION', 'LIST', 'LIBRARYNAME', 'ark-none').stdout.trim();

// Raises the offset, which is at least ARGV[1], by ARGV[2]. A script that has deleted may write when the memory is full.
const ADVANCE = "local old = tonumber((redis.call('get', KEYS[1]) or ''):match('^%d+')) or 0"
  + " local new = string.format('%.0f', math.max(old, tonumber(ARGV[1])) + tonumber(ARGV[2])) .. ARGV[3]"
  + " redis.call('del', KEYS[1]) redis.call('set', KEYS[1], new) return new";

// Replaces the file $1 with $2, in one step. On a full disk, it overwrites the file's only sector.
const WRITE = String.raw`
new=$(mktemp "$1.XXXXXX") && printf '%-512s' "$2" > "$new" && sync "$new" && exec mv -fT "$new" "$1"
rm -f "$new"
printf '%-512s' "$2" | dd of="$1" conv=nocreat,notrunc,fsync status=none`;

// Moves the data files in $1 to ark-replaced, unless there are none.
const SET_ASIDE = String.raw`
cd "$1"; rm -rf ark-replaced.new
for name in *.rdb *.aof appendonlydir; do
  if [ -e "$name" ]; then mkdir -p ark-replaced.new; mv "$name" ark-replaced.new; fi
done
if [ -d ark-replaced.new ]; then rm -rf ark-replaced; mv ark-replaced.new ark-replaced; fi
rm -f ark-replication`;

// Prints a checksum that changes with the data files or the configuration in $1.
const FINGERPRINT = String.raw`cd "$1"; find . -name 'ark-*' -prune -o -type f ! -name 'redis.log*' -printf '%p %i %s %T@\n' | sort | cksum`;

const CAUGHT_UP_BYTES = 16 << 20;

const said = (answer) => (answer.timedOut ? 'no answer' : lines(`${answer.stderr}\n${answer.stdout}`).join('; '));

function must(ctx, what, result) {
  if (!result.ok) throw new ctx.KitError('BROKEN', `cannot ${what}: ${said(result)}`);
}

/** The client succeeds even if the server answers with an error. */
function change(ctx, what, command, options = {}) {
  ctx.gate();
  const answer = call(ctx, local(ctx), command, options);
  must(ctx, what, { ...answer, ok: answer.stdout.startsWith('OK') });
}

/** The latest mark in a text; null if there is none. A restored key may have an old one, or that of another database than this identity. */
function parseMark(text, identity = '') {
  const marks = [...text.matchAll(/^(\d+),(\d+),([^,\s]+),(open|final)$/gm)]
    .map((parts) => ({ identity: parts[3], epoch: Number(parts[2]), offset: Number(parts[1]), isFinal: parts[4] === 'final' }));
  const chosen = marks.find((mark) => mark.identity === identity) ?? marks[0];
  return marks.filter((mark) => mark.identity === chosen.identity).sort((a, b) => b.epoch - a.epoch || b.offset - a.offset)[0] ?? null;
}

const markText = (mark) => `${mark.offset},${mark.epoch},${mark.identity},open`;
const positionOf = ({ identity, epoch, offset }) => ({ identity, epoch, offset });

/** Names a replica's stream of writes. While that stays the same, its data only advances. Before a full copy, Redis drops its backlog. */
const streamOf = (info) => (info.repl_backlog_active === '1' ? `${info.run_id} ${info.master_replid}` : '');

function readMark(ctx, record, info) {
  const answer = sendLines(ctx, [`GET ${KEY}`, READ_LIBRARY.join(' ')]);
  const key = answer.stdout.split('\n')[0];
  must(ctx, `read the key ${KEY}`, { ...answer, ok: answer.ok && (parseMark(key) || !key.trim()) });
  const seen = record?.stream && record.stream === streamOf(info) ? record.seen : '';
  return parseMark(`${answer.stdout}\n${seen}`, record?.identity);
}

/** What the server of a node says about its replication, and its mark. */
function survey(ctx, node, at = place(ctx, node)) {
  const answer = call(ctx, at, [], { input: `INFO replication\nGET ${KEY}\n${READ_LIBRARY.join(' ')}\n`, timeout: 2000 });
  return { node, answer, its: fields(answer.stdout), mark: parseMark(answer.stdout, ctx.replication.floor?.identity) };
}

/** The members that follow this primary. They may know it by another address. */
function followers(ctx, info) {
  return Object.keys(ctx.replication.addresses).filter((node) => node !== ctx.node).map((node) => survey(ctx, node))
    .filter(({ its }) => its.master_link_status === 'up' && its.master_replid === info.master_replid);
}

const sendLines = (ctx, commands) => call(ctx, local(ctx), [], { input: `${commands.join('\n')}\n` });
const asLine = (command) => command.map((word) => `"${word}"`).join(' ');

/**
 * What this node knows even if its data is lost: the identity, and on a primary or former primary its term, its offset and the
 * counters of its last check. A replica has the mark that it has last `seen` in its `stream`. A primary that has shut down has the
 * fingerprint of the `files` that hold its final offset. Null if the data has never been replicated.
 */
function readRecord(ctx) {
  if (!ctx.exists(file(ctx, 'ark-replication'))) return null;
  const read = asUser(ctx, ['cat', file(ctx, 'ark-replication')]);
  must(ctx, `read ${file(ctx, 'ark-replication')}`, read);
  return JSON.parse(read.stdout);
}

function writeRecord(ctx, record) {
  const path = file(ctx, 'ark-replication');
  must(ctx, `write ${path}`, asUser(ctx, ['sh', '-c', WRITE, 'sh', path, JSON.stringify(record)]));
  return record;
}

const newRecord = (ctx) => writeRecord(ctx, { identity: ctx.readFile('/proc/sys/kernel/random/uuid').trim() });

/** Redis counts the bytes that it replicates only while it has a backlog. Otherwise all the bytes that it has read count. */
const counters = (info) => ({
  run: info.run_id,
  read: Number(info.total_net_input_bytes),
  replicated: info.repl_backlog_active === '1' ? { id: info.master_replid, bytes: Number(info.master_repl_offset) } : null,
});

function bytesBetween(before, now) {
  if (before?.run !== now.run) return 0;
  const isCounted = now.replicated && before.replicated?.id === now.replicated.id;
  return Math.max(0, isCounted ? now.replicated.bytes - before.replicated.bytes : now.read - before.read);
}

/** The command that writes the primary's position. It adds at least 2, so that offset + 1 lies between two marks. */
function advance(ctx, record, info, state) {
  const step = 2 + bytesBetween(record.counters, counters(info));
  return ['EVAL', ADVANCE, 1, KEY, record.offset ?? 0, step, `,${ctx.replication.term},${record.identity},${state}`];
}

function writeMark(ctx, record, info) {
  ctx.gate();
  const command = advance(ctx, record, info, 'open');
  let answer = ask(ctx, ...command);
  if (!parseMark(answer.stdout) && 'min_slaves_good_slaves' in info) answer = withoutReplicas(ctx, info, command);
  const mark = parseMark(answer.stdout);
  if (!mark) throw new ctx.KitError('TRANSIENT', `cannot write the key ${KEY}: ${said(answer)}`);
  // If Redis refuses this for its memory or its replicas, it also refuses the writes of clients. The check warns of other causes.
  ask(ctx, 'FUNCTION', 'LOAD', 'REPLACE', library(markText(mark)));
  writeRecord(ctx, { identity: mark.identity, term: mark.epoch, offset: mark.offset, counters: counters(info) });
  return positionOf(mark);
}

function leastReplicas(ctx) {
  const setting = ask(ctx, 'CONFIG', 'GET', 'min-replicas-to-write');
  const least = lines(setting.stdout)[1];
  must(ctx, 'read min-replicas-to-write', { ...setting, ok: /^\d+$/.test(least) });
  return least;
}

/** Runs a command despite min-replicas-to-write, which stays in force for clients. A server whose memory is full queues nothing. */
function withoutReplicas(ctx, info, command) {
  const least = leastReplicas(ctx);
  const transaction = ['MULTI', 'CONFIG SET min-replicas-to-write 0', asLine(command), `CONFIG SET min-replicas-to-write ${least}`, 'EXEC'];
  const answer = sendLines(ctx, transaction);
  if (!/^OOM /m.test(answer.stdout)) return answer;
  return sendLines(ctx, ['CONFIG SET maxmemory 0', ...transaction, `CONFIG SET maxmemory ${info.maxmemory}`]);
}

/** Whether this is the data of a primary that was killed. It may have writes after its mark, which no other copy has. */
const hasUnmarkedWrites = (mark, record) => !!mark && !mark.isFinal && record?.term === mark.epoch;

function requireAsynchronous(ctx) {
  if (ctx.replication.acknowledgers.count > 0) {
    throw new ctx.KitError('DENIED', 'Redis acknowledges a write before a replica has it, so it cannot replicate synchronously.'
      + ` Next: ark resource set ${ctx.tag} --policy replication=asynchronous`);
  }
}

/** A server without an AOF saves a snapshot, whatever redis.conf says: the next start must find the position. */
function stopReplicated(ctx) {
  const { health, info } = examine(ctx);
  if (info && info.aof_enabled !== '1') ask(ctx, 'CONFIG', 'SET', 'save', '3600 1');
  if (health === 'unanswered') kill(ctx);
  return stop(ctx);
}

/**
 * Writes the final mark and holds all later writes in one transaction. If that fails, no replica counts as complete.
 * A server that cannot save writes that mark for its replicas alone.
 */
function stopPrimary(ctx) {
  const { info } = examine(ctx);
  const record = info?.role === 'master' ? readRecord(ctx) : null;
  if (record?.term !== ctx.replication.term) return stopReplicated(ctx);
  const replicas = followers(ctx, info).map(({ node }) => node);
  const givesUpSaving = replicas.length > 0 && refusesWrites(ctx, info);
  const givesUpAof = givesUpSaving && info.aof_last_write_status !== 'ok';
  const least = ctx.move && 'min_slaves_good_slaves' in info ? leastReplicas(ctx) : '';
  const lifted = ['min_slaves_good_slaves' in info && 'min-replicas-to-write 0', givesUpSaving && 'stop-writes-on-bgsave-error no',
    givesUpAof && 'appendonly no'].filter(Boolean);
  const answer = sendLines(ctx, ['CONFIG SET maxmemory 0', 'MULTI', ...lifted.map((setting) => `CONFIG SET ${setting}`),
    asLine(advance(ctx, record, info, 'final')), 'CLIENT PAUSE 86400000 WRITE', 'EXEC']);
  const final = parseMark(answer.stdout);
  if (!final) ctx.warn(`cannot write the final position: ${said(answer)}`);
  if (final && awaitReplicas(ctx, replicas, final)) {
    if (givesUpSaving) return kill(ctx);
    if (ctx.move && demote(ctx, info, least)) return;
    ask(ctx, 'CONFIG', 'SET', 'shutdown-timeout', '0'); // Redis 7 would wait for replicas outside the cluster
  } else if (givesUpAof) {
    ask(ctx, 'CONFIG', 'SET', 'appendonly', 'yes');
  }
  if (stopReplicated(ctx) && final && !givesUpSaving) writeRecord(ctx, { ...record, offset: final.offset, files: fingerprint(ctx) });
}

const fingerprint = (ctx) => asUser(ctx, ['sh', '-ec', FINGERPRINT, 'sh', ctx.param('data-directory')]).stdout.trim();

/**
 * Turns the paused primary into a replica of nothing, with the settings that it had. Its clients are disconnected, so that they find
 * the next primary. The writes stay held until it refuses them. False if any step has failed.
 */
function demote(ctx, before, leastReplicasBefore) {
  const areAccepted = (commands) => {
    const answers = lines(sendLines(ctx, commands).stdout);
    return answers.length === commands.length && answers.every((answer) => /^(OK|\d+)$/.test(answer));
  };
  const restored = ['replica-read-only yes', 'replica-serve-stale-data yes', `maxmemory ${before.maxmemory}`,
    ...leastReplicasBefore ? [`min-replicas-to-write ${leastReplicasBefore}`] : []].map((setting) => `CONFIG SET ${setting}`);
  const isDemoted = areAccepted([`REPLICAOF ${NOWHERE.join(' ')}`, ...restored, 'CLIENT KILL TYPE normal', 'CLIENT KILL TYPE pubsub'])
    && areAccepted(['CLIENT UNPAUSE']);
  if (isDemoted && before.aof_enabled !== '1') ask(ctx, 'BGSAVE', 'SCHEDULE'); // in case no node takes over
  return isDemoted;
}

/** Whether any of these members has the final mark, after up to 10 s for all of them. */
function awaitReplicas(ctx, nodes, final) {
  const deadline = Math.max(ctx.timeLeft() - 10000, 20000);
  for (let behind = nodes; ; ctx.sleep(20)) {
    behind = behind.filter((node) => survey(ctx, node).mark?.offset !== final.offset);
    if (behind.length === 0 || ctx.timeLeft() <= deadline) return behind.length < nodes.length;
  }
}

/** Leaves a server that runs as a replica, and returns its INFO. */
function runReplica(ctx) {
  const { health, info } = examine(ctx);
  if (health === 'unanswered' || info?.role === 'master') {
    ctx.gate();
    stopPrimary(ctx);
  }
  return run(ctx);
}

/** Ends replication, and waits for a copy that is being loaded. */
function detach(ctx) {
  return ctx.waitUntil(() => {
    const info = run(ctx);
    if (info.master_port === NOWHERE[1]) return info;
    ctx.gate();
    ask(ctx, 'CONFIG', 'SET', 'replica-serve-stale-data', 'yes'); // or it would not tell its position
    const answer = ask(ctx, 'REPLICAOF', ...NOWHERE);
    if (!/^(OK|LOADING)/.test(answer.stdout)) throw new Error(said(answer));
    return null;
  }, { interval: 10, what: 'the end of replication' });
}

/** @returns {ark.CopyPosition | 'empty'} */
export function position(ctx) {
  const record = readRecord(ctx);
  const isAsItWasLeft = record?.files && signal(ctx, '0').length === 0 && record.files === fingerprint(ctx);
  return isAsItWasLeft ? { identity: record.identity, epoch: record.term, offset: record.offset } : loadedPosition(ctx);
}

/** @returns {ark.CopyPosition | 'empty'} */
function loadedPosition(ctx) {
  runReplica(ctx);
  const info = detach(ctx);
  const record = readRecord(ctx);
  const mark = readMark(ctx, record, info);
  if (mark) return { ...positionOf(mark), offset: mark.offset + (hasUnmarkedWrites(mark, record) ? 1 : 0) };
  if (!record && !hasKeys(info)) return 'empty';
  return { identity: (record ?? newRecord(ctx)).identity, epoch: 0, offset: 0 };
}

const hasKeys = (info) => Object.keys(info).some((name) => /^db\d+$/.test(name));

function promote(ctx) {
  requireAsynchronous(ctx);
  const { create, floor, term } = ctx.replication;
  if (examine(ctx).info?.role === 'master' && readRecord(ctx)?.term === term) return;
  const mine = loadedPosition(ctx);
  if (mine === 'empty' && !create) throw new ctx.KitError('DENIED', `${ctx.param('data-directory')} holds no Redis data`);
  if (floor && mine !== 'empty' && (mine.identity !== floor.identity || mine.epoch < floor.epoch || mine.offset < floor.offset)) {
    throw new ctx.KitError('DENIED', `the data in ${ctx.param('data-directory')} has changed since it was chosen, and lacks writes`);
  }
  const record = mine === 'empty' ? newRecord(ctx) : { identity: mine.identity, offset: mine.offset };
  acceptWrites(ctx, record);
}

function acceptWrites(ctx, record) {
  change(ctx, 'promote Redis', ['REPLICAOF', 'NO', 'ONE']);
  writeMark(ctx, record, run(ctx));
}

/** Only an AOF has the latest writes. With less, the cluster looks for a better copy. */
function recoverPrimary(ctx) {
  const record = readRecord(ctx);
  if (record?.term !== ctx.replication.term) throw new ctx.KitError('BROKEN', 'the server here is a replica');
  if (examine(ctx).health === 'unanswered') {
    ctx.gate();
    kill(ctx);
  }
  const info = run(ctx);
  if (info.role === 'master' && refusesWrites(ctx, info)) throw new ctx.KitError('BROKEN', cannotSave(ctx));
  if (info.role === 'master') return;
  const mark = readMark(ctx, record, info);
  if (info.master_port !== NOWHERE[1] || info.aof_enabled !== '1' || mark?.epoch !== record.term || mark.offset < record.offset) {
    throw new ctx.KitError('BROKEN', 'Redis has restarted without its latest writes, so it must not be the primary');
  }
  acceptWrites(ctx, record);
}

/** @returns {ark.PrimaryStatus} */
export function lead(ctx) {
  requireAsynchronous(ctx);
  const { info, reason } = examine(ctx);
  if (info?.role !== 'master') throw new ctx.KitError('TRANSIENT', reason ?? 'the server here is a replica');
  // Without a new mark, Redis's own offsets tell which replicas have everything.
  const record = readRecord(ctx) ?? newRecord(ctx);
  const last = refusesWrites(ctx, info) ? readMark(ctx, record, info) : null;
  const mine = last ? positionOf(last) : writeMark(ctx, record, info);
  const standbys = followers(ctx, info).flatMap(({ node, its, mark }) => {
    if (mark?.identity !== mine.identity || mark.epoch !== mine.epoch) return [];
    if (last && Number(its.slave_repl_offset) < Number(info.master_repl_offset)) return [];
    return [{ node, offset: mark.offset, caughtUp: mine.offset - mark.offset <= CAUGHT_UP_BYTES }];
  });
  return { position: mine, unit: 'bytes', acknowledgers: { nodes: [], count: 0 }, standbys };
}

function pointsAt(ctx, info, node) {
  const { address, port } = place(ctx, node);
  return info.master_host === address && Number(info.master_port) === port;
}

const follows = (ctx, info, node) => pointsAt(ctx, info, node) && info.master_link_status === 'up';

/** Whether replicas have a user and a password of their own. The parameter password is that of the user default. */
function hasOwnLogin(ctx) {
  return (settingOf(ctx, 'masteruser') ?? 'default') !== 'default' && !!settingOf(ctx, 'masterauth');
}

const settingOf = (ctx, name) => lines(ask(ctx, 'CONFIG', 'GET', name).stdout)[1];
const isLoopback = (address) => /^(127\.|::1$|localhost$)/.test(address);

/** A warning for a replica that follows, although the primary cannot ask it how far. */
function hidden(ctx) {
  const { address } = place(ctx, ctx.node);
  const bind = ask(ctx, 'CONFIG', 'GET', 'bind');
  must(ctx, 'ask Redis', bind);
  const bound = lines(bind.stdout)[1];
  const isBound = !bound || bound.split(' ').some((each) => [address, '*', '0.0.0.0', '::*', '::'].includes(each.replace(/^-/, '')));
  const cause = !isBound ? `bind ${bound}`
    : !ctx.param('password') && !isLoopback(address) && settingOf(ctx, 'protected-mode') === 'yes' && 'protected-mode without a password';
  if (!cause) return '';
  const answer = call(ctx, place(ctx, ctx.node), ['PING'], { timeout: 2000 });
  return answer.timedOut || answer.stdout.startsWith('PONG') ? '' : `${cause} keeps the other nodes from ${address}, so there is no failover to ${ctx.node}.`
    + ` Next: correct it with CONFIG SET, and in ${file(ctx, 'redis.conf')}`;
}

export function follow(ctx) {
  const { floor, rebuild } = ctx.replication;
  if (!ctx.owner || ctx.owner === ctx.node || !floor) throw new ctx.KitError('TRANSIENT', 'there is no primary to follow');
  const { address, port } = place(ctx, ctx.owner);
  if (rebuild) {
    const { answer, mark } = survey(ctx, ctx.owner);
    if (!mark) throw unreachable(ctx, said(answer));
    ctx.gate();
    stopReplicated(ctx);
    must(ctx, 'set the data aside', asUser(ctx, ['sh', '-ec', SET_ASIDE, 'sh', ctx.param('data-directory')]));
  }
  let info = runReplica(ctx);
  const record = readRecord(ctx);
  if (follows(ctx, info, ctx.owner) && record && !record.term) {
    duty(ctx, 'note its position', (limited) => noteMark(limited, record, info));
    const warning = [changes(ctx), duty(ctx, 'check its address', hidden)].filter(Boolean).join('. ');
    return warning ? ctx.warn(warning) : undefined;
  }
  if (!pointsAt(ctx, info, ctx.owner)) {
    const mark = readMark(ctx, record, info);
    if (mark ? mark.identity !== floor.identity : hasKeys(info) && record?.identity !== floor.identity) {
      throw new ctx.KitError('BROKEN', `${ctx.param('data-directory')} holds another database. Next, to replace it and keep its files in`
        + ` ${file(ctx, 'ark-replaced')}: ark data rebuild ${ctx.tag} ${ctx.node}`);
    }
    if (hasUnmarkedWrites(mark, record)) keepDiscarded(ctx);
  }
  if (ctx.param('password') && !hasOwnLogin(ctx)) {
    change(ctx, 'set the password', ['-x', 'CONFIG', 'SET', 'masterauth'], { input: ctx.param('password') });
  }
  change(ctx, `follow ${ctx.owner}`, ['REPLICAOF', address, port]);
  for (let deadline = ctx.timeLeft() - 10000; !follows(ctx, info = run(ctx), ctx.owner); ctx.sleep(100)) {
    if (info.master_sync_in_progress === '1') deadline = ctx.timeLeft() - 10000;
    if (ctx.timeLeft() >= deadline) continue;
    const answer = call(ctx, { address, port }, ['INFO', 'persistence']);
    deadline = ctx.timeLeft() - 10000;
    if (fields(answer.stdout).rdb_bgsave_in_progress === '1') continue; // the primary prepares the copy
    const error = unreachable(ctx, fields(answer.stdout).loading ? `see ${file(ctx, 'redis.log')}` : said(answer));
    if (!rebuild) throw error;
    return ctx.warn(error.message); // a failure would repeat the rebuild, and that would delete the replaced files
  }
  const ofReplica = writeRecord(ctx, { identity: floor.identity });
  duty(ctx, 'note its position', (limited) => noteMark(limited, ofReplica, info));
}

/** Clients can delete or replace both of the marks in the data. The position then falls back to this note. */
function noteMark(ctx, record, info) {
  const { answer, mark, its } = survey(ctx, ctx.node, local(ctx));
  must(ctx, 'ask Redis', answer);
  const isOfPrimary = mark?.identity === record.identity && mark.epoch === ctx.replication.term && its.master_replid === info.master_replid;
  const stream = streamOf(info);
  if (isOfPrimary && (record.stream !== stream || parseMark(record.seen).offset < mark.offset)) {
    writeRecord(ctx, { identity: record.identity, stream, seen: markText(mark) });
  }
}

function unreachable(ctx, why) {
  const { address, port } = place(ctx, ctx.owner);
  return new ctx.KitError('TRANSIENT', `cannot follow ${ctx.owner}: ${why}. Next: check that ${address} lets port ${port} in, and bind there`);
}

function keepDiscarded(ctx) {
  const kept = file(ctx, 'ark-discarded');
  ctx.waitUntil(() => fields(ask(ctx, 'INFO', 'persistence').stdout).rdb_bgsave_in_progress === '0', { what: 'the end of a snapshot' });
  ctx.gate();
  const saved = call(ctx, local(ctx), ['SAVE'], { timeout: ctx.timeLeft() });
  const linked = saved.stdout.startsWith('OK') && asUser(ctx, ['ln', '-fT', file(ctx, settingOf(ctx, 'dbfilename')), kept]);
  if (!linked?.ok) { // following would discard its writes
    throw new ctx.KitError('BROKEN', `cannot save the data of the former primary in ${kept}: ${said(linked || saved)}.`
      + ` Next: make room there, or replace this copy: ark data rebuild ${ctx.tag} ${ctx.node}`);
  }
  const report = `this former primary may have had writes that ${ctx.owner} lacks; its data is kept as a snapshot in ${kept}`;
  ctx.log.warn(report);
  ctx.warn(report);
}

export function unfollow(ctx) {
  stopReplicated(ctx);
}

// These belong to a node, or are old names of other settings.
const PER_NODE = /^(bind.*|unixsocket|tls-port|replica-priority|availability-zone|.*announce.*|.*file|.*-dir|.*slave.*|.*ziplist.*|lua-time-limit)$/;
const COMPARING = 'compare the settings of the replicas';
const MOST_NAMES = 8; // in one warning
const COMPARISON_MILLIS = 60000;
const LONGEST_OUTPUT = 15000; // a longer one may have lost its beginning

/** The settings and users of a server, by name, with its INFO. Null if they cannot be read; it is an error only if this node's server gives no answer. */
function settingsOn(ctx, node) {
  const at = node === ctx.node ? local(ctx) : place(ctx, node);
  const list = (...command) => {
    const answer = call(ctx, at, ['--csv', ...command], { timeout: node === ctx.node ? DUTY_MILLIS : 2000 });
    if (node === ctx.node) must(ctx, 'ask Redis', answer);
    const row = answer.stdout;
    return row.startsWith('"') && row.length < LONGEST_OUTPUT ? [...row.matchAll(/"([^"\\]*(?:\\.[^"\\]*)*)"/g)].map(([, text]) => text) : [];
  };
  const config = list('CONFIG', 'GET', '*');
  if (config.length === 0) return null;
  const users = list('ACL', 'LIST');
  const values = Object.fromEntries([...config.flatMap((name, index) => (index % 2 ? [] : [[name, config[index + 1]]])),
    ...users.map((rules) => [`user:${rules.split(' ')[1]}`, rules.split(' ').sort().join(' ')])]);
  return { values, info: fields(call(ctx, at, ['INFO', 'server'], { timeout: 2000 }).stdout) };
}

const isCompared = (name) => name.startsWith('user:') || !(OVERRIDDEN.test(name) || PER_NODE.test(name));
const mayDiffer = (ctx, name) => (ctx.param('may-differ') ?? []).includes(name);
const releaseOf = (info) => (info.valkey_version ?? info.redis_version ?? '').split('.').slice(0, 2).join('.');

/**
 * Warnings for the replicas whose configuration is not that of this primary. They name no value, which may be a password. A replica that has
 * restarted first rightly differs in what is pending here, and another release has other settings and defaults.
 */
function differences(ctx) {
  const [own, pending] = [settingsOn(ctx, ctx.node), pendingNames(ctx)];
  return Object.keys(ctx.replication.addresses).filter((node) => own && node !== ctx.node).map((node) => {
    const its = settingsOn(ctx, node);
    if (!its || releaseOf(its.info) !== releaseOf(own.info)) return '';
    const names = Object.keys({ ...own.values, ...its.values }).filter((name) => own.values[name] !== its.values[name])
      .filter((name) => isCompared(name) && !mayDiffer(ctx, name) && !pending.includes(name)).sort();
    const more = names.length > MOST_NAMES ? ` and ${names.length - MOST_NAMES} more` : '';
    return names.length === 0 ? '' : `the configuration on ${node} differs from that of the primary on ${ctx.node}: ${names.slice(0, MOST_NAMES).join(', ')}${more}.`
      + ` Next: make them the same on every node, or allow it: ark resource set ${ctx.tag} may-differ=NAME,NAME`;
  });
}

/** Copies that were equal are compared again only after a pause. A difference is checked each time, so that its warning ends at once. */
function dueDifferences(ctx) {
  if (Math.abs(Date.now() - Number(readNote(ctx, COMPARED))) < COMPARISON_MILLIS) return [];
  const warnings = differences(ctx).filter(Boolean);
  if (warnings.length === 0) writeNote(ctx, COMPARED, String(Date.now()));
  return warnings;
}

/** The settings that are pending on this primary and that a replica lacks, although it has started since they were written here. */
function lacking(ctx, node) {
  const pending = pendingNames(ctx).filter((name) => isCompared(name) && !mayDiffer(ctx, name));
  const [own, its] = pending.length > 0 ? [settingsOn(ctx, ctx.node), settingsOn(ctx, node)] : [];
  if (!own || !its) return [];
  const written = Number(asUser(ctx, ['stat', '-L', '-c', '%Y', file(ctx, 'redis.conf')]).stdout);
  if (Number(its.info.uptime_in_seconds) > Date.now() / 1000 - written) return [];
  return pending.filter((name) => name in own.values && own.values[name] === its.values[name]);
}

// What a primary needs. Redis checks a command's name and permission when it queues it, and with these arguments it would do nothing.
const NEEDED = ['REPLICAOF none none', 'CONFIG SET none none', 'CONFIG GET none', 'CLIENT PAUSE none', `EVAL "return 0" 1 ${KEY}`, `GET ${KEY}`];

/** Why the replica that runs here would fail as a primary; empty if no reason is known. */
function obstacle(ctx) {
  const { info } = ctx.replication ? examine(ctx) : { info: null };
  if (info?.role !== 'slave') return '';
  if (refusesWrites(ctx, info)) return cannotSave(ctx);
  const answer = sendLines(ctx, ['MULTI', ...NEEDED, 'DISCARD']);
  const refusal = answer.ok && lines(answer.stdout).find((line) => !/^(OK|QUEUED)$/.test(line));
  return refusal ? `Redis refuses a command of the promotion: ${refusal}. Next: remove its rename-command, or allow it for the user default` : '';
}

/** The address of a client that takes a backup. Such a client, redis-cli --rdb, looks like a replica without a port. */
const backupClient = (ctx) => /^slave\d+:ip=(.*),port=0,state=(wait_bgsave|send_bulk)/m.exec(ask(ctx, 'INFO', 'replication').stdout)?.[1];

export function prepareMove(ctx) {
  const backup = ctx.replication && backupClient(ctx);
  if (backup) {
    throw new ctx.KitError('TRANSIENT', `a backup is running, and the move would end it. Next: wait for it, or end redis-cli --rdb on ${backup}`);
  }
  const names = ctx.replication && ctx.move?.side === 'owner' ? duty(ctx, COMPARING, (limited) => lacking(limited, ctx.move.peer)) ?? [] : [];
  if (names.length > 0) {
    const lacks = `${ctx.move?.peer} has restarted without the change of ${names.join(', ')} that is pending on ${ctx.node}.`
      + ` Next: make that change on every node; ark data restart ${ctx.tag}`;
    if (ctx.move?.restart) throw new ctx.KitError('DENIED', lacks);
    ctx.warn(lacks);
  }
  const why = ctx.move?.side === 'target' && obstacle(ctx);
  if (why) throw new ctx.KitError('DENIED', why);
}

// ---- the usual actions

export function restore(ctx) {
  if (ctx.replication) return promote(ctx);
  run(ctx);
  if (ctx.exists(file(ctx, 'ark-replication'))) { // its writes are no longer marked, so it becomes another database than its replicas
    ctx.gate();
    must(ctx, `delete the key ${KEY}`, ask(ctx, 'DEL', KEY));
    if (parseMark(ask(ctx, ...READ_LIBRARY).stdout)) change(ctx, `delete the library ${LIBRARY}`, ['FUNCTION', 'DELETE', LIBRARY]);
    must(ctx, 'end replication', asUser(ctx, ['rm', '-f', file(ctx, 'ark-replication')]));
  }
}

export function remove(ctx) {
  if (!ctx.replication) stop(ctx);
  else if (examine(ctx).info?.role !== 'slave' || readRecord(ctx)?.term) stopPrimary(ctx);
}

export function recover(ctx) {
  if (ctx.replication) return recoverPrimary(ctx);
  if (['failed', 'unanswered'].includes(examine(ctx).health)) {
    ctx.gate();
    stop(ctx);
  }
  restore(ctx);
}

export function quickCheck(ctx) {
  const { health, reason, info } = examine(ctx);
  if (info && info.role !== 'master') return { health: 'failed', reason: 'the server here is a replica' };
  if (info && ctx.replication && refusesWrites(ctx, info)) return { health: 'failed', reason: cannotSave(ctx) };
  if (!info) return { health, reason };
  const warnings = [risk(ctx, info), changes(ctx)];
  if (ctx.replication && info.connected_slaves !== '0') warnings.push(...duty(ctx, COMPARING, dueDifferences) ?? []);
  return { health, warning: warnings.filter(Boolean).join('. ') };
}

/** No answer counts as failed here. */
export function deepCheck(ctx) {
  const found = quickCheck(ctx);
  return found.health === 'unanswered' ? { health: 'failed', reason: found.reason } : found;
}

/** @returns {ark.Finding[]} */
export function preflight(ctx) {
  const install = `install Redis or Valkey, or: ark resource set ${ctx.tag} program=PATH user=NAME`;
  let versions;
  try {
    if (ctx.replication) requireAsynchronous(ctx);
    versions = asUser(ctx, ['sh', '-ec', '"$1" --version; "$2" --version', 'sh', program(ctx), client(ctx)]);
  } catch (e) {
    return [{ severity: 'error', what: 'Redis cannot run here', why: e instanceof Error ? e.message : String(e) }];
  }
  const version = / v=((\d+)\.(\d+)\S*)/.exec(versions.stdout);
  if (!versions.ok || !version) {
    return [{ severity: 'error', what: `${program(ctx)} or its client does not run`, why: said(versions), next: install }];
  }
  if (ctx.replication && Number(version[2]) * 100 + Number(version[3]) < 602) {
    return [{ severity: 'error', what: 'replication needs Redis 6.2 or later', why: `${program(ctx)} is version ${version[1]}`, next: install }];
  }
  const [directory, config] = [ctx.param('data-directory'), file(ctx, 'redis.conf')];
  if (!ctx.exists(config)) {
    return [{ severity: ctx.replication ? 'error' : 'absent', what: `there is no ${config}`, next: 'create it, or mount its disk' }];
  }
  if (!asUser(ctx, ['test', '-r', config, '-a', '-w', directory]).ok) {
    return [{ severity: 'error', what: `${user(ctx)} cannot read ${config} or write next to it`, next: `chown -R ${user(ctx)} ${directory}` }];
  }
  const error = configError(ctx);
  if (error) return [{ severity: 'error', what: 'Redis refuses its configuration', why: error, next: 'correct the file' }];
  const why = obstacle(ctx);
  if (why) return [{ severity: 'error', what: 'this replica could not be promoted', why }];
  return [{ severity: 'ok', what: `${programName(ctx)} ${version[1]} runs as ${user(ctx)}, and can read ${config}` }, ...unsupported(ctx)];
}

/**
 * Warns of the set-ups that the kit does not handle. Redis itself refuses the directives of Sentinel.
 * @returns {ark.Finding[]}
 */
function unsupported(ctx) {
  const directives = lines(asUser(ctx, ['sh', '-c', DIRECTIVES, 'sh', ctx.param('data-directory')]).stdout).map((line) => normal(line).trim());
  return [['cluster-enabled yes', 'Redis Cluster is not supported'], ['port 0', `the kit opens port ${local(ctx).port} without TLS`]]
    .filter(([directive]) => directives.includes(directive))
    .map(([directive, why]) => ({ severity: 'warning', what: `${file(ctx, 'redis.conf')} has ${directive}`, why, next: 'remove that line' }));
}

/** @returns {ark.Finding[]} */
export function standbyCheck(ctx) {
  if (ctx.replication && examine(ctx).info?.role !== 'master') return [];
  const pids = signal(ctx, '0').join(' ');
  const what = `Redis runs in ${ctx.param('data-directory')}, pid ${pids}`;
  return pids ? [{ severity: 'error', what, next: `systemctl disable --now redis-server; kill ${pids}` }] : [];
}
