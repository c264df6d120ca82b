# Runs after prelude.py: one request on the system's python3. The protocol uses the original standard input and output,
# which are then replaced, so that a kit that prints or reads cannot disturb it.
# `request` has path and root, plus names for a description, or function and facts for a call.
import json
import os
import signal
import sys
import threading

TYPE_CHECKING = False
if TYPE_CHECKING:
    from types import FrameType

    from prelude import Kit, KitError

    request: dict[str, str] = {}  # SystemPythonFile sets it

_own = os.getpid()
_lock = threading.Lock()
_from_host = os.fdopen(os.dup(0), "rb")
_to_host = os.fdopen(os.dup(1), "wb")
os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
os.dup2(2, 1)


def _say(message: dict[str, str]) -> None:
    _to_host.write(json.dumps(message).encode() + b"\n")
    _to_host.flush()


def _host(name: str, arguments: str) -> str:
    if os.getpid() != _own:
        raise KitError("BROKEN", name + ": ctx does not work in a forked process")
    with _lock:
        _say({"name": name, "arguments": arguments})
        answer = _from_host.readline()
    if not answer:
        os._exit(1)  # the kit-host is gone
    return answer.decode()


def _end(number: int, frame: FrameType | None) -> None:
    """Reports the current line before the process ends. Bypasses the buffer, which may be in use."""
    signal.signal(number, signal.SIG_IGN)
    try:
        if os.getpid() == _own:
            os.write(_to_host.fileno(), json.dumps({"place": _kit.place_of(frame)}).encode() + b"\n")
    finally:
        os._exit(128 + number)


class _Printed:
    """The kit's standard output, which is written to the log of its resource."""

    encoding = "utf-8"

    def __init__(self) -> None:
        self._line = ""

    def write(self, text: str) -> int:
        lines = (self._line + text).split("\n")
        self._line = lines.pop()[-2000:]
        for each in lines:
            _host("log", json.dumps({"level": "INFO", "text": each[:2000]}))
        return len(text)

    def flush(self) -> None:
        pass

    def isatty(self) -> bool:
        return False

    def fileno(self) -> int:
        """For child processes. What they write is logged when the action ends."""
        return 2


if "function" in request:
    sys.stdout = sys.stderr = _Printed()  # type: ignore[assignment]  # it has what print and subprocess use
_kit = Kit(request["path"], request["root"])
signal.signal(signal.SIGTERM, _end)
if "function" in request:
    _answer = _kit.call(request["function"], request["facts"], _host)
else:
    _answer = _kit.describe(request["names"])
if os.getpid() == _own:
    _say({"answer": _answer})
os._exit(0)  # at once, even if the kit has left threads running
