# Type stubs, so that editors complete kits in Python. In a kit:
#
#     from typing import TYPE_CHECKING
#     if TYPE_CHECKING:
#         from ark import Context
#
#     def restore(ctx: "Context"): ...
#
# and tell the editor to look for stubs here (mypy: MYPYPATH=types; Pylance: python.analysis.stubPath).
# A time is a number of milliseconds, a text with a unit ('5s'), or a timedelta.

from datetime import timedelta
from typing import Any, Callable, Dict, List, Mapping, Optional, Sequence, Type, TypedDict, TypeVar, Union
from typing_extensions import Literal, NotRequired

T = TypeVar("T")
Kind = Literal["TRANSIENT", "INDETERMINATE", "DENIED", "BROKEN", "NOT_STARTED"]
Need = Literal["exec", "processes", "files", "network", "secrets"]
Time = Union[float, str, timedelta]
Word = Union[str, int, float]

class Parameter(TypedDict, total=False):
    type: Literal["text", "integer", "flag", "duration", "list"]
    default: Union[str, int, bool, List[str]]
    min: Union[int, str]
    max: Union[int, str]
    values: List[str]
    required: bool
    live: bool
    help: str

class Kit(TypedDict, total=False):
    """The description of a kit; every field is optional."""

    name: str
    summary: str
    version: str
    needs: List[Need]
    python: Literal["system"]
    type: Literal["daemon", "managed", "external"]
    stopSignal: Literal["TERM", "INT", "QUIT", "HUP", "USR1", "USR2", "WINCH", "KILL"]
    user: str
    workingDirectory: str
    environment: Union[str, Mapping[str, Word]]
    environmentFile: str
    runtimeDirectory: str
    limitNofile: Union[int, str]
    memoryMax: str
    beforeStartAsRoot: str
    remote: bool
    checkAfterRemove: bool
    synchronous: bool
    address: bool
    mount: bool
    exclusiveDisk: bool
    linuxOnly: bool
    concurrentInspections: bool
    standalonePreflight: bool
    dataDirectory: str
    timeouts: Dict[str, Union[str, timedelta]]
    parameters: Dict[str, Parameter]

class HealthWords(TypedDict):
    health: Literal["healthy", "drifted", "failed", "stopped", "unanswered", "unknown"]
    reason: NotRequired[str]
    warning: NotRequired[str]

Health = Union[bool, HealthWords]
"""What quickCheck and deepCheck return."""

class NodeVerdict(TypedDict):
    """What node_check returns. "leave" needs `by`, a time with its zone."""

    health: Literal["healthy", "sick", "leave"]
    by: NotRequired[str]
    reason: NotRequired[str]

class StepWords(TypedDict):
    target: str
    change: NotRequired[str]
    why: NotRequired[str]

Step = Union[str, StepWords]
"""What plan returns a list of."""

class Finding(TypedDict):
    """What preflight and standby_check return lists of."""

    severity: Literal["ok", "unknown", "warning", "error", "held", "dependent", "absent"]
    what: str
    why: NotRequired[str]
    next: NotRequired[str]

class Copy(TypedDict):
    """What data_check returns a list of."""

    node: str
    state: Literal["current", "outdated", "inconsistent", "split-brain"]
    why: NotRequired[str]
    next: NotRequired[str]

class CopyPosition(TypedDict):
    """What position returns, unless it returns "empty"."""

    identity: str
    epoch: int
    offset: int
    diverged: NotRequired[bool]

class AcknowledgerWords(TypedDict):
    nodes: List[str]
    count: int

class StandbyWords(TypedDict):
    node: str
    offset: int
    caught_up: bool
    applied: NotRequired[Optional[int]]

class PrimaryStatus(TypedDict):
    """What lead returns."""

    position: CopyPosition
    unit: str
    acknowledgers: AcknowledgerWords
    standbys: List[StandbyWords]

class KitError(Exception):
    kind: Kind
    health: Optional[Literal["failed", "unanswered"]]
    def __init__(self, kind: Kind, message: str) -> None: ...

# Fields of results are attributes and keys: result.ok, result["ok"].

class Peer(Dict[str, Any]):
    name: str
    address: str

class Floor(Dict[str, Any]):
    identity: str
    epoch: int
    offset: int

class Acknowledgers(Dict[str, Any]):
    nodes: List[str]
    count: int

class Replication(Dict[str, Any]):
    addresses: Dict[str, str]
    term: int
    acknowledgers: Acknowledgers
    floor: Optional[Floor]
    create: bool
    rebuild: bool
    accepted: bool
    secret: str

class Move(Dict[str, Any]):
    side: Literal["owner", "target"]
    peer: str
    restart: bool

class ExecResult(Dict[str, Any]):
    ok: bool
    exit_code: int
    timed_out: bool
    stdout: str
    stderr: str

class Process(Dict[str, Any]):
    pid: int
    command: str

class HttpAnswer(Dict[str, Any]):
    ok: bool
    status: int
    body: str
    headers: Dict[str, str]

class Log:
    def info(self, *words: object) -> None: ...
    def warn(self, *words: object) -> None: ...
    def error(self, *words: object) -> None: ...

class State:
    def get(self, name: str) -> Any: ...
    def set(self, name: str, value: Any) -> None: ...
    def remove(self, name: str) -> None: ...

class Context:
    """One action of one resource: the argument of each function of a kit."""

    tag: str
    id: str
    node: str
    epoch: int
    longest_call: int
    owner: Optional[str]
    last_owner: Optional[str]
    last_owner_lost: Optional[int]
    last_owner_stopped: Optional[int]
    cause: Literal["start", "restart", "switchover", "failover"]
    replication: Optional[Replication]
    move: Optional[Move]
    parameters: Mapping[str, Any]
    def param(self, name: str) -> Any: ...
    peers: Sequence[Peer]
    dry_run: bool
    log: Log
    def time_left(self) -> int: ...
    def gate(self) -> None: ...
    def let_go(self, argv: Sequence[Word]) -> None: ...
    def warn(self, text: str) -> None: ...
    KitError: Type[KitError]
    def exec(
        self,
        argv: Sequence[Word],
        timeout: Time = ...,
        user: Optional[str] = ...,
        cwd: Optional[str] = ...,
        env: Optional[Mapping[str, str]] = ...,
        secret_env: Optional[Mapping[str, str]] = ...,
        input: str = ...,
        shared: bool = ...,
    ) -> ExecResult: ...
    def spawn(
        self,
        argv: Sequence[Word],
        log: Optional[str] = ...,
        user: Optional[str] = ...,
        cwd: Optional[str] = ...,
        env: Optional[Mapping[str, str]] = ...,
        secret_env: Optional[Mapping[str, str]] = ...,
        shared: bool = ...,
    ) -> int: ...
    def processes(
        self,
        tag: Optional[str] = ...,
        pid_file: Optional[str] = ...,
        name: Optional[str] = ...,
        user: Optional[str] = ...,
    ) -> List[Process]: ...
    def kill(self, pid: int, signal: str = ...) -> bool: ...
    def read_file(self, path: str) -> Optional[str]: ...
    def write_file(self, path: str, text: object) -> None: ...
    def remove_file(self, path: str) -> bool: ...
    def exists(self, path: str) -> bool: ...
    def list_dir(self, path: str) -> Optional[List[str]]: ...
    def file_age(self, path: str) -> float: ...
    def tcp_connect(self, address: str, port: int, timeout: Time = ...) -> bool: ...
    def tcp_request(self, address: str, port: int, line: str, until: str = ..., timeout: Time = ...) -> str: ...
    def http(
        self,
        url: str,
        method: str = ...,
        headers: Optional[Mapping[str, str]] = ...,
        body: str = ...,
        timeout: Time = ...,
        ca: str = ...,
    ) -> HttpAnswer: ...
    def dns(
        self,
        name: str,
        type: Literal["A", "AAAA", "CNAME", "TXT"] = ...,
        server: str = ...,
        timeout: Time = ...,
    ) -> List[str]: ...
    def sleep(self, millis: Time) -> None: ...
    def wait_until(
        self,
        fn: Callable[[], T],
        timeout: Optional[Time] = ...,
        interval: Time = ...,
        what: str = ...,
    ) -> T: ...
    state: State
    aws: Any
