"""Lets a sidecar's main process open and end its sessions."""

import contextlib
import os
import signal
import time
from pathlib import Path

READY = Path('/run/image/ready')


def end_sessions() -> None:
    READY.unlink(missing_ok=True)
    while left := sessions():
        for pid in left:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGTERM)
        time.sleep(0.02)


def sessions() -> list[int]:
    found = []
    for process in Path('/proc').glob('[0-9]*'):
        with contextlib.suppress(OSError):
            if (process / 'comm').read_bytes() == b'haywire-session\n' and is_in_sidecar(process):
                found.append(int(process.name))
    return found


def is_in_sidecar(process: Path) -> bool:
    """A pod can have several sidecars that see each other's processes."""
    return (process / 'ns/mnt').readlink() == Path('/proc/self/ns/mnt').readlink()
