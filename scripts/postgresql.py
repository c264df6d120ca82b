"""PostgreSQL 15 and later: a primary with standbys, or one data directory that moves.

To adapt the kit, copy it together with ark_postgresql and ark_database.
docs/internals/postgresql-kit.md explains the modules.
"""

from __future__ import annotations

from ark_postgresql.server import Server

TYPE_CHECKING = False  # GraalPy takes long to import typing
if TYPE_CHECKING:
    from typing import Literal
    from ark import Context, CopyPosition, Finding, HealthWords, Kit, PrimaryStatus, Replication
    from ark_database.refusal import MemberResource
    from ark_postgresql.primary import Primary
    from ark_postgresql.shared_disk import SharedDisk

kit: Kit = {
    'summary': 'PostgreSQL, with streaming replication or with its data on a shared disk',
    'version': '1.0',
    'type': 'managed',
    'needs': ['exec', 'processes', 'files', 'network', 'secrets'],
    'timeouts': {'restore': '30m', 'remove': '60s', 'quickCheck': '10s', 'recover': '30m', 'release': '0s'},
    'linuxOnly': True,
    'standalonePreflight': True,
    'dataDirectory': 'data-directory',
    'parameters': {
        'mode': {'values': ['shared-disk', 'streaming'], 'default': 'shared-disk',
                 'help': 'without the policy replication, only shared-disk works'},
        'role': {'values': ['member', 'primary'], 'default': 'member', 'help': 'has no effect; a converted database may have it'},
        'data-directory': {'required': True, 'help': 'absolute path; what this kit keeps goes to the same with .ark'},
        'bin-directory': {'default': '', 'help': 'where pg_ctl is; empty: where the packages put it'},
        'config-file': {'default': '', 'help': 'postgresql.conf; empty: the one in the data directory'},
        'port': {'type': 'integer', 'default': 5432, 'min': 1, 'max': 65535, 'help': 'TCP port, unless members names it'},
        'listen': {'default': '*', 'help': 'replicated: listen_addresses, unless postgresql.conf sets them'},
        'socket-directory': {'default': '/var/run/postgresql', 'help': 'where the unix socket goes'},
        'user': {'default': 'postgres', 'help': 'whom it runs as; also the database user of this kit, a superuser'},
        'password-secret': {'default': '', 'help': 'name of the secret with the password of that user'},
        'members': {'type': 'list', 'default': '',
                    'help': 'node=address:port of every server; replicated: only if not at the addresses of the nodes'},
        'settings': {'default': '', 'live': True,
                     'help': 'replicated: lines of postgresql.conf for every copy; a change takes effect at once'},
        'client-rules': {'default': '', 'live': True, 'help': 'replicated: lines for the end of pg_hba.conf on every copy; likewise'},
        'may-differ': {'type': 'list', 'default': '', 'live': True,
                       'help': 'replicated: settings, pg_hba.conf or pg_ident.conf, if they differ between the copies on purpose'},
        'max-lag': {'type': 'integer', 'default': 1048576, 'min': 0, 'help': 'has no effect; a converted database may have it'},
        'max-silence': {'type': 'duration', 'default': '60s', 'help': 'has no effect; a converted database may have it'},
        'synchronous': {'type': 'flag', 'default': False, 'help': 'has no effect; a converted database may have it'},
        'rebuild': {'type': 'flag', 'default': False, 'help': 'has no effect; a converted database may have it'},
        'keep-wal': {'type': 'integer', 'default': 1024, 'min': 0, 'help': 'MB of WAL kept for replicas that are away'},
        'max-keep-wal': {'type': 'integer', 'default': 16384, 'min': 1,
                         'help': 'replicated: MB of WAL after which the slot of a replica that is away is dropped'},
        'trust': {'default': '', 'help': 'has no effect; a converted database may have it'},
    },
}


def of(ctx: Context) -> Primary | SharedDisk | MemberResource:
    """Imports only what this resource needs: the system's Python compiles the kit for every action."""
    if ctx.replication:
        from ark_postgresql.primary import Primary
        return Primary(ctx, ctx.replication)
    if ctx.param('mode') == 'shared-disk':
        from ark_postgresql.shared_disk import SharedDisk
        return SharedDisk(ctx)
    from ark_database.refusal import MemberResource
    server = Server(ctx)
    return MemberResource(server, server.alive)


def cluster(ctx: Context) -> Replication:
    if not ctx.replication:
        raise ctx.KitError('DENIED', f'{ctx.tag} has no policy replication')
    return ctx.replication


def restore(ctx: Context) -> None:
    of(ctx).restore()


def remove(ctx: Context) -> None:
    of(ctx).remove()


def quick_check(ctx: Context) -> HealthWords:
    return of(ctx).quick_check()


def recover(ctx: Context) -> None:
    of(ctx).recover()


def deep_check(ctx: Context) -> HealthWords:
    return quick_check(ctx)


def standby_check(ctx: Context) -> list[Finding]:
    return of(ctx).standby_check()


def preflight(ctx: Context) -> list[Finding]:
    if ctx.replication:
        from ark_postgresql.move import Move
        return Move(ctx, ctx.replication).preflight()
    return of(ctx).preflight()


def prepare_move(ctx: Context) -> None:
    is_owner = bool(ctx.move and ctx.move.side == 'owner')
    if ctx.replication:
        from ark_postgresql.move import Move
        move = Move(ctx, ctx.replication)
        (move.prepare_owner if is_owner else move.prepare_target)()
    elif is_owner and ctx.param('mode') == 'shared-disk':
        Server(ctx).checkpoint(ctx.time_left() // 2)


def follow(ctx: Context) -> None:
    from ark_postgresql.standby import Standby
    Standby(ctx, cluster(ctx)).follow()


def unfollow(ctx: Context) -> None:
    Server(ctx).stop()


def position(ctx: Context) -> CopyPosition | Literal['empty']:
    from ark_postgresql.replicated import Replicated
    return Replicated(ctx, cluster(ctx)).position()


def lead(ctx: Context) -> PrimaryStatus:
    from ark_postgresql.primary import Primary
    return Primary(ctx, cluster(ctx)).lead()
