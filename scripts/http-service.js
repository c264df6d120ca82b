// Any program that serves HTTP: started by a command, watched by a URL, stopped by a signal. Copy it and adapt it.

export const kit = {
  summary: 'any program that serves HTTP: a command, a URL, a signal',
  version: '1.1',
  type: 'daemon',
  checkAfterRemove: false, // another node may answer the URL, as on a virtual address
  needs: ['exec', 'processes', 'network'],
  timeouts: { restore: '60s', remove: '60s', quickCheck: '5s', recover: '60s' },
  parameters: {
    command: { required: true, help: 'what to run, for /bin/sh; it stays in the foreground and keeps its environment' },
    user: { default: '', help: 'whom it runs as; empty: as ark does' },
    directory: { default: '/', help: 'what it runs in' },
    log: { required: true, help: 'absolute path of the file that takes its output' },
    url: { required: true, help: 'what must answer, such as http://127.0.0.1:8080/health' },
    status: { type: 'integer', default: 200, min: 100, max: 599, help: 'and with which status' },
    'stop-signal': { default: 'TERM', values: ['TERM', 'INT', 'QUIT', 'HUP', 'KILL'], help: 'asks it to end' },
    grace: { type: 'duration', default: '10s', help: 'how long it may take to; then it is killed' },
  },
};

/** The user's own shell opens the log, so the file belongs to that user. If the command ends, its last line is the reason. */
export function restore(ctx) {
  const argv = ['sh', '-c', 'sh -c "$1" >>"$2" 2>&1; tail -n 1 "$2"', 'sh', ctx.param('command'), ctx.param('log')];
  ctx.spawn(argv, { user: ctx.param('user'), cwd: ctx.param('directory') });
}

/** A daemon needs a remove only because each resource has its own signal and grace. If the time is up first, ark goes on waiting. */
export function remove(ctx) {
  const running = () => ctx.processes({ tag: ctx.tag });
  const endOfGrace = ctx.timeLeft() - ctx.param('grace');
  running().forEach(({ pid }) => ctx.kill(pid, ctx.param('stop-signal')));
  while (running().length > 0 && ctx.timeLeft() > Math.max(endOfGrace, 500)) ctx.sleep(50);
  if (ctx.timeLeft() <= endOfGrace) running().forEach(({ pid }) => ctx.kill(pid, 'KILL'));
}

/** @returns {true | { health: 'failed' | 'unanswered' | 'unknown', reason: string }} */
export function quickCheck(ctx) {
  try {
    const { status } = ctx.http(ctx.param('url'), { timeout: 3000 });
    return status === ctx.param('status') || { health: 'failed', reason: `${ctx.param('url')} answers ${status} and not ${ctx.param('status')}` };
  } catch (e) {
    return { health: e.health ?? 'unknown', reason: e.message };
  }
}

/** No answer counts as failed here. */
export function deepCheck(ctx) {
  const found = quickCheck(ctx);
  return found !== true && found.health === 'unanswered' ? { health: 'failed', reason: found.reason } : found;
}
