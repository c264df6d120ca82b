// What the server sends. Status, OperationRow and Operation are documents of docs/reference/json.md.

type Tone = 'good' | 'warning' | 'bad' | 'plain';
type Permission = 'READ' | 'OPERATE' | 'CHANGE';
type Scope = 'resource' | 'hierarchy';
type Severity = 'INFO' | 'WARNING' | 'ERROR';

interface NodeRow {
  node: string;
  state: string;
  role: string;
  mode: string;
  site: string;
  heardMillisAgo: number;
  pathsUp: number;
  paths: number;
  roundTripMillis: number;
  serving: string[];
  /** It has missed several heartbeats, but is not lost yet. */
  silent: boolean;
}

interface HierarchyRow {
  /** The tag of any member, or a name that no resource has. */
  name: string;
  members: string[];
  owner: string;
  wanted: string;
  inService: boolean;
  serving: boolean;
  failedOn: Record<string, string>;
  /** The wanted resources that it runs without. */
  partsDown: string[];
}

interface ResourceRow {
  tag: string;
  kit: string;
  state: string;
  /** The node of its service, if there is one. */
  on: string;
  monitoring: string;
  doing: string;
  stopped: string;
  note: string;
  checkedMillisAgo: number;
  depth: number;
  goal: string;
  children: string[];
  priorities: Record<string, number>;
}

interface Copy {
  tag: string;
  node: string;
  isOwner: boolean;
  state: string;
  why: string;
  role: 'primary' | 'synchronous' | 'asynchronous' | 'none';
  lag: number | null;
  replayLag?: number | null;
  unit: string;
}

interface ProtectionRow {
  hierarchy: string;
  verdict: 'PROTECTED' | 'NOT_PROTECTED' | 'RESTARTS_IN_PLACE' | 'UNKNOWN';
  standby: string;
  text: string;
  next: string;
  commands: string[];
}

interface Status {
  cluster: string;
  node: string;
  health: 'OK' | 'DEGRADED' | 'NO_QUORUM';
  index: number;
  quorum: { reached: number; voters: number };
  nodes: NodeRow[];
  hierarchies: HierarchyRow[];
  resources: ResourceRow[];
  copies: Copy[];
  protection: ProtectionRow[];
  problems: { severity: Severity; subject: string; text: string; next: string; commands: string[]; number: string; cause?: { subject: string; number: string } }[];
  notes: Status['problems'];
  store: string;
}

/**
 * Of a whole service. One that is down should run, and one that is stopped should not. The node of a silent one does not answer.
 * One runs in part if a part has failed, and is partial if only what is below its stopped application runs.
 */
type Condition = 'failed' | 'unknown' | 'silent' | 'down' | 'inPart' | 'warning' | 'stopped' | 'partial' | 'maintenance' | 'healthy';

interface Service {
  hierarchy: HierarchyRow;
  condition: Condition;
  /** Missing for a service that should not run. */
  protection: ProtectionRow | undefined;
  members: ResourceRow[];
  /** The members that the filter selects. */
  matches: ResourceRow[];
  /** The matches that have a problem, worst first. */
  troubled: ResourceRow[];
  /** The matches that have a row. */
  shown: ResourceRow[];
  isUnfolded: boolean;
}

/** See ServiceRow.java. */
interface ServiceRow {
  addresses: Record<string, string>;
  targets: string[];
  canRestart: boolean;
}

/** A service with all that its rows need. */
interface Group extends Service {
  overview: Overview;
  permission: Permission;
  /** Those that can run services. */
  nodes: NodeRow[];
  row: ServiceRow;
}

/** A button, or an item of a menu. */
interface Action {
  label: string;
  /** For screen readers. */
  name: string;
  run: () => void;
  isDangerous?: boolean;
  lang?: string;
}

interface Overview {
  status: Status;
  /** Those of the status, with one entry for all that are alike. */
  foldedProblems: Status['problems'];
  foldedNotes: Status['problems'];
  /** See ProtectionLines.java. */
  protectionNotes: Status['problems'];
  /** See StoreRow.java. */
  store: StoreRow | null;
  services: Record<string, ServiceRow>;
  /** See ResourceFilter.java. */
  selection: { filter: string; tags: string[]; error: string | null };
  user: string;
  permission: Permission;
  /** The hierarchies that wait for an answer to whether they may fail over. */
  asking: string[];
  parameters: Record<string, Record<string, string>>;
  /** Those of the resources, translated. */
  notes: Record<string, string>;
  events: { index: number; atMillis: number; severity: Severity; text: string; by: string; number: string }[];
  vips: VipDiagram[];
  demo: DemoState | null;
}

interface StoreRow {
  state: 'ONLINE' | 'JOINING' | 'FAILED' | 'UNKNOWN';
}

interface VipDiagram {
  tag: string;
  ageMillis: number;
  problem: string;
  paths: VipPath[];
}

interface VipPath {
  vip: string;
  sources: string[];
  place: string;
  direction: 'TO_VIP' | 'BACK';
  hops: { table: string; place: string; isWrong: boolean }[];
  end: string;
  result: 'ARRIVES' | 'UNKNOWN' | 'LOST';
  reason: string;
  next: string[];
}

interface OperationRow {
  id: string;
  kind: string;
  text: string;
  atMillis: number;
  tookMillis: number;
  result: string;
}

interface Timeline {
  operation: OperationRow;
  totalMillis: number;
  bars: { text: string; fromMillis: number; millis: number; isWait: boolean }[];
}

interface OperationHistory {
  operations: OperationRow[];
  timeline: Timeline | null;
}

interface Plan {
  id: string;
  commands: string[];
  steps: { kind: string; text: string }[];
  warnings: string[];
}

/** See RequestBody.java for the fields of each action. */
interface Change {
  action: string;
  /** Only for the changes that take one. */
  reason?: string;
  [field: string]: unknown;
}

interface KitChoices {
  kits: { name: string; summary: string }[];
  families: { name: string; summary: string; members: string[] }[];
}

interface Field {
  name: string;
  type: string;
  required: boolean;
  isPassword: boolean;
  preset: string;
  help: string;
  choices: string[];
}

interface Form {
  kit: string;
  summary: string;
  parameters: Field[];
  policies: Field[];
  values: Record<string, string>;
  hidden: string[];
  policyValues: Record<string, string>;
}

/** What the user has entered into a form. */
interface Draft {
  action: 'create' | 'edit' | 'extend';
  tag: string;
  choices: KitChoices | null;
  /** A kit, or a family and a colon. */
  choice: string;
  /** The rest of the kit's name, if the choice is a family. */
  member: string;
  form: Form | null;
  isLoading: boolean;
  values: Map<string, string>;
  /** The parameters that show a value for each node. */
  perNode: string[];
  policies: Map<string, string>;
  showsPolicies: boolean;
  /** Only the nodes that are chosen. */
  priorities: Map<string, string>;
  neededBefore: string[];
  needs: string[];
  needsSearch: string;
  /** Start a new resource, or restart an edited one. */
  now: boolean;
  error: string;
}

interface Log {
  lines: { node: string; atMillis: number; level: string; source: string; text: string; trace: string }[];
  missing: string[];
}

interface Notice {
  kind: 'running' | 'done' | 'failed';
  text: string;
  /** By performance.now(). */
  at: number;
  /** It stays when the cluster is back after an outage. */
  isLasting: boolean;
}

interface Examination {
  tag: string;
  outcome: string;
  reason: string;
  findings: { severity: 'OK' | 'UNKNOWN' | 'WARNING' | 'ERROR'; what: string; why: string; next: string }[];
}

interface DemoState {
  asked: string;
  /** The node that answered the client in each slice of the last minute, oldest first; empty for no answer. */
  answers: string[];
  lastOutageMillis: number;
  twoOwnersMillis: number;
  buttons: { group: string; label: string; command: string }[];
}

/** A question in a dialog. Until the plan or the refusal arrives, it has neither. */
interface Question {
  title: string;
  text: string;
  change: Change;
  plan: Plan | null;
  refusal: string;
  /** The plan is that of an earlier reason. */
  isStale?: boolean;
}

interface PageState {
  /** The evidence and the risks of the opened resource's service. */
  evidence: { tag: string; facts: string[] } | null;
  overview: Overview | null;
  /** By performance.now(). */
  receivedAt: number;
  /** Why the overview is not current; empty while it is. */
  failure: string;
  isLoggedOut: boolean;
  /** The user has just logged out. */
  hasLeft: boolean;
  history: OperationHistory | null;
  /** Empty for the latest. */
  operation: string;
  doctor: { node: string; examinations: Examination[] } | null;
  isExamining: boolean;
  question: Question | null;
  /** The open form. A question about it is shown in its place. */
  draft: Draft | null;
  notices: Notice[];
  view: 'overview' | 'logs';
  /** The resource whose details are shown. */
  opened: string;
  /** The id of the open menu. */
  menu: string;
  /** The services that the user has unfolded or folded. */
  unfolded: Map<string, boolean>;
  filter: string;
  logFilter: { node: string; level: string; tag: string };
  log: Log | null;
}
