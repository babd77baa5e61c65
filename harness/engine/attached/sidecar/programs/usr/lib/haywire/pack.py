"""Packs the sidecar's tools for a pod into /tools: a static BusyBox, followed by the tar.gz that it unpacks.

With a folder as its argument, it only copies the tools there, which needs no root.
"""

import json
import os
import py_compile
import re
import shutil
import subprocess
import sys
import zipfile
from pathlib import Path

from programs import BUSYBOX, CERTIFICATES, LOADER

STAGE = Path('/stage')
# Where a sidecar has the tools. The cache of the libraries needs that path.
FOLDER = '.haywire'
PACKAGES = 'bash busybox-static coreutils curl dash diffutils findutils grep hostname iputils-ping jq procps sed'
PROGRAMS = 'awk flock getent gzip ip ld.so nft openssl pidof python3 setpriv setsid sh ss tar tc unshare which'
# Threads load this library only when they exit.
DATA = (f'/{CERTIFICATES}', '/usr/lib/haywire', f'{LOADER.parent}/tc', f'{LOADER.parent}/libgcc_s.so.1')
MODULES = Path(os.__file__).parent
UNUSED = re.compile(r'/(test|unittest|pydoc_data|lib2to3|distutils|venv|config-.*)/|sqlite|curses|dbm|_test|_codecs_')


def output_of(*words: str | Path) -> str:
    return subprocess.run(words, capture_output=True, text=True, check=False).stdout


def wanted() -> list[Path]:
    packaged = re.findall(r'^(?:/usr)?/s?bin/.+', output_of('dpkg', '-L', *PACKAGES.split()), re.MULTILINE)
    programs = [Path(path) for path in [*packaged, *(shutil.which(name) or name for name in PROGRAMS.split())]]
    trees = [MODULES / 'lib-dynload', *map(Path, DATA)]
    data = [path for tree in trees for path in [tree, *tree.rglob('*')] if path.is_file()]
    data = [path for path in data if not UNUSED.search(str(path))]
    linked = output_of('ldd', *programs, *(path for path in data if path.suffix == '.so'))
    return [*programs, *data, *map(Path, set(re.findall(r'=> (/\S+)', linked)))]


def stage(path: Path, tools: Path) -> None:
    """Links become relative, so that they work in any folder."""
    source = path.resolve()
    file, name = (tools / one.relative_to('/') for one in (source, path.parent.resolve() / path.name))
    for one in (file, name):
        one.parent.mkdir(parents=True, exist_ok=True)
    shutil.copyfile(source, file)
    file.chmod(source.stat().st_mode & 0o755)
    if not name.exists():
        name.symlink_to(os.path.relpath(file, name.parent))


def stage_modules(tools: Path) -> None:
    """One file of bytecode unpacks much faster than a thousand."""
    name = f'usr/lib/python3{sys.version_info.minor}.zip'
    compiled = tools / 'module.pyc'
    with zipfile.ZipFile(tools / name, 'w', zipfile.ZIP_DEFLATED) as archive:
        for module in MODULES.rglob('*.py'):
            if not UNUSED.search(str(module)):
                py_compile.compile(str(module), str(compiled), doraise=True, optimize=2)
                archive.write(compiled, f'{module.relative_to(MODULES)}c')
    compiled.unlink()


def copy_to(tools: Path) -> None:
    for path in wanted():
        stage(path, tools)
    stage_modules(tools)


def pack() -> None:
    tools = STAGE / FOLDER
    copy_to(tools)
    (tools / 'interpreter').write_text(re.findall(r'^\s*(/\S+)', output_of('ldd', '/bin/sh'), re.MULTILINE)[0])
    cache = ['ldconfig', '-X', '-r', STAGE, '-C', f'/{FOLDER}/etc/ld.so.cache', f'/{FOLDER}{LOADER.parent}']
    subprocess.run(cache, check=True, capture_output=True)
    archive = subprocess.check_output(['tar', '-czC', tools, '.'])
    Path('/tools').write_bytes(BUSYBOX.read_bytes() + archive)
    Path('/tools.json').write_text(json.dumps({'offset': BUSYBOX.stat().st_size, 'machine': os.uname().machine}))


if sys.argv[1:]:
    copy_to(Path(sys.argv[1]))
else:
    pack()
