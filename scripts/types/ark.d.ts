// Type definitions, so that editors complete kits in JavaScript. In a kit, write before a function: /** @param {ark.Context} ctx */
// and before the description: /** @type {ark.Kit} */
// ../jsconfig.json makes editors read this file. A time is a number of milliseconds, or a text with a unit ('5s').

declare namespace ark {
  /** The description of a kit; every field is optional. */
  interface Kit {
    /** The name of the file, if given. */
    name?: string;
    /** One sentence: what the kit protects. */
    summary?: string;
    version?: string;
    /** Permissions. A kit without this field may do everything except use secrets. */
    needs?: Need[];
    /** What it runs: processes that ark supervises, something that another program keeps, or nothing on the node. */
    type?: 'daemon' | 'managed' | 'external';
    /** The signal that asks a daemon to stop; TERM by default. %{NAME} stands for a parameter whose `values` are signals. */
    stopSignal?: 'TERM' | 'INT' | 'QUIT' | 'HUP' | 'USR1' | 'USR2' | 'WINCH' | 'KILL' | `%{${string}}`;
    /** The user as whom the programs of a daemon run, with that user's groups and home directory. */
    user?: string;
    /** Where the programs of a daemon run. In this key, in `user` and in the next six, %{NAME} stands for a parameter. */
    workingDirectory?: string;
    /** Their variables: an object, or a text such as 'A=1 B="two words"'. */
    environment?: Record<string, string | number | boolean> | string;
    /** A file of lines NAME=VALUE, which override `environment`. After a '-', it may be missing. */
    environmentFile?: string;
    /** The name of a directory in /run, which belongs to the user from the start until the stop. */
    runtimeDirectory?: string;
    /** How many files each process may open: a number, or 'SOFT:HARD'. */
    limitNofile?: number | string;
    /** A size such as '2G'. The check fails while the processes together use more. */
    memoryMax?: string;
    /** A line for /bin/sh, which runs as root before each restore, and must succeed. */
    beforeStartAsRoot?: string;
    /** Whether its checks ask AWS or another machine: a timeout or a refused connection is then unknown. */
    remote?: boolean;
    /** True if quickCheck notices a stopped service, so that it confirms each remove. False if it may stay healthy, as for a route. */
    checkAfterRemove?: boolean;
    /** False if its database cannot wait for standbys: the synchronous modes of replication are then refused. */
    synchronous?: boolean;
    /** Whether it only leads clients to a node, as an address or a DNS record does: standbys then check its parents without it. */
    address?: boolean;
    /** Whether it mounts a file system on its parameter `directory`: resources that name a path there must then depend on it. */
    mount?: boolean;
    /** Whether it provides a disk that only one node at a time can open, or of which each node has its own copy. */
    exclusiveDisk?: boolean;
    /** Whether its resources are refused on nodes that run Windows. */
    linuxOnly?: boolean;
    /** Inspections may run next to the checks of the same resource. */
    concurrentInspections?: boolean;
    /** Whether its preflight works while the children of the resource are in service on another node. */
    standalonePreflight?: boolean;
    /** The parameter that names its data directory. The service then starts only on the data that its last owner wrote. */
    dataDirectory?: string;
    /** How long an action may take, such as '30s'. */
    timeouts?: Partial<Record<'restore' | 'remove' | 'quickCheck' | 'recover' | 'release', string>>;
    /** Parameters of its resources, by name. */
    parameters?: Record<string, Parameter>;
  }

  /** Milliseconds, or a text with a unit: '500ms', '5s', '2m' or '1h'. */
  type Time = number | string;

  type Need = 'exec' | 'processes' | 'files' | 'network' | 'secrets';

  interface Parameter {
    /** 'text' when left out. */
    type?: 'text' | 'string' | 'integer' | 'flag' | 'boolean' | 'duration' | 'list';
    default?: string | number | boolean | string[];
    min?: number | string;
    max?: number | string;
    values?: string[];
    required?: boolean;
    /** A running resource gets a new value at once. Not for a parameter that says what to stop. */
    live?: boolean;
    help?: string;
  }

  /** What quickCheck and deepCheck return. */
  type Health =
    | boolean
    | HttpAnswer
    | Response
    | { health: 'healthy' | 'drifted' | 'failed' | 'stopped' | 'unanswered' | 'unknown'; reason?: string; warning?: string };

  /** What nodeCheck returns. `by` is a time with its zone, such as 2027-01-31T02:00:00Z. */
  type NodeVerdict =
    | { health: 'healthy' }
    | { health: 'sick'; reason: string }
    | { health: 'leave'; by: string; reason: string };

  /** What plan returns a list of. */
  type Step = string | { target: string; change?: string; why?: string };

  /** What preflight and standbyCheck return lists of. */
  interface Finding {
    severity: 'ok' | 'unknown' | 'warning' | 'error' | 'held' | 'dependent' | 'absent';
    what: string;
    why?: string;
    next?: string;
  }

  /** What dataCheck returns a list of. */
  interface Copy {
    node: string;
    state: 'current' | 'outdated' | 'inconsistent' | 'split-brain';
    why?: string;
    next?: string;
  }

  /** How much of a database a copy has on its disk. */
  interface CopyPosition {
    identity: string;
    epoch: number;
    offset: number;
    /** For position: the copy differs from what the primaries have written, so only an operator can choose it. */
    diverged?: boolean;
  }

  /** A write is acknowledged when `count` of these nodes have it. */
  interface Acknowledgers {
    nodes: string[];
    count: number;
  }

  /** What lead returns. */
  interface PrimaryStatus {
    position: CopyPosition;
    unit: string;
    acknowledgers: Acknowledgers;
    standbys: { node: string; offset: number; caughtUp: boolean; applied?: number | null }[];
  }

  /** What the cluster's log says about a replicated resource. */
  interface Replication {
    readonly addresses: Readonly<Record<string, string>>;
    readonly term: number;
    readonly acknowledgers: Acknowledgers;
    readonly floor: CopyPosition | null;
    readonly create: boolean;
    readonly rebuild: boolean;
    readonly accepted: boolean;
    readonly secret: string;
  }

  type Kind = 'TRANSIENT' | 'INDETERMINATE' | 'DENIED' | 'BROKEN' | 'NOT_STARTED';

  interface KitError extends Error {
    kind: Kind;
    /** The result of a check that does not catch this error; without it, the result is unknown. */
    health?: 'failed' | 'unanswered';
  }

  interface Peer {
    name: string;
    address: string;
  }

  interface ExecOptions {
    /** Ends the program after this time, or when the action's time is over. */
    timeout?: Time;
    /** The user it runs as; needs a node that runs as root. */
    user?: string;
    /** The directory that it runs in; the scripts directory when left out. */
    cwd?: string;
    env?: Record<string, string>;
    /** Variables whose values are the names of secrets. */
    secretEnv?: Record<string, string>;
    /** Its standard input. */
    input?: string;
    /** Other resources use what it leaves running, so that outlives the `remove` of this resource. */
    shared?: boolean;
  }

  interface SpawnOptions extends Omit<ExecOptions, 'timeout' | 'input'> {
    /** A file to which its output is appended. */
    log?: string;
  }

  interface ExecResult {
    /** Whether it ended by itself with exit code 0. */
    ok: boolean;
    exitCode: number;
    timedOut: boolean;
    /** The last 1 MiB. */
    stdout: string;
    /** The last 16 KiB. */
    stderr: string;
  }

  interface Process {
    pid: number;
    command: string;
  }

  interface TcpOptions {
    /** Returns all that comes before this text, in place of the first line. */
    until?: string;
    /** 5000 when left out. */
    timeout?: Time;
  }

  interface HttpOptions {
    /** 'GET' when left out. */
    method?: string;
    headers?: Record<string, string>;
    body?: string;
    /** The only certificates to trust: the absolute path of a PEM file, or its text. */
    ca?: string;
    /** 5000 when left out. */
    timeout?: Time;
  }

  interface HttpAnswer {
    /** Whether the status is from 200 to 299. */
    ok: boolean;
    status: number;
    /** The first 64 KiB. */
    body: string;
    /** By name in lower case. */
    headers: Record<string, string>;
  }

  interface DnsOptions {
    /** 'A' when left out. */
    type?: 'A' | 'AAAA' | 'CNAME' | 'TXT';
    /** An address, optionally with a port; the machine's own servers when left out. */
    server?: string;
    /** 2000 when left out. */
    timeout?: Time;
  }

  interface WaitOptions {
    /** The rest of the action's time when left out. */
    timeout?: Time;
    /** 100 when left out. */
    interval?: Time;
    /** What is waited for, in the error message. */
    what?: string;
  }

  interface Log {
    info(...words: unknown[]): void;
    warn(...words: unknown[]): void;
    error(...words: unknown[]): void;
  }

  interface State {
    get(name: string): any;
    set(name: string, value: unknown): void;
    remove(name: string): void;
  }

  type AwsOperation = (args?: Record<string, any>, options?: { region?: string; endpoint?: string }) => any;

  /** One action of one resource: the argument of each function of a kit. */
  interface Context {
    readonly tag: string;
    readonly id: string;
    readonly node: string;
    readonly epoch: number;
    readonly longestCall: number;
    readonly owner: string | null;
    readonly lastOwner: string | null;
    readonly lastOwnerLost: number | null;
    readonly lastOwnerStopped: number | null;
    readonly cause: 'start' | 'restart' | 'switchover' | 'failover';
    readonly replication: Replication | null;
    /** In prepareMove, and in the remove of a primary that may go on as a replica: the part of this node, the name of the other one, and whether ark data restart wants the move. */
    readonly move: { readonly side: 'owner' | 'target'; readonly peer: string; readonly restart: boolean } | null;
    readonly parameters: Readonly<Record<string, any>>;
    param(name: string): any;
    readonly peers: readonly Peer[];
    readonly dryRun: boolean;
    readonly log: Log;
    timeLeft(): number;
    gate(): void;
    letGo(argv: (string | number)[]): void;
    warn(text: string): void;
    readonly KitError: new (kind: Kind, message: string) => KitError;
    exec(argv: (string | number)[] | string, options?: ExecOptions): ExecResult;
    /** Starts a program that keeps running, and returns its process id. */
    spawn(argv: (string | number)[] | string, options?: SpawnOptions): number;
    processes(which: { tag?: string; pidFile?: string; name?: string; user?: string }): Process[];
    kill(pid: number, signal?: 'TERM' | 'KILL' | 'HUP' | 'INT' | 'QUIT' | 'USR1' | 'USR2' | 'CONT' | 'STOP' | 'WINCH'): boolean;
    readFile(path: string): string | null;
    writeFile(path: string, text: string | number): void;
    removeFile(path: string): boolean;
    exists(path: string): boolean;
    listDir(path: string): string[] | null;
    /** The milliseconds since the file was last changed; Infinity if it is missing. */
    fileAge(path: string): number;
    tcpConnect(address: string, port: number, timeout?: Time): boolean;
    /** Sends a line on a new connection, and returns the first line of the answer. An empty line only reads a greeting. */
    tcpRequest(address: string, port: number, line: string, options?: TcpOptions): string;
    http(url: string, options?: HttpOptions): HttpAnswer;
    dns(name: string, options?: DnsOptions): string[];
    sleep(time: Time): void;
    /** With an async function, it returns a promise. */
    waitUntil<T>(fn: () => T, options?: WaitOptions): T;
    readonly state: State;
    /** aws.ec2.describeRouteTables({ RouteTableIds: [...] }); arguments and results have the names of the AWS API. */
    readonly aws: Record<'ec2' | 'route53' | 'elbv2' | 'sts', Record<string, AwsOperation>>;
  }

  /** What a kit's file exports. */
  interface Module {
    kit?: Kit;
    restore(ctx: Context): unknown;
    /** Optional for the types daemon and external. */
    remove?(ctx: Context): unknown;
    quickCheck?(ctx: Context): Health | Promise<Health>;
    recover?(ctx: Context): unknown;
    deepCheck?(ctx: Context): Health | Promise<Health>;
    standbyCheck?(ctx: Context): Finding[] | Promise<Finding[]>;
    dataCheck?(ctx: Context): Copy[] | Promise<Copy[]>;
    follow?(ctx: Context): void | Promise<void>;
    unfollow?(ctx: Context): void | Promise<void>;
    position?(ctx: Context): CopyPosition | 'empty' | Promise<CopyPosition | 'empty'>;
    lead?(ctx: Context): PrimaryStatus | Promise<PrimaryStatus>;
    plan?(ctx: Context): Step[] | Promise<Step[]>;
    preflight?(ctx: Context): Finding[] | Promise<Finding[]>;
    /** Shuts the node ctx.id down; true when its machine is off. */
    fence?(ctx: Context): boolean | Promise<boolean>;
    fenceCheck?(ctx: Context): Finding[] | Promise<Finding[]>;
    nodeCheck?(ctx: Context): NodeVerdict | Promise<NodeVerdict>;
    /** Runs on the owner and on the target before a planned move; throw to refuse it. */
    prepareMove?(ctx: Context): unknown;
    /** The absolute paths of the files and directories that should be the same on all nodes. */
    comparedFiles?(ctx: Context): string[] | Promise<string[]>;
  }
}

// The globals that kits share with browsers and Node.js.

declare const console: Record<
  'log' | 'info' | 'debug' | 'warn' | 'error' | 'trace' | 'dir' | 'table' | 'assert' | 'count' | 'countReset' | 'group' | 'groupEnd' | 'time' | 'timeLog' | 'timeEnd',
  (...values: unknown[]) => void
>;
declare const performance: { now(): number };

interface Timeout {
  ref(): this;
  unref(): this;
}
declare function setTimeout(callback: (...values: any[]) => unknown, delay?: ark.Time, ...values: unknown[]): Timeout;
declare function setInterval(callback: (...values: any[]) => unknown, delay?: ark.Time, ...values: unknown[]): Timeout;
declare function clearTimeout(timer: Timeout | number | undefined): void;
declare function clearInterval(timer: Timeout | number | undefined): void;
declare function queueMicrotask(callback: () => unknown): void;

declare function atob(base64: string): string;
declare function btoa(bytes: string): string;
declare function structuredClone<T>(value: T): T;

declare class DOMException extends Error {
  constructor(message?: string, name?: string);
  readonly code: number;
}

declare class TextEncoder {
  readonly encoding: string;
  encode(text?: string): Uint8Array;
  encodeInto(text: string, into: Uint8Array): { read: number; written: number };
}

declare class TextDecoder {
  constructor(encoding?: string, options?: { fatal?: boolean; ignoreBOM?: boolean });
  readonly encoding: string;
  decode(bytes?: ArrayBuffer | ArrayBufferView, options?: { stream?: boolean }): string;
}

declare class AbortSignal {
  static timeout(time: ark.Time): AbortSignal;
  static abort(reason?: unknown): AbortSignal;
  static any(signals: Iterable<AbortSignal>): AbortSignal;
  readonly aborted: boolean;
  readonly reason: any;
  onabort: ((event: { target: AbortSignal }) => unknown) | null;
  throwIfAborted(): void;
  addEventListener(type: 'abort', listener: (event: { target: AbortSignal }) => unknown, options?: { once?: boolean }): void;
  removeEventListener(type: 'abort', listener: (event: { target: AbortSignal }) => unknown): void;
}

declare class AbortController {
  readonly signal: AbortSignal;
  abort(reason?: unknown): void;
}

interface NamedValues extends Iterable<[string, string]> {
  append(name: string, value: string | number): void;
  set(name: string, value: string | number): void;
  delete(name: string): void;
  get(name: string): string | null;
  has(name: string): boolean;
  entries(): IterableIterator<[string, string]>;
  keys(): IterableIterator<string>;
  values(): IterableIterator<string>;
  forEach(callback: (value: string, name: string) => void): void;
}
type NamedValuesInit = Record<string, string | number> | Iterable<string[]>;

interface URLSearchParams extends NamedValues {}
declare class URLSearchParams {
  constructor(init?: string | NamedValuesInit);
  readonly size: number;
  getAll(name: string): string[];
  sort(): void;
}

interface URL
  extends Record<'href' | 'protocol' | 'username' | 'password' | 'host' | 'hostname' | 'port' | 'pathname' | 'search' | 'hash', string> {}
declare class URL {
  constructor(url: string | URL, base?: string | URL);
  static canParse(url: string, base?: string | URL): boolean;
  static parse(url: string, base?: string | URL): URL | null;
  readonly origin: string;
  readonly searchParams: URLSearchParams;
  toJSON(): string;
}

interface Headers extends NamedValues {}
declare class Headers {
  constructor(init?: NamedValuesInit);
  getSetCookie(): string[];
}

type BodyInit = string | URLSearchParams | ArrayBuffer | ArrayBufferView | null;

interface Body {
  readonly headers: Headers;
  readonly url: string;
  /** Kits have no streams. */
  readonly body: { cancel(): Promise<void> } | null;
  readonly bodyUsed: boolean;
  text(): Promise<string>;
  json(): Promise<any>;
  bytes(): Promise<Uint8Array>;
  arrayBuffer(): Promise<ArrayBuffer>;
  clone(): this;
}

interface RequestInit {
  method?: string;
  headers?: NamedValuesInit;
  body?: BodyInit;
  redirect?: 'follow' | 'manual' | 'error';
  signal?: AbortSignal | null;
}

interface Request extends Body {}
declare class Request {
  constructor(input: string | URL | Request, init?: RequestInit);
  readonly method: string;
}

interface Response extends Body {}
declare class Response {
  constructor(body?: BodyInit, init?: { status?: number; statusText?: string; headers?: NamedValuesInit });
  static json(value: unknown, init?: { status?: number; statusText?: string; headers?: NamedValuesInit }): Response;
  readonly ok: boolean;
  readonly status: number;
  readonly statusText: string;
  readonly redirected: boolean;
}

/** `ca` has the only certificates to trust: the absolute path of a PEM file, or its text. */
declare function fetch(input: string | URL | Request, init?: RequestInit & { ca?: string }): Promise<Response>;
