// console. The one of GraalJS knows no placeholders, and lacks some methods. Every line goes to the resource's log.
(runtime) => {
  const inspect = (value) => runtime.part('inspect').inspect(value);
  const plain = (value) => (typeof value === 'string' ? value : inspect(value));

  const PLACEHOLDERS = {
    s: plain,
    d: (value) => inspect(typeof value === 'bigint' ? value : Number(value)),
    i: (value) => inspect(parseInt(value)),
    f: (value) => inspect(parseFloat(value)),
    j: (value) => JSON.stringify(value),
    o: inspect,
    O: inspect,
    c: () => '',
  };

  const format = (values) => {
    const [first, ...rest] = values;
    if (typeof first !== 'string' || rest.length === 0 || !first.includes('%')) return values.map(plain).join(' ');
    const filled = first.replace(/%([sdifjoOc%])/g, (placeholder, letter) => {
      if (letter === '%') return '%';
      return rest.length > 0 ? PLACEHOLDERS[letter](rest.shift()) : placeholder;
    });
    return [filled, ...rest.map(plain)].join(' ');
  };

  const log = (...values) => void runtime.print(format(values));
  const counts = new Map();
  const starts = new Map();
  const timeLog = (label = 'default', ...values) =>
    starts.has(label) ? log('%s: %sms', label, (runtime.now() - starts.get(label)).toFixed(3), ...values) : undefined;
  const group = (...values) => (values.length > 0 ? log(...values) : undefined); // the log keeps no indentation

  const console = {
    log,
    info: log,
    debug: log,
    warn: log,
    error: log,
    trace: log,
    table: (value) => log(value),
    dir: (value) => log(inspect(value)),
    clear() {},
    assert(condition, ...values) {
      if (!condition) log(values.length > 0 ? `Assertion failed: ${format(values)}` : 'Assertion failed');
    },
    count(label = 'default') {
      counts.set(label, (counts.get(label) ?? 0) + 1);
      log(`${label}: ${counts.get(label)}`);
    },
    countReset: (label = 'default') => void counts.delete(label),
    group,
    groupCollapsed: group,
    groupEnd() {},
    time: (label = 'default') => void starts.set(label, runtime.now()),
    timeLog,
    timeEnd(label = 'default') {
      timeLog(label);
      starts.delete(label);
    },
  };
  return { console };
};
