"""@NAME@: keeps one program running. Replace it with your service."""

kit = {
    "summary": "keeps one program running",
    "version": "0.1.0",
    "needs": ["exec", "processes"],  # everything else is refused
    # "python": "system",  # for open(), socket, subprocess and installed packages
    "checkAfterRemove": True,  # a remove has failed if quick_check stays healthy
    "timeouts": {"restore": "30s", "remove": "15s", "quickCheck": "5s", "recover": "30s"},
    "parameters": {
        "program": {"type": "text", "default": "/bin/sleep", "help": "absolute path of the program"},
        "arguments": {"type": "list", "default": "infinity", "help": "its arguments, separated by commas"},
    },
}


def running(ctx):
    """The processes of this resource, which are found by its tag."""
    return [process.pid for process in ctx.processes(tag=ctx.tag)]


def restore(ctx):
    """Puts the resource in service. Repeatable: a running service is left alone."""
    if running(ctx):
        return
    ctx.gate()  # before each change: does this node still hold its lease?
    ctx.spawn([ctx.param("program"), *ctx.param("arguments")])
    ctx.sleep(100)  # better: ctx.wait_until(lambda: the service answers)
    if not running(ctx):
        raise RuntimeError(f"{ctx.param('program')} exited immediately")
    ctx.log.info("started", ctx.param("program"))


def remove(ctx):
    """Takes the resource out of service. Succeeds if it is out; returns only when all its processes have ended."""
    signal = "TERM"
    while running(ctx):
        for pid in running(ctx):
            ctx.kill(pid, signal)
        for _ in range(20):
            if not running(ctx):
                return
            ctx.sleep(50)
        signal = "KILL"


def quick_check(ctx):
    """Checks the service without changing anything. If possible, send the service a request: see ctx.http."""
    if running(ctx):
        return True
    return {"health": "failed", "reason": f"{ctx.param('program')} is not running"}


def recover(ctx):
    """Repairs the service on this node after a failed check. Without recover, a failure leads straight to failover."""
    remove(ctx)
    restore(ctx)
