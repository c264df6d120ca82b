// Headers, Request and Response.
(runtime) => {
  const TOKEN = /^[\w!#$%&'*+.^`|~-]+$/;
  const WITHOUT_BODY = [101, 103, 204, 205, 304];

  const headerName = (name) => {
    if (!TOKEN.test(String(name))) throw new TypeError(`"${name}" is an invalid header name.`);
    return String(name).toLowerCase();
  };

  const headerValue = (name, value) => {
    const text = String(value).replace(/^[ \t\r\n]+|[ \t\r\n]+$/g, '');
    if (/[\0\r\n\u0100-\uffff]/.test(text)) throw new TypeError(`the header ${name} has an invalid value`);
    return text;
  };

  let received;

  class Headers {
    #values = new Map(); // lists, by name in lower case
    #isImmutable = false;

    constructor(init = {}) {
      if (typeof init !== 'object' || init === null) throw new TypeError('Headers needs an object, or a list of pairs');
      for (const pair of Symbol.iterator in init ? /** @type {any} */ (init) : Object.entries(init)) {
        if (typeof pair === 'string' || pair.length !== 2) throw new TypeError('a header is a pair of a name and a value');
        this.append(pair[0], pair[1]);
      }
    }

    static {
      received = (values) => {
        const headers = new Headers();
        for (const name in values) headers.#values.set(name.toLowerCase(), values[name]);
        headers.#isImmutable = true;
        return headers;
      };
    }

    #writable() {
      if (this.#isImmutable) throw new TypeError('immutable');
      return this.#values;
    }

    append(name, value) {
      const key = headerName(name);
      this.#writable().set(key, [...(this.#values.get(key) ?? []), headerValue(name, value)]);
    }

    set(name, value) {
      this.#writable().set(headerName(name), [headerValue(name, value)]);
    }

    delete(name) {
      this.#writable().delete(headerName(name));
    }

    get(name) {
      const key = headerName(name);
      return this.#values.get(key)?.join(key === 'cookie' ? '; ' : ', ') ?? null;
    }

    has(name) {
      return this.#values.has(headerName(name));
    }

    getSetCookie() {
      return [...(this.#values.get('set-cookie') ?? [])];
    }

    *entries() {
      for (const name of [...this.#values.keys()].sort()) {
        for (const value of name === 'set-cookie' ? this.getSetCookie() : [this.get(name)]) yield [name, value];
      }
    }

    *keys() {
      for (const [name] of this) yield name;
    }

    *values() {
      for (const [, value] of this) yield value;
    }

    forEach(callback, self) {
      for (const [name, value] of this) callback.call(self, value, name, this);
    }

    [Symbol.iterator]() {
      return this.entries();
    }

    get [Symbol.toStringTag]() {
      return 'Headers';
    }
  }

  // A body's content is { text }, or { bytes } with one character for each byte. Its source is { read, cancel }, or null.
  const toBytes = ({ text, bytes }) =>
    text === undefined ? Uint8Array.from(bytes, (each) => each.charCodeAt(0)) : new runtime.TextEncoder().encode(text);

  const toText = (content) => content.text?.replace(/^\ufeff/, '') ?? new runtime.TextDecoder().decode(toBytes(content));

  /** The source of a body that a kit has given. Sets the default content type. */
  const given = (body, headers) => {
    if (body === null || body === undefined) return null;
    let content;
    if (body instanceof ArrayBuffer || ArrayBuffer.isView(body)) {
      const bytes = ArrayBuffer.isView(body) ? new Uint8Array(body.buffer, body.byteOffset, body.byteLength) : new Uint8Array(body);
      content = { bytes: Array.from(bytes, (each) => String.fromCharCode(each)).join('') };
    } else {
      content = { text: String(body).toWellFormed() };
      const isForm = body[Symbol.toStringTag] === 'URLSearchParams';
      if (!headers.has('content-type')) {
        headers.set('content-type', `${isForm ? 'application/x-www-form-urlencoded' : 'text/plain'};charset=UTF-8`);
      }
    }
    return { content, read: () => content };
  };

  const sources = new WeakMap(); // by request or response

  class Body {
    #isUsed = false;

    #use() {
      if (this.#isUsed) throw new TypeError('Body is unusable: Body has already been read');
      this.#isUsed = sources.get(this) !== null;
      return sources.get(this);
    }

    #read() {
      return this.#use()?.read() ?? { text: '' };
    }

    get bodyUsed() {
      return this.#isUsed;
    }

    /** Kits have no streams, so a body can only be discarded through this. */
    get body() {
      return sources.get(this) && { cancel: async () => void this.#use().cancel?.() };
    }

    async text() {
      return toText(await this.#read());
    }

    async json() {
      return JSON.parse(await this.text());
    }

    async bytes() {
      return toBytes(await this.#read());
    }

    async arrayBuffer() {
      return (await this.bytes()).buffer;
    }
  }

  const requireUnused = (message) => {
    if (message.bodyUsed) throw new TypeError('Body has already been consumed.');
  };

  class Request extends Body {
    constructor(input, init) {
      super();
      const base = input instanceof Request ? input : undefined;
      const method = String(init?.method ?? base?.method ?? 'GET');
      this.url = base?.url ?? String(input);
      this.method = /^(DELETE|GET|HEAD|OPTIONS|POST|PUT)$/i.test(method) ? method.toUpperCase() : method;
      this.headers = new Headers(init?.headers ?? base?.headers ?? {});
      this.redirect = init?.redirect ?? base?.redirect ?? 'follow';
      this.signal = init?.signal ?? base?.signal ?? null;
      sources.set(this, given(init?.body, this.headers) ?? sources.get(base) ?? null);
      if (!TOKEN.test(method)) throw new TypeError(`'${method}' is not a valid HTTP method.`);
      if (!['follow', 'manual', 'error'].includes(this.redirect)) throw new TypeError('redirect must be follow, manual or error');
      if (this.signal !== null && typeof this.signal.addEventListener !== 'function') {
        throw new TypeError('signal must be an AbortSignal, such as AbortSignal.timeout(2000)');
      }
      if (sources.get(this) && ['GET', 'HEAD'].includes(this.method)) {
        throw new TypeError('Request with GET/HEAD method cannot have body.');
      }
    }

    clone() {
      requireUnused(this);
      return new Request(this);
    }

    get [Symbol.toStringTag]() {
      return 'Request';
    }
  }

  class Response extends Body {
    url = '';
    redirected = false;
    type = 'default';

    constructor(body = null, init = undefined) {
      super();
      this.status = Number(init?.status ?? 200);
      this.statusText = String(init?.statusText ?? '');
      this.headers = new Headers(init?.headers ?? {});
      if (!(this.status >= 200 && this.status <= 599)) throw new RangeError('status must be in the range of 200 to 599');
      if (body !== null && WITHOUT_BODY.includes(this.status)) throw new TypeError(`a response with the status ${this.status} has no body`);
      sources.set(this, given(body, this.headers));
    }

    static json(value, init) {
      const headers = new Headers(init?.headers ?? {});
      if (!headers.has('content-type')) headers.set('content-type', 'application/json');
      return new Response(JSON.stringify(value), { ...init, headers });
    }

    get ok() {
      return this.status >= 200 && this.status <= 299;
    }

    clone() {
      requireUnused(this);
      const copy = Object.assign(new Response(), this);
      const source = sources.get(this);
      for (const each of [this, copy]) sources.set(each, source && { read: source.read }); // neither may cancel the other's body
      return copy;
    }

    get [Symbol.toStringTag]() {
      return 'Response';
    }
  }

  return {
    Headers,
    Request,
    Response,
    contentOf: (request) => sources.get(request)?.content,
    /** The response for the head that the kit-host has reported. */
    responseOf(request, head, source) {
      const response = Object.assign(new Response(), head, { type: 'basic', headers: received(head.headers) });
      sources.set(response, request.method === 'HEAD' || WITHOUT_BODY.includes(head.status) ? null : source);
      return response;
    },
  };
};
