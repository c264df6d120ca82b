// HAProxy with a master and its workers, tested before it starts and watched by HTTP. Copy it and adapt it.
//
// All its processes have the same command line, also the old workers after a reload. They are found by the pid file in it.
// Two HAProxys can listen on one port without an error (SO_REUSEPORT), so the kit looks for another one before it starts.

export const kit = {
  summary: 'HAProxy with a configuration of its own',
  version: '1.1',
  type: 'managed',
  needs: ['exec', 'processes', 'network'],
  timeouts: { restore: '30s', remove: '20s', quickCheck: '5s', recover: '30s', release: '0s' },
  linuxOnly: true,
  parameters: {
    config: { default: '/etc/haproxy/haproxy.cfg', help: 'absolute path of the configuration; each resource has its own' },
    'pid-file': { default: '', help: 'gets the pid of the master; empty: /run/ark-haproxy-TAG.pid' },
    program: { default: '/usr/sbin/haproxy', help: 'HAProxy itself' },
    url: { required: true, help: 'a monitor-uri of the configuration, such as http://127.0.0.1:8404/alive' },
    grace: { type: 'duration', default: '5s', help: 'how long open connections may still take when it stops' },
  },
};

// The release step: kills every HAProxy process that was started with the pid file $1.
const END = String.raw`
for process in /proc/[0-9]*; do
  read -r name 2>/dev/null < "$process/comm" && [ "$name" = haproxy ] || continue
  grep -qszxF -e "$1" "$process/cmdline" && kill -KILL "${'$'}{process#/proc/}" 2>/dev/null
done
exit 0`;

const pidFile = (ctx) => ctx.param('pid-file') || `/run/ark-haproxy-${encodeURIComponent(ctx.tag)}.pid`;
const endArgv = (ctx) => ['/bin/sh', '-c', END, 'ark-end', pidFile(ctx)];
const has = (process, words) => `${process.command} `.includes(` ${words} `);
const isOurs = (ctx, process) => has(process, `-p ${pidFile(ctx)}`);
const ours = (ctx) => ctx.processes({ name: 'haproxy' }).filter((process) => isOurs(ctx, process));
const master = (ctx) => ctx.processes({ pidFile: pidFile(ctx) }).find((process) => isOurs(ctx, process))?.pid;

/** Every process that serves this configuration, whoever started it. */
const serving = (ctx) =>
  ctx.processes({ name: 'haproxy' }).filter((process) => has(process, `-f ${ctx.param('config')}`) && !has(process, '-c'));

/** The first alert of HAProxy, or else all that it said. */
const alertOf = ({ stderr }) => stderr.split('\n').find((line) => line.startsWith('[ALERT]')) ?? stderr.trim();

/** Why HAProxy refuses the configuration; empty if it does not. */
function refusal(ctx) {
  const test = ctx.exec([ctx.param('program'), '-c', '-f', ctx.param('config')]);
  return test.ok ? '' : alertOf(test) || `${ctx.param('program')} -c ended with exit code ${test.exitCode}`;
}

/**
 * Null when it is healthy, otherwise what is wrong.
 * @returns {{ health: 'failed' | 'stopped' | 'unanswered' | 'unknown', reason: string, status?: number } | null}
 */
function trouble(ctx) {
  if (!master(ctx)) return { health: ours(ctx).length > 0 ? 'failed' : 'stopped', reason: 'the master of HAProxy does not run' };
  try {
    const { status } = ctx.http(ctx.param('url'), { timeout: 3000 });
    return status === 200 ? null : { health: 'failed', reason: `${ctx.param('url')} answers ${status} and not 200`, status };
  } catch (e) {
    return { health: e.health ?? 'unknown', reason: e.message };
  }
}

function end(ctx) {
  ctx.waitUntil(() => ctx.exec(endArgv(ctx)).ok && ours(ctx).length === 0, { what: 'the end of HAProxy' });
}

function start(ctx) {
  const stranger = serving(ctx).find((process) => !isOurs(ctx, process));
  if (stranger) {
    throw new ctx.KitError('DENIED', `another HAProxy serves ${ctx.param('config')}, pid ${stranger.pid}. Next: systemctl disable --now haproxy`);
  }
  ctx.letGo(endArgv(ctx));
  if (!trouble(ctx)) return;
  const refused = refusal(ctx);
  if (refused) throw new ctx.KitError('DENIED', `the configuration is refused: ${refused}. Next: correct ${ctx.param('config')}`);
  ctx.gate();
  end(ctx);
  ctx.gate();
  const started = ctx.exec([ctx.param('program'), '-W', '-D', '-f', ctx.param('config'), '-p', pidFile(ctx)]);
  if (!started.ok) throw new Error(`HAProxy did not start: ${alertOf(started)}`);
}

/** Waits until nothing is wrong, or until `isFinal` accepts what is. */
function awaitHealth(ctx, isFinal) {
  ctx.waitUntil(() => {
    const found = trouble(ctx);
    if (found && !isFinal(found)) throw new Error(found.reason);
    return true;
  }, { what: `an answer of ${ctx.param('url')}` });
}

export function restore(ctx) {
  start(ctx);
  awaitHealth(ctx, () => false);
}

/** Restarts it, unless it works again or would not start with the present configuration. */
export function recover(ctx) {
  start(ctx);
  awaitHealth(ctx, (found) => found.status); // after a wrong answer the next check decides, so that it delays no failover
}

export function remove(ctx) {
  const pid = master(ctx);
  if (pid) {
    ctx.kill(pid, 'USR1'); // stops listening, and finishes the open connections
    const deadline = Math.max(ctx.timeLeft() - ctx.param('grace'), 4000);
    while (master(ctx) && ctx.timeLeft() > deadline) ctx.sleep(50);
  }
  end(ctx);
}

export function quickCheck(ctx) {
  return trouble(ctx) ?? true;
}

/** No answer counts as failed here, and a configuration that the next start would refuse is a warning. */
export function deepCheck(ctx) {
  const found = trouble(ctx);
  if (found) return { health: found.health === 'unknown' ? 'unknown' : 'failed', reason: found.reason };
  const refused = refusal(ctx);
  return { health: 'healthy', warning: refused && `HAProxy would not start again: ${refused}` };
}

/** @returns {ark.Finding[]} */
export function preflight(ctx) {
  const why = refusal(ctx);
  const what = ctx.param('config');
  return [why ? { severity: 'error', what, why, next: `${ctx.param('program')} -c -f ${what}` } : { severity: 'ok', what }];
}

/** @returns {ark.Finding[]} */
export function standbyCheck(ctx) {
  const pids = serving(ctx).map(({ pid }) => pid).join(' ');
  const what = `HAProxy runs with ${ctx.param('config')}, pid ${pids}`;
  return pids ? [{ severity: 'error', what, next: `systemctl disable --now haproxy; kill ${pids}` }] : [];
}

export function comparedFiles(ctx) {
  return [ctx.param('config'), ctx.param('program')];
}
