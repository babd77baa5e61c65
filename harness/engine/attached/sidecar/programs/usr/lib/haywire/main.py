"""The sidecar's main process. It makes the programs of the node's image callable, and ends the sessions at a stop."""

import contextlib
import json
import os
import shlex
import signal
import time
from pathlib import Path

NODE_ROOT = Path('/proc/1/root')
PROGRAMS = Path('/run/image/bin')
READY = Path('/run/image/ready')
# Haywire looks for these to learn what a node can do, and would then run them with the sidecar's files.
HIDDEN = ('systemctl', 'journalctl', 'iptables', 'ip6tables', 'tcpdump', 'modinfo')


def entries(name: str) -> list[list[str]]:
    try:
        return [line.split(':') for line in (NODE_ROOT / 'etc' / name).read_text(errors='replace').splitlines()]
    except OSError:
        return []


def account(user: str) -> tuple[str, str]:
    """UID:GID and the home folder of a container's `user`, as the engine resolves them."""
    name, _, group = (user or '0').partition(':')
    known = (entry for entry in entries('passwd') if len(entry) > 5 and name in (entry[0], entry[2]))
    _, _, uid, gid, _, home, *_ = next(known, ['', '', name, '0', '', '/'])
    return f'{uid}:{group or gid}', home


def link_programs(user: str, environment: dict[str, str]) -> None:
    """Each program becomes a link to `in-container`, which runs it with the node's files, user and environment."""
    owner, home = account(user)
    exported = shlex.join(f'{name}={value}' for name, value in {'HOME': home, **environment}.items())
    chroot = f'/usr/sbin/chroot --userspec={shlex.quote(owner)} .'
    PROGRAMS.mkdir(parents=True)
    runner = PROGRAMS / 'in-container'
    runner.write_text(f"""#!/bin/sh
[ "${{0##*/}}" = in-container ] || set -- "${{0##*/}}" "$@"
cd {NODE_ROOT} || exit 125
exec setpriv --bounding-set=-net_admin,-sys_ptrace env {exported} {chroot} "$@"
""")
    runner.chmod(0o755)
    for folder in environment['PATH'].split(':'):
        with contextlib.suppress(OSError):
            for name in os.listdir(NODE_ROOT / folder.lstrip('/')):
                if not name.startswith(HIDDEN) and not os.path.lexists(PROGRAMS / name):
                    (PROGRAMS / name).symlink_to(runner)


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
