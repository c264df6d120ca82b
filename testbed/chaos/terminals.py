"""The operator's commands. `ark -` runs one after another in one JVM, which leaves the CPU to the nodes; it ends at the first that fails."""

import os
import select
import subprocess
import time
from pathlib import Path

TIMEOUT_SECONDS, TIMED_OUT = 30, 124


class Terminals:
    """For any number of threads: each command gets an idle process, or a new one."""

    def __init__(self, ark: Path) -> None:
        self._ark = ark
        self._idle: list[subprocess.Popen[bytes]] = []
        self._version = subprocess.run([ark, "version"], capture_output=True, check=True).stdout

    def close(self) -> None:
        while self._idle:
            self._idle.pop().communicate()

    def run(self, command: str) -> subprocess.CompletedProcess[str]:
        """The output of a `version` after the command shows that it has succeeded."""
        process = self._take()
        assert process.stdin and process.stdout and process.stderr
        process.stdin.write(f"{command}\nversion\n".encode())
        deadline, output = time.monotonic() + TIMEOUT_SECONDS, b""
        while not output.endswith(self._version):
            is_late = not select.select([process.stdout], [], [], max(0.0, deadline - time.monotonic()))[0]
            if is_late:
                process.kill()
            if is_late or not (more := process.stdout.read(65536)):
                errors = process.communicate()[1].decode()
                return subprocess.CompletedProcess(command, TIMED_OUT if is_late else process.returncode, output.decode(), errors)
            output += more
        warnings = os.read(process.stderr.fileno(), 65536) if select.select([process.stderr], [], [], 0)[0] else b""
        self._idle.append(process)
        return subprocess.CompletedProcess(command, 0, output.removesuffix(self._version).decode(), warnings.decode())

    def _take(self) -> subprocess.Popen[bytes]:
        try:
            return self._idle.pop()
        except IndexError:
            pipe = subprocess.PIPE
            return subprocess.Popen(["nice", "-n", "15", str(self._ark), "-"], bufsize=0, stdin=pipe, stdout=pipe, stderr=pipe)
