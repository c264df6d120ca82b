"""MariaDB 10.11 to 12: a primary with replicas, or one data directory that moves.

This file has the parameters and the actions. To adapt the kit, copy it together with ark_mariadb and ark_database.

  ark_mariadb/server.py        starts, stops and queries one server
  ark_mariadb/settings.py      what awaits a restart
  ark_mariadb/option_file.py   where a configuration has an error
  ark_mariadb/shared_disk.py   one data directory that moves
  ark_mariadb/gtid.py          compares positions
  ark_mariadb/peer.py          the settings and status of replication
  ark_mariadb/senders.py       replicas outside the cluster
  ark_mariadb/rebuild.py       new copies
  ark_mariadb/transfer.py        how mariadb-backup gets from the primary to a replica
  ark_mariadb/replicated.py    the policy replication: the position of a copy
  ark_mariadb/terms.py           the primaries that have written the data
  ark_mariadb/limits.py          the set-ups that the preflight warns of
  ark_mariadb/comparison.py      the settings that differ between the copies
  ark_mariadb/slave_pos.py       what a replica has applied, after a dump was restored
  ark_mariadb/relay_log.py       what a replica has received and not applied
  ark_mariadb/divergence.py      what a replica has logged by itself
  ark_mariadb/replica.py         following the primary
  ark_mariadb/primary.py         promotion, checks and shutdown
  ark_mariadb/move.py          the refusals before a planned move
"""

from __future__ import annotations

from ark_database.common import health
from ark_mariadb.server import Server

TYPE_CHECKING = False  # GraalPy takes long to import typing
if TYPE_CHECKING:
    from typing import Literal
    from ark import Context, CopyPosition, Finding, HealthWords, Kit, PrimaryStatus, Replication
    from ark_database.refusal import MemberResource
    from ark_mariadb.primary import Primary
    from ark_mariadb.shared_disk import SharedDisk

kit: Kit = {
    'summary': 'MariaDB, with replication or with its data on a shared disk',
    'version': '1.0',
    'type': 'managed',
    'needs': ['exec', 'processes', 'files'],
    'timeouts': {'restore': '30m', 'remove': '5m', 'quickCheck': '10s', 'recover': '30m', 'release': '0s'},
    'linuxOnly': True,
    'standalonePreflight': True,
    'dataDirectory': 'data-directory',
    'parameters': {
        'mode': {'values': ['shared-disk', 'replication'], 'default': 'shared-disk',
                 'help': 'without the policy replication, only shared-disk works'},
        'role': {'values': ['member', 'primary'], 'default': 'member', 'help': 'has no effect; a converted database may have it'},
        'data-directory': {'required': True, 'help': 'absolute path; the log goes to the same path with .ark appended'},
        'config-file': {'default': '', 'help': 'the only option file that the server reads; empty: /etc/mysql/my.cnf or /etc/my.cnf'},
        'program': {'default': '', 'help': 'the server; empty: where the packages put it. The client programs are found in PATH'},
        'port': {'type': 'integer', 'default': 3306, 'min': 1, 'max': 65535, 'help': 'TCP port, unless members names it'},
        'socket': {'default': '', 'help': "the unix socket, one for each server on a node; empty: the distribution's"},
        'user': {'default': 'mysql', 'help': 'runs the server; also the account of this kit, identified by unix_socket'},
        'grace': {'type': 'duration', 'default': '2m', 'help': 'how long a clean shutdown may take; then it is killed'},
        'members': {'type': 'list', 'default': '',
                    'help': 'node=address:port of every server; with the policy replication, only if not at the addresses of the nodes'},
        'may-differ': {'type': 'list', 'default': '', 'live': True,
                       'help': 'with the policy replication: settings that may differ between the nodes'},
        'replication-user': {'default': 'ark', 'help': 'has no effect; a converted database may have it'},
        'password': {'default': '', 'help': 'has no effect; a converted database may have it'},
        'synchronous': {'type': 'flag', 'default': True, 'help': 'has no effect; a converted database may have it'},
        'max-silence': {'type': 'duration', 'default': '0s', 'help': 'has no effect; a converted database may have it'},
        'trust': {'default': '', 'help': 'has no effect; a converted database may have it'},
        'rebuild': {'type': 'flag', 'default': False, 'help': 'has no effect; a converted database may have it'},
    },
}


def of(ctx: Context) -> Primary | SharedDisk | MemberResource:
    """Imports only what this resource needs: the system's Python compiles the kit for every action."""
    data, socket = ctx.param('data-directory'), ctx.param('socket')
    if ctx.replication:
        from ark_mariadb.primary import Primary
        return Primary(ctx, ctx.replication)
    if ctx.param('mode') == 'shared-disk':
        from ark_mariadb.shared_disk import SharedDisk
        return SharedDisk(ctx, data, socket)
    from ark_database.refusal import MemberResource
    server = Server(ctx, data, socket)
    return MemberResource(server, server.alive)


def cluster(ctx: Context) -> Replication:
    if not ctx.replication:
        raise ctx.KitError('DENIED', f'{ctx.tag} has no policy replication')
    return ctx.replication


def restore(ctx: Context) -> None:
    of(ctx).restore()


def remove(ctx: Context) -> None:
    of(ctx).remove()


def recover(ctx: Context) -> None:
    of(ctx).recover()


def quick_check(ctx: Context) -> HealthWords:
    return of(ctx).quick_check()


def deep_check(ctx: Context) -> HealthWords:
    """No answer counts as failed here."""
    found = quick_check(ctx)
    return health('failed', found['reason']) if found['health'] == 'unanswered' else found


def standby_check(ctx: Context) -> list[Finding]:
    return of(ctx).standby_check()


def preflight(ctx: Context) -> list[Finding]:
    return of(ctx).preflight()


def prepare_move(ctx: Context) -> None:
    if ctx.replication:
        from ark_mariadb.move import Move
        move = Move(ctx, ctx.replication)
        (move.prepare_owner if ctx.move and ctx.move.side == 'owner' else move.prepare_target)()


def follow(ctx: Context) -> None:
    from ark_mariadb.replica import Replica
    Replica(ctx, cluster(ctx)).follow()


def unfollow(ctx: Context) -> None:
    server = Server(ctx, ctx.param('data-directory'), ctx.param('socket'))
    server.staging().discard()
    server.stop()


def position(ctx: Context) -> CopyPosition | Literal['empty']:
    from ark_mariadb.replicated import Replicated
    return Replicated(ctx, cluster(ctx)).position()


def lead(ctx: Context) -> PrimaryStatus:
    from ark_mariadb.primary import Primary
    return Primary(ctx, cluster(ctx)).lead()
