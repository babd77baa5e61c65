"""Runs the user's status commands on a node within a CPU budget, and keeps each sample until Haywire has it.

Each session connects its input and output to the run's one sampler, and starts that if necessary. So sampling goes on
while the node is partitioned. It needs no root and creates no file. It is written for Python 2.7 and 3.
"""

import collections
import json
import os
import re
import select
import signal
import socket
import struct
import subprocess
import sys
import threading
import time

# Around a transition, commands run this many times as often, for this long, while there is credit.
HURRY_FACTOR = 4
HURRY_S = 5
# CPU time that was not used can be spent later, up to this much.
MOST_CREDIT_S = 1.0
# Haywire asks four times a second. A longer silence may be a partition.
SILENCE_S = 1.5
KEPT_BYTES = 2000
ENDLESS_BYTES = 1 << 24
KEPT_SAMPLES = 20000
TIMED_OUT, NOT_RUN = 124, 125
PR_SET_CHILD_SUBREAPER = 36

MARK = '%x' % struct.unpack('Q', os.urandom(8))
# The command is on no command line, where `pgrep -f` would find it. `times` prints the CPU time of all children.
LOOP = 'while read -r _; do (eval "$HAYWIRE_COMMAND") </dev/null; echo "%s $?"; times; done' % MARK
ENDED = re.compile(MARK + r' (\d+)\n.*?s\n(\d+)m([\d.,]+)s (\d+)m([\d.,]+)s\n', re.S)
# The sampler's end holds this, so that no further shell starts.
starting = threading.RLock()


def now():
    return time.monotonic_ns() / 1e9


def native(text):
    return text if isinstance(text, str) else text.encode('utf-8')


def line_of(value):
    return (json.dumps(value, separators=(',', ':')) + '\n').encode()


def in_thread(work, *given):
    thread = threading.Thread(target=work, args=given)
    thread.daemon = True
    thread.start()


def in_own_session():
    os.setsid()
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)


def adopt_orphans():
    """A container's main process would get them, and PostgreSQL takes one that was killed for a crashed backend."""
    try:
        import ctypes

        ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    except ImportError:
        pass


def kill_session(leader, spared=None):
    """Whether it had other processes than the spared one."""
    found = False
    for pid in [int(name) for name in os.listdir('/proc') if name.isdigit()]:
        try:
            if pid != spared and os.getsid(pid) == leader:
                os.kill(pid, signal.SIGKILL)
                found = True
        except EnvironmentError:
            pass
    return found


def reap():
    try:
        while os.waitpid(-1, os.WNOHANG)[0]:
            pass
    except EnvironmentError:
        pass


class Command(object):
    """One shell runs it again and again, so that a sample costs no more than the command."""

    def __init__(self, text):
        self.environment = dict(os.environ, HAYWIRE_COMMAND=native(text))
        self.shell = None
        self.shell_cpu_s = 0.0

    def run(self, timeout_s):
        """How it ended, and the CPU time that it used."""
        printed = {'stdout': '', 'stderr': ''}
        try:
            code, cpu_s = self.wait(printed, now() + timeout_s)
        except EnvironmentError as error:
            code, cpu_s, printed['stderr'] = NOT_RUN, None, printed['stderr'] or str(error)
        # What it has left in the background may start further processes, so their shell ends with them.
        if cpu_s is None or (self.shell and kill_session(self.shell.pid, spared=self.shell.pid)):
            self.kill()
        reap()
        return dict({name: text[-KEPT_BYTES:] for name, text in printed.items()}, code=code), cpu_s or 0.0

    def wait(self, printed, deadline):
        if self.shell is None:
            with starting:
                self.shell = subprocess.Popen(
                    ['sh', '-c', LOOP],
                    stdin=subprocess.PIPE,
                    stdout=subprocess.PIPE,
                    stderr=subprocess.PIPE,
                    env=self.environment,
                    close_fds=True,
                    preexec_fn=in_own_session,
                )
            self.shell_cpu_s = 0.0
        assert self.shell.stdin
        os.write(self.shell.stdin.fileno(), b'\n')
        names = {getattr(self.shell, name).fileno(): name for name in printed}
        size, ended = 0, None
        while size < ENDLESS_BYTES:
            ready = select.select(list(names), [], [], 0 if ended else max(0, deadline - now()))[0]
            for pipe in ready:
                part = os.read(pipe, 65536)
                if not part:
                    raise EnvironmentError('its shell has ended')
                size += len(part)
                printed[names[pipe]] = printed[names[pipe]][-4 * KEPT_BYTES :] + part.decode('utf-8', 'replace')
            if ended:
                printed['stdout'] = ended.string[: ended.start()]
                code, user_m, user_s, system_m, system_s = [float(n.replace(',', '.')) for n in ended.groups()]
                before, self.shell_cpu_s = self.shell_cpu_s, 60 * (user_m + system_m) + user_s + system_s
                return int(code), self.shell_cpu_s - before
            if not ready:
                break
            ended = ENDED.search(printed['stdout'])
        return TIMED_OUT, None

    def kill(self):
        shell, self.shell = self.shell, None
        if shell is None:
            return
        # A process may start another one while the session is listed.
        for _ in range(2):
            kill_session(shell.pid)
        for pipe in filter(None, [shell.stdin, shell.stdout, shell.stderr]):
            pipe.close()
        shell.wait()


class Probe(object):
    """The commands behind one kind of sample, and when they are due."""

    def __init__(self, name, pace):
        self.name, self.pace = name, pace
        self.commands = [Command(text) for text in pace['commands']]
        self.costs_s = collections.deque(maxlen=8)
        self.began = self.took_s = 0.0
        self.answer = None
        self.busy = self.confirming = self.timed_out = False
        self.wanted = True

    def period_s(self, hurried):
        """A slow command rests for as long as it ran, because the node or the service may be overloaded."""
        cost_s = sum(list(self.costs_s)) / max(1, len(self.costs_s))
        affordable_s = cost_s / self.pace['share'] / (HURRY_FACTOR if hurried else 1)
        wished_s = max(self.pace['shortestMs'] / 1e3, affordable_s, 2 * self.took_s)
        return min(wished_s, self.took_s + self.pace['longestRestMs'] / 1e3)

    def run(self, timeout_s):
        """The commands' results, and whether the answer has changed. A changed answer is confirmed at once."""
        self.began, self.wanted = now(), False
        runs = [command.run(timeout_s * (2 if self.timed_out else 1)) for command in self.commands]
        self.took_s = now() - self.began
        results = [result for result, _ in runs]
        self.costs_s.append(sum(cpu_s for _, cpu_s in runs))
        self.timed_out = any(result['code'] == TIMED_OUT for result in results)
        if self.timed_out:
            return results, False
        answer = [(result['code'] == 0, self.name == 'upstream' and result['stdout']) for result in results]
        changed, self.answer = answer != self.answer, answer
        self.confirming = changed and not self.confirming
        self.wanted = self.wanted or self.confirming
        return results, changed


class Sampler(object):
    def __init__(self, options):
        self.options = options
        self.probes = {name: Probe(name, pace) for name, pace in options['probes'].items()}
        self.lock = threading.Lock()
        self.alarm, self.ring = os.pipe()
        self.samples = collections.deque(self.recorded_earlier(), KEPT_SAMPLES)
        self.count = 0
        self.timeout_s = options['timeoutMs'] / 1e3
        self.credit_s = MOST_CREDIT_S / 2
        self.credited = self.heard = self.hurried = now()
        self.ends = now() + options['lingerS']
        self.session = None

    def recorded_earlier(self):
        """The samples of a sampler that lost power."""
        try:
            with open(self.options['record'], 'rb') as record:
                return [line for line in record if b'"sampler"' in line and line.endswith(b'}\n')]
        except EnvironmentError:
            return []

    def run(self):
        """The role sets the rhythm. The other probes start with it, in threads, so that they cannot delay it."""
        role = self.probes['flight']
        while now() < self.ends:
            period_s = role.period_s(self.is_hurried())
            idle = [probe for probe in self.probes.values() if not probe.busy]
            rest_s = role.began + period_s - now()
            if rest_s > 0 and not any(probe.wanted for probe in idle):
                if select.select([self.alarm], [], [], min(rest_s, SILENCE_S))[0]:
                    os.read(self.alarm, 4096)
                continue
            began_ns, roles, done = time.monotonic_ns(), [], threading.Event()
            for probe in idle:
                due = probe.began + probe.period_s(self.is_hurried()) - period_s / 2
                if probe is not role and (probe.wanted or now() >= due):
                    probe.busy = True
                    in_thread(self.sample_beside, probe, began_ns, roles, done)
            roles.extend(self.results_of(role))
            self.record(self.keep(role, began_ns, roles))
            done.set()

    def is_hurried(self):
        return self.credit_s > 0 and (now() < self.hurried + HURRY_S or now() > self.heard + SILENCE_S)

    def sample_beside(self, probe, began_ns, roles, done):
        results = self.results_of(probe)
        if probe.name == 'word':
            done.wait()
            results = roles + results
        self.keep(probe, began_ns, results)
        probe.busy = False
        os.write(self.ring, b'.')

    def results_of(self, probe):
        results, changed = probe.run(self.timeout_s)
        with self.lock:
            earned_s, self.credited = (now() - self.credited) * self.options['share'], now()
            self.credit_s = max(-MOST_CREDIT_S, min(MOST_CREDIT_S, self.credit_s + earned_s) - probe.costs_s[-1])
        if changed:
            self.hurried = now()
        return results

    def keep(self, probe, began_ns, results):
        with self.lock:
            self.count += 1
            sample = {'sampler': MARK, 'count': self.count, 'probe': probe.name, 'results': results}
            sample.update(began=str(began_ns), tookMs=round((time.monotonic_ns() - began_ns) / 1e6, 2))
            self.samples.append(line_of(sample))
        return sample

    def record(self, sample):
        """Appends to the flight record if there is one, without the output, which may contain secrets."""
        codes = [{'code': result['code'], 'stdout': '', 'stderr': ''} for result in sample['results']]
        try:
            with os.fdopen(os.open(self.options['record'], os.O_WRONLY | os.O_APPEND), 'ab') as record:
                record.write(line_of(dict(sample, results=codes)))
        except EnvironmentError:
            pass

    def accept(self, server):
        while True:
            session = server.accept()[0]
            if is_own(session):
                earlier, self.session = self.session, session
                if earlier:
                    earlier.shutdown(socket.SHUT_RDWR)
                in_thread(self.serve, session)
            else:
                session.close()

    def serve(self, session):
        """Each request acknowledges the reply before it."""
        sent = []
        try:
            session.sendall(line_of({'ready': MARK}))
            for line in iter(session.makefile('rb').readline, b''):
                self.obey(json.loads(line.decode()))
                with self.lock:
                    for sample in sent:
                        if self.samples and self.samples[0] is sample:
                            self.samples.popleft()
                    sent = list(self.samples)
                session.sendall(b''.join(sent) + line_of({'clock': str(time.monotonic_ns())}))
        except EnvironmentError:
            pass
        # A partition closes no connection this quickly, so Haywire may have been killed.
        if session is self.session and now() < self.heard + SILENCE_S:
            self.ends = now() + self.options['lingerS']

    def obey(self, request):
        if request.get('end'):
            self.end()
        self.heard, self.ends = now(), now() + self.options['lifeS']
        self.timeout_s = request['timeoutMs'] / 1e3
        if request['hurry']:
            self.hurried = now()
        # Hurrying stops earlier, which leaves credit for the assertions that wait.
        if request['sample'] and self.credit_s > -MOST_CREDIT_S / 2:
            for probe in self.probes.values():
                probe.wanted = True
        if request['hurry'] or request['sample']:
            os.write(self.ring, b'.')

    def end(self, *_):
        commands = [command for probe in self.probes.values() for command in probe.commands]
        deadline = now() + SILENCE_S
        starting.acquire()
        leaders = [command.shell.pid for command in commands if command.shell]
        while sum(kill_session(leader) for leader in leaders) and now() < deadline:
            time.sleep(0.01)
            reap()
        os._exit(0)


def is_own(connection):
    """An abstract socket has no permissions, so both ends check the other's user."""
    credentials = connection.getsockopt(socket.SOL_SOCKET, getattr(socket, 'SO_PEERCRED', 17), 12)
    return struct.unpack('iII', credentials)[1] == os.geteuid()


def start(address, options):
    server = socket.socket(socket.AF_UNIX)
    server.bind(address)
    server.listen(4)
    if os.fork():
        server.close()
        return
    os.setsid()
    nothing = os.open(os.devnull, os.O_RDWR)
    for descriptor in (0, 1, 2):
        os.dup2(nothing, descriptor)
    adopt_orphans()
    sampler = Sampler(options)
    signal.signal(signal.SIGTERM, sampler.end)
    try:
        in_thread(sampler.accept, server)
        sampler.run()
    finally:
        sampler.end()


def main():
    options = json.loads(sys.argv[1])
    address = b'\0' + options['socket'].encode()
    sampler = socket.socket(socket.AF_UNIX)
    if sampler.connect_ex(address):
        sampler.close()
        start(address, options)
        sampler = socket.socket(socket.AF_UNIX)
        sampler.connect(address)
    if not is_own(sampler):
        sys.exit("the sampler's socket belongs to another user")
    routes = {0: sampler.fileno(), sampler.fileno(): 1}
    while True:
        for source in select.select(list(routes), [], [])[0]:
            data = os.read(source, 65536)
            if not data:
                return
            while data:
                data = data[os.write(routes[source], data) :]


main()
