// The interface between a JavaScript kit and the kit-host. It passes only JSON texts, so that neither side can keep or
// change an object of the other. `host(name, json)` returns {value} or {error: {kind, message, health}}.
/* global Graal */
(host, facts, kit) => {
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

  const text = (words) =>
    words.map((word) => (typeof word === 'string' ? word : (JSON.stringify(word) ?? String(word)))).join(' ');
  const log = (level) => (...words) => call('log', { level, text: text(words) });

  // End before the action times out, so that the script's own message is reported.
  const MARGIN = 100;
  const shown = (last) => {
    if (last instanceof KitError) return last.message;
    return last instanceof Error ? `${last.name}: ${last.message}` : (JSON.stringify(last) ?? String(last));
  };

  const waitUntil = (fn, { timeout = Infinity, interval = 100, what = 'the condition' } = {}) => {
    const began = call('timeLeft');
    const limit = Math.min(timeout, began - MARGIN);
    for (;;) {
      let last;
      try {
        last = fn();
        if (typeof last?.then === 'function') {
          throw new KitError('DENIED', 'waitUntil needs a function that returns a value, not a promise');
        }
        if (last) return last;
      } catch (e) {
        if (e?.kind === 'DENIED') throw e; // retrying does not help
        last = e;
      }
      const left = limit - (began - call('timeLeft'));
      if (left <= 0) {
        const text = `${what}: not true within ${limit} ms; last result: ${shown(last)}`;
        throw new KitError('INDETERMINATE', text, last?.health);
      }
      call('sleep', { millis: Math.min(interval, left) });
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
    http: (url, options = {}) => call('http', { ...options, url }),
    dns: (name, options = {}) => call('dns', { ...options, name }),
    sleep: (millis) => call('sleep', { millis }),
    waitUntil,
    readFile: (path) => call('readFile', { path }),
    writeFile: (path, content) => call('writeFile', { path, content: String(content) }),
    removeFile: (path) => call('removeFile', { path }),
    exists: (path) => call('exists', { path }),
    listDir: (path) => call('listDir', { path }),
    state: Object.freeze({
      get: (name) => call('state.get', { name }),
      set: (name, value) => call('state.set', { name, value }),
      remove: (name) => call('state.remove', { name }),
    }),
    aws,
    KitError,
  });

  // The result of a function: undefined until it is known, then a value or what a promise has thrown.
  let settled;
  let rejected;
  Graal.setUnhandledPromiseRejectionHandler((reason) => (rejected ??= { message: shown(reason), health: reason?.health }));
  return {
    begin(name) {
      const value = kit[name](ctx);
      if (value !== null && typeof value === 'object' && typeof value.then === 'function') {
        value.then(
          (later) => (settled = { value: later }),
          (thrown) => (settled = { thrown }),
        );
      } else {
        settled = { value };
      }
    },
    finish() {
      if (!settled) throw new KitError('BROKEN', 'the returned promise never settles; use ctx functions, which wait');
      if ('thrown' in settled) throw settled.thrown;
      const value = settled.value instanceof Error ? { ok: false, error: shown(settled.value) } : settled.value;
      return JSON.stringify({ value, rejected });
    },
  };
};
