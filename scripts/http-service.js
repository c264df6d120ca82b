// The kit command, with a URL as its check, a log file of its own, and a grace period. To adapt it, copy both files.

import { commandLine, kit as command } from './command.js';

export const kit = {
  ...command,
  summary: 'the kit command, with a URL, a log file and a grace period as parameters',
  version: '1.2',
  checkAfterRemove: false, // another node may answer the URL, as on a virtual address
  standalonePreflight: false,
  needs: ['exec', 'processes', 'network'],
  timeouts: { restore: '60s', remove: '60s', quickCheck: '5s', recover: '60s' },
  parameters: {
    ...command.parameters,
    log: { required: true, help: 'absolute path of the file that takes its output' },
    url: { required: true, help: 'what must answer, such as http://127.0.0.1:8080/health' },
    status: { type: 'integer', default: 200, min: 100, max: 599, help: 'and with which status' },
    grace: { type: 'duration', default: '10s', help: 'how long it may take to stop; then it is killed' },
  },
};

/** The user's own shell opens the log, so the file belongs to that user. If the command ends, its last line is the reason. */
export const restore = (ctx) =>
  ctx.spawn(['/bin/sh', '-c', 'log=$1; shift; "$@" >>"$log" 2>&1; code=$?; tail -n 1 "$log"; exit $code', 'sh', ctx.param('log'), ...commandLine(ctx)]);

/** A daemon needs a remove only because each resource has its own grace. If the time is up first, ark goes on waiting. */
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
