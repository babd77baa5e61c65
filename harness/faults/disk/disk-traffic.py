# A neighbour that keeps a disk busy: it reads and writes in a file that does not grow, and that has no name, so that nothing
# is left of it however it ends.
#
# Written in what Python 2.7 and 3 have in common. Its arguments: a folder on that disk, and the MiB of the file.
import io
import mmap
import os
import random
import sys
import tempfile
import threading

MIB = 2 ** 20
AT_ONCE = 4

folder, size = sys.argv[1], int(sys.argv[2]) * MIB
fd, path = tempfile.mkstemp(prefix='haywire-', dir=folder)
try:
    # Past the cache, and each write is on the disk before the next one begins.
    opened = [os.open(path, os.O_RDWR | os.O_DIRECT | os.O_DSYNC) for _ in range(AT_ONCE)]
finally:
    os.unlink(path)


def work(file):
    block = mmap.mmap(-1, MIB)  # begins with a page, as the kernel wants it
    block.write(os.urandom(MIB))
    while True:
        file.seek(random.randrange(size // MIB) * MIB)
        file.write(block)
        file.seek(random.randrange(size // MIB) * MIB)
        file.readinto(block)


for each in opened:
    thread = threading.Thread(target=work, args=(io.FileIO(each, 'r+'),))
    thread.daemon = True
    thread.start()
while thread.is_alive():
    thread.join(1)
