# A neighbour that takes a node's memory until little is left, and gives way when others need that as well.
#
# Written in what Python 2.7 and 3 have in common. With a share in percent it takes all but that much until it is ended;
# without one it says in MiB what is left and what there is, and whether that is the node's own: a container without a
# limit has the memory of its host.
import ctypes
import mmap
import os
import signal
import sys
import time

MIB = 2 ** 20
LARGE, SMALL = 64 * MIB, 4 * MIB
FILLING = b'\1' * SMALL
# In a sidecar, the control groups are those of the node's container.
OF_NODE = os.environ.get('HAYWIRE_CGROUPS')
GROUPS = OF_NODE or '/sys/fs/cgroup'
IN_CONTAINERS = ('/.dockerenv', '/run/.containerenv', '/run/systemd/container')


def number(path):
    try:
        return int(open(path).read())
    except (IOError, ValueError):
        return None  # no such group, or `max`


def of_the_machine():
    said = dict(line.split(':') for line in open('/proc/meminfo'))
    return tuple(int(said[name].split()[0]) * 1024 for name in ('MemAvailable', 'MemTotal'))


def cached(group, prefix):
    said = dict(line.split() for line in open(group + '/memory.stat'))
    return int(said[prefix + 'inactive_file']) + int(said[prefix + 'active_file'])


def of_groups(most):
    """Of the control groups that this process is in, those that have a limit."""
    for line in open('/proc/%s/cgroup' % (1 if OF_NODE else 'self')):
        _, controllers, path = line.rstrip('\n').split(':', 2)
        if 'memory' in controllers.split(','):
            root, limit, usage, prefix = GROUPS + '/memory', 'limit_in_bytes', 'usage_in_bytes', 'total_'
        elif controllers == '':
            root, limit, usage, prefix = GROUPS, 'max', 'current', ''
        else:
            continue
        while True:
            group = root + path.rstrip('/')
            total, used = number(group + '/memory.' + limit), number(group + '/memory.' + usage)
            if total is not None and used is not None and total <= most:
                yield max(0, total - used + cached(group, prefix)), total
            if path in ('', '/'):
                break
            path = os.path.dirname(path)


def memory():
    machine = of_the_machine()
    groups = list(of_groups(machine[1]))
    left, total = [min(each) for each in zip(machine, *groups)]
    return left, total, bool(groups) or not any(os.path.exists(path) for path in IN_CONTAINERS)


def piece(size):
    taken = mmap.mmap(-1, size, mmap.MAP_PRIVATE | mmap.MAP_ANONYMOUS)
    for _ in range(size // SMALL):
        taken.write(FILLING)
    return taken


def hold(percent, keeper):
    # What is swapped out takes no memory from anybody. Not everybody may forbid that.
    ctypes.CDLL(None).mlockall(3)
    held = []
    while os.getppid() == keeper:
        left, total, _ = memory()
        wanted = total * percent // 100
        size = LARGE if left > wanted + 2 * LARGE else SMALL
        if left > wanted + size:
            held.append(piece(size))
        elif left < wanted // 2 and held:
            held.pop().close()
        else:
            time.sleep(0.05)


def memory_group(pid):
    groups = dict(line.split(':', 2)[1:] for line in open('/proc/%s/cgroup' % pid))
    return groups.get('memory') or groups.get('')


def keep(percent):
    """Others may need memory faster than it is given back. The kernel ends who holds it then, and another one follows."""
    with open('/proc/self/oom_score_adj', 'w') as score:
        score.write('1000')
    # Until Haywire has moved this process into the node's group, it would take the host's memory.
    while OF_NODE and memory_group('self') != memory_group(1):
        time.sleep(0.05)
    keeper = os.getpid()
    while os.fork():
        if os.wait()[1] != signal.SIGKILL:
            sys.exit(1)
        time.sleep(0.5)
    hold(percent, keeper)
    sys.exit()


if len(sys.argv) > 1:
    keep(int(sys.argv[1]))
left, total, own = memory()
print('%d %d %s' % (left // MIB, total // MIB, 'own' if own else 'shared'))
