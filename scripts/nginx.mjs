// nginx, tested before it starts and watched by HTTP. Copy it and adapt it.
//
// nginx overwrites its environment, so ARK_TAG does not find its processes. The master is found by its pid file and by
// the configuration in its command line. A master that was killed leaves workers that still serve: they are found by their
// session, which the master had created. The release step (END) ends all of them in the same way.

export const kit = {
  summary: 'nginx with a configuration of its own',
  version: '1.2',
  type: 'managed',
  needs: ['exec', 'processes', 'files', 'network'],
  timeouts: { restore: '30s', remove: '20s', quickCheck: '5s', recover: '30s', release: '0s' },
  linuxOnly: true,
  standalonePreflight: true,
  parameters: {
    config: { default: '/etc/nginx/nginx.conf', help: 'absolute path of the configuration; each resource has its own' },
    'pid-file': { default: '/run/nginx.pid', help: 'what the configuration says after pid' },
    program: { default: '/usr/sbin/nginx', help: 'nginx itself' },
    url: { required: true, help: 'what must answer, such as http://127.0.0.1/' },
    status: { type: 'integer', default: 200, min: 100, max: 599, help: 'and with which status' },
    grace: { type: 'duration', default: '5s', help: 'how long requests under way may still take when it stops' },
  },
};

// $1 pid file, $2 configuration. The master is killed first, because it would start new workers. Starts no program per process.
const END = String.raw`
read -r master 2>/dev/null < "$1" || exit 0
case $master in ''|*[!0-9]*) exit 0;; esac
if read -r pid comm state rest 2>/dev/null < "/proc/$master/stat" && [ "$state" != Z ]; then
  [ "$comm" = '(nginx)' ] && grep -qF -e "$2" "/proc/$master/cmdline" || exit 0
  kill -KILL "$master"
fi
for process in /proc/[0-9]*; do
  read -r name 2>/dev/null < "$process/comm" && [ "$name" = nginx ] || continue
  read -r pid comm state parent group session rest 2>/dev/null < "$process/stat" || continue
  [ "$session" = "$master" ] && kill -KILL "$pid" 2>/dev/null
done
exit 0`;

const endArgv = (ctx) => ['/bin/sh', '-c', END, 'ark-end', ctx.param('pid-file'), ctx.param('config')];
const nginx = (ctx, ...more) => ctx.exec([ctx.param('program'), '-c', ctx.param('config'), ...more]);
const firstLine = (text) => text.trim().split('\n')[0];

/** The pid of our master while it lives; a pid file alone could name an unrelated process. */
function master(ctx) {
  const found = ctx.processes({ pidFile: ctx.param('pid-file') });
  return found.find(({ command }) => command.startsWith('nginx: master') && command.includes(ctx.param('config')))?.pid;
}

/** A master in our pid file whose command line does not name our configuration, such as the one that Debian starts. */
function stranger(ctx) {
  if (master(ctx)) return undefined;
  return ctx.processes({ pidFile: ctx.param('pid-file') }).find(({ command }) => command.startsWith('nginx: master'))?.pid;
}

/** Workers whose master is gone, and that still serve requests. */
function orphans(ctx) {
  const session = (ctx.readFile(ctx.param('pid-file')) ?? '').trim();
  if (!session || master(ctx) || stranger(ctx)) return [];
  const sessionOf = (pid) => (ctx.readFile(`/proc/${pid}/stat`) ?? '').split(') ').pop().split(' ')[3];
  return ctx.processes({ name: 'nginx' }).filter(({ pid }) => sessionOf(pid) === session);
}

/**
 * Null when it answers as expected, otherwise what is wrong.
 * @returns {{ health: 'failed' | 'unanswered' | 'unknown', reason: string } | null}
 */
function verdict(ctx) {
  try {
    const { status } = ctx.http(ctx.param('url'), { timeout: 3000 });
    if (status === ctx.param('status')) return null;
    return { health: 'failed', reason: `${ctx.param('url')} answers ${status} and not ${ctx.param('status')}` };
  } catch (e) {
    return { health: e.health ?? 'unknown', reason: e.message };
  }
}

const answers = (ctx) => verdict(ctx) === null;

function lacksItsBackend(ctx) {
  const { status } = ctx.http(ctx.param('url'), { timeout: 3000 });
  return status !== ctx.param('status') && [502, 503, 504].includes(status);
}

function requireGoodConfiguration(ctx) {
  const test = nginx(ctx, '-t', '-q');
  if (!test.ok) throw new ctx.KitError('DENIED', `the configuration is refused: ${firstLine(test.stderr)}`);
}

function start(ctx) {
  const other = stranger(ctx);
  if (other) {
    throw new ctx.KitError('DENIED', `another nginx uses ${ctx.param('pid-file')}, pid ${other}. Next: systemctl disable --now nginx`);
  }
  ctx.letGo(endArgv(ctx));
  if (master(ctx) && answers(ctx)) return;
  requireGoodConfiguration(ctx);
  end(ctx);
  ctx.gate();
  const started = nginx(ctx);
  if (!started.ok) throw new Error(`nginx did not start: ${firstLine(started.stderr)}`);
  ctx.waitUntil(() => master(ctx), { timeout: 5000, what: `a master of ${ctx.param('config')} in ${ctx.param('pid-file')}` });
}

export function restore(ctx) {
  start(ctx);
  ctx.waitUntil(() => {
    const found = verdict(ctx);
    if (found) throw new Error(found.reason);
    return true;
  }, { what: `an answer of ${ctx.param('url')}` });
}

/** Kills all processes at once, and fails when one survives. */
function end(ctx) {
  ctx.exec(endArgv(ctx));
  ctx.waitUntil(() => !master(ctx) && orphans(ctx).length === 0, { timeout: 3000, what: 'the end of nginx' });
}

export function remove(ctx) {
  const pid = master(ctx);
  if (pid) {
    ctx.kill(pid, 'QUIT'); // finishes the requests that are under way
    const limit = Math.min(ctx.param('grace'), ctx.timeLeft() - 4000);
    for (let waited = 0; master(ctx) && waited < limit; waited += 50) ctx.sleep(50);
  }
  end(ctx);
}

/**
 * Null when it is healthy, otherwise what is wrong.
 * @returns {{ health: 'failed' | 'stopped' | 'unanswered' | 'unknown', reason: string } | null}
 */
function trouble(ctx) {
  if (master(ctx)) return verdict(ctx);
  const left = orphans(ctx).length;
  if (left) return { health: 'failed', reason: `the master is gone, and ${left} workers of it still serve` };
  return { health: 'stopped', reason: 'the master is gone' };
}

export function quickCheck(ctx) {
  return trouble(ctx) ?? true;
}

/** No answer counts as failed here. */
export function deepCheck(ctx) {
  const found = trouble(ctx);
  return found?.health === 'unanswered' ? { health: 'failed', reason: found.reason } : (found ?? true);
}

/** Reloads while the master lives, because that keeps connections; otherwise restarts. */
export function recover(ctx) {
  const pid = master(ctx);
  if (pid) {
    requireGoodConfiguration(ctx);
    ctx.gate();
    ctx.kill(pid, 'HUP');
    for (let waited = 0; waited < 3000; waited += 200) {
      const found = verdict(ctx);
      if (!found) return;
      if (found.health === 'unanswered') break; // that request has waited for the whole time
      ctx.sleep(200);
    }
  }
  end(ctx);
  start(ctx);
  // A backend that is restarting gets its time. After any other answer the next check decides, so that a full disk delays no failover.
  ctx.waitUntil(() => !lacksItsBackend(ctx), { what: `the backend of ${ctx.param('url')}` });
}

/** @returns {ark.Finding[]} */
export function preflight(ctx) {
  const [program, config] = [ctx.param('program'), ctx.param('config')];
  const version = ctx.exec(['/bin/sh', '-c', '"$0" -v', program]);
  if (!version.ok) {
    const next = `install nginx, or: ark resource set ${ctx.tag} program=PATH`;
    return [{ severity: 'error', what: `${program} does not run`, why: firstLine(version.stderr), next }];
  }
  const test = nginx(ctx, '-t', '-q');
  if (test.ok) return [{ severity: 'ok', what: `nginx accepts ${config}` }];
  const why = test.stderr.split('\n').find((line) => line.includes('[emerg]')) ?? firstLine(test.stderr);
  // A disk or an address of the hierarchy may be on another node. OpenSSL reports ENOENT in its own way, and 99 is EADDRNOTAVAIL.
  const lacksFile = /\(2: |SSL: error:(80000002|02001002):/.test(why);
  const otherwise = why.includes('(99: ') ? 'dependent' : 'error';
  const severity = lacksFile ? 'absent' : otherwise;
  return [{ severity, what: `nginx refuses ${config}`, why, next: `${program} -t -c ${config}` }];
}

/**
 * What runs on a node that does not own the resource.
 *
 * @returns {ark.Finding[]}
 */
export function standbyCheck(ctx) {
  const other = stranger(ctx);
  if (other) {
    return [{ severity: 'error', what: `another nginx uses ${ctx.param('pid-file')}, pid ${other}`, next: 'systemctl disable --now nginx' }];
  }
  const workers = orphans(ctx).map((worker) => worker.pid).join(' ');
  if (workers) return [{ severity: 'error', what: `workers of nginx run without a master, pid ${workers}`, next: `kill ${workers}` }];
  const pid = master(ctx);
  const next = `${ctx.param('program')} -c ${ctx.param('config')} -s quit`;
  return pid ? [{ severity: 'error', what: `nginx runs with ${ctx.param('config')}, pid ${pid}`, next }] : [];
}

/** A configuration in nginx's own directory includes other files of it, such as mime.types and the sites. */
export function comparedFiles(ctx) {
  const config = ctx.param('config');
  return [config.startsWith('/etc/nginx/') ? '/etc/nginx' : config, ctx.param('program')];
}
