"""Finds the changes of the option file that have an error or await a restart."""

from __future__ import annotations

from ark_mariadb.server import Server, quoted

SWITCHES = {'ON': '1', 'TRUE': '1', 'YES': '1', 'OFF': '0', 'FALSE': '0', 'NO': '0', 'NULL': ''}


def changes(server: Server) -> str:
    """A warning about what has changed since the start; empty if there is nothing to say."""
    before = server.read(server.options_file)
    now = server.as_user(server.program, server.defaults, '--print-defaults').stdout if before else ''
    return '' if now == before else refusal(server, now) or pending_restart(server, options(before), options(now))


def refusal(server: Server, now: str) -> str:
    """A trial takes long, so options that have passed one are remembered."""
    passed = f'{server.own}/options-tried'
    if now and server.read(passed) == now:
        return ''
    tried = server.try_options()
    if tried.ok:
        server.as_user('sh', '-c', 'cat > "$1"', 'sh', passed, text=now)  # if the disk is full, the next check tries again
        return ''
    from ark_mariadb.option_file import explain
    return f'MariaDB would not start again on {server.ctx.node}: {explain(server, tried.stderr)}. Next: correct the file'


def pending_restart(server: Server, before: dict[str, list[str]], now: dict[str, list[str]]) -> str:
    """A warning for the settings that are not in force. The kit's own options override the file."""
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
