"""The preflight's warnings about set-ups that replication does not handle."""

from __future__ import annotations

from ark_mariadb.server import Server
from ark_mariadb.settings import normal, options, print_defaults

TYPE_CHECKING = False  # GraalPy takes long to import typing
if TYPE_CHECKING:
    from ark import Finding

DIRECTORIES = ('innodb_data_home_dir', 'innodb_log_group_home_dir', 'innodb_undo_directory', 'aria_log_dir_path')

# What each does unless it is off.
OPTIONS = {
    'wsrep_on': 'Galera is not handled',
    'encrypt_binlog': 'the commits that a crashed primary rolls back are not kept, and a replica with a full disk has no position',
    'slave_skip_errors': 'a replica may differ from the primary unnoticed',
}

# Prints a database or table of the data directory $1 that is somewhere else.
ELSEWHERE = r'''find "$1/" -mindepth 1 -maxdepth 2 \
  \( -type l \( -xtype d -o -name '*.MY?' -o -name '*.MA?' -o -name '*.ibd' \) -o -name '*.isl' \) -print -quit'''


def findings(server: Server) -> list[Finding]:
    """They are no errors, because such a server runs and can be promoted."""
    data, found = server.data, []
    configured = options(print_defaults(server).stdout)
    for name, harm in OPTIONS.items():
        if normal(configured.get(name, ['OFF'])[-1]) not in (0, {''}):
            found.append((f'{name} is set', harm, f'remove it from {server.config}'))
    outside = [name for name in DIRECTORIES if is_outside(configured.get(name, ['.'])[-1], data)]
    for what in filter(None, [*outside, server.as_user('sh', '-c', ELSEWHERE, 'sh', data).stdout.strip()]):
        found.append((f'{what} leads out of {data}', 'a copy holds only that directory', 'move those files into it'))
    if server.as_user('mountpoint', '-q', data).ok:
        found.append((f'{data} is a mount point', 'a copy replaces that directory', 'use a directory below it'))
    if server.ctx.exists(f'{data}/multi-master.info') and server.read(f'{data}/multi-master.info').strip():
        found.append(('MariaDB has a named source', 'several sources are not handled', "in MariaDB: RESET SLAVE 'NAME' ALL"))
    other = server.ask('select @@datadir as directory').fields.get('directory')
    if other and not server.as_user('test', other, '-ef', data).ok:
        found.append((f'the server of {other} uses {server.socket}', 'each server on a node needs its own socket and tmpdir',
                      f'ark resource set {server.ctx.tag} socket=PATH config-file=PATH'))
    return [{'severity': 'warning', 'what': what, 'why': why, 'next': remedy} for what, why, remedy in found]


def is_outside(directory: str, data: str) -> bool:
    return '..' in directory.split('/') or (directory.startswith('/') and not f'{directory}/'.startswith(f'{data}/'))
