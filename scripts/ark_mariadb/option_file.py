"""Finds the line of the option files that MariaDB refuses. Its own messages name the option, and not the place."""

from __future__ import annotations

from ark_mariadb.server import Server, first_error

MAX_DEPTH = 10  # of includes, as in MariaDB


def normal_name(option: str) -> str:
    return option.partition('=')[0].partition('#')[0].strip().lstrip('-').replace('-', '_').removeprefix('loose_')


def lines_of(server: Server, path: str, depth: int = 0) -> list[tuple[str, int, str]]:
    """The file, number and text of each line, with those of the files that it includes."""
    found: list[tuple[str, int, str]] = []
    for number, line in enumerate(server.as_user('cat', '--', path).stdout.splitlines(), start=1):
        word, _, argument = line.strip().replace('\t', ' ').partition(' ')
        included = [argument.strip()] if word == '!include' else []
        if word == '!includedir':
            directory = argument.strip().rstrip('/')
            included = [f'{directory}/{name}' for name in sorted(server.ctx.list_dir(directory) or []) if name.endswith('.cnf')]
        found.append((path, number, line))
        for file in included if depth < MAX_DEPTH else []:
            found += lines_of(server, file, depth + 1)
    return found


def explain(server: Server, stderr: str) -> str:
    """MariaDB's complaint with its file and line. A value may be a password, so none is quoted."""
    error = first_error(stderr).rpartition('[ERROR] ')[2].removeprefix(f'{server.program}: ')
    parts = error.split("'")
    names = {normal_name(part) for part in parts[1::2]} - {''}
    places = [(file, number, line) for file, number, line in lines_of(server, server.config) if normal_name(line) in names]
    if not places:  # an error of syntax names its place itself
        return error
    file, number, line = max(reversed(places), key=lambda place: place[2].partition('=')[2].strip() in error)
    parts[1::2] = [part.partition('=')[0] if normal_name(part) == normal_name(line) else '...' for part in parts[1::2]]
    return f"{file}, line {number}: " + "'".join(parts)
