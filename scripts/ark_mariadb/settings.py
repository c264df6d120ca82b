"""Finds the settings of the option file that await a restart."""

from __future__ import annotations

from ark_mariadb.server import Server, quoted

SWITCHES = {'ON': '1', 'TRUE': '1', 'YES': '1', 'OFF': '0', 'FALSE': '0', 'NO': '0', 'NULL': ''}


def pending_restart(server: Server) -> str:
    """A warning for those that have changed since the start and are not in force. The kit's own options override the file."""
    before = options(server.read(server.options_file))
    now = options(server.as_user(server.program, server.defaults, '--print-defaults').stdout) if before else {}
    overridden = options(' '.join(server.commands()))
    changed = {name for name in {*before, *now} if before.get(name) != now.get(name) and name not in overridden}
    if not now or not changed:
        return ''
    answer = server.ask('select lower(variable_name), global_value, default_value from information_schema.system_variables'
                        f" where variable_name in ({', '.join(quoted(name.upper()) for name in changed)})", 2000)
    pending = changed - {name for name, running, default in answer.rows if normal(running) == normal(now.get(name, [default])[-1])}
    if not answer.ok or not pending:
        return ''
    return (f"{', '.join(sorted(pending))} changed in {server.config} on {server.ctx.node}, and awaits a restart."
            f" Next: ark {'data' if server.ctx.replication else 'resource'} restart {server.ctx.tag}")


def options(line: str) -> dict[str, list[str]]:
    found: dict[str, list[str]] = {}
    for option in line.replace('\n', ' ').split(' --')[1:]:
        name, has_value, value = option.strip().partition('=')
        found.setdefault(name.replace('-', '_').removeprefix('loose_'), []).append(value if has_value else 'ON')
    return found


def normal(value: str) -> float | set[str]:
    value = SWITCHES.get(value.upper(), value.upper())
    power = 'KMGT'.find(value[-1:] or '-') + 1
    try:
        return float(value[:-1] if power else value) * (1 << 10 * power)
    except ValueError:
        return set(value.rstrip('/').split(','))
