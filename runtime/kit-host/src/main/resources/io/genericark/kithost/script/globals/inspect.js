// Shows any value on one line, in the notation that the consoles of JavaScript use.
() => {
  const DEEPEST = 2;
  const MOST_ITEMS = 100;
  const SHOWN_MEMBERS = { Response: ['status', 'statusText', 'ok', 'url'], Request: ['method', 'url'], URL: ['href'] };
  const COLLECTIONS = ['Map', 'Headers', 'URLSearchParams'];

  const quoted = (text) => {
    const json = JSON.stringify(text);
    return text.includes("'") ? json : `'${json.slice(1, -1).replaceAll('\\"', '"')}'`;
  };

  const list = (open, items, close) => (items.length === 0 ? open + close : `${open} ${items.join(', ')} ${close}`);

  /** `parents` are the objects that contain the value. */
  const show = (value, parents) => {
    if (typeof value === 'string') return quoted(value);
    if (typeof value === 'bigint') return `${value}n`;
    if (typeof value === 'function') return value.name ? `[Function: ${value.name}]` : '[Function (anonymous)]';
    if (typeof value !== 'object' || value === null) return Object.is(value, -0) ? '-0' : String(value);
    if (value instanceof Date) return value.toJSON() ?? 'Invalid Date';
    if (value instanceof RegExp) return String(value);
    if (parents.includes(value)) return '[Circular]';
    const tag = value[Symbol.toStringTag];
    const name = tag ?? value.constructor?.name ?? 'Object';
    if (parents.length > DEEPEST) return `[${name}]`;

    const inner = (each) => show(each, [...parents, value]);
    const items = (all, text = inner) => [
      ...all.slice(0, MOST_ITEMS).map((each) => text(each)),
      ...(all.length > MOST_ITEMS ? [`... ${all.length - MOST_ITEMS} more items`] : []),
    ];
    const member = (key) => `${/^[a-z_]\w*$/i.test(key) ? key : quoted(key)}: ${inner(value[key])}`;

    if (Array.isArray(value)) return list('[', items(value), ']');
    if (ArrayBuffer.isView(value) && !(value instanceof DataView)) {
      const numbers = Array.from(/** @type {Uint8Array} */ (value));
      return list(`${name}(${numbers.length}) [`, items(numbers), ']');
    }
    if (value instanceof Set) return list(`Set(${value.size}) {`, items([...value]), '}');
    if (COLLECTIONS.includes(tag)) {
      const size = tag === 'Map' ? `(${value.size})` : '';
      return list(`${tag}${size} {`, items([...value], ([key, each]) => `${inner(key)} => ${inner(each)}`), '}');
    }
    const keys = Object.hasOwn(SHOWN_MEMBERS, name) && tag ? SHOWN_MEMBERS[name] : Object.keys(value);
    if (value instanceof Error) {
      const members = items([...new Set([...keys, ...('cause' in value ? ['cause'] : [])])], member);
      return members.length === 0 ? String(value) : list(`${value} {`, members, '}');
    }
    return list(name === 'Object' ? '{' : `${name} {`, items(keys, member), '}');
  };

  return { inspect: (value) => show(value, []) };
};
