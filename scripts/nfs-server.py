"""An NFSv4 server (NFS-Ganesha) for directories on a disk that moves with the hierarchy.

Ganesha is an ordinary process, so the guard can end it, and nothing in the kernel keeps the disk busy afterwards. Clients keep
their mounts, open files and locks over a failover, because the configuration that this kit writes gives every node:

  the same list of clients     in state-directory, on the moving disk: they may reclaim their locks in the grace period
  the same server identity     the tag; otherwise NFS 4.1 clients would take the next node for another server
  the same export ids          the positions in `directories`; file handles contain them
  a new epoch at each start    it tells clients to send again what they wrote and the server had not yet committed
"""

import ipaddress
import re
import struct
import time
from typing import TYPE_CHECKING, List, Optional

if TYPE_CHECKING:
    from ark import Context, Finding, HealthWords

kit = {
    'summary': 'an NFSv4 server (NFS-Ganesha), serving files from a disk that moves with it',
    'version': '1.0',
    'type': 'daemon',
    'needs': ['exec', 'processes', 'files', 'network'],
    'standalonePreflight': True,
    'timeouts': {'restore': '60s', 'remove': '30s', 'quickCheck': '10s', 'recover': '60s'},
    'linuxOnly': True,
    'parameters': {
        'directories': {'type': 'list', 'required': True, 'help': 'absolute paths to export; add new ones at the end, and keep the order'},
        'state-directory': {'required': True, 'help': 'existing directory on the moving disk, outside of the exports: clients and log'},
        'clients': {'type': 'list', 'default': '', 'help': 'addresses and networks that may write, such as 10.0.0.0/16'},
        'read-only-clients': {'type': 'list', 'default': '', 'help': 'addresses and networks that may only read'},
        'squash': {'values': ['root', 'all', 'none'], 'default': 'root', 'help': 'which users of the clients become the anonymous user'},
        'address': {'default': '', 'help': 'the only IP address to listen on; empty: all'},
        'port': {'type': 'integer', 'default': 2049, 'min': 1, 'max': 65535, 'help': 'TCP port'},
        'lease': {'type': 'duration', 'default': '30s', 'min': '5s', 'max': '120s',
                  'help': 'how long a silent client keeps its locks; the grace period after a start is half as long again'},
        'run-directory': {'default': '', 'help': 'local directory of this resource alone; empty: /run/ark-nfs-server/TAG'},
        'program': {'default': '/usr/bin/ganesha.nfsd', 'help': 'Ganesha itself'},
    },
}

# Sends the bytes $2 to the address $0 and port $1, and prints the start of the reply in hexadecimal.
EXCHANGE = 'exec 3<>"/dev/tcp/$0/$1" && printf %b "$2" >&3 && dd bs=32 count=1 status=none <&3 | od -An -v -tx1'

# RFC 7530, section 13.1
ERRORS = {2: 'it is not exported (NFS4ERR_NOENT)', 5: 'input/output error (NFS4ERR_IO)', 70: 'it is gone (NFS4ERR_STALE)',
          10006: 'internal error (NFS4ERR_SERVERFAULT)'}

SQUASH = {'root': 'Root_Squash', 'all': 'All_Squash', 'none': 'No_Root_Squash'}
ANSWER_MILLIS = 8000

UNITS = ('nfs-ganesha.service', 'nfs-server.service')


def request(directory: str) -> bytes:
    """An NFSv4 COMPOUND that looks up a directory and asks for its free space, which the server cannot answer from its cache.

    A real client would register itself. After a failover the server would then wait the whole grace period for it to return.
    """
    def words(*numbers: int) -> bytes:
        return struct.pack(f'>{len(numbers)}I', *numbers)

    put_root_fh, lookup, get_attr, space_avail, nobody = 24, 15, 9, 42, 65534
    names = [name.encode() for name in directory.split('/') if name]
    call = (words(1, 0, 2, 100003, 4, 1)  # xid, CALL, RPC 2, NFS, version 4, COMPOUND
            + words(1, 20, 0, 0, nobody, nobody, 0) + words(0, 0)  # AUTH_SYS, no verifier
            + words(0, 0, len(names) + 2, put_root_fh)  # no tag, minor version 0, number of operations
            + b''.join(words(lookup, len(name)) + name + bytes(-len(name) % 4) for name in names)
            + words(get_attr, 2, 0, 1 << (space_avail - 32)))
    return words(0x80000000 | len(call)) + call


def status_of(reply: bytes) -> Optional[int]:
    """The status of the COMPOUND; None unless this is an RPC reply that was accepted and executed."""
    if len(reply) < 32 or struct.unpack('>6I', reply[4:28]) != (1, 1, 0, 0, 0, 0):
        return None
    return int.from_bytes(reply[28:32], 'big')


def spelled_for_ganesha(client: str) -> List[str]:
    """Ganesha reads only prefix lengths from 1 to 99, and silently drops a list of clients that has another.

    A network with a longer prefix is spelled as its addresses. If those are too many, the result is empty.
    """
    network = ipaddress.ip_network(client, strict=False)
    if network.prefixlen == 0:
        return [str(half) for half in network.subnets()]
    if network.prefixlen < 100 and network.num_addresses > 1:
        return [str(network)]
    return [str(address) for address in network] if network.num_addresses <= 256 else []


class Ganesha:
    """The server of one resource on this node."""

    def __init__(self, ctx: 'Context') -> None:
        self.ctx = ctx
        self.directories: List[str] = [tidy(directory) for directory in ctx.param('directories')]
        self.state = tidy(ctx.param('state-directory'))
        self.name = re.sub(r'[^\w.-]', '_', ctx.tag)
        self.run = tidy(ctx.param('run-directory')) or f'/run/ark-nfs-server/{self.name}'
        self.config = f'{self.run}/ganesha.conf'
        self.log = f'{self.state}/ganesha.log'
        self.address: str = ctx.param('address') or '127.0.0.1'
        self.port: int = ctx.param('port')

    def pids(self) -> List[int]:
        return [process.pid for process in self.ctx.processes(name='ganesha.nfsd') if f' -f {self.config} ' in process.command]

    def networks(self, parameter: str) -> List[str]:
        return [word for client in self.ctx.param(parameter) or [] for word in spelled_for_ganesha(client)]

    def real(self, path: str) -> str:
        """Without symbolic links, which Ganesha does not follow. The path itself if that cannot be told, as when the disk hangs."""
        resolved = self.ctx.exec(['realpath', '--canonicalize-missing', '--', path], timeout=2000)
        return resolved.stdout[:-1] if resolved.ok else path

    def obstacles(self) -> List['Finding']:
        """What keeps it from starting on this node, wherever the disk is."""
        def wrong(name: str, why: str) -> 'Finding':
            return error(f'{name} cannot be used', why, f'ark resource set {self.ctx.tag} {name}=VALUE')

        paths = [('state-directory', self.state), ('run-directory', self.run), *(('directories', each) for each in self.directories)]
        real = {path: self.real(path) for path in self.directories}
        paths += [('directories', real[each]) for each in self.directories if each.startswith('/') and real[each] != each]
        found = [wrong(name, f'{path!r} is not an absolute path without quotes, backslashes, . and ..')
                 for name, path in paths if not re.fullmatch(r'(/(?!\.\.?(/|$))[^/"\\\x00-\x1f]+)+', path)]
        found += [wrong('state-directory', f'clients could change it, because {directory} is exported')
                  for directory in self.directories if f'{self.state}/'.startswith(f'{directory}/')]
        if not self.directories or len({real[each] for each in self.directories}) < len(self.directories):
            found.append(wrong('directories', 'it must name each directory once'))
        if not self.ctx.param('clients') and not self.ctx.param('read-only-clients'):
            found.append(wrong('clients', 'it is empty, so no client could mount anything'))
        for name in ('clients', 'read-only-clients', 'address'):
            try:
                _ = ipaddress.ip_address(self.address) if name == 'address' else self.networks(name)
            except ValueError as why:
                found.append(wrong(name, str(why)))
        if not self.ctx.exists(self.ctx.param('program')):
            found.append(error(f"{self.ctx.param('program')} is not installed", 'it is the server',
                               'install the packages nfs-ganesha and nfs-ganesha-vfs'))
        return found

    def flaws(self) -> List['Finding']:
        """What is wrong, but does not keep it from serving the other clients. Call only if there are no obstacles."""
        def flaw(name: str, why: str) -> 'Finding':
            return {'severity': 'warning', 'what': f'{name} should be changed', 'why': why, 'next': f'ark resource set {self.ctx.tag} {name}=VALUE'}

        state = self.real(self.state)
        return [flaw('state-directory', f'clients could change it, because a symbolic link puts it inside the export {directory}')
                for directory in self.directories if f'{state}/'.startswith(f'{self.real(directory)}/')
                ] + [flaw(name, f'{client} has no access, because Ganesha cannot read its prefix length; use one below 100, or from 120')
                     for name in ('clients', 'read-only-clients') for client in self.ctx.param(name) or [] if not spelled_for_ganesha(client)]

    def taken_port(self) -> List['Finding']:
        route = self.ctx.exec(['ip', '-o', 'route', 'get', self.address]) if self.ctx.param('address') else None
        if route is not None and route.ok and not route.stdout.startswith('local '):
            return []  # the node that has the address would answer
        if self.pids() or not self.ctx.tcp_connect(self.address, self.port, 1000):
            return []
        return [error(f'port {self.port} is in use', "another program listens there, probably a package's own NFS server",
                      'systemctl disable --now nfs-ganesha (or nfs-server)')]

    def missing_directories(self) -> List['Finding']:
        return [error(f'{directory} does not exist', 'its disk is not mounted here, or this is the first start',
                      f'mount the disk; before the first start: mkdir {directory}')
                for directory in (self.state, *self.directories) if not self.ctx.exists(directory)]

    def own_address(self) -> str:
        """Where checks come from. For a secondary address that is the primary address of its interface."""
        if not self.ctx.param('address'):
            return self.address
        source = re.search(r' src (\S+)', self.ctx.exec(['ip', '-o', 'route', 'get', self.address]).stdout)
        return source.group(1) if source else self.address

    def configuration(self) -> str:
        """The first CLIENT block that matches applies. The last one lets checks see attributes, but no contents."""
        squash = SQUASH[self.ctx.param('squash')]
        access = [(self.networks('clients'), 'RW', squash), (self.networks('read-only-clients'), 'RO', squash),
                  ([self.own_address()], 'MDONLY_RO', 'All_Squash')]
        clients = ''.join(f"  CLIENT {{ Clients = {', '.join(who)}; Access_Type = {how}; Squash = {users}; }}\n" for who, how, users in access if who)
        lease = self.ctx.param('lease') // 1000
        bind = f' Bind_Addr = {self.address};' if self.ctx.param('address') else ''
        return ('# Written by ark before each start.\n'
                f'NFS_CORE_PARAM {{ Protocols = 4; NFS_Port = {self.port};{bind}\n'
                '  Enable_UDP = false; Enable_NLM = false; Enable_RQUOTA = false; Clustered = false; }\n'
                'NFS_KRB5 { Active_krb5 = false; }\n'
                f'NFSv4 {{ RecoveryBackend = fs; RecoveryRoot = "{self.state}"; Lease_Lifetime = {lease}; Grace_Period = {lease * 3 // 2};\n'
                f'  Server_Scope = "ark-{self.name}"; Server_Owner = "ark-{self.name}"; Only_Numeric_Owners = true; }}\n'
                + ''.join(f'EXPORT {{ Export_Id = {number}; Filesystem_Id = {number}.1; Path = "{self.real(directory)}"; Pseudo = "{directory}";\n'
                          f'  Protocols = 4; Transports = TCP; SecType = sys; Access_Type = None; FSAL {{ Name = VFS; }}\n{clients}}}\n'
                          for number, directory in enumerate(self.directories, 1)))

    def next_epoch(self) -> int:
        """Ganesha's own is the second of its start, which two starts can share."""
        file = f'{self.state}/epoch'
        last = (self.ctx.read_file(file) or '').strip()
        epoch = max(int(time.time()), int(last) + 1 if last.isdecimal() else 0)
        try:
            self.ctx.write_file(file, f'{epoch}\n')
        except self.ctx.KitError as why:  # clients need the server to make room on a full disk
            self.ctx.warn(f'{file} cannot be written: {why}')
        return epoch

    def restore(self, patience: int = ANSWER_MILLIS) -> None:
        """Leaves a server alone that works, or may work. Otherwise starts a new one."""
        if self.check(patience)['health'] in ('healthy', 'unknown'):
            return
        self.refuse(self.obstacles() or self.missing_directories())
        for finding in self.flaws():
            self.ctx.warn('{what}: {why}. Next: {next}'.format(**finding))
        self.stop('KILL')
        self.refuse(self.taken_port())
        self.ctx.gate()
        made = self.ctx.exec(['mkdir', '-p', self.run])
        if not made.ok:
            raise self.ctx.KitError('BROKEN', made.stderr.strip())
        self.ctx.write_file(self.config, self.configuration())
        self.ctx.remove_file(f'{self.run}/ganesha.pid')
        self.ctx.exec(['mv', '-f', self.log, f'{self.log}.old'])  # fails at the first start
        epoch = self.next_epoch()
        self.ctx.gate()
        started = self.ctx.exec([self.ctx.param('program'), '-f', self.config, '-p', f'{self.run}/ganesha.pid', '-L', self.log, '-E', epoch],
                                cwd='/', env={'DBUS_SYSTEM_BUS_ADDRESS': 'disabled:'})  # only one server could have the name on the bus
        if started.ok:
            self.ctx.wait_until(lambda: not self.pids() or self.ctx.tcp_connect(self.address, self.port, 1000),
                                timeout=max(1000, self.ctx.time_left() - 2000), what=f'Ganesha on port {self.port}; see {self.log}')
        verdict = self.check()
        if verdict['health'] == 'failed':
            why = started.stderr.strip() or self.first_error() or 'its log has no error'
            raise self.ctx.KitError('BROKEN', f"{verdict['reason']}: {why}. Next: read {self.log}")

    def refuse(self, findings: List['Finding']) -> None:
        for finding in findings:
            raise self.ctx.KitError('DENIED', '{what}: {why}. Next: {next}'.format(**finding))

    def first_error(self) -> str:
        found = self.ctx.exec(['grep', '-m', '1', '-E', ':FATAL :|:(CONFIG|FSAL|EXPORT|DISP) :(CRIT|MAJ) :', self.log], timeout=2000)
        return re.split(':(?:FATAL|CRIT|MAJ) :', found.stdout)[-1].strip()[:300]

    def stop(self, signal: str) -> None:
        """Kills it after five seconds. Its threads keep port and files open for a moment after the process looks dead."""
        pids = self.pids()

        def ended() -> bool:
            return not self.pids() and all(len(self.ctx.list_dir(f'/proc/{pid}/task') or []) <= 1 for pid in pids)

        for pid in pids:
            self.ctx.kill(pid, signal)
        for _ in range(50):
            if ended() or self.ctx.time_left() < 6000:
                break
            self.ctx.sleep(100)
        for pid in self.pids():
            self.ctx.kill(pid, 'KILL')
        self.ctx.wait_until(ended, interval=50, what='the end of Ganesha, which may be waiting for its disk')

    def check(self, patience: int = ANSWER_MILLIS) -> 'HealthWords':
        """Asks for each export, because Ganesha also runs when it could not export a directory."""
        if not self.pids():
            return {'health': 'failed', 'reason': 'Ganesha does not run'}
        for directory in self.directories:
            escaped = ''.join(f'\\x{byte:02x}' for byte in request(directory))
            answer = self.ctx.exec(['bash', '-c', EXCHANGE, self.address, self.port, escaped], env={'LC_ALL': 'C'},
                                   timeout=max(500, min(patience, self.ctx.time_left() - 2000)))
            status = status_of(bytes.fromhex(''.join(answer.stdout.split())))
            if answer.timed_out:
                return {'health': 'unanswered', 'reason': f'Ganesha does not answer for {directory}'}
            if cause := re.search(r'Connection refused|[\w ]*unreachable|No route.*', answer.stderr):
                return {'health': 'failed', 'reason': f'Ganesha cannot be reached on {self.address}, port {self.port}: {cause[0].strip()}'}
            if status in ERRORS:
                return {'health': 'failed', 'reason': f'Ganesha cannot serve {directory}: {ERRORS[status]}'}
            if status != 0:
                why = f'NFS error {status}' if status else answer.stderr.strip() or 'the reply was not understood'
                return {'health': 'unknown', 'reason': f'{directory} could not be checked: {why}'}
        return self.check_disks()

    def check_disks(self) -> 'HealthWords':
        """XFS still tells its free space after it has shut down."""
        found = self.ctx.exec(['stat', '--dereference', '--format=', '--', *self.directories],
                              timeout=max(500, min(ANSWER_MILLIS, self.ctx.time_left() - 1000)))
        if found.timed_out:
            return {'health': 'unanswered', 'reason': 'the disk of an exported directory does not answer'}
        if found.exit_code == 1:
            return {'health': 'failed', 'reason': f'an exported directory cannot be read: {found.stderr.strip()}. Next: dmesg'}
        return {'health': 'healthy'} if found.ok else {'health': 'unknown', 'reason': f'stat did not finish: {found.stderr.strip()}'}

    def enabled_units(self) -> List['Finding']:
        return [{'severity': 'warning', 'what': f'{unit} is enabled', 'why': 'it starts at boot and takes port 2049',
                 'next': f'systemctl disable --now {unit}'}
                for unit in UNITS if self.port == 2049 and self.ctx.exists(f'/etc/systemd/system/multi-user.target.wants/{unit}')]


def tidy(path: str) -> str:
    return re.sub('/+', '/', path).rstrip('/')


def error(what: str, why: str, command: str) -> 'Finding':
    return {'severity': 'error', 'what': what, 'why': why, 'next': command}


def restore(ctx: 'Context') -> None:
    Ganesha(ctx).restore()


def recover(ctx: 'Context') -> None:
    Ganesha(ctx).restore(patience=3000)  # the checks have waited already


def remove(ctx: 'Context') -> None:
    Ganesha(ctx).stop('TERM')


def quick_check(ctx: 'Context') -> 'HealthWords':
    return Ganesha(ctx).check()


def deep_check(ctx: 'Context') -> 'HealthWords':
    """No answer counts as failed here."""
    verdict = Ganesha(ctx).check()
    return {'health': 'failed', 'reason': verdict['reason']} if verdict['health'] == 'unanswered' else verdict


def standby_check(ctx: 'Context') -> List['Finding']:
    server = Ganesha(ctx)
    return [error(f'Ganesha runs with {server.config}', 'this node does not own it', f'kill {pid}') for pid in server.pids()] + server.enabled_units()


def plan(ctx: 'Context') -> List[str]:
    server = Ganesha(ctx)
    return [] if server.pids() else [f'start Ganesha on port {server.port}', *(f'export {directory}' for directory in server.directories)]


def preflight(ctx: 'Context') -> List['Finding']:
    server = Ganesha(ctx)
    found = server.obstacles() or server.taken_port() + server.flaws()
    for finding in server.missing_directories():
        finding['severity'] = 'absent'  # as on every standby
        found.append(finding)
    return found + server.enabled_units()
