// Defines the globals that browsers and Node.js share. Each call has a new context, so a part (a file in globals/) is loaded
// only when a kit uses one of its names. A kit may define any of the names itself; the parts never read them back.
(load, partsByName) => {
  const parts = {};
  const [clock, output] = [performance, console]; // before a kit can replace them
  const runtime = {
    load,
    parts,
    partsByName,
    part: (name) => (parts[name] ??= load(name)(runtime)),
    /** The calls to the kit-host. There are none while a kit is being loaded. */
    call: null,
    now: () => clock.now(),
    print: (line) => output.log(line),
    TextEncoder,
    TextDecoder,
    /** Adds what the kit-host reads of an error, without changing how the error prints or compares. */
    explain(error, members) {
      for (const name of Object.isExtensible(error) ? Object.keys(members) : []) {
        Reflect.defineProperty(error, name, { value: members[name], writable: true, configurable: true });
      }
      return error;
    },
    /** A timeout in a message. `given` is how the kit wrote it: a small number was probably meant as seconds. */
    timeout: (millis, given) =>
      typeof given === 'number' && given > 0 && given < 100
        ? `${millis} ms (a timeout of ${given} means ${given} milliseconds; for seconds, write '${given}s')`
        : `${millis} ms`,
  };
  const define = (name, value) =>
    Object.defineProperty(globalThis, name, { value, writable: true, configurable: true })[name];
  for (const name in partsByName) {
    Object.defineProperty(globalThis, name, {
      configurable: true,
      get: () => define(name, runtime.part(partsByName[name])[name]),
      set(value) {
        define(name, value);
      },
    });
  }
  return runtime;
};
