// AbortController and AbortSignal.
(runtime) => {
  const { DOMException } = runtime.part('exception');
  const INTERNAL = Symbol('internal');
  const aborted = () => new DOMException('This operation was aborted', 'AbortError');
  let abort;

  class AbortSignal {
    #state = { aborted: false, reason: undefined };
    #listeners = new Set();
    onabort = null;

    constructor(key) {
      if (key !== INTERNAL) throw new TypeError('Illegal constructor');
    }

    static {
      abort = (signal, reason) => {
        if (signal.aborted) return;
        signal.#state = { aborted: true, reason };
        const event = { type: 'abort', target: signal, currentTarget: signal };
        for (const listener of [signal.onabort, ...signal.#listeners]) {
          if (typeof listener === 'function') listener.call(signal, event);
          else listener?.handleEvent(event);
        }
      };
    }

    static abort(reason = aborted()) {
      const signal = new AbortSignal(INTERNAL);
      abort(signal, reason);
      return signal;
    }

    static timeout(delay) {
      const millis = typeof delay === 'string' && runtime.call ? runtime.call('millis', { delay }) : delay;
      if (typeof millis !== 'number') throw new TypeError('AbortSignal.timeout needs a number of milliseconds');
      if (!(millis >= 0)) throw new RangeError(`AbortSignal.timeout cannot wait ${millis} ms`);
      const signal = new AbortSignal(INTERNAL);
      // Created now, so that it has the kit's line.
      const reason = new DOMException('The operation was aborted due to timeout', 'TimeoutError');
      const silence = `no answer within ${runtime.timeout(millis, delay)}`;
      runtime.explain(reason, { arkTimeout: silence, arkReport: silence, health: 'unanswered' });
      runtime.part('loop').schedule(() => abort(signal, reason), millis);
      return signal;
    }

    static any(signals) {
      const any = new AbortSignal(INTERNAL);
      for (const signal of signals) {
        if (signal.aborted) abort(any, signal.reason);
        else signal.addEventListener('abort', () => abort(any, signal.reason));
      }
      return any;
    }

    get aborted() {
      return this.#state.aborted;
    }

    get reason() {
      return this.#state.reason;
    }

    throwIfAborted() {
      if (this.aborted) throw this.reason;
    }

    addEventListener(type, listener) {
      if (type === 'abort') this.#listeners.add(listener);
    }

    removeEventListener(type, listener) {
      if (type === 'abort') this.#listeners.delete(listener);
    }
  }

  class AbortController {
    #signal = new AbortSignal(INTERNAL);

    get signal() {
      return this.#signal;
    }

    abort(reason = aborted()) {
      abort(this.#signal, reason);
    }
  }

  return { AbortController, AbortSignal };
};
