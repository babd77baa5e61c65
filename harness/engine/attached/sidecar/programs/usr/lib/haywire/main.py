"""The sidecar's main process. It makes the programs of the node's image callable, and ends the sessions at a stop."""

import json
import os
import signal
from pathlib import Path

from programs import link_programs
from sessions import READY, end_sessions


def main() -> None:
    Path('/proc/self/comm').write_text('haywire-sidecar')
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
    link_programs(**json.loads(os.environ['HAYWIRE_IMAGE']))
    READY.touch()
    signal.sigwait([signal.SIGTERM])
    end_sessions()


main()
