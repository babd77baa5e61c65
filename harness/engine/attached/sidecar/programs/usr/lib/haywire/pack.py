"""Packs the sidecar's tools for a pod into /tools: a static BusyBox, followed by the tar.gz that it unpacks."""

import json
import os
import re
import shutil
import subprocess
from pathlib import Path

from programs import BUSYBOX, CERTIFICATES, LOADER

STAGE = Path('/stage')
# Where a sidecar has the tools. The cache of the libraries needs that path.
FOLDER = '.haywire'
PACKAGES = 'bash busybox-static coreutils curl dash diffutils findutils grep hostname iputils-ping jq procps sed'
PROGRAMS = 'awk flock getent gzip ip ld.so nft openssl python3 setpriv setsid sh ss tar tc unshare which'
# Threads load this library only when they exit.
DATA = (f'/{CERTIFICATES}', '/usr/lib/haywire', f'{LOADER.parent}/tc', f'{LOADER.parent}/libgcc_s.so.1')
UNUSED = re.compile(r'/(test|unittest|pydoc_data|lib2to3|distutils|venv|config-[^/]*)/|sqlite|curses|_test|_codecs_')


def output_of(*words: str | Path) -> str:
    return subprocess.run(words, capture_output=True, text=True, check=False).stdout


def wanted() -> list[Path]:
    packaged = re.findall(r'^(?:/usr)?/s?bin/.+', output_of('dpkg', '-L', *PACKAGES.split()), re.MULTILINE)
    programs = [Path(path) for path in [*packaged, *(shutil.which(name) or name for name in PROGRAMS.split())]]
    trees = [Path(os.__file__).parent, *map(Path, DATA)]
    data = [path for tree in trees for path in [tree, *tree.rglob('*')] if path.is_file()]
    data = [path for path in data if not UNUSED.search(str(path))]
    linked = output_of('ldd', *programs, *(path for path in data if path.suffix == '.so'))
    return [*programs, *data, *map(Path, set(re.findall(r'=> (/\S+)', linked)))]


def stage(path: Path) -> None:
    """Links become relative, so that they work in any folder."""
    source = path.resolve()
    file, name = (STAGE / FOLDER / one.relative_to('/') for one in (source, path.parent.resolve() / path.name))
    for one in (file, name):
        one.parent.mkdir(parents=True, exist_ok=True)
    # Without its modification time, Python would compile a module again.
    shutil.copyfile(source, file)
    file.chmod(source.stat().st_mode & 0o755)
    os.utime(file, (0, source.stat().st_mtime))
    if not name.exists():
        name.symlink_to(os.path.relpath(file, name.parent))


def main() -> None:
    for path in wanted():
        stage(path)
    tools = STAGE / FOLDER
    (tools / 'interpreter').write_text(re.findall(r'^\s*(/\S+)', output_of('ldd', '/bin/sh'), re.MULTILINE)[0])
    cache = ['ldconfig', '-X', '-r', STAGE, '-C', f'/{FOLDER}/etc/ld.so.cache', f'/{FOLDER}{LOADER.parent}']
    subprocess.run(cache, check=True, capture_output=True)
    archive = subprocess.check_output(['tar', '-czC', tools, '.'])
    Path('/tools').write_bytes(BUSYBOX.read_bytes() + archive)
    Path('/tools.json').write_text(json.dumps({'offset': BUSYBOX.stat().st_size, 'machine': os.uname().machine}))


main()
