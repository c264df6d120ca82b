"""What a run leaves behind: its directory, and one log of all machines in the true order."""

import re
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

BUG = re.compile(r"(is a|because of a|as a) bug")
RELEASE = "releasing all resources"  # what a node logs when its lease lapses, whether it has services or not


def new_directory() -> Path:
    return Path(tempfile.mkdtemp(prefix="ark-chaos-"))


@contextmanager
def kept_on_error(work: Path) -> Iterator[None]:
    try:
        yield
    except Exception:
        merge_logs(work)
        finish(work, passed=False)
        raise


def finish(work: Path, *, passed: bool) -> int:
    """Keeps the directory of a failed run only, and returns the exit code."""
    if not passed:
        print(f"Timeline and logs: {work}/merged.log")
        return 1
    shutil.rmtree(work)
    return 0


def merge_logs(work: Path) -> list[str]:
    """Writes merged.log, and returns its lines."""
    entries = []
    for file in [*work.glob("timeline.log"), *work.glob("*/console.log")]:
        source = "chaos " if file.parent == work else file.parent.name
        for line in file.read_text(errors="replace").splitlines():
            at, _, text = line.partition(" ")
            entries.append((at, source, text))
    lines = [" ".join(entry) for entry in sorted(entries, key=lambda entry: entry[0])]
    (work / "merged.log").write_text("\n".join(lines) + "\n")
    return lines


def reported_bugs(lines: list[str]) -> list[str]:
    return [line for line in lines if BUG.search(line)]
