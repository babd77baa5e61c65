"""Damages and repairs a file on a disk that `own-disk` has made: `damage.py ACTION ARGUMENT...`.

The original bytes are saved outside the disk first, under the name of the lease.
"""

import glob
import json
import os
import pickle
import sys

from own_disk import image_of, open_on

SAVED = '/var/tmp/haywire-'
# These bytes before the damage tell it from what the product may have written there since.
CONTEXT_BYTES = 64


def find(folder, pattern):
    """Prints the most recently changed file that matches and is not empty."""
    paths = [path for path in glob.glob(os.path.join(folder, pattern)) if os.path.isfile(path)]
    found = [(os.path.getmtime(path), os.path.getsize(path), path) for path in paths if os.path.getsize(path) > 0]
    if not found:
        sys.exit('no file with any content matches ' + pattern)
    _, size, path = max(found)
    os.close(open_on(image_of(folder), path))
    print(json.dumps({'file': os.path.relpath(path, folder), 'bytes': size}))


def apply(lease, folder, name, how, offset):
    offset = int(offset)
    start = max(0, offset - CONTEXT_BYTES)
    with open_file(folder, name) as file:
        file.seek(start)
        context = file.read(offset - start)
        original = file.read(-1 if how == 'truncate' else 1)
        if not original:
            sys.exit(name + ' has become shorter meanwhile')
        flipped = b'' if how == 'truncate' else bytes(bytearray([ord(original) ^ 1]))
        saved = {'path': (folder, name), 'start': start, 'context': context, 'original': original, 'now': flipped}
        with open(SAVED + lease + '.new', 'wb') as record:
            pickle.dump(saved, record)
        os.rename(SAVED + lease + '.new', SAVED + lease + '.damage')
        file.seek(offset)
        if flipped:
            file.write(flipped)
        else:
            file.truncate()
        os.fsync(file.fileno())


def state(lease):
    """Prints `damaged`, `replaced` if the product has rewritten or deleted that part, or `none` after a repair."""
    saved = load(lease)
    print('none' if saved is None else 'damaged' if is_damaged(saved) else 'replaced')


def repair(lease):
    saved = load(lease)
    if saved and is_damaged(saved):
        with open_file(*saved['path']) as file:
            file.seek(saved['start'] + len(saved['context']))
            file.write(saved['original'])
            os.fsync(file.fileno())
    for path in glob.glob(SAVED + lease + '.*'):
        os.remove(path)


def open_file(folder, name):
    return os.fdopen(open_on(image_of(folder), os.path.join(folder, name), os.O_RDWR), 'r+b', 0)


def load(lease):
    if not os.path.exists(SAVED + lease + '.damage'):
        return None
    with open(SAVED + lease + '.damage', 'rb') as record:
        return pickle.load(record)


def is_damaged(saved):
    if not os.path.exists(os.path.join(*saved['path'])):
        return False
    with open_file(*saved['path']) as file:
        file.seek(saved['start'])
        # A truncated file must still end where it was cut.
        return file.read(len(saved['context']) + 1) == saved['context'] + saved['now']


if __name__ == '__main__':
    {'find': find, 'apply': apply, 'state': state, 'repair': repair}[sys.argv[1]](*sys.argv[2:])
