// What the preludes use of GraalJS, for the type checker.
declare const Graal: {
  setUnhandledPromiseRejectionHandler(handler: (reason: any) => void): void;
};

interface String {
  toWellFormed(): string;
}
