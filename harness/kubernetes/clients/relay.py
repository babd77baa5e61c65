"""Opens TCP connections and runs commands in the client pod. It exchanges JSON lines with relay-stream.ts.

It may run on the image's own Python, from 3.8 on.
"""

from __future__ import annotations

import asyncio
import binascii
import contextlib
import errno
import json
import os
import signal
import socket
import struct
import sys
import threading
import time
from pathlib import Path
from typing import Any

FOLDER = Path(sys.argv[1])
# The stream may stay open after Haywire's host has vanished.
SILENCE_S = 60
# A worker's conntrack remembers an unanswered connection attempt for 120 s.
REMEMBERED_S = 130
MOST_PORTS = 100


def send(**message: object) -> None:
    data = json.dumps(message).encode() + b'\n'
    with contextlib.suppress(OSError):
        while data:
            data = data[os.write(1, data) :]


async def forward(reader: asyncio.StreamReader | None, channel: int, name: str) -> None:
    while reader and (part := await reader.read(65536)):
        send(channel=channel, **{name: binascii.b2a_base64(part, newline=False).decode()})


async def addresses_of(host: str) -> list[str]:
    """An address must not queue behind the lookups of names, which hang while the DNS is down."""
    try:
        found = socket.getaddrinfo(host.encode(), None, type=socket.SOCK_STREAM, flags=socket.AI_NUMERICHOST)
    except socket.gaierror:
        found = await asyncio.get_running_loop().getaddrinfo(host.encode(), None, type=socket.SOCK_STREAM)
    return [str(entry[4][0]) for entry in found]


async def open_connection(host: str, port: int) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
    *others, last = await addresses_of(host)
    for address in others:
        with contextlib.suppress(OSError):
            return await connect(address, port)
    return await connect(last, port)


async def connect(address: str, port: int) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
    own = fresh_socket(socket.AF_INET6 if ':' in address else socket.AF_INET)
    mark = mark_of(own)
    try:
        await asyncio.get_running_loop().sock_connect(own, (address, port))
    except BaseException as error:
        own.close()
        if not isinstance(error, ConnectionRefusedError):
            mark.touch()
        raise
    return await asyncio.open_connection(sock=own)


def fresh_socket(family: int) -> socket.socket:
    """From the port of an unanswered attempt, a connection would go to the same pod, even if the Service dropped it."""
    for _ in range(MOST_PORTS):
        own = socket.socket(family, socket.SOCK_STREAM, socket.IPPROTO_TCP)
        own.setblocking(False)
        own.bind(('', 0))
        mark = mark_of(own)
        if not mark.exists() or time.time() - mark.stat().st_mtime > REMEMBERED_S:
            return own
        own.close()
    raise OSError(errno.EADDRINUSE, 'no fresh port')


def mark_of(own: socket.socket) -> Path:
    """A file, because each of Haywire's processes has its own relay."""
    return FOLDER / f'unanswered.{own.getsockname()[1]}'


def apply(message: dict[str, Any], writer: asyncio.StreamWriter) -> None:
    option = writer.get_extra_info('socket').setsockopt
    if 'data' in message:
        writer.write(binascii.a2b_base64(message['data']))
    elif 'end' in message:
        writer.write_eof()
    elif 'keepAliveS' in message:
        option(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
        # The interval and the count are those of Node's sockets.
        option(socket.IPPROTO_TCP, socket.TCP_KEEPINTVL, 1)
        option(socket.IPPROTO_TCP, socket.TCP_KEEPCNT, 10)
        option(socket.IPPROTO_TCP, socket.TCP_KEEPIDLE, message['keepAliveS'])
    elif message.get('close') == 'reset':
        option(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack('ii', 1, 0))


async def feed(inputs: asyncio.Queue[bytes] | None, writer: asyncio.StreamWriter | None) -> None:
    while inputs and writer:
        writer.write(await inputs.get())


async def run(channel: int, command: str, env: dict[str, str], inputs: asyncio.Queue[bytes] | None) -> None:
    pipe = asyncio.subprocess.PIPE
    variables = {**os.environb, **{name.encode(): value.encode() for name, value in env.items()}}
    child = await asyncio.create_subprocess_shell(
        command.encode(),
        env=variables,
        stdin=pipe if inputs else asyncio.subprocess.DEVNULL,
        stdout=pipe,
        stderr=pipe,
        start_new_session=True,
    )
    feeding = asyncio.create_task(feed(inputs, child.stdin))
    try:
        await asyncio.gather(forward(child.stdout, channel, 'data'), forward(child.stderr, channel, 'stderr'))
        send(channel=channel, code=await child.wait())
    except asyncio.CancelledError:
        os.killpg(child.pid, signal.SIGKILL)
    finally:
        feeding.cancel()


class Relay:
    def __init__(self) -> None:
        self.tasks: dict[int, asyncio.Task[None]] = {}
        self.writers: dict[int, asyncio.StreamWriter] = {}
        self.inputs: dict[int, asyncio.Queue[bytes]] = {}
        self.heard = time.monotonic()

    def obey(self, message: dict[str, Any]) -> None:
        self.heard = time.monotonic()
        channel = message.get('channel')
        if channel is None:
            send(pong=True)
        elif 'host' in message or 'command' in message:
            if message.get('hasInput'):
                self.inputs[channel] = asyncio.Queue()
            self.tasks[channel] = asyncio.create_task(self.serve(channel, message))
        elif 'data' in message and channel in self.inputs:
            self.inputs[channel].put_nowait(binascii.a2b_base64(message['data']))
        else:
            with contextlib.suppress(KeyError, OSError):
                apply(message, self.writers[channel])
            if 'close' in message:
                self.tasks.pop(channel).cancel()
                self.inputs.pop(channel, None)
                with contextlib.suppress(KeyError):
                    self.writers.pop(channel).close()

    async def serve(self, channel: int, message: dict[str, Any]) -> None:
        try:
            if 'command' in message:
                await run(channel, message['command'], message['env'], self.inputs.get(channel))
                return
            reader, self.writers[channel] = await open_connection(message['host'], message['port'])
            send(channel=channel, connected=True)
            await forward(reader, channel, 'data')
            send(channel=channel, end=True)
        except socket.gaierror:
            send(channel=channel, error='ENOTFOUND')
        except OSError as error:
            send(channel=channel, error=errno.errorcode.get(error.errno or 0, 'ECONNRESET'))
        except (ValueError, OverflowError):
            send(channel=channel, error='EINVAL')

    def listen(self, loop: asyncio.AbstractEventLoop) -> None:
        for line in sys.stdin.buffer:
            loop.call_soon_threadsafe(self.obey, json.loads(line))


async def main() -> None:
    relay = Relay()
    listener = threading.Thread(target=relay.listen, args=[asyncio.get_running_loop()], daemon=True)
    listener.start()
    in_use = FOLDER / f'relay.{os.getpid()}'
    in_use.touch()
    while listener.is_alive() and time.monotonic() - relay.heard < SILENCE_S:
        (FOLDER / 'needed').touch()
        if (FOLDER / 'leaving').exists():
            send(leaving=True)
        await asyncio.sleep(0.1)
    for task in relay.tasks.values():
        task.cancel()
    await asyncio.gather(*relay.tasks.values(), return_exceptions=True)
    in_use.unlink()
    # A normal exit would wait for the threads.
    os._exit(0)


asyncio.run(main())
