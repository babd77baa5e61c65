"""Keeps a disk frozen: disk.py thaws it as soon as this process has released its lock on the directory.

It also ends when the node's first process is dying. That one may be waiting for the disk, and could never exit.
"""

import fcntl
import os
import signal
import sys
import time


def node_is_dying():
    with open('/proc/1/status') as lines:
        status = dict(line.split(':', 1) for line in lines)
    pending = int(status['SigPnd'], 16) | int(status['ShdPnd'], 16)
    return 'Z' in status['State'] or pending >> (signal.SIGKILL - 1) & 1


fcntl.lockf(os.open(sys.argv[1], os.O_RDONLY), fcntl.LOCK_SH)
while not node_is_dying():
    time.sleep(0.1)
