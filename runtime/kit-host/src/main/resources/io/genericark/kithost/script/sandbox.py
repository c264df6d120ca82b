# Runs after prelude.py, on GraalPy only. The sandbox hides the machine, so os.path.exists would answer False, and a
# connection would seem refused. These functions raise an error instead. They explain the sandbox; they do not enforce it.
from __future__ import annotations

import _posixsubprocess
import _socket
import _thread
import builtins
import io
import os
import pwd
import sys

TYPE_CHECKING = False  # importing typing would slow down the start of each context
if TYPE_CHECKING:
    from collections.abc import Callable, Coroutine, Iterable
    from types import FrameType, ModuleType
    from typing import Any

    from prelude import Kit

WITH_PATHS = ("stat", "lstat", "access", "listdir", "scandir", "readlink", "statvfs")
CHANGING_FILES = (
    "open mkdir rmdir remove unlink rename replace link symlink chmod chown utime truncate mkfifo chdir".split()
)
WITH_PROCESSES = "system popen kill killpg fork forkpty execv execve posix_spawn pipe".split()
RESOLVING = ("getaddrinfo", "getnameinfo", "gethostbyname", "gethostbyname_ex", "gethostbyaddr", "gethostname")
# They search for optional files of their own, and do without them.
SEARCHING_MODULES = ("importlib", "_frozen_importlib", "linecache", "inspect", "gettext", "sysconfig", "platform")


class SandboxError(BaseException):
    """Not an Exception: a handler for a missing file or a refused connection must not take it for one."""

    def __init__(self, what: str, instead: str, advice: str) -> None:
        super().__init__("the sandbox has no access to " + what)
        self.next = "{}, or use {}".format(advice, instead)


class SandboxedKit(Kit):
    """A kit that is told what the sandbox lacks, and how to leave it."""

    def __init__(self, path: str, root: str, advice: str) -> None:
        super().__init__(path, root)
        self._advice = advice
        self._guard_files()
        self._guard(os, WITH_PROCESSES, "processes", "ctx.exec, ctx.spawn, ctx.processes or ctx.kill")
        self._guard(_posixsubprocess, ["fork_exec"], "processes", "ctx.exec or ctx.spawn")
        self._guard(pwd, ["getpwnam", "getpwuid", "getpwall"], "users", "ctx.exec")
        self._guard(_thread, ["start_new_thread", "start_joinable_thread"], "threads", "one call after the other")
        self._guard_sockets()

    def _guard_files(self) -> None:
        instead = "ctx.exists, ctx.list_dir, ctx.read_file or ctx.write_file"
        self._guard(os, WITH_PATHS, "files", instead, lambda path=".", *_, **__: self._is_readable(path))
        self._guard(os, CHANGING_FILES, "files", instead)

        def only_reads(file: object, mode: str = "r", *_: object, **__: object) -> bool:
            return self._is_readable(file) and not set(mode) & set("wax+")

        self._guard(builtins, ["open"], "files", instead, only_reads)
        io.open = builtins.open
        resolve = os.path.realpath  # asks for each parent directory; the copy of the scripts has no links

        def realpath(path: str, *, strict: bool = False) -> str:
            return os.path.normpath(path) if self._is_readable(path) else resolve(path, strict=strict)

        setattr(os.path, "realpath", realpath)

    def _guard_sockets(self) -> None:
        instead = "ctx.tcp_request, ctx.tcp_connect, ctx.http or ctx.dns"
        self._guard(_socket, RESOLVING, "the network", instead)
        advice = self._advice

        class Socket(_socket.socket):
            __slots__ = ()  # the module socket adds its own

            def __init__(self, *_: object, **__: object) -> None:
                raise SandboxError("the network", instead, advice)

        setattr(_socket, "socket", Socket)

    def _guard(
        self,
        module: ModuleType,
        names: Iterable[str],
        what: str,
        instead: str,
        is_allowed: Callable[..., bool] = lambda *_, **__: False,
    ) -> None:
        def guarded(function: Callable[..., object]) -> Callable[..., object]:
            def call(*arguments: object, **options: object) -> object:
                if not is_allowed(*arguments, **options) and self._is_asking(sys._getframe(1)):
                    raise SandboxError(what, instead, self._advice)
                return function(*arguments, **options)

            return call

        for name in names:
            if hasattr(module, name):
                setattr(module, name, guarded(getattr(module, name)))

    def _is_readable(self, path: object) -> bool:
        if not isinstance(path, (str, bytes, os.PathLike)):
            return True  # an open file, or a mistake that the function itself reports
        name = os.path.normpath(os.fsdecode(path))
        return name == self._root or self._is_own(name)

    def _is_asking(self, frame: FrameType | None) -> bool:
        """Whether the kit wants the answer, and not Python itself, as during an import."""
        while frame is not None and not self._is_own(frame.f_code.co_filename):
            if str(frame.f_globals.get("__name__")).startswith(SEARCHING_MODULES):
                return False
            frame = frame.f_back
        return frame is not None

    def _load(self) -> ModuleType:
        is_new = self._module is None
        module = super()._load()
        if is_new and "asyncio" not in sys.modules:
            with open(self._path, "rb") as file:
                if b"import asyncio" in file.read():  # inside a function
                    __import__("asyncio")
        if is_new and "asyncio" in sys.modules:
            use_loop_without_sockets(self._advice)
        return module

    def _run(self, coroutine: Coroutine[Any, Any, object]) -> object:
        """Importing asyncio takes seconds here, and code that does not use it never suspends."""
        if "asyncio" in sys.modules:
            return sys.modules["asyncio"].run(coroutine)
        try:
            coroutine.send(None)
        except StopIteration as returned:
            return returned.value
        coroutine.close()
        raise RuntimeError("no event loop runs; import asyncio at the top of the kit's file")

    def _error(self, thrown: BaseException) -> dict[str, object]:
        error = super()._error(thrown)
        if isinstance(thrown, SandboxError):
            error.update(message=str(thrown), next=thrown.next)
        elif isinstance(thrown, ImportError):
            error["next"] = "for installed packages and modules in C, " + self._advice
        elif isinstance(thrown, AttributeError) and is_about_standard_module(thrown):
            error["next"] = "if only the sandbox lacks it, " + self._advice
        return error


def use_loop_without_sockets(advice: str) -> None:
    """Gives asyncio a loop for tasks and timers. Its usual loop needs a pair of sockets, and threads."""
    import asyncio
    import time

    class Sleep:
        """Stands in for the loop's selector."""

        def select(self, timeout: float | None) -> list[object]:
            if timeout is None:
                raise RuntimeError("all tasks wait, and no timer is left that could wake one")
            time.sleep(timeout)
            return []

    class Loop(asyncio.BaseEventLoop):
        _selector = Sleep()

        def _process_events(self, events: object) -> None:
            pass

        def _write_to_self(self) -> None:
            pass

        async def _make_subprocess_transport(self, *_: object, **__: object) -> None:
            raise SandboxError("processes", "ctx.exec or ctx.spawn", advice)

        def run_in_executor(self, executor: object, function: Callable[..., object], *arguments: object) -> Any:
            """Runs the function at once, so that asyncio.to_thread works, one call after the other."""
            future = self.create_future()
            try:
                future.set_result(function(*arguments))
            except Exception as thrown:
                future.set_exception(thrown)
            return future

    setattr(asyncio.get_event_loop_policy(), "_loop_factory", Loop)


def is_about_standard_module(thrown: AttributeError) -> bool:
    words = str(thrown).split("'")
    return words[0] == "module " and words[1].split(".")[0] in sys.stdlib_module_names
