// The interface between a JavaScript kit and the kit-host. It passes only JSON texts, so that neither side can keep or
// change an object of the other. `host(name, json)` returns {value} or {error: {kind, message, health}}.
// `runtime` is the result of globals.js.
/* global Graal */
(host, facts, kit, runtime) => {
  class KitError extends Error {
    constructor(kind, message, health) {
      super(message);
      this.kind = kind;
      if (health) this.health = health; // the result of a check that does not catch it
    }
  }

  const call = (name, args = {}) => {
    const answer = JSON.parse(host(name, JSON.stringify(args)));
    if (answer.error) throw new KitError(answer.error.kind, answer.error.message, answer.error.health);
    return answer.value;
  };

  runtime.call = call;

  const isPromise = (value) => typeof value?.then === 'function';
  const millis = (time) => (typeof time === 'string' ? call('millis', { delay: time }) : time);

  const errorText = (error) => {
    const own = error.arkReport ?? (error instanceof KitError ? error.message : `${error.name}: ${error.message}`);
    return error.cause instanceof Error && !error.arkReport ? `${own}: ${error.cause.arkReport ?? error.cause.message}` : own;
  };

  // JSON has {} for an error, a Map or a Response, and cannot write a BigInt or a cycle.
  const shown = (value) => {
    if (value instanceof Error) return errorText(value);
    if (value?.[Symbol.toStringTag] && !value.toJSON) return runtime.part('inspect').inspect(value);
    try {
      return JSON.stringify(value, (_, each) => (each instanceof Error ? errorText(each) : each)) ?? String(value);
    } catch {
      return runtime.part('inspect').inspect(value);
    }
  };

  const log = (level) => (...words) =>
    call('log', { level, text: words.map((word) => (typeof word === 'string' ? word : shown(word))).join(' ') });

  // End before the action times out, so that the script's own message is reported.
  const MARGIN = 100;
  const pendingWaits = new Set();

  const waitUntil = (fn, { timeout = Infinity, interval = 100, what = 'the condition' } = {}) => {
    const began = call('timeLeft');
    const limit = Math.min(millis(timeout), began - MARGIN);
    const left = () => limit - (began - call('timeLeft'));
    const failure = (last) =>
      new KitError('INDETERMINATE', `${what}: not true within ${runtime.timeout(limit, timeout)}; last result: ${shown(last)}`, last?.health);
    const pauseAfter = (last) => {
      const rest = left();
      if (rest <= 0) throw failure(last);
      return Math.min(millis(interval), rest);
    };
    const retried = (thrown) => {
      if (thrown?.kind === 'DENIED') throw thrown; // retrying does not help
      return thrown;
    };

    const awaiting = async (first) => {
      const loop = runtime.part('loop');
      const TIME_IS_OVER = Symbol();
      let timer;
      const end = new Promise((resolve) => (timer = loop.schedule(() => resolve(TIME_IS_OVER), left()))); // for an attempt that hangs
      const wait = { what: `ctx.waitUntil for ${what}` };
      pendingWaits.add(wait);
      try {
        let last;
        for (let attempts = 0; ; attempts++) {
          try {
            const result = await Promise.race([attempts === 0 ? first : fn(), end]);
            if (result === TIME_IS_OVER) {
              if (attempts > 0) break;
              last = new KitError('INDETERMINATE', 'none, because the function has not returned', 'unanswered');
              break;
            }
            if (result) return result;
            last = result;
          } catch (e) {
            last = retried(e);
          }
          const pause = pauseAfter(last);
          await new Promise((resolve) => loop.schedule(resolve, pause));
        }
        throw failure(last);
      } finally {
        loop.cancel(timer);
        pendingWaits.delete(wait);
      }
    };

    for (;;) {
      let last;
      try {
        last = fn();
        if (last) return isPromise(last) ? awaiting(last) : last;
      } catch (e) {
        last = retried(e);
      }
      call('sleep', { millis: pauseAfter(last) });
    }
  };

  // aws.ec2.describeRouteTables({...}): accepts any name; the host checks whether it exists.
  const named = (make) =>
    new Proxy(Object.freeze({}), { get: (_, name) => (typeof name === 'string' && name !== 'then' ? make(name) : undefined) });
  const aws = named((service) =>
    named((operation) => (args = {}, options = {}) =>
      call('library', { library: 'aws', service, operation, arguments: args, options })));

  // exec(['program', 'argument']), exec('program argument'), or as in Node.js exec('program', ['argument']); options come last.
  const run = (name) => (command, ...more) => {
    const words = Array.isArray(more[0]) ? [command, ...more.shift()] : command;
    const [options = {}, callback] = more;
    if (typeof options !== 'object' || callback !== undefined) {
      throw new KitError('BROKEN', `ctx.${name} takes a list and options, and returns its result: ctx.${name}(['program', 'argument'])`);
    }
    return call(name, { ...options, argv: Array.isArray(words) ? words.map(String) : words });
  };

  // Python's spelling of a name is a mistake. Other names stay undefined, so that a kit can test for them.
  const spelling = new Proxy({}, {
    get(plain, name, self) {
      if (typeof name !== 'string') return plain[name];
      const camel = name.replace(/_([a-z])/g, (_, letter) => letter.toUpperCase());
      if (camel !== name && Object.hasOwn(self, camel)) throw new KitError('BROKEN', `ctx has no ${name}; write ctx.${camel}`);
      return plain[name];
    },
  });

  const { tag, id, node, epoch, longestCall, parameters, peers, dryRun, ...cluster } = JSON.parse(facts);
  const ctx = Object.freeze({
    __proto__: spelling,
    tag,
    id,
    node,
    epoch,
    longestCall,
    owner: cluster.owner ?? null,
    lastOwner: cluster.lastOwner ?? null,
    lastOwnerLost: cluster.lastOwnerLost ?? null,
    lastOwnerStopped: cluster.lastOwnerStopped ?? null,
    cause: cluster.cause,
    replication: cluster.replication ?? null,
    move: cluster.move ?? null,
    peers: Object.freeze(peers ?? []),
    dryRun: dryRun === true,
    parameters: Object.freeze(parameters),
    param: (name) => parameters[name],
    log: Object.freeze({ info: log('INFO'), warn: log('WARN'), error: log('ERROR') }),
    timeLeft: () => call('timeLeft'),
    gate: () => call('gate'),
    letGo: (argv) => call('letGo', { argv }),
    warn: (message) => call('warn', { message: String(message) }),
    exec: run('exec'),
    spawn: run('spawn'),
    processes: (which) => call('processes', which),
    kill: (pid, signal = 'TERM') => call('kill', { pid, signal }),
    tcpConnect: (address, port, timeout = 1000) => call('tcpConnect', { address, port, timeout }),
    tcpRequest: (address, port, line, options = {}) => call('tcpRequest', { ...options, address, port, line }),
    http: (url, options = {}) => call('http', { ...options, url }),
    dns: (name, options = {}) => call('dns', { ...options, name }),
    sleep: (time) => call('sleep', { millis: time }),
    waitUntil,
    readFile: (path) => call('readFile', { path }),
    writeFile: (path, content) => call('writeFile', { path, content: String(content) }),
    removeFile: (path) => call('removeFile', { path }),
    exists: (path) => call('exists', { path }),
    listDir: (path) => call('listDir', { path }),
    fileAge: (path) => call('fileAge', { path }) ?? Infinity, // null would be younger than any limit
    state: Object.freeze({
      get: (name) => call('state.get', { name }),
      set: (name, value) => call('state.set', { name, value }),
      remove: (name) => call('state.remove', { name }),
    }),
    aws,
    KitError,
  });

  /** A returned error is a failure, and a response of fetch counts like one of ctx.http. */
  const result = (value) => {
    if (value instanceof Error) return { ok: false, error: shown(value) };
    const Response = runtime.parts.messages?.Response;
    const plain = (each) => (each instanceof Response ? { status: each.status, headers: {} } : each);
    if (!Response) return value;
    return Array.isArray(value) ? value.map(plain) : plain(value);
  };

  // The result of a function: undefined until it is known, then a value or what a promise has thrown.
  let settled;
  let rejected;
  let wasAsync = false;
  Graal.setUnhandledPromiseRejectionHandler((reason) => (rejected ??= { message: shown(reason), health: reason?.health }));
  return {
    begin(name) {
      const value = kit[name](ctx);
      wasAsync = isPromise(value);
      if (wasAsync) {
        value.then(
          (later) => (settled = { value: later }),
          (thrown) => (settled = { thrown }),
        );
      } else {
        settled = { value };
      }
    },
    /** Runs or awaits one event, and returns whether there may be more to do. */
    turn: () => !settled && runtime.parts.loop?.turn() === true,
    finish() {
      if (!settled) {
        const why = rejected ? `; it was not told of this error: ${rejected.message}` : ', because it waits for no timer or request';
        throw new KitError('BROKEN', `the returned promise never settles${why}`);
      }
      if ('thrown' in settled) throw settled.thrown;
      const abandoned = [...[...pendingWaits].map((each) => each.what), ...(runtime.parts.loop?.abandoned(wasAsync) ?? [])];
      for (const what of new Set(abandoned)) {
        ctx.log.warn(`${what} was cancelled, because the action has ended. Next: make the function async, and await it`);
      }
      return JSON.stringify({ value: result(settled.value), rejected });
    },
  };
};
