"""The interface between a Python kit and the kit-host. It passes only JSON texts, so that neither side can keep or
change an object of the other. `host(name, json)` returns {value} or {error: {kind, message, health}}. The same on
GraalPy and on python3."""

from __future__ import annotations

import functools
import json
import os
import sys
import types

TYPE_CHECKING = False  # importing typing would slow down the start of each context
if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable, Coroutine, Iterable, Mapping
    from datetime import timedelta
    from typing import Any

    Call = Callable[..., Any]  # calls a function of the kit-host by its name
    Host = Callable[[str, str], object]
    Command = str | Iterable[object]
    FileName = str | os.PathLike[str]
    Texts = Mapping[str, str]
    Time = float | str | timedelta  # a number is in milliseconds

MARGIN = 100  # milliseconds before the action times out, so that the kit's own message is reported
LIKELY_MILLISECONDS = 100  # a smaller timeout was probably meant as seconds
VARIABLE_ARGUMENTS = 0x04  # the flag of a code object for *args
LIKE_PROGRAMS = ("restore", "remove", "recover", "quickCheck", "deepCheck", "prepareMove")  # sys.exit(0) is their success
KINDS = ("TRANSIENT", "INDETERMINATE", "DENIED", "BROKEN", "NOT_STARTED")
FAILURES = {"builtins.ConnectionRefusedError", "builtins.ProcessLookupError", "urllib.error.HTTPError",
            "requests.exceptions.HTTPError", "subprocess.CalledProcessError"}
SILENCES = {"builtins.TimeoutError", "builtins.ConnectionResetError", "socket.timeout", "subprocess.TimeoutExpired",
            "asyncio.exceptions.TimeoutError"}


class KitError(Exception):
    """Raised when the kit-host refuses a call; a kit can raise it to set the kind of its failure."""

    def __init__(self, kind: str, message: str, health: str | None = None) -> None:
        super().__init__(message)
        self.kind = kind
        self.health = health  # the result of a check that does not catch it


class Fields(dict):  # type: ignore[type-arg]  # dict[...] needs Python 3.9
    """An answer of the kit-host, whose fields are also attributes: `result.ok`."""

    def __init__(self, answer: Mapping[str, object]) -> None:
        super().__init__((snake(name), value) for name, value in answer.items())

    def __getattr__(self, name: str) -> Any:
        try:
            return self[name]
        except KeyError:
            raise AttributeError("the result has no {}; it has {}".format(name, ", ".join(self))) from None


@functools.lru_cache(maxsize=256)  # each call converts the same names
def snake(name: str) -> str:
    return "".join("_" + letter.lower() if letter.isupper() else letter for letter in name)


def command(argv: Command) -> str | list[str]:
    return argv if isinstance(argv, str) else [str(word) for word in argv]


def with_unit(time: Any) -> Any:
    """A timedelta as the text that the kit-host reads; any other value as it is."""
    return "{}ms".format(max(0, round(time.total_seconds() * 1000))) if hasattr(time, "total_seconds") else time


def with_units(value: object) -> Any:
    """A description whose times are texts."""
    return {name: with_units(each) for name, each in value.items()} if isinstance(value, dict) else with_unit(value)


def is_awaitable(value: object) -> bool:
    return hasattr(type(value), "__await__")


def running_asyncio() -> Any:
    """The module asyncio if its loop runs in this thread. Importing it is slow, so only a kit does that."""
    asyncio: Any = sys.modules.get("asyncio")
    return asyncio if asyncio and asyncio._get_running_loop() else None


class Wait:
    """One call of ctx.wait_until."""

    def __init__(self, call: Call, timeout: Time | None, interval: Time, what: str) -> None:
        self._call = call
        self._what = what
        self._timeout = timeout
        self._interval = self._millis(interval)
        self._began = call("timeLeft")
        self._limit = self._began - MARGIN if timeout is None else min(self._millis(timeout), self._began - MARGIN)

    def _millis(self, time: Time) -> Any:
        return time if isinstance(time, (int, float)) else self._call("millis", delay=with_unit(time))

    def _left(self) -> Any:
        return self._limit - (self._began - self._call("timeLeft"))

    def _pause_after(self, last: object) -> Any:
        """How long to wait before the next attempt. Raises the wait's error if there is to be none."""
        if isinstance(last, Exception) and kind(last) == "DENIED":
            raise last  # retrying does not help
        left = self._left()
        if left > 0:
            return min(self._interval, left)
        limit = "{} ms".format(self._limit)
        if isinstance(self._timeout, (int, float)) and 0 < self._timeout < LIKELY_MILLISECONDS:
            limit += " (a timeout of {0} means {0} milliseconds; for seconds, write '{0}s')".format(self._timeout)
        seen = message(last) if isinstance(last, Exception) else safe(repr, last)
        raise KitError("INDETERMINATE", "{}: not true within {}; last result: {}".format(self._what, limit, seen), health(last))

    def until(self, fn: Callable[[], Any], finish: Callable[[Awaitable[object]], object]) -> Any:
        """`finish` gets the rest of the wait if the function turns out to be async."""
        while True:
            try:
                last = fn()
                if is_awaitable(last):
                    break
                if last:
                    return last
            except Exception as thrown:
                last = thrown
            self._call("sleep", millis=self._pause_after(last))
        return finish(self._awaiting(fn, [last]))

    async def _awaiting(self, fn: Callable[[], Any], begun: list[Any]) -> Any:
        asyncio = running_asyncio()
        last: Any = KitError("INDETERMINATE", "none, because the function has not returned", "unanswered")
        while True:
            try:
                attempt = begun.pop() if begun else fn()
                if is_awaitable(attempt) and asyncio:
                    task = asyncio.ensure_future(attempt)
                    done, _ = await asyncio.wait([task], timeout=max(0, self._left()) / 1000)
                    if done:
                        last = task.result()
                    task.cancel()
                else:
                    last = await attempt if is_awaitable(attempt) else attempt
                if last and not isinstance(last, Exception):
                    return last
            except Exception as thrown:
                last = thrown
            pause = self._pause_after(last)
            if asyncio:
                await asyncio.sleep(pause / 1000)
            else:
                self._call("sleep", millis=pause)


class State:
    """The state that a resource keeps on this node."""

    def __init__(self, call: Call) -> None:
        self._call = call

    def get(self, name: str) -> Any:
        return self._call("state.get", name=name)

    def set(self, name: str, value: object) -> None:
        if value is None:
            self.remove(name)
        else:
            self._call("state.set", name=name, value=value)

    def remove(self, name: str) -> None:
        self._call("state.remove", name=name)


class Names:
    """Has every attribute; a function computes its value from the name."""

    def __init__(self, make: Callable[[str], object]) -> None:
        self._make = make

    def __getattr__(self, name: str) -> Any:
        if name.startswith("_"):
            raise AttributeError(name)
        return self._make(name)


def operation_of(call: Call, service: str, operation: str) -> Callable[..., Any]:
    """An AWS operation, as describe_route_tables or describeRouteTables. The answer uses the names of the AWS API."""
    name = "".join(word if at == 0 else word[:1].upper() + word[1:] for at, word in enumerate(operation.split("_")))

    def run(arguments: Mapping[str, object] | None = None, **options: object) -> Any:
        return call(
            "library", library="aws", service=service, operation=name, arguments=arguments or {}, options=options
        )

    return run


class Log:
    """The log of the resource."""

    def __init__(self, call: Call) -> None:
        self._call = call

    def _write(self, level: str, words: Iterable[object]) -> None:
        self._call("log", level=level, text=" ".join(message(word) if isinstance(word, Exception) else str(word) for word in words))

    def info(self, *words: object) -> None:
        self._write("INFO", words)

    def warn(self, *words: object) -> None:
        self._write("WARN", words)

    def error(self, *words: object) -> None:
        self._write("ERROR", words)


class Context:
    """The argument of every function of a kit: the facts of its action, and the functions of the kit-host."""

    KitError = KitError

    def __init__(self, host: Host, facts: str, finish: Callable[[Awaitable[object]], object]) -> None:
        def call(function: str, /, **arguments: object) -> Any:
            given = {key: value for key, value in arguments.items() if value is not None}
            answer = json.loads(str(host(function, json.dumps(given))))
            if "error" in answer:
                error = answer["error"]
                raise KitError(error["kind"], error["message"], error.get("health"))
            return answer.get("value")

        own = self.__dict__
        own.update((snake(name), value) for name, value in json.loads(facts).items())
        own["peers"] = [Fields(peer) for peer in own.get("peers", [])]
        own["move"] = own.get("move") and Fields(own["move"])
        if own.get("replication"):
            replication = own["replication"] = Fields(own["replication"])
            replication["acknowledgers"] = Fields(replication.acknowledgers)
            replication["floor"] = replication.floor and Fields(replication.floor)
        own["log"] = Log(call)
        own["state"] = State(call)
        own["aws"] = Names(lambda service: Names(lambda operation: operation_of(call, service, operation)))
        own["_call"] = call
        own["_finish"] = finish

    def __setattr__(self, name: str, value: object) -> None:
        raise AttributeError("ctx cannot be changed")

    def __getattr__(self, name: str) -> Any:
        known = snake(name) in self.__dict__ or hasattr(Context, snake(name))
        raise AttributeError("ctx has no " + name + ("; write ctx." + snake(name) if known else ""))

    def param(self, name: str) -> Any:
        return self.parameters.get(name)

    def time_left(self) -> Any:
        return self._call("timeLeft")

    def gate(self) -> None:
        self._call("gate")

    def let_go(self, argv: Command) -> None:
        self._call("letGo", argv=command(argv))

    def warn(self, text: object) -> None:
        self._call("warn", message=str(text))

    def exec(self, argv: Command, timeout: Time | None = None, user: str | None = None, cwd: FileName | None = None, env: Texts | None = None,
             secret_env: Texts | None = None, input: str | None = None, shared: bool = False) -> Fields:
        return Fields(
            self._call(
                "exec",
                argv=command(argv),
                timeout=with_unit(timeout),
                user=user,
                cwd=None if cwd is None else str(cwd),
                env=env,
                secretEnv=secret_env,
                input=input,
                shared=shared,
            )
        )

    def spawn(self, argv: Command, log: FileName | None = None, user: str | None = None, cwd: FileName | None = None, env: Texts | None = None,
              secret_env: Texts | None = None, shared: bool = False) -> Any:
        return self._call(
            "spawn",
            argv=command(argv),
            log=None if log is None else str(log),
            user=user,
            cwd=None if cwd is None else str(cwd),
            env=env,
            secretEnv=secret_env,
            shared=shared,
        )

    def processes(self, tag: str | None = None, pid_file: FileName | None = None, name: str | None = None, user: str | None = None) -> list[Fields]:
        file = None if pid_file is None else str(pid_file)
        found = self._call("processes", tag=tag, pidFile=file, name=name, user=user)
        own = os.getpid()  # the python3 that runs the action also has the tag, but is not part of the service
        return [Fields(each) for each in found if each["pid"] != own]

    def kill(self, pid: int, signal: str = "TERM") -> Any:
        return self._call("kill", pid=pid, signal=signal)

    def tcp_connect(self, address: str, port: int, timeout: Time = 1000) -> Any:
        return self._call("tcpConnect", address=address, port=port, timeout=with_unit(timeout))

    def tcp_request(self, address: str, port: int, line: str, until: str | None = None, timeout: Time | None = None) -> Any:
        return self._call("tcpRequest", address=address, port=port, line=line, until=until, timeout=with_unit(timeout))

    def http(self, url: str, method: str | None = None, headers: Texts | None = None, body: str | None = None, timeout: Time | None = None,
             ca: FileName | None = None) -> Fields:
        trusted = None if ca is None else str(ca)
        return Fields(self._call("http", url=url, method=method, headers=headers, body=body, timeout=with_unit(timeout), ca=trusted))

    def dns(self, name: str, type: str | None = None, server: str | None = None, timeout: Time | None = None) -> Any:
        return self._call("dns", name=name, type=type, server=server, timeout=with_unit(timeout))

    def sleep(self, millis: Time) -> None:
        self._call("sleep", millis=with_unit(millis))

    def wait_until(self, fn: Callable[[], object], timeout: Time | None = None, interval: Time = 100, what: str = "the condition") -> Any:
        """Calls the function until it returns something true, and returns that. If both it and the caller are async, await the result."""
        return Wait(self._call, timeout, interval, what).until(fn, self._finish)

    def read_file(self, path: FileName) -> Any:
        return self._call("readFile", path=str(path))

    def write_file(self, path: FileName, content: object) -> None:
        self._call("writeFile", path=str(path), content=str(content))

    def remove_file(self, path: FileName) -> Any:
        return self._call("removeFile", path=str(path))

    def exists(self, path: FileName) -> Any:
        return self._call("exists", path=str(path))

    def list_dir(self, path: FileName) -> Any:
        return self._call("listDir", path=str(path))

    def file_age(self, path: FileName) -> Any:
        age = self._call("fileAge", path=str(path))
        return float("inf") if age is None else age


class Kit:
    """A kit's file, loaded on first use. Returns JSON texts: {value} or {error: {kind, message, place, ...}}."""

    def __init__(self, path: str, root: str) -> None:
        self._path = path
        self._root = root
        self._module: types.ModuleType | None = None
        self._is_awaiting = False
        sys.dont_write_bytecode = True
        sys.path.append(root)

    def describe(self, names: str) -> str:
        """The description of the file; `names` are the functions that a kit can have."""

        def value() -> object:
            kit = getattr(self._load(), "kit", None)
            functions = [name for name in json.loads(names) if self._function(name)]
            return {"functions": functions} if kit is None else {"kit": with_units(kit), "functions": functions}

        return self._text(value)

    def call(self, name: str, facts: str, host: Host) -> str:
        """Calls one of its functions."""

        def value() -> object:
            self._load()
            function = self._function(name)
            try:
                answer = function(*[] if takes_nothing(function) else [Context(host, facts, self._finish)])
                if is_awaitable(answer):
                    answer = self._finish(answer)
            except SystemExit as ended:
                if ended.code or name not in LIKE_PROGRAMS:
                    raise
                return True
            if answer is None or isinstance(answer, bool):
                return answer
            return result(answer)

        return self._text(value)

    def _finish(self, awaitable: Awaitable[object]) -> object:
        """The result of an awaitable; inside async code the awaitable itself, which that code then awaits."""
        if self._is_awaiting or running_asyncio():
            return awaitable

        async def main() -> object:
            try:
                return await awaitable
            except Exception as thrown:
                while type(thrown).__name__ == "ExceptionGroup":  # of a TaskGroup; its own message names no cause
                    thrown = getattr(thrown, "exceptions")[0]
                raise thrown

        self._is_awaiting = True
        try:
            return self._run(main())
        finally:
            self._is_awaiting = False

    def _run(self, coroutine: Coroutine[Any, Any, object]) -> object:
        """Unlike asyncio.run, it waits for no thread that the kit has left: the process ends with its action."""
        import asyncio

        loop = asyncio.new_event_loop()
        asyncio.set_event_loop(loop)
        return loop.run_until_complete(coroutine)

    def _load(self) -> types.ModuleType:
        if self._module is None:
            name = "kit_" + os.path.splitext(os.path.basename(self._path))[0]
            module = types.ModuleType(name)
            module.__file__ = self._path
            with open(self._path, "rb") as file:
                code = compile(file.read(), self._path, "exec", dont_inherit=True)  # without this file's __future__
            sys.modules[name] = module
            exec(code, module.__dict__)
            self._module = module
        return self._module

    def _function(self, name: str) -> Any:
        for spelling in (name, snake(name)):
            function = getattr(self._module, spelling, None)
            if callable(function):
                return function
        return None

    def _text(self, function: Callable[[], object]) -> str:
        try:
            value = function()
            return json.dumps({} if value is None else {"value": plain(value)})
        except BaseException as thrown:  # no exception may leave the guest
            return json.dumps({"error": self._error(thrown)})

    def _error(self, thrown: BaseException) -> dict[str, object]:
        calls = self._calls(thrown)
        if isinstance(thrown, SyntaxError) and self._is_own(thrown.filename):
            place = line(thrown.filename, thrown.lineno)
        else:
            place = line(*calls[0][1:]) if calls else "at an unknown line"
        stack = ["at {} ({}:{})".format(name, os.path.basename(file), number) for name, file, number in calls[:100]]
        is_needless_await = isinstance(thrown, TypeError) and "await" in message(thrown)  # Python has no type for it
        return {
            "next": "the calls of ctx return their results at once; write them without await" if is_needless_await else "",
            "kind": kind(thrown),
            "message": message(thrown),
            "place": place,
            "health": health(thrown),
            "stack": stack,
        }

    def place_of(self, frame: types.FrameType | None) -> str:
        """The innermost running line of the kit's own files."""
        while frame is not None and not self._is_own(frame.f_code.co_filename):
            frame = frame.f_back
        return "" if frame is None else line(frame.f_code.co_filename, frame.f_lineno)

    def _calls(self, thrown: BaseException) -> list[tuple[str, str, int]]:
        """Function, file and line of the calls in the kit's own files, innermost first."""
        calls = []
        step = thrown.__traceback__
        while step is not None:
            code = step.tb_frame.f_code
            if self._is_own(code.co_filename):
                calls.append((code.co_name, code.co_filename, step.tb_lineno))
            step = step.tb_next
        return calls[::-1]

    def _is_own(self, file: object) -> bool:
        return file is not None and str(file).startswith(self._root + os.sep)


def takes_nothing(function: object) -> bool:
    code = getattr(function, "__code__", None)
    return code is not None and code.co_argcount == 0 and not code.co_flags & VARIABLE_ARGUMENTS


def result(answer: object) -> object:
    """The results of programs get the form of ctx.exec in JavaScript, and a returned error is a failure."""
    if isinstance(answer, (list, tuple)):
        return [program(each) for each in answer]
    return {"ok": False, "error": message(answer)} if isinstance(answer, Exception) else program(answer)


def program(answer: Any) -> object:
    if isinstance(answer, Fields) and "exit_code" in answer:
        return {"ok": answer.ok, "exitCode": answer.exit_code, "timedOut": answer.timed_out, "stderr": answer.stderr}
    if type(answer).__module__ == "subprocess" and getattr(answer, "returncode", None) is not None:
        errors = answer.stderr.decode(errors="replace") if isinstance(answer.stderr, bytes) else answer.stderr
        return {"ok": answer.returncode == 0, "exitCode": answer.returncode, "stderr": errors[-2000:] if isinstance(errors, str) else ""}
    return answer


def line(file: Any, number: int | None) -> str:
    return "at {}:{}".format(os.path.basename(file), number)


def plain(value: object) -> object:
    """The value, or its text if JSON cannot represent it."""
    if isinstance(value, bool):
        return value
    try:
        json.dumps(value, allow_nan=False)
        return value
    except (TypeError, ValueError, RecursionError):
        return safe(repr, value)


def kind(thrown: Any) -> Any:
    try:
        return thrown.kind if thrown.kind in KINDS else "BROKEN"
    except BaseException:  # an attribute may run code of the kit
        return "BROKEN"


def health(thrown: object) -> str | None:
    """What an error says about the service. Libraries wrap the error of the operating system, often several times."""
    if isinstance(thrown, SystemExit):
        return "failed"
    for _ in range(10):
        if not isinstance(thrown, Exception):
            break
        if isinstance(thrown, KitError):
            return thrown.health if getattr(thrown, "health", None) in ("failed", "unanswered") else ""
        names = {each.__module__ + "." + each.__name__ for each in type(thrown).__mro__}
        if names & FAILURES:
            return "failed"
        if names & SILENCES:
            return "unanswered"
        thrown = thrown.__cause__ or thrown.__context__
    return ""


def message(thrown: BaseException) -> str:
    if isinstance(thrown, SystemExit):
        return "the script called exit with code {}; return or raise instead".format(safe(str, thrown.code))
    if isinstance(thrown, SyntaxError):
        return "{}: {}".format(type(thrown).__name__, thrown.msg)
    text = safe(str, thrown)
    if isinstance(thrown, KitError):
        return text
    return type(thrown).__name__ + (": " + text if text else "")


def safe(function: Callable[[object], object], value: object) -> str:
    try:
        return str(function(value))[:2000]
    except BaseException:  # str() may run code of the kit
        return "(a {} without a readable text)".format(type(value).__name__)
