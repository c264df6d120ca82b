// The event loop: timers, and the events of requests. The kit-host calls `turn` until the action's promise is settled.
// Promise jobs run between two turns, when no JavaScript is on the stack.
(runtime) => {
  const LONGEST_DELAY = 2 ** 31 - 1;
  const now = runtime.now;
  const timers = new Map(); // by id, in the order of their creation
  const requests = new Map(); // what waits for an event of the kit-host, by the id of its request
  let lastId = 0;

  const requireAction = (name) => {
    if (!runtime.call) {
      throw new Error(`${name} cannot be used while the kit is being loaded; call it in an action, such as restore`);
    }
  };

  class Timeout {
    #id;
    constructor(id) {
      this.#id = id;
    }
    // No timer keeps an action running, so these change nothing.
    ref() {
      return this;
    }
    unref() {
      return this;
    }
    [Symbol.toPrimitive]() {
      return this.#id;
    }
  }

  /** `name` is the function that the kit has called; a timer without one is not the kit's own. */
  const schedule = (run, delay, { name = '', repeats = false } = {}) => {
    timers.set(++lastId, { id: lastId, run, delay, name, repeats, began: now(), due: now() + delay });
    return lastId;
  };
  const cancel = (id) => void timers.delete(Number(id));

  const timer = (name, repeats) => (callback, delay, ...values) => {
    requireAction(name);
    if (typeof callback !== 'function') throw new TypeError(`${name} needs a function as its first argument`);
    // A text such as '5s' would be 1 ms by the standard.
    const millis = typeof delay === 'string' && Number.isNaN(Number(delay)) ? runtime.call('millis', { delay }) : Number(delay);
    const limited = millis >= 1 && millis <= LONGEST_DELAY ? Math.trunc(millis) : 1;
    return new Timeout(schedule(() => callback(...values), limited, { name, repeats }));
  };

  const earliest = () => {
    let first;
    for (const each of timers.values()) if (!first || each.due < first.due) first = each;
    return first;
  };

  let hasJustPolled = false;

  /** Runs one callback, or waits for one. Returns false if there is nothing to wait for. */
  const turn = () => {
    const next = earliest();
    if (!next && requests.size === 0) return false;
    const wait = next ? Math.ceil(next.due - now()) : LONGEST_DELAY;
    // A response that came during a call of ctx is taken before its timeout, but a flood of them cannot hold up the timers.
    if (wait > 0 || (requests.size > 0 && !hasJustPolled)) {
      hasJustPolled = wait <= 0;
      const event = runtime.call('fetch.next', { millis: Math.max(0, wait) });
      const waiting = requests.get(event?.id);
      requests.delete(event?.id);
      waiting?.settle(event);
      return true;
    }
    hasJustPolled = false;
    timers.delete(next.id);
    if (next.repeats) timers.set(next.id, { ...next, began: now(), due: now() + next.delay });
    if (next.name) runtime.call('timer', { name: next.name, delay: next.delay, waited: now() - next.began });
    next.run();
    return true;
  };

  /** What the end of the action cancels, although the kit probably wanted it. `wasAsync`: whether the action returned a promise. */
  const abandoned = (wasAsync) => [
    ...[...requests.values()].filter((each) => each.writes || !wasAsync).map((each) => each.what),
    ...[...timers.values()].filter((each) => each.name && !wasAsync).map((each) => each.name),
  ];

  return {
    requireAction,
    requests,
    schedule,
    cancel,
    turn,
    abandoned,
    setTimeout: timer('setTimeout', false),
    setInterval: timer('setInterval', true),
    clearTimeout: cancel,
    clearInterval: cancel,
    queueMicrotask(callback) {
      if (typeof callback !== 'function') throw new TypeError('queueMicrotask needs a function');
      Promise.resolve().then(() => void callback());
    },
  };
};
