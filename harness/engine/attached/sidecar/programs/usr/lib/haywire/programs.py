"""Makes the programs of both the sidecar and the node's image callable with the node's files.

A user's command runs with the node's root directory, so that every path means what it means on the node. The image may
have no shell or C library. The sidecar's tools therefore start through the sidecar's own loader and libraries, which
they reach by /proc. Nothing is written to the node.
"""

import contextlib
import os
import shlex
from pathlib import Path

# The root directory, or in a pod the folder in which the tools were unpacked.
TOOLS = Path(__file__).parents[3]
TOOL_PATH = f'{TOOLS / "usr/sbin"}:{TOOLS / "usr/bin"}'
# A link to the root directory of the node's main process.
NODE_ROOT = Path('/run/image/root')
SIDECAR_ROOT = f'/proc/{os.getpid()}/root'
# The image's programs, for Haywire's root shell, which has the sidecar's files.
IMAGE_PROGRAMS = Path('/run/image/bin')
# `sh` and `bash` for a user's commands. They change to the node's root directory.
SHELLS = Path('/run/image/shell')
# The PATH in that root directory.
INSIDE = Path('/run/image/inside')
# One link to the loader for each tool, because a process is named after the file that started it.
LOADERS = Path('/run/image/loader')
# Haywire looks for these to learn what a node can do, and would then run them with the sidecar's files.
HIDDEN = ('systemctl', 'journalctl', 'iptables', 'ip6tables', 'tcpdump', 'modinfo')
# These load modules from the root directory, so only the image's own work there.
WITH_MODULES = ('su', 'runuser', 'perl')
LOADER = (TOOLS / 'usr/bin/ld.so').resolve()
BUSYBOX = (TOOLS / 'usr/bin/busybox').resolve()
CERTIFICATES = 'etc/ssl/certs/ca-certificates.crt'
# As in Linux.
MOST_LINKS = 40


def link_programs(
    user: str,
    environment: dict[str, str],
    directory: str,
    process: Path = Path('/proc/1'),
    groups: list[str] | None = None,
) -> None:
    for folder in (IMAGE_PROGRAMS, SHELLS, INSIDE, LOADERS):
        folder.mkdir(parents=True)
    NODE_ROOT.symlink_to(process / 'root')
    of_image = programs_in(NODE_ROOT, environment['PATH'])
    for name, path in programs_in(Path('/'), TOOL_PATH).items():
        if name not in WITH_MODULES or name not in of_image:
            with contextlib.suppress(OSError):
                link_tool(name, path.resolve())
    write_runners(*account(user, groups), environment, directory)
    for name in of_image:
        for folder in (INSIDE,) if name.startswith(HIDDEN) else (INSIDE, IMAGE_PROGRAMS):
            if not os.path.lexists(folder / name):
                (folder / name).symlink_to('in-container')


def programs_in(root: Path, path: str) -> dict[str, Path]:
    found = {}
    for folder in path.split(':'):
        with contextlib.suppress(OSError):
            found.update({program.name: program for program in resolved_in(root, folder).iterdir()})
    return found


def resolved_in(root: Path, path: str) -> Path:
    """Follows symbolic links as a process with this root directory would. The kernel would use the sidecar's."""
    found, left, links = root, list(Path(path).parts), 0
    while left:
        part = left.pop(0)
        if part.startswith('/'):
            found = root
        elif part == '..':
            found = root if found == root else found.parent
        elif not (found / part).is_symlink():
            found /= part
        elif (links := links + 1) > MOST_LINKS:
            raise OSError(f'too many symbolic links in {path}')
        else:
            left[:0] = (found / part).readlink().parts
    return found


def link_tool(name: str, path: Path) -> None:
    with path.open('rb') as file:
        first_line = file.readline(80)
    program = f'{SIDECAR_ROOT}{path}'
    if first_line.startswith(b'#!'):
        interpreter, *options = first_line[2:].decode().split()
        words = [inside(Path(interpreter).name), *options, program]
    else:
        (LOADERS / name).symlink_to(f'{SIDECAR_ROOT}{LOADER}')
        # Python finds its modules from the path by which it was called.
        called = program if name.startswith('python') else name
        libraries = f'{SIDECAR_ROOT}{LOADER.parent}'
        words = [f'{SIDECAR_ROOT}{LOADERS / name}', '--library-path', libraries, '--argv0', called, program]
    write_script(INSIDE / name, f'exec {shlex.join(words)} "$@"')


def write_runners(identity: str, home: str, environment: dict[str, str], directory: str) -> None:
    """`in-container` runs a program of the image with the node's user and environment, and without extra rights."""
    exported = shlex.join(f'{name}={value}' for name, value in {'HOME': home, **environment}.items())
    by_link = '[ "${0##*/}" = in-container ] || set -- "${0##*/}" "$@"'
    as_user = f'{inside("setpriv")} --bounding-set=-net_admin,-sys_ptrace {identity}'
    write_script(INSIDE / 'in-container', f'{by_link}\nunset CURL_CA_BUNDLE\nexport {exported}\nexec {as_user} "$@"')

    variables = [f'PATH={inside("")}']
    if (TOOLS / CERTIFICATES).exists() and not os.path.lexists(NODE_ROOT / CERTIFICATES):
        variables.append(f'CURL_CA_BUNDLE="${{CURL_CA_BUNDLE:-{SIDECAR_ROOT}{TOOLS / CERTIFICATES}}}"')
    chroot = TOOLS / 'usr/sbin/chroot'
    enter = f'cd {NODE_ROOT} || exit 125\nexec {chroot} . {inside("env")} -C {shlex.quote(directory or "/")}'
    write_script(IMAGE_PROGRAMS / 'in-container', f'{by_link}\n{enter} {inside("in-container")} "$@"')
    for shell in ('sh', 'bash'):
        write_script(SHELLS / shell, f'{enter} {" ".join(variables)} {shell} "$@"')


def account(user: str, groups: list[str] | None) -> tuple[str, str]:
    """The options of setpriv and the home folder for a container's `user`, as the engine resolves them."""
    name, _, group = (user or '0').partition(':')
    known = (entry for entry in accounts() if len(entry) > 5 and name in (entry[0], entry[2]))
    login, _, uid, gid, _, home, *_ = next(known, ['', '', name, '0', '', '/'])
    usual = '--init-groups' if login and groups is None else '--clear-groups'
    further = f'--groups={",".join(groups)}' if groups else usual
    return shlex.join([f'--reuid={uid}', f'--regid={group or gid}', further]), home


def accounts() -> list[list[str]]:
    try:
        text = resolved_in(NODE_ROOT, '/etc/passwd').read_text(errors='replace')
        return [line.split(':') for line in text.splitlines()]
    except OSError:
        return []


def inside(name: str) -> str:
    return f'{SIDECAR_ROOT}{INSIDE / name}'


def write_script(path: Path, text: str) -> None:
    """BusyBox is linked statically, so it starts in any root directory."""
    path.write_text(f'#!{SIDECAR_ROOT}{BUSYBOX} sh\n{text}\n')
    path.chmod(0o755)
