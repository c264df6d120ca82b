"""greeted.py ADDRESS PORT: connects to an SSH server four times a second, for an hour at most.

Prints a line for each attempt: when it began (milliseconds since 1970), and "ok" if the server has greeted it, or else "failed".
An attempt that hangs delays no other. A slow server fails none, but its kernel must answer before a second SYN would be sent.
"""

import asyncio
import sys
import time

ATTEMPTS = 4 * 3600
PAUSE_SECONDS = 0.25
KERNEL_SECONDS = 0.9
SERVER_SECONDS = 10


async def attempt(address: str, port: int) -> None:
    began = time.time_ns() // 1_000_000
    try:
        reader, writer = await asyncio.wait_for(asyncio.open_connection(address, port), KERNEL_SECONDS)
        try:
            is_greeted = (await asyncio.wait_for(reader.readline(), SERVER_SECONDS)).startswith(b"SSH-")
        finally:
            writer.close()
    except OSError:
        is_greeted = False
    print(began, "ok" if is_greeted else "failed", flush=True)


async def main(address: str, port: int) -> None:
    async with asyncio.TaskGroup() as attempts:
        for _ in range(ATTEMPTS):
            attempts.create_task(attempt(address, port))
            await asyncio.sleep(PAUSE_SECONDS)


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1], int(sys.argv[2])))
