"""The sidecar's main process. It makes the programs of the node's image callable, and ends the sessions at a stop."""

import contextlib
import json
import os
import signal
import time
from pathlib import Path

from programs import link_programs

READY = Path('/run/image/ready')


def sessions() -> list[int]:
    found = []
    for pid in filter(str.isdigit, os.listdir('/proc')):
        with contextlib.suppress(OSError):
            if Path('/proc', pid, 'comm').read_bytes() == b'haywire-session\n':
                found.append(int(pid))
    return found


def main() -> None:
    Path('/proc/self/comm').write_text('haywire-sidecar')
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
    link_programs(**json.loads(os.environ['HAYWIRE_IMAGE']))
    READY.touch()
    signal.sigwait([signal.SIGTERM])
    READY.unlink()
    while left := sessions():
        for pid in left:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGTERM)
        time.sleep(0.02)


main()
