// Redis, with its data on a disk that moves with the hierarchy. Copy it and adapt it.
//
// The configuration is redis.conf in the data directory, so every node reads the data in the same way, and Redis never
// starts empty where the disk is missing. The kit does not change how Redis saves: a Redis that is started with another
// appendonly setting ignores the data that it has.
//
// Redis overwrites its environment and its command line. Its processes are found by their working directory, which also
// finds a child that still writes a snapshot after the server was killed.

export const kit = {
  summary: 'Redis, with its data on a shared disk',
  version: '1.0',
  needs: ['exec', 'files'],
  timeouts: { restore: '10m', remove: '3m', quickCheck: '15s', recover: '10m' },
  parameters: {
    'data-directory': { required: true, help: 'absolute path; has redis.conf, and gets redis.log and redis.pid' },
    port: { type: 'integer', default: 6379, min: 1, max: 65535, help: 'TCP port' },
    address: { default: '127.0.0.1', help: 'where the checks connect: one of the addresses after bind in redis.conf' },
    password: { default: '', help: 'what requirepass says, as secret:NAME' },
    user: { default: 'redis', help: 'runs the server, and owns the data directory' },
    program: { default: '/usr/bin/redis-server', help: 'the server; redis-cli is found in PATH' },
    durable: { type: 'flag', default: true, help: 'warn when the configuration can lose acknowledged writes' },
    grace: { type: 'duration', default: '2m', help: 'how long it may save when it stops; then it is killed' },
  },
};

// Prints the pid of every Redis process in the directory $1, even if that was deleted, and sends it the signal $2.
const SIGNAL = String.raw`
deleted="$(realpath -m -- "$1") (deleted)"
for process in /proc/[0-9]*; do
  read -r name 2>/dev/null < "$process/comm" || continue
  case $name in redis-server|redis-rdb-*|redis-aof-*) ;; *) continue;; esac
  pid=${'$'}{process#/proc/}
  [ "$process/cwd" -ef "$1" ] || [ "$(readlink "$process/cwd")" = "$deleted" ] || continue
  kill -s "$2" "$pid" 2>/dev/null && echo "$pid"
done
exit 0`;

const file = (ctx, name) => `${ctx.param('data-directory')}/${name}`;
const signalArgv = (ctx, name) => ['/bin/sh', '-c', SIGNAL, 'ark-signal', ctx.param('data-directory'), name];
const lines = (text) => text.split(/\r?\n/).filter((line) => line.trim());

/** The pids of the processes that got the signal; signal 0 only finds them. */
function signal(ctx, name) {
  const sent = ctx.exec(signalArgv(ctx, name));
  if (!sent.ok) throw new ctx.KitError('INDETERMINATE', `cannot look for Redis: ${sent.stderr}`);
  return lines(sent.stdout);
}

function ask(ctx, ...command) {
  const env = ctx.param('password') ? { REDISCLI_AUTH: ctx.param('password') } : {};
  return ctx.exec(['redis-cli', '-h', ctx.param('address'), '-p', ctx.param('port'), ...command], { env, timeout: 5000 });
}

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
  const info = Object.fromEntries(lines(answer.stdout).map((line) => line.split(':')));
  if (!info.process_id) return failure(ctx, lines(`${answer.stderr}\n${answer.stdout}`).join('; '));
  if (!pids.includes(info.process_id)) {
    const reason = `another Redis answers on port ${ctx.param('port')}, pid ${info.process_id}. Next: stop it, or choose another port`;
    return { health: 'failed', reason, refusal: true };
  }
  if (info.role !== 'master') {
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
  if (!ctx.param('durable')) return '';
  const words = lines(ask(ctx, 'CONFIG', 'GET', '*appendfsync*').stdout);
  const setting = (name) => words[words.indexOf(name) + 1];
  if (info.aof_enabled === '1' && setting('appendfsync') === 'always' && setting('no-appendfsync-on-rewrite') === 'no') return '';
  return 'a crash can lose acknowledged writes unless Redis has appendonly yes, appendfsync always and no-appendfsync-on-rewrite no.'
    + ` Next: set them with CONFIG SET first, then in redis.conf; or accept it: ark resource set ${ctx.tag} durable=false --now`;
}

/** Whether the server itself runs, and not only a child of it. */
const runs = (ctx) => signal(ctx, '0').includes((ctx.readFile(file(ctx, 'redis.pid')) ?? '').trim());

const kill = (ctx) => ctx.waitUntil(() => signal(ctx, 'KILL').length === 0, { what: 'the end of Redis' });

function start(ctx) {
  ctx.gate();
  kill(ctx);
  const directory = ctx.param('data-directory');
  const options = ['--dir', directory, '--port', ctx.param('port'), '--daemonize', 'yes', '--supervised', 'no',
    '--pidfile', file(ctx, 'redis.pid'), '--logfile', file(ctx, 'redis.log')];
  ctx.gate();
  const started = ctx.exec([ctx.param('program'), file(ctx, 'redis.conf'), ...options], { user: ctx.param('user'), cwd: directory });
  if (!started.ok) {
    throw new ctx.KitError('DENIED', `Redis did not start: ${lines(started.stderr).slice(-2).join(': ')}. Next: check ${file(ctx, 'redis.conf')}`);
  }
}

export function restore(ctx) {
  if (!ctx.param('data-directory').startsWith('/') || !ctx.exists(file(ctx, 'redis.conf'))) {
    throw new ctx.KitError('DENIED', `there is no ${file(ctx, 'redis.conf')}. Next: check that data-directory is an absolute path and`
      + ' that its disk is mounted; for a new server, create that file');
  }
  ctx.letGo(signalArgv(ctx, 'KILL'));
  if (!runs(ctx)) start(ctx);
  ctx.waitUntil(() => {
    const { health, reason, refusal } = examine(ctx);
    if (refusal) throw new ctx.KitError('DENIED', reason);
    if (health !== 'healthy' && signal(ctx, '0').length > 0) throw new Error(reason);
    return true;
  }, { what: 'an answer of Redis' });
  if (!runs(ctx)) {
    const last = lines(ctx.exec(['tail', '-n', '2', file(ctx, 'redis.log')], { user: ctx.param('user'), cwd: '/' }).stdout).join('; ');
    throw new Error(`Redis ended: ${last}. Next: read ${file(ctx, 'redis.log')}`);
  }
}

export function remove(ctx) {
  if (runs(ctx)) {
    signal(ctx, 'TERM'); // it saves first, and keeps running if it cannot
    const deadline = Math.max(ctx.timeLeft() - ctx.param('grace'), 5000);
    while (runs(ctx) && ctx.timeLeft() > deadline) ctx.sleep(50);
    if (runs(ctx)) ctx.warn(`Redis did not stop in time and was killed. Next: read ${file(ctx, 'redis.log')}`);
  }
  kill(ctx);
}

export function recover(ctx) {
  if (['failed', 'unanswered'].includes(examine(ctx).health)) {
    ctx.gate();
    remove(ctx);
  }
  restore(ctx);
}

export function quickCheck(ctx) {
  const { health, reason, info } = examine(ctx);
  return info ? { health, warning: risk(ctx, info) } : { health, reason };
}

/** No answer counts as failed here. */
export function deepCheck(ctx) {
  const found = quickCheck(ctx);
  return found.health === 'unanswered' ? { health: 'failed', reason: found.reason } : found;
}

/** @returns {ark.Finding[]} */
export function standbyCheck(ctx) {
  const pids = signal(ctx, '0').join(' ');
  const what = `Redis runs in ${ctx.param('data-directory')}, pid ${pids}`;
  return pids ? [{ severity: 'error', what, next: `systemctl disable --now redis-server; kill ${pids}` }] : [];
}
