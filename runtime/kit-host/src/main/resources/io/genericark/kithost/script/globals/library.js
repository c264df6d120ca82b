// Runs the CommonJS modules of core-js, which has URL, URLSearchParams, structuredClone, atob and btoa.
(runtime) => {
  // core-js looks for the engine's own versions of its functions. It must find neither the lazy globals nor a kit's.
  const hidden = new Proxy({}, {
    get(own, name) {
      if (name === 'DOMException') return runtime.part('exception').DOMException;
      return name in own || name in runtime.partsByName ? own[name] : globalThis[name];
    },
  });
  const modules = {
    'internals/global-this': { exports: hidden },
    'internals/url-constructor-detection': { exports: false },
  };

  const require = (name) => {
    if (!modules[name]) {
      const module = (modules[name] = { exports: {} });
      const directory = name.slice(0, name.indexOf('/') + 1);
      const relative = (path) => require(path.startsWith('../') ? path.slice(3) : directory + path.slice(2));
      runtime.load(`core-js/${name}`)(module, module.exports, relative);
    }
    return modules[name].exports;
  };

  return {
    /** Runs these modules, and returns the object that has what all modules so far have defined. */
    defined(...names) {
      for (const name of names) require(`modules/web.${name}`);
      return require('internals/path');
    },
  };
};
