"""@NAME@: keeps one program running. ark watches, stops and restarts the processes that restore leaves."""

kit = {
    "type": "daemon",  # "managed" for a unit, container or mount; "external" for a route or record
    "summary": "keeps one program running",
    "version": "0.1.0",
    # "python": "system",  # needed for urllib, socket, subprocess, files (open, pathlib) and installed packages
    "parameters": {
        # The types are text, integer, flag, duration and list.
        "program": {"type": "text", "default": "/bin/sleep", "help": "absolute path of the program"},
        "arguments": {"type": "list", "default": "infinity", "help": "its arguments, separated by commas"},
    },
}


def restore(ctx):
    ctx.spawn([ctx.param("program"), *ctx.param("arguments")])


# ark notices a crash by itself. To notice a hang too, send the service a request, and return True or False:
# def quick_check(ctx):
#     return ctx.http("http://127.0.0.1:8080/health").ok  # it also has status and body
