// DOMException, the error of the web's functions.
() => {
  const CODES = { InvalidCharacterError: 5, AbortError: 20, TimeoutError: 23, DataCloneError: 25 };

  class DOMException extends Error {
    constructor(message = '', name = 'Error') {
      super(message);
      Object.defineProperty(this, 'name', { value: String(name), writable: true, configurable: true });
    }

    get code() {
      return CODES[this.name] ?? 0;
    }
  }

  return { DOMException };
};
