// What prelude.js uses of GraalJS, for the type checker.
declare const Graal: {
  setUnhandledPromiseRejectionHandler(handler: (reason: any) => void): void;
};
