# What this node holds and would serve, written down ten times a second where nobody can cut it off: on its own disk.
#
# Started over SSH it detaches itself, so that it outlives a cut connection. It says who it is in one line and goes on until it is
# killed or its time is up; when it ends for any reason but a loss of power, its folder goes with it.
# What it looks at, a system's own part says, which is sent before this one: `looker(options)` gives a function of the monotonic
# time in ns. Nothing in it may hold it up.
#
# Nodes are as old as their products: all of it is written in what Python 2.7 and 3 have in common.

import contextlib
import errno
import fcntl
import json
import os
import shutil
import signal
import socket
import struct
import sys
import threading
import time

PERIOD_NS = 100000000
LISTEN = 10


def dump(protocol, kind, request):
    """The kernel's answer to one question, message by message (netlink(7)); OSError where it has none."""
    with contextlib.closing(socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, protocol)) as netlink:
        netlink.send(struct.pack('=IHHII', 16 + len(request), kind, 0x301, 1, 0) + request)
        while True:
            data = netlink.recv(65536)
            while data:
                length, answer = struct.unpack_from('=IH', data)
                if answer in (2, 3):  # NLMSG_ERROR, or NLMSG_DONE, which may carry an error as well
                    error = -struct.unpack_from('=i', data, 16)[0]
                    if error:
                        raise OSError(error, os.strerror(error))
                    return
                yield data[16:length]
                data = data[(length + 3) & ~3:]


def addresses():
    """Every address of this machine (RTM_GETADDR)."""
    found = set()
    for message in dump(0, 22, b'\0' * 8):
        family, attributes = ord(message[:1]), message[8:]
        while len(attributes) >= 4:
            size, attribute = struct.unpack_from('=HH', attributes)
            # IFA_LOCAL is the own address; IPv6 has only IFA_ADDRESS.
            if attribute == (2 if family == socket.AF_INET else 1):
                found.add(socket.inet_ntop(family, attributes[4:size]))
            attributes = attributes[(size + 3) & ~3:]
    return found


def remote_ends(state, port):
    """The remote address of each TCP socket in that state with that port at either end (sock_diag(7))."""
    # A node may have thousands of other connections, so the kernel runs `sport == port or dport == port`. Each step is
    # a code and how far to jump if true and if false (inet_diag_bc_op); a comparison is followed by its operand.
    operand = (0, 0, port)
    steps = [(2, 8, 20), operand, (3, 8, 12), operand, (1, 4, 20), (4, 8, 20), operand, (5, 8, 12), operand]
    only = struct.pack('=HH', 4 + 4 * len(steps), 1) + b''.join(struct.pack('=BBH', *step) for step in steps)
    for family, size in ((socket.AF_INET, 4), (socket.AF_INET6, 16)):
        for message in dump(4, 20, struct.pack('=BBBBI48x', family, socket.IPPROTO_TCP, 0, 0, 1 << state) + only):
            yield socket.inet_ntop(family, message[24:24 + size])


def listens(port):
    """Whether anybody here accepts connections on that port."""
    try:
        # Of listening sockets alone (SOCK_DIAG_BY_FAMILY): for its table the kernel walks all connections, for 2 ms.
        return len(list(remote_ends(LISTEN, port))) > 0
    except EnvironmentError:
        return listens_by_table(port)


def listens_by_table(port):
    wanted = ':%04X' % port
    for path in ('/proc/net/tcp', '/proc/net/tcp6'):
        try:
            with open(path) as table:
                next(table)
                for line in table:
                    fields = line.split(None, 4)
                    # The kernel lists listening sockets (0A) first: connections, thousands of them, need not be read.
                    if fields[3] != '0A':
                        break
                    if fields[1].endswith(wanted):
                        return True
        except EnvironmentError:  # without IPv6
            pass
    return False


def record(folder, look, until):
    file = open(folder + '/flight.jsonl', 'a', 1)
    # A loss of power may have left half a line, and each boot has a clock of its own.
    file.write('\n' + json.dumps({'boot': boot_id()}) + '\n')
    beside(keep, file.fileno())
    due = time.monotonic_ns()
    while time.monotonic_ns() < until:
        time.sleep(max(0, due - time.monotonic_ns()) / 1e9)
        now = time.monotonic_ns()
        value = look(now)
        if value is not None:
            line = {'ns': now, 'tookMs': ms(time.monotonic_ns() - now), 'slipMs': ms(max(0, now - due)), 'value': value}
            file.write(json.dumps(line, separators=(',', ':')) + '\n')
        due = max(due + PERIOD_NS, now)


def beside(work, *given):
    """In a thread that ends with the recorder."""
    thread = threading.Thread(target=work, args=given)
    thread.daemon = True
    thread.start()


def keep(descriptor):
    """Once a second on the disk itself: a machine that loses its power loses its memory too."""
    while True:
        time.sleep(1)
        os.fdatasync(descriptor)


def ms(ns):
    return round(ns / 1e6, 2)


def start_time(pid):
    with open('/proc/%s/stat' % pid) as stat:
        return stat.read().rpartition(')')[2].split()[19]


def boot_id():
    with open('/proc/sys/kernel/random/boot_id') as boot:
        return boot.read().strip()


def main():
    options = json.loads(sys.argv[1])
    folder = options['folder']
    try:
        os.makedirs(folder, 0o700)
    except EnvironmentError as error:
        if error.errno != errno.EEXIST:
            raise
    lock = open(folder + '/lock', 'a+')
    try:
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except EnvironmentError:
        # One is running already.
        lock.seek(0)
        print(lock.read())
        return
    readable, writable = os.pipe()
    if os.fork():
        os.close(writable)
        print(os.read(readable, 4096).decode())
        sys.stdout.flush()
        os._exit(0)
    os.setsid()
    nothing = os.open('/dev/null', os.O_RDWR)
    for descriptor in (0, 1, 2):
        os.dup2(nothing, descriptor)
    os.chdir('/')
    recorder = os.fork()
    if recorder:
        # Stays behind to clear up, also when the recorder is killed. The lock goes on until then.
        who = {'pid': recorder, 'startTime': start_time(recorder), 'ns': time.monotonic_ns(), 'boot': boot_id()}
        lock.truncate(0)
        lock.write(json.dumps(who))
        lock.flush()
        os.write(writable, json.dumps(who).encode())
        os.close(writable)
        os.waitpid(recorder, 0)
        shutil.rmtree(folder, ignore_errors=True)
        os._exit(0)
    os.close(writable)
    signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
    try:
        record(folder, looker(options), time.monotonic_ns() + options['lifeS'] * 1000000000)
    finally:
        os._exit(0)


if __name__ == '__main__':
    main()
