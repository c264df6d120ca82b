"""Samba's file server (smbd), with its shares and its accounts on a disk that moves with the hierarchy.

Your smb.conf defines the shares. Before each start this kit writes a configuration that includes it, and then sets what a
failover depends on:

  state-directory   on the moving disk: passwords, the server's SID and share permissions, so they are the same on every node
  server-name       the same on every node, because Samba looks up its SID by its name
  run-directory     on this node: locks and process ids, which mean nothing on another node

The same smb.conf and the same Unix users must be on every node. nmbd and winbindd are not started.
"""

import re
from typing import TYPE_CHECKING, Dict, List, Optional

if TYPE_CHECKING:
    from ark import Context, Finding, HealthWords

kit = {
    'summary': 'Samba, serving files from a disk that moves with it',
    'version': '1.0',
    'type': 'managed',
    'needs': ['exec', 'processes', 'files', 'network', 'secrets'],
    'standalonePreflight': True,
    'timeouts': {'restore': '60s', 'remove': '30s', 'quickCheck': '10s', 'recover': '60s', 'release': '0s'},
    'linuxOnly': True,
    'parameters': {
        'state-directory': {'required': True, 'help': 'existing directory on the moving disk, outside of the shares: accounts and log'},
        'server-name': {'required': True, 'help': 'NetBIOS name, up to 15 characters; the accounts belong to it, so never change it'},
        'config': {'default': '/etc/samba/smb.conf', 'help': 'the configuration with your shares'},
        'address': {'default': '', 'help': 'the only IP address to listen on; empty: as in the configuration, checked on 127.0.0.1'},
        'port': {'type': 'integer', 'default': 445, 'min': 1, 'max': 65535, 'help': 'TCP port'},
        'share': {'default': '', 'help': 'share that each check opens; empty: it only connects to the server'},
        'user': {'default': '', 'help': 'account that opens the share; empty: a guest'},
        'password-secret': {'default': '', 'help': 'name of the secret with the password of that account'},
        'run-directory': {'default': '', 'help': 'local directory of this resource alone; empty: /run/ark-samba/TAG'},
        'program': {'default': '/usr/sbin/smbd', 'help': 'smbd itself'},
    },
}

# Sends the signal $2 to the processes of the run directory $1, and prints their ids. Newer versions overwrite command line and
# environment of smbd's children, so these are found by their session. The RPC helpers have the configuration in their command line.
SIGNAL = r'''
is_ours() { grep -qzxF -e "--configfile=$run/smb.conf" "/proc/$1/cmdline" 2>/dev/null; }
run=$1 signal=$2 main=
read -r main 2>/dev/null < "$run/smbd.pid"
if [ -n "$main" ] && read -r pid name state rest 2>/dev/null < "/proc/$main/stat" && [ "$state" != Z ]; then
  if is_ours "$main"; then kill -s "$signal" "$main"; else main=; fi
fi
for process in /proc/[0-9]*; do
  read -r name 2>/dev/null < "$process/comm" || continue
  case $name in smbd*|samba-*|rpcd_*|cleanupd) ;; *) continue;; esac
  read -r stat 2>/dev/null < "$process/stat" || continue
  # shellcheck disable=SC2086 # the fields after the name
  set -- ${stat##*) }
  pid=${process#/proc/}
  if [ "$1" != Z ] && { [ "$4" = "$main" ] || is_ours "$pid"; }; then kill -s "$signal" "$pid" 2>/dev/null && echo "$pid"; fi
done
exit 0
'''

# What smbclient reports, as codes that no language changes. Any other code says nothing certain about the server.
REFUSED_ACCOUNT = re.compile(r'NT_STATUS_(LOGON_FAILURE|ACCESS_DENIED|NO_SUCH_USER|ACCOUNT_\w+|PASSWORD_\w+)')
BROKEN = re.compile(r'NT_STATUS_(CONNECTION_REFUSED|BAD_NETWORK_NAME|OBJECT_\w+_NOT_FOUND|IO_DEVICE_ERROR|\w+_UNREACHABLE)')

ANSWER_MILLIS = 8000

UNITS = ('smbd.service', 'smb.service')  # Debian's and Red Hat's


class Samba:
    """The smbd of one resource on this node."""

    def __init__(self, ctx: 'Context') -> None:
        self.ctx = ctx
        self.state: str = ctx.param('state-directory').rstrip('/')
        self.run: str = ctx.param('run-directory').rstrip('/') or f"/run/ark-samba/{ctx.tag.replace('/', '_')}"
        self.config = f'{self.run}/smb.conf'
        self.log = f'{self.state}/log.smbd'
        self.address: str = ctx.param('address') or '127.0.0.1'
        self.port: int = ctx.param('port')

    def main(self) -> Optional[int]:
        """The pid of the main process while it lives; a pid file alone could name an unrelated process."""
        found = self.ctx.processes(pid_file=f'{self.run}/smbd.pid')
        return next((process.pid for process in found if f'--configfile={self.config}' in process.command), None)

    def signalling(self, signal: str) -> List[str]:
        return ['/bin/sh', '-c', SIGNAL, 'ark-signal', self.run, signal]

    def signal(self, signal: str) -> List[str]:
        """The ids of the processes that got the signal. Signal 0 only finds them."""
        result = self.ctx.exec(self.signalling(signal))
        if not result.ok:
            raise self.ctx.KitError('INDETERMINATE', f'the processes of Samba cannot be listed: {result.stderr.strip()}')
        return result.stdout.split()

    def mistakes(self) -> List['Finding']:
        """What is wrong with the parameters. smb.conf has no quoting, and replaces what follows a percent sign."""
        path = (r'/[^%\\"\x00-\x1f]*[^%\\"\s]', 'an absolute path without %, \\ or "')
        rules = {'state-directory': path, 'run-directory': (f'({path[0]})?', path[1]), 'config': path,
                 'server-name': (r'[A-Za-z0-9][A-Za-z0-9_-]{0,14}', 'a name of up to 15 letters, digits and hyphens'),
                 'address': (r'([0-9.]+|[0-9A-Fa-f.]*:[0-9A-Fa-f:.]+)?', 'an IP address')}
        return [error(f'{name} cannot be used', f'{self.ctx.param(name)!r} is not {wanted}', f'ark resource set {self.ctx.tag} {name}=VALUE')
                for name, (pattern, wanted) in rules.items() if not re.fullmatch(pattern, self.ctx.param(name))]

    def obstacles(self) -> List['Finding']:
        """What keeps it from starting on this node, wherever the disk is."""
        found = self.mistakes()
        for program, package in ((self.ctx.param('program'), 'samba'), ('testparm', 'samba'), ('smbclient', 'smbclient')):
            if not self.ctx.exec(['sh', '-c', 'command -v "$0"', program]).ok:
                found.append(error(f'{program} is not installed', 'this kit runs it', f'install the package {package}'))
        if found:
            return found
        config = self.ctx.param('config')
        if not self.ctx.exists(config):  # smbd would ignore that, and start without shares
            return [error(f'{config} does not exist', 'it defines the shares', 'copy it to every node')]
        tested = self.ctx.exec(['testparm', '--suppress-prompt', '--skip-logic-checks', config])
        if not tested.ok:
            why = [line for line in tested.stderr.splitlines() if not line.startswith('Load smb config')]
            return [error(f'Samba refuses {config}', ' '.join(why[-2:]), f'testparm {config}')]
        return []

    def taken_port(self) -> List['Finding']:
        route = self.ctx.exec(['ip', '-o', 'route', 'get', self.address]) if self.ctx.param('address') else None
        if route is not None and route.ok and not route.stdout.startswith('local '):
            return []  # the node that has the address would answer
        if self.main() or not self.ctx.tcp_connect(self.address, self.port, 1000):
            return []
        return [error(f'port {self.port} is in use', "another program listens there, probably the package's own smbd",
                      'systemctl disable --now smbd')]

    def missing_disk(self) -> List['Finding']:
        if self.ctx.exists(self.state):
            return []
        return [error(f'{self.state} does not exist', 'its disk is not mounted here, or this is the first start',
                      f'mount the disk; before the first start: mkdir {self.state}')]

    def configure(self) -> None:
        private = f'{self.state}/private'
        for mode, directories in (('755', [self.run, f'{self.run}/client']), ('700', [private])):
            made = self.ctx.exec(['install', '-d', '-m', mode, *directories])
            if not made.ok:
                raise self.ctx.KitError('BROKEN', made.stderr.strip())
        settings = {'netbios name': self.ctx.param('server-name'), 'smb ports': str(self.port), 'private dir': private,
                    'state directory': self.state, 'log file': self.log, 'pid directory': self.run,
                    'lock directory': f'{self.run}/lock', 'cache directory': f'{self.run}/cache', 'ncalrpc dir': f'{self.run}/ncalrpc',
                    'server multi channel support': 'no'}  # it would lead clients to this node's own addresses
        if self.ctx.param('address'):
            settings.update({'interfaces': f"{self.address}/{128 if ':' in self.address else 32}", 'bind interfaces only': 'yes'})
        self.ctx.write_file(self.config, '# Written by ark before each start. Your own settings belong in the included file.\n'
                            + section({'include': self.ctx.param('config')}) + section(settings))
        own = {name: f'{self.run}/client' for name in ('private dir', 'state directory', 'lock directory', 'cache directory')}
        self.ctx.write_file(f'{self.run}/client.conf', section(own))

    def restore(self, patience: int = ANSWER_MILLIS) -> None:
        """Leaves a server alone that works, or may work. Otherwise starts a new one."""
        self.ctx.let_go(self.signalling('KILL'))
        if self.check(patience)['health'] in ('healthy', 'unknown'):
            return
        self.refuse(self.obstacles() or self.missing_disk())
        self.kill()
        self.refuse(self.taken_port())
        self.ctx.gate()
        self.configure()
        self.ctx.remove_file(f'{self.run}/smbd.pid')
        self.ctx.gate()
        started = self.ctx.exec([self.ctx.param('program'), '--daemon', f'--configfile={self.config}', f'--log-basename={self.state}'], cwd='/')
        if started.ok:
            self.ctx.wait_until(lambda: self.ctx.tcp_connect(self.address, self.port, 1000) or not (self.main() or self.signal('0')),
                                timeout=max(1000, self.ctx.time_left() - 2000), what=f'smbd on {self.address}, port {self.port}; see {self.log}')
        if not self.main():
            raise self.ctx.KitError('BROKEN', f'smbd did not start: {started.stderr.strip() or self.log_end()}. Next: read {self.log}')
        verdict = self.check()
        if verdict['health'] in ('failed', 'stopped'):
            raise self.ctx.KitError('BROKEN', verdict['reason'])

    def refuse(self, findings: List['Finding']) -> None:
        for finding in findings:
            raise self.ctx.KitError('DENIED', '{what}: {why}. Next: {next}'.format(**finding))

    def log_end(self) -> str:
        lines = self.ctx.exec(['tail', '-n', '6', self.log], timeout=2000).stdout.splitlines()
        return ' | '.join(line.strip() for line in lines if line.startswith(' '))[-300:]  # the others are headers

    def remove(self) -> None:
        """After SIGTERM each process closes its client's files. What is left after five seconds is killed."""
        for _ in range(50 if self.signal('TERM') else 0):
            if self.ctx.time_left() < 6000 or not self.signal('0'):
                break
            self.ctx.sleep(100)
        self.kill()
        self.ctx.remove_file(f'{self.run}/smbd.pid')

    def kill(self) -> None:
        self.ctx.wait_until(lambda: not self.signal('KILL'), interval=50, what='the end of smbd, which may be waiting for its disk')

    def check(self, patience: int = ANSWER_MILLIS) -> 'HealthWords':
        """Connects as a client does. A server that refuses the account works, and would refuse it on every other node, too."""
        if not self.main():
            left = len(self.signal('0'))
            if left:
                return {'health': 'failed', 'reason': f'smbd does not run, but {left} of its processes are left'}
            return {'health': 'stopped', 'reason': 'smbd does not run'}
        share, user, secret = (self.ctx.param(name) for name in ('share', 'user', 'password-secret'))
        service = f"//{self.ctx.param('server-name')}/{share or 'IPC$'}"
        answer = self.ctx.exec(['smbclient', service, f'--ip-address={self.address}', f'--port={self.port}',
                                f'--configfile={self.run}/client.conf', '--use-kerberos=off', f"--user={user or '%'}",
                                *([] if secret else ['--no-pass']), f"--command={'volume' if share else 'exit'}"],
                               timeout=max(500, min(patience, self.ctx.time_left() - 2000)), secret_env={'PASSWD': secret} if secret else {})
        said = (answer.stdout + answer.stderr).strip().rpartition('\n')[2]
        code = re.search(r'NT_STATUS_\w+', answer.stdout + answer.stderr)
        status = code.group() if code else ''
        if answer.ok:
            return {'health': 'healthy'}
        if answer.timed_out or status == 'NT_STATUS_IO_TIMEOUT':
            return {'health': 'unanswered', 'reason': f'{service} does not answer'}
        if REFUSED_ACCOUNT.fullmatch(status):
            warning = (f"{service} is not checked: Samba refuses {user or 'guests'} ({status})."
                       f' Next: ark resource set {self.ctx.tag} user=NAME password-secret=SECRET')
            return {'health': 'healthy', 'warning': warning if share else ''}
        if BROKEN.fullmatch(status):
            return {'health': 'failed', 'reason': f'{service} cannot be opened: {status}. Next: read {self.log}'}
        return {'health': 'unknown', 'reason': f'smbclient could not check {service}: {status or said}'}

    def enabled_units(self) -> List['Finding']:
        return [{'severity': 'warning', 'what': f'{unit} is enabled', 'why': 'it starts at boot and takes port 445',
                 'next': f'systemctl disable --now {unit}'}
                for unit in UNITS if self.port == 445 and self.ctx.exists(f'/etc/systemd/system/multi-user.target.wants/{unit}')]


def section(settings: Dict[str, str]) -> str:
    return '[global]\n' + ''.join(f'{name} = {value}\n' for name, value in settings.items())


def error(what: str, why: str, command: str) -> 'Finding':
    return {'severity': 'error', 'what': what, 'why': why, 'next': command}


def restore(ctx: 'Context') -> None:
    Samba(ctx).restore()


def recover(ctx: 'Context') -> None:
    Samba(ctx).restore(patience=3000)  # the checks have waited already


def remove(ctx: 'Context') -> None:
    Samba(ctx).remove()


def quick_check(ctx: 'Context') -> 'HealthWords':
    return Samba(ctx).check()


def deep_check(ctx: 'Context') -> 'HealthWords':
    """No answer counts as failed here."""
    verdict = Samba(ctx).check()
    return {'health': 'failed', 'reason': verdict['reason']} if verdict['health'] == 'unanswered' else verdict


def standby_check(ctx: 'Context') -> List['Finding']:
    samba = Samba(ctx)
    pids = ' '.join(samba.signal('0'))
    running = [error(f'Samba runs with {samba.config}', 'this node does not own it', f'kill {pids}')] if pids else []
    return running + samba.enabled_units()


def plan(ctx: 'Context') -> List[str]:
    samba = Samba(ctx)
    return [] if samba.main() else [f"write {samba.config}, which includes {ctx.param('config')}", f'start smbd on port {samba.port}']


def preflight(ctx: 'Context') -> List['Finding']:
    samba = Samba(ctx)
    found = samba.obstacles() or samba.taken_port()
    for finding in samba.missing_disk():
        finding['severity'] = 'absent'  # as on every standby
        found.append(finding)
    return found + samba.enabled_units()
