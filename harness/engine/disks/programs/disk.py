"""Inspects, shuts down or freezes a disk that `own-disk` has made: `disk.py ACTION ARGUMENT...`."""

import fcntl
import json
import os
import signal
import struct
import subprocess
import sys
import tempfile
import time

from own_disk import device_file, image_of, is_backed_by, open_on

# From linux/fs.h. NOLOGFLUSH writes neither data nor the journal.
FS_IOC_SHUTDOWN, NOLOGFLUSH = 0x8004587D, 2
FIFREEZE, FITHAW = 0xC0045877, 0xC0045878
FLOCK = 'hhqqi'


def inspect(folder):
    image = image_of(folder)
    device = os.fstat(open_on(image, folder)).st_dev
    files = sum(len(names) for _, _, names in os.walk(folder))
    print(json.dumps({'device': device, 'image': image, 'files': files}))


def shut_down(*folders):
    """Whatever was not synced is lost, and the file systems fail all I/O until they are mounted anew."""
    for descriptor in [open_on(image_of(folder), folder) for folder in folders]:
        fcntl.ioctl(descriptor, FS_IOC_SHUTDOWN, struct.pack('I', NOLOGFLUSH))


def freeze(inspected):
    """Blocks all writes for as long as a process of the node holds a record lock on the disk's top directory."""
    disk = json.loads(inspected)
    descriptor = mount_again(tuple(disk['image']), disk['device'])
    stopped = []
    signal.signal(signal.SIGTERM, lambda *_: stopped.append(True))
    fcntl.ioctl(descriptor, FIFREEZE, 0)
    try:
        os.write(1, b'frozen\n')
        while not stopped and is_locked(descriptor):
            time.sleep(0.02)
    finally:
        fcntl.ioctl(descriptor, FITHAW, 0)


def mount_again(image, device):
    """Opens a file system that another container has mounted."""
    if not is_backed_by(image, device):
        sys.exit('the disk that Haywire has made is no longer mounted')
    folder = tempfile.mkdtemp()
    subprocess.check_call(['mount', '-t', 'ext4', device_file(device), folder])
    try:
        return open_on(image, folder)
    finally:
        subprocess.check_call(['umount', '--lazy', folder])


def is_locked(descriptor):
    conflict = fcntl.fcntl(descriptor, fcntl.F_GETLK, struct.pack(FLOCK, fcntl.F_WRLCK, 0, 0, 0, 0))
    return struct.unpack(FLOCK, conflict)[0] != fcntl.F_UNLCK


if __name__ == '__main__':
    {'inspect': inspect, 'shut-down': shut_down, 'freeze': freeze}[sys.argv[1]](*sys.argv[2:])
