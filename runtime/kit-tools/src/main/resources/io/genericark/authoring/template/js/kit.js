// @NAME@: keeps one program running. Replace it with your service.

export const kit = {
  summary: 'keeps one program running',
  version: '0.1.0',
  needs: ['exec', 'processes'], // everything else is refused
  checkAfterRemove: true, // a remove has failed if quickCheck stays healthy
  timeouts: { restore: '30s', remove: '15s', quickCheck: '5s', recover: '30s' },
  parameters: {
    program: { type: 'text', default: '@PROGRAM@', help: 'absolute path of the program' },
    arguments: { type: 'list', default: '@ARGUMENTS@', help: 'its arguments, separated by commas' },
  },
};

/** The processes of this resource, which are found by its tag. */
const running = (ctx) => ctx.processes({ tag: ctx.tag }).map((process) => process.pid);

/** Puts the resource in service. Repeatable: a running service is left alone. */
export function restore(ctx) {
  if (running(ctx).length > 0) return;
  ctx.gate(); // before each change: does this node still hold its lease?
  ctx.spawn([ctx.param('program'), ...ctx.param('arguments')]);
  ctx.sleep(100); // better: ctx.waitUntil(() => the service answers)
  if (running(ctx).length === 0) throw new Error(`${ctx.param('program')} exited immediately`);
  ctx.log.info('started', ctx.param('program'));
}

/** Takes the resource out of service. Succeeds if it is out; returns only when all its processes have ended. */
export function remove(ctx) {
  for (let signal = 'TERM'; running(ctx).length > 0; signal = 'KILL') {
    running(ctx).forEach((pid) => ctx.kill(pid, signal));
    for (let wait = 0; wait < 20 && running(ctx).length > 0; wait++) ctx.sleep(50);
  }
}

/** Checks the service without changing anything. If possible, send the service a request: see ctx.http. */
export function quickCheck(ctx) {
  return running(ctx).length > 0 || { health: 'failed', reason: `${ctx.param('program')} is not running` };
}

/** Repairs the service on this node after a failed check. Without recover, a failure leads straight to failover. */
export function recover(ctx) {
  remove(ctx);
  restore(ctx);
}
