// Any program, by its command line. Each parameter is a key of a daemon's description, and the policy probe is its check.

export const kit = {
  summary: 'any program, by its command line',
  version: '1.0',
  type: 'daemon',
  linuxOnly: true,
  standalonePreflight: true,
  needs: ['exec', 'files'],
  user: '%{user}',
  stopSignal: '%{stop-signal}',
  workingDirectory: '%{directory}',
  environment: '%{environment}',
  environmentFile: '%{environment-file}',
  runtimeDirectory: '%{runtime-directory}',
  limitNofile: '%{limit-nofile}',
  memoryMax: '%{memory-max}',
  beforeStartAsRoot: '%{before-start-as-root}',
  parameters: {
    command: { required: true, help: 'the line for /bin/sh that starts the program, which may fork' },
    user: { default: '', help: 'the user that runs it; by default that of ark' },
    directory: { default: '/', help: 'its working directory' },
    environment: { help: 'its variables, as in A=1 B="two words"' },
    'environment-file': { help: 'a file of lines NAME=VALUE; after a -, it may be missing' },
    'runtime-directory': { help: 'the name of a directory in /run, which belongs to the user while the program runs' },
    'limit-nofile': { help: 'how many files each process may open: a number, or SOFT:HARD' },
    'memory-max': { help: 'a size such as 2G; it is restarted if it uses more' },
    'before-start-as-root': { help: 'a line for /bin/sh that root runs before each start' },
    'stop-signal': { default: 'TERM', values: ['TERM', 'INT', 'QUIT', 'HUP', 'USR1', 'USR2', 'WINCH', 'KILL'], help: 'the signal that asks it to stop' },
  },
};

const QUOTED = /\\.|'[^']*'|"(?:\\.|[^"\\])*"/gs;
const OPERATOR = /[;|()`\n]|(?<![<>])&/;
const OF_THE_SHELL = ['.', 'cd', 'command', 'eval', 'exec', 'exit', 'source', 'time'];

/** The program of a line that only runs one, if the line names it without quotes or variables. */
function onlyProgram(line) {
  const word = /^[\w./][\w./+@-]*(?=\s|$)/.exec(line)?.[0];
  return OPERATOR.test(line.replace(QUOTED, '')) || OF_THE_SHELL.includes(word) ? undefined : word;
}

/** Where it can, the program replaces the shell: it alone then gets the stop signal, and a crash names it. */
export function commandLine(ctx) {
  const line = ctx.param('command').trim();
  return ['/bin/sh', '-c', onlyProgram(line) ? `exec ${line}` : line];
}

export const restore = (ctx) => ctx.spawn(commandLine(ctx));

/** A missing path may be on a disk of the service, and the step as root may create it. */
export function preflight(ctx) {
  const missing = (ctx.param('before-start-as-root') ? [] : [ctx.param('directory'), ctx.param('environment-file')])
    .filter((path) => path?.startsWith('/') && !ctx.exists(path));
  if (missing.length > 0) return missing.map((path) => ({ severity: 'absent', what: `${path} is missing`, next: 'create it on this node' }));
  const line = ctx.param('command').trim();
  const syntax = ctx.exec(['/bin/sh', '-n', '-c', line]);
  if (!syntax.ok) {
    return [{ severity: 'error', what: '/bin/sh refuses the command', why: syntax.stderr.trim(), next: `ark resource set ${ctx.tag} command=LINE` }];
  }
  const program = onlyProgram(line.replace(/^exec\s+/, ''));
  if (!program) return [{ severity: 'ok', what: '/bin/sh accepts the command' }];
  const isPath = program.includes('/');
  if (ctx.exec(['/bin/sh', '-c', isPath ? 'test -f "$0" && test -x "$0"' : 'command -v "$0"', program]).ok) {
    return [{ severity: 'ok', what: `${program} is installed` }];
  }
  return [{ severity: isPath ? 'absent' : 'error', what: `${program} is missing or not executable`, next: 'install it on this node' }];
}
