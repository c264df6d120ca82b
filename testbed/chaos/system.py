"""What the other modules need of the operating system."""

import argparse
import errno
import os
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import TypeVar

T = TypeVar("T")
HERE = Path(__file__).resolve().parent
CHECKOUT = HERE.parent.parent
PACKAGES = {"ip": "iproute2", "mkfs.ext4": "e2fsprogs", "fsfreeze": "util-linux", "perl": "perl", "stress-ng": "stress-ng"}


def run(*command: str | Path) -> str:
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    if result.returncode:
        raise RuntimeError(f"{' '.join(map(str, command))} ended with exit code {result.returncode}: {result.stderr.strip()}")
    return result.stdout


def read_unless_gone(file: Path) -> bytes:
    """Empty if the file's process or control group is gone. One that goes between open and read gives ESRCH or ENODEV."""
    try:
        return file.read_bytes()
    except OSError as error:
        if error.errno in (errno.ENOENT, errno.ESRCH, errno.ENODEV):
            return b""
        raise


def await_condition(what: str, condition: Callable[[], T | None], seconds: float = 60) -> T:
    """Returns the first true result. The longer the patience, the rarer the tries: most of those start a JVM."""
    deadline = time.monotonic() + seconds
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise TimeoutError(f"waited {seconds:g} s for {what}")
        time.sleep(seconds / 150)
    return result


def add_build_option(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--ark", type=Path, default=CHECKOUT, metavar="CHECKOUT", help="the build to test; default: this one")


def commit_of(checkout: Path) -> str:
    """Builds the checkout, too, if that is due: in the namespace there is no Maven repository."""
    if not (checkout / "ark").is_file():
        sys.exit(f"{checkout} is not a checkout of this project: it has no program 'ark'. Next: name the top directory of a clone")
    subprocess.run([checkout / "ark", "version"], stdout=subprocess.DEVNULL, check=True)
    subprocess.run([checkout / "ark", "__train"], check=True)
    return run("git", "-C", checkout, "describe", "--always", "--dirty", "--abbrev=8").strip()


def faketime_library() -> Path:
    for library in Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"):
        return library
    sys.exit("libfaketime is missing. Next: apt install libfaketime")


def own_control_group() -> Path:
    mounts = [line.split() for line in Path("/proc/self/mounts").read_text().splitlines()]
    root = next((mount[1] for mount in mounts if mount[2] == "cgroup2"), None) or sys.exit("cgroup v2 is not mounted; the machines need it")
    return Path(root, f"ark-chaos-{os.getpid()}")


def isolate() -> None:
    """Starts this program again in a network namespace that has no way out, ahead of all load: it is the network and the observer."""
    if os.environ.get("ARK_CHAOS_PID") == str(os.getpid()):
        signal.signal(signal.SIGTERM, signal.default_int_handler)  # clean up, as after Ctrl-C
        return
    if os.geteuid() != 0:
        sys.exit("namespaces and loop devices need root. Next: run the command with sudo")
    for program, package in PACKAGES.items():
        if not shutil.which(program):
            sys.exit(f"{program} is missing. Next: apt install {package}")
    faketime_library()
    os.environ["ARK_CHAOS_PID"] = str(os.getpid())
    os.execvp("nice", ["nice", "-n", "-15", "unshare", "--net", sys.executable, "-B", *sys.argv])
