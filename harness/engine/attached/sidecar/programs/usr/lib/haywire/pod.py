"""The main process of a sidecar in a pod. Kubernetes cannot remove an ephemeral container, so it ends by itself."""

import contextlib
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

from programs import HIDDEN, IMAGE_PROGRAMS, LOADER, NODE_ROOT, SHELLS, TOOL_PATH, TOOLS, link_programs, programs_in
from sessions import READY, end_sessions, is_in_sidecar

# First the container's own variables, and then those of the sessions, as JSON.
ENVIRONMENT = Path('/dev/haywire-environment')
DISMISSED = Path('/dev/haywire-dismissed')
# Room for the pod's other sidecar and for the next command.
SPARE_BYTES = 24 << 20
USUAL_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'


def variables_in(file: Path) -> dict[str, str]:
    entries = (os.fsdecode(entry).partition('=') for entry in file.read_bytes().split(b'\0'))
    return {name: value for name, sign, value in entries if sign and re.fullmatch(r'[A-Za-z_][\w.-]*', name)}


def stat_of(process: Path) -> list[bytes]:
    """The fields after the name: the state, the parent, and at 19 the start time."""
    return (process / 'stat').read_bytes().rpartition(b')')[2].split()


def main_process(container_id: str | None) -> Path:
    """The id is given if the pod's containers share their processes, so that PID 1 is the pause container."""
    found = []
    for process in Path('/proc').glob('[0-9]*' if container_id else '1'):
        with contextlib.suppress(OSError):
            if (container_id or '') in (process / 'cgroup').read_text() and not is_in_sidecar(process):
                found.append((int(stat_of(process)[19]), int(process.name), process))
    if not found:
        sys.exit("it cannot see the processes of the member's container")
    return min(found)[2]


def join(process: Path, member: dict[str, Any]) -> dict[str, str]:
    """Makes the member's programs callable, and returns the variables that its commands get."""
    own = variables_in(ENVIRONMENT)
    # The runtime has set that for the sidecar's user.
    if own.get('HOME') == '/root':
        del own['HOME']
    # Redis and PostgreSQL overwrite theirs with a title, so the process only adds what another image lacks.
    variables = own if member['sameImage'] else {**own, **variables_in(process / 'environ')}
    of_image = {name: value for name, value in variables.items() if re.match(member['ofImage'], name, re.IGNORECASE)}
    lines = (line.partition(':') for line in (process / 'status').read_text(errors='replace').splitlines())
    status = {name: values.split() for name, _, values in lines}
    link_programs(
        user=f'{status["Uid"][0]}:{status["Gid"][0]}',
        environment={'PATH': USUAL_PATH, **of_image},
        directory=member.get('directory') or str(Path.cwd() if member['sameImage'] else (process / 'cwd').readlink()),
        process=process,
        groups=status['Groups'],
    )
    return {
        **{name: value for name, value in variables.items() if name not in of_image},
        'HAYWIRE_MAIN_PID': process.name,
        'HAYWIRE_USER_SHELLS': str(SHELLS),
        'HAYWIRE_CGROUPS': f'{NODE_ROOT}/sys/fs/cgroup',
    }


def is_running(process: Path) -> bool:
    try:
        return stat_of(process)[0] != b'Z'
    except (OSError, IndexError):
        return False


def is_undo_armed() -> bool:
    for undo in Path('/run').glob('haywire-*.undo'):
        with contextlib.suppress(OSError, ValueError):
            if is_running(Path(f'/proc/{int(undo.with_suffix(".pid").read_text())}')):
                return True
    return False


def held_bytes(root: Path) -> int:
    """The memory of a container that the kernel cannot reclaim, in cgroup v2 or v1."""
    for file in ('sys/fs/cgroup/memory.stat', 'sys/fs/cgroup/memory/memory.stat'):
        with contextlib.suppress(OSError):
            return sum(map(int, re.findall(r'^(?:anon|rss|shmem) (\d+)', (root / file).read_text(), re.MULTILINE)))
    return 0


def is_crowding(memory_limit: int) -> bool:
    """At the pod's limit the kernel may kill the member. A privileged member sees the figures of its worker."""
    of_member = held_bytes(NODE_ROOT)
    return of_member <= memory_limit < of_member + held_bytes(Path('/')) + SPARE_BYTES


def stay(process: Path | None, idle_limit_s: float, memory_limit: int) -> None:
    """A member that shuts down is watched to its end, so SIGTERM ends only a sidecar without a member."""
    touched, since = 0.0, 0.0
    while process is None or is_running(process):
        if signal.sigtimedwait([signal.SIGTERM], 0.2) and process is None:
            return
        if memory_limit and is_crowding(memory_limit):
            sys.exit('it has exited because the pod was near its memory limit')
        if (modified := READY.stat().st_mtime) != touched:
            touched, since = modified, time.monotonic()
        if (DISMISSED.exists() or time.monotonic() - since > idle_limit_s) and not is_undo_armed():
            return


def serve(settings: dict[str, Any]) -> None:
    member = settings.get('member')
    process = main_process(member.get('containerId')) if member else None
    variables = join(process, member) if process and member else {}
    own = {'PATH': f'{TOOL_PATH}:{IMAGE_PROGRAMS}', 'HOME': '/root', 'TC_LIB_DIR': f'{LOADER.parent}/tc'}
    ENVIRONMENT.write_text(json.dumps({**variables, **settings['variables'], **own}))
    os.chdir('/')
    for name, path in programs_in(Path('/'), USUAL_PATH).items():
        if name.startswith(HIDDEN):
            path.unlink()
    READY.parent.mkdir(exist_ok=True)
    READY.touch()
    try:
        stay(process, settings['idleLimitS'], member['memoryLimit'] if member else 0)
    finally:
        for undo in Path('/run').glob('haywire-*.undo'):
            subprocess.run(['timeout', '10', 'sh', undo], env=json.loads(ENVIRONMENT.read_text()), check=False)


def main() -> None:
    Path('/proc/self/comm').write_text('haywire-sidecar')
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
    try:
        serve(json.loads(sys.argv[1]))
    finally:
        end_sessions()
        # The files of a container that has exited stay on the worker as long as its pod.
        if TOOLS.name:
            shutil.rmtree(TOOLS)


if __name__ == '__main__':
    main()
