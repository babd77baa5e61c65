"""The guard of all disk faults: it opens a path only if that is on a disk which `own-disk` has made.

An ioctl hits whichever file system its descriptor is on. If the disk is not mounted, or a link leads elsewhere, that
is the host's. So the check is made on the open descriptor, which no later mount or rename can change.
"""

import fcntl
import os
import stat
import struct
import sys

IMAGES = '/own-disks'
NO_DISK = '/run/no-own-disk'
LOOP_MAJOR = 7
LOOP_GET_STATUS64, LOOP_INFO64_BYTES = 0x4C05, 232


def image_of(folder):
    """The device and the inode of the file that `own-disk` has made for the folder."""
    try:
        found = os.stat(IMAGES + folder + '.img')
    except OSError:
        sys.exit('Haywire could not make a disk for it: ' + why_no_disk())
    return found.st_dev, found.st_ino


def why_no_disk():
    if not os.path.exists(NO_DISK):
        return 'it was not asked to'
    with open(NO_DISK) as reason:
        return ' '.join(reason.read().split())


def open_on(image, path, flags=os.O_RDONLY):
    """Returns a descriptor. Exits unless its file system is on a loop device that is backed by the image."""
    descriptor = os.open(path, flags)
    if not is_backed_by(image, os.fstat(descriptor).st_dev):
        sys.exit(path + ' is not on the disk that Haywire has made')
    return descriptor


def is_backed_by(image, device):
    if os.major(device) != LOOP_MAJOR:
        return False
    loop = os.open(device_file(device), os.O_RDONLY)
    try:
        status = fcntl.ioctl(loop, LOOP_GET_STATUS64, b'\0' * LOOP_INFO64_BYTES)
        return os.fstat(loop).st_rdev == device and struct.unpack_from('QQ', status) == image
    finally:
        os.close(loop)


def device_file(device):
    path = '/dev/loop' + str(os.minor(device))
    if not os.path.exists(path):
        os.mknod(path, stat.S_IFBLK | 0o600, device)
    return path
