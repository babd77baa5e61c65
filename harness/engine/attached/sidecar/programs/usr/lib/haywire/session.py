"""Runs the commands of one connection. It exchanges JSON lines with session-transport.ts on stdin and stdout.

The sidecar shares the node's PID namespace, where an orphan would become a child of the product's main process. That
may never reap it, or, like PostgreSQL, take its death for a crash. So this process adopts the orphans of its commands,
and stays until the last of them has ended.

With `--environment FILE`, commands get the variables in that JSON file.
"""

import binascii
import contextlib
import ctypes
import json
import os
import queue
import signal
import sys
import threading
import time
from collections.abc import Callable
from typing import Any

PR_SET_NAME, PR_SET_CHILD_SUBREAPER = 15, 36
READY = '/run/image/ready'

sending = threading.Lock()
# Guards `commands` and `exits`, and tells the reaper that there may be a new child.
changed = threading.Condition()
commands: dict[int, queue.SimpleQueue[bytes | None]] = {}
exits: dict[int, queue.SimpleQueue[int | None]] = {}
hung_up = threading.Event()


def send(**message: object) -> None:
    data = json.dumps(message).encode() + b'\n'
    with sending, contextlib.suppress(OSError):
        while data:
            data = data[os.write(1, data) :]


def in_thread(work: Callable[..., None], *given: object) -> threading.Thread:
    thread = threading.Thread(target=work, args=given, daemon=True)
    thread.start()
    return thread


def feed(pipe: int, parts: queue.SimpleQueue[bytes | None]) -> None:
    with contextlib.suppress(OSError), open(pipe, 'wb') as file:
        while (part := parts.get()) is not None:
            file.write(part)
            file.flush()


def forward(pipe: int, channel: int, name: str) -> None:
    while part := os.read(pipe, 65536):
        send(channel=channel, **{name: binascii.b2a_base64(part, newline=False).decode()})
    os.close(pipe)


def run(channel: int, command: str, parts: queue.SimpleQueue[bytes | None]) -> None:
    stdin, stdout, stderr = os.pipe(), os.pipe(), os.pipe()
    ends = [stdin[0], stdout[1], stderr[1]]
    ended: queue.SimpleQueue[int | None] = queue.SimpleQueue()
    try:
        with changed:
            actions = [(os.POSIX_SPAWN_DUP2, end, number) for number, end in enumerate(ends)]
            defaults = [signal.SIGPIPE, signal.SIGXFSZ]
            words = ['sh', '-c', command]
            pid = os.posix_spawn('/bin/sh', words, os.environ, file_actions=actions, setsid=True, setsigdef=defaults)
            exits[pid] = ended
            changed.notify()
    except (OSError, ValueError) as error:
        os.write(stderr[1], f'{error}\n'.encode())
        ended.put(126)
    for end in ends:
        os.close(end)
    in_thread(feed, stdin[1], parts)
    errors = in_thread(forward, stderr[0], channel, 'stderr')
    forward(stdout[0], channel, 'stdout')
    errors.join()
    send(channel=channel, code=ended.get())
    parts.put(None)
    with changed:
        del commands[channel]


def serve() -> None:
    try:
        for line in sys.stdin.buffer:
            obey(json.loads(line))
    finally:
        with changed:
            for parts in commands.values():
                parts.put(None)
            hung_up.set()
            changed.notify()


def obey(message: dict[str, Any]) -> None:
    if 'ping' in message:
        # This tells a pod's sidecar that Haywire is still there.
        with contextlib.suppress(OSError):
            os.utime(READY)
        send(ready=True)
        return
    channel = message['channel']
    with changed:
        if 'command' in message:
            commands[channel] = queue.SimpleQueue()
            in_thread(run, channel, message['command'], commands[channel])
        elif channel in commands:
            commands[channel].put(None if message['stdin'] is None else binascii.a2b_base64(message['stdin']))


def reap() -> None:
    while True:
        try:
            pid, status = os.wait()
        except ChildProcessError:
            with changed:
                if not exits:
                    if hung_up.is_set():
                        os._exit(0)
                    changed.wait()
            continue
        with changed:
            if pid in exits:
                exits.pop(pid).put(os.WEXITSTATUS(status) if os.WIFEXITED(status) else None)


def children() -> list[int]:
    found = []
    for pid in filter(str.isdigit, os.listdir('/proc')):
        with contextlib.suppress(OSError, IndexError), open(f'/proc/{pid}/stat', 'rb') as stat:
            if int(stat.read().rpartition(b')')[2].split()[1]) == os.getpid():
                found.append(int(pid))
    return found


def end(*_: object) -> None:
    """Kills one generation at a time, as each is adopted. Holds the lock, so that no further command starts."""
    signal.signal(signal.SIGTERM, signal.SIG_IGN)
    changed.acquire()
    while left := children():
        for pid in left:
            os.kill(pid, signal.SIGKILL)
            os.waitpid(pid, 0)
    os._exit(0)


def main() -> None:
    libc = ctypes.CDLL(None)
    signal.signal(signal.SIGTERM, end)
    libc.prctl(PR_SET_NAME, b'haywire-session', 0, 0, 0)
    libc.prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    while not os.path.exists(READY):
        time.sleep(0.005)
    if '--environment' in sys.argv:
        os.environ.clear()
        with open(sys.argv[-1]) as file:
            os.environ.update(json.load(file))
    send(ready=True)
    in_thread(serve)
    reap()


main()
