# Watches doors from where clients are: TCP connections and HTTP answers, each on its own schedule, one JSON line for each attempt.
#
# It comes over SSH and runs until its standard input ends, so a cut connection ends it too; nothing is kept on this machine.
# Each attempt has a socket and a time limit of its own; its time is when it was launched, so a silent door delays no other.

import contextlib
import errno
import html
import json
import os
import re
import selectors
import signal
import socket
import ssl
import struct
import sys
import time

# As in tcp.ts and http.ts: until the connection is there, and from then on until there is an answer.
CONNECT_LIMIT_NS = 900_000_000
ANSWER_LIMIT_NS = 5_000_000_000
# Who answered is told early in an answer; a longer one is not read further.
BODY_MAX = 64 * 1024
TEXT_MAX = 1024 * 1024
# As in tcp.ts: how long a connection has to stay open, usually and at first or after a failure.
STAYS_OPEN_NS, STAYS_OPEN_IN_DOUBT_NS = 75_000_000, 500_000_000
FLUSH_NS = 50_000_000
PATTERN_CPU_S = 0.05

WORDS = {
    errno.ECONNREFUSED: 'refused', errno.ECONNRESET: 'reset', errno.EPIPE: 'reset', errno.EHOSTUNREACH: 'unreachable',
    errno.ENETUNREACH: 'unreachable', errno.EHOSTDOWN: 'unreachable', errno.ETIMEDOUT: 'timeout',
}


class Look:
    """A door, and what is tried at it: a connection, or a request where `http` is given."""

    def __init__(self, door, http=None):
        self.name, self.host, self.port, self.http = door['name'], door['host'], door['port'], http
        self.probe = f"{self.name}-{'tcp' if not http else 'https' if http['secure'] else 'http'}"
        self.period = int((http or door)['everyMs'] * 1_000_000)
        self.due, self.requires_login = 0, False
        self.must_stay_open, self.in_doubt = door.get('mustStayOpen'), True
        self.paths = [http['path']] + http.get('orPaths', []) if http else []
        if http and http['secure']:
            self.tls = ssl.create_default_context(cadata=http.get('ca') or None)

    def answer(self, status, body):
        said = {'status': status, 'server': self.server(body)}
        if status in self.http.get('serves', []):
            said['serves'] = True
        # Only the harness follows redirects, so here their text says nothing.
        if 200 <= status < 300 or 'serves' in said:
            told = self.http.get('server') or {}
            if not shows(body, self.http.get('expect', '')):
                said['wrong'] = f'{status} without the expected text'
            elif told.get('required') and not search(told['pattern'], body):
                said['wrong'] = f'{status} with text that instancePattern does not match'
        return said

    def request(self, path):
        body = (self.http.get('post') or '').encode()
        headers = {'host': self.host, 'connection': 'close'}
        if body:
            headers.update({'content-type': 'application/json', 'content-length': len(body)})
        headers.update(self.http.get('headers', {}))
        lines = [f"{self.http.get('method') or ('POST' if body else 'GET')} {path} HTTP/1.1"]
        lines += [f'{name.title()}: {value}' for name, value in headers.items()]
        return '\r\n'.join(lines + ['', '']).encode() + body

    def elsewhere(self, status, path):
        """Whether another path is asked from now on: this one is not there (door.ts)."""
        if len(self.paths) == 1 or status >= 500:
            return False
        if status in self.http.get('serves', []):
            # It is here: what this path answers later is the service's own word.
            self.paths = [path]
            return False
        if path == self.paths[0]:
            self.paths.pop(0)
        return True

    def server(self, body):
        """Who answered, by the answer's text or by the network card that has the address."""
        told = self.http.get('server') or {}
        if 'cards' in told:
            return owner(self.host, told['cards'])
        found = 'pattern' in told and search(told['pattern'], body)
        return found.group(1) if found and found.groups() else None

    def wanted_bytes(self):
        """How much of an answer's body is read."""
        if 'expect' in self.http:
            return TEXT_MAX
        return BODY_MAX if 'pattern' in (self.http.get('server') or {}) else 0


def search(pattern: str, body: str):
    """Raises TimeoutError if the user's pattern backtracks, which would hold up all other attempts."""
    def give_up(*_):
        raise TimeoutError()
    signal.signal(signal.SIGVTALRM, give_up)
    signal.setitimer(signal.ITIMER_VIRTUAL, PATTERN_CPU_S)
    try:
        return re.search(pattern, body)
    finally:
        signal.setitimer(signal.ITIMER_VIRTUAL, 0)


def shows(body: str, expected: str) -> bool:
    """It accepts all that the test host's probe does, which judges the same answers by the full rules."""
    wanted = ''.join(expected.split())
    return any(wanted in ''.join(text.split()) for text in (body, html.unescape(re.sub(r'<[^<>]*>', '', body))))


def unchunked(body):
    """The content of a body in chunked transfer coding (RFC 9112, 7.1), as far as it has come."""
    content = b''
    while b'\r\n' in body:
        line, _, body = body.partition(b'\r\n')
        size = int(line.partition(b';')[0], 16)
        if not size:
            break
        content, body = content + body[:size], body[size + 2:]
    return content


def owner(host, nodes):
    """Of `nodes`, by their own address, the one whose card answers ARP for the host; by this machine's table."""
    with open('/proc/net/arp') as table:
        lines = [line.split() for line in table.readlines()[1:]]
    # 0x2: the entry is complete.
    cards = {line[0]: line[3] for line in lines if int(line[2], 16) & 2}
    CARDS.update({address: cards[address] for address in nodes if address in cards})
    for address in nodes:
        if address not in CARDS:
            ask(address)
    return next((nodes[address] for address in nodes if host in cards and CARDS.get(address) == cards[host]), None)


# As last seen: a node without power has none.
CARDS = {}


def ask(address):
    """Sends an empty datagram, before which this machine has to learn whose card the address has."""
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as anybody, contextlib.suppress(OSError):
        anybody.sendto(b'', (address, 9))


class Attempt:
    def __init__(self, watch, look):
        self.watch, self.look = watch, look
        self.began = time.monotonic_ns()
        self.slip = max(0, self.began - look.due)
        self.deadline = self.began + CONNECT_LIMIT_NS
        # How long connecting took, once the attempt only waits to see whether the connection stays open.
        self.connected_in = None
        self.socket = socket.socket(socket.AF_INET6 if ':' in look.host else socket.AF_INET, socket.SOCK_STREAM)
        self.socket.setblocking(False)
        # Closed by a reset: a hundred connections a second would otherwise leave thousands in TIME_WAIT.
        self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack('ii', 1, 0))
        watch.open.add(self)
        code = self.socket.connect_ex((look.host, look.port))
        if code in (0, errno.EINPROGRESS):
            self.listen(selectors.EVENT_WRITE, self.connected)
        else:
            self.end(error=word(code))

    def listen(self, events, then):
        self.then = then
        selector = self.watch.selector
        if self.socket in selector.get_map():
            selector.modify(self.socket, events, self)
        else:
            selector.register(self.socket, events, self)

    def ready(self):
        try:
            self.then()
        except ssl.CertificateError:
            self.end(error='certificate')
        except ssl.SSLError as error:
            # Python 3.6 has no class of its own for a certificate that nobody vouches for.
            self.end(error='certificate' if error.reason == 'CERTIFICATE_VERIFY_FAILED' else 'tls')
        except OSError as error:
            self.end(error=word(error.errno))

    def connected(self):
        code = self.socket.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR)
        if code:
            self.end(error=word(code))
            return
        if self.look.must_stay_open:
            self.connected_in = time.monotonic_ns() - self.began
            stays = STAYS_OPEN_IN_DOUBT_NS if self.look.in_doubt else STAYS_OPEN_NS
            self.deadline = self.began + 3 * self.connected_in + stays
            self.listen(selectors.EVENT_READ, self.greeted_or_closed)
            return
        if not self.look.http:
            self.end(value={'connected': True})
            return
        self.deadline = time.monotonic_ns() + ANSWER_LIMIT_NS
        if self.look.http['secure']:
            self.watch.selector.unregister(self.socket)
            name = self.look.http.get('certifiedAs') or self.look.host
            self.socket = self.look.tls.wrap_socket(self.socket, server_hostname=name, do_handshake_on_connect=False)
            self.handshake()
        else:
            self.ask()

    def greeted_or_closed(self):
        with contextlib.suppress(OSError):
            greeting = self.socket.recv(16)
            # As in login-required.ts: MySQL would block this machine, so it gets no further connection.
            if re.match(rb'.\0{3}\n\d+\.\d+\.\d', greeting, re.S):
                self.look.requires_login = True
            if greeting:
                return self.end(value={'connected': True})
        self.end(error='closed at once')

    def expired(self):
        if self.connected_in is None:
            self.end(error='timeout')
        else:
            self.end(value={'connected': True})

    def handshake(self):
        try:
            self.socket.do_handshake()
        except ssl.SSLWantReadError:
            return self.listen(selectors.EVENT_READ, self.handshake)
        except ssl.SSLWantWriteError:
            return self.listen(selectors.EVENT_WRITE, self.handshake)
        self.ask()

    def ask(self):
        self.path = self.look.paths[0]
        self.socket.send(self.look.request(self.path))
        self.answer = b''
        self.read()

    def read(self):
        try:
            more = self.socket.recv(65536)
        except (ssl.SSLWantReadError, BlockingIOError):
            return self.listen(selectors.EVENT_READ, self.read)
        self.answer += more
        head, complete, body = self.answer.partition(b'\r\n\r\n')
        if complete and (not more or len(body) >= self.look.wanted_bytes()):
            self.answered(head, body)
        elif not more:
            self.end(error='reset')
        else:
            # The rest may be there already, in the TLS layer, of which no selector tells.
            self.read()

    def answered(self, head, body):
        try:
            status = int(head.split(b' ')[1])
            if self.look.elsewhere(status, self.path):
                return self.end()
            if re.search(rb'(?im)^transfer-encoding:.*chunked', head):
                body = unchunked(body)
            self.end(value=self.look.answer(status, body.decode('utf-8', 'replace')))
        except TimeoutError:
            self.end()
        except (IndexError, ValueError):
            self.end(error='not HTTP')

    def end(self, value=None, error=None):
        took = self.connected_in or time.monotonic_ns() - self.began
        self.look.in_doubt = bool(error)
        if self.socket in self.watch.selector.get_map():
            self.watch.selector.unregister(self.socket)
        self.socket.close()
        self.watch.open.discard(self)
        if not (value or error):
            return
        line = {'ns': self.began, 'probe': self.look.probe, 'tookMs': ms(took), 'slipMs': ms(self.slip)}
        line.update({'error': error} if error else {'value': value})
        self.watch.say(line)


class Watch:
    def __init__(self, doors):
        self.looks = [look for door in doors for look in ([Look(door)] + ([Look(door, door['http'])] if door.get('http') else []))]
        self.selector = selectors.DefaultSelector()
        self.open = set()
        self.lines = []
        self.flush_at = 0
        self.missed = 0
        self.slips = []
        self.commands = b''

    def run(self):
        os.set_blocking(0, False)
        self.selector.register(0, selectors.EVENT_READ)
        now = time.monotonic_ns()
        for look in self.looks:
            look.due = now
        host_at = now + 1_000_000_000
        while True:
            now = time.monotonic_ns()
            for look in self.looks:
                if now < look.due:
                    continue
                self.slips.append(now - look.due)
                if not look.requires_login:
                    Attempt(self, look)
                # What was due while we could not look is missed, not made up for.
                late = (now - look.due) // look.period
                self.missed += late
                look.due += (late + 1) * look.period
            if now >= host_at:
                self.slips.sort()
                late = self.slips[max(0, -(-99 * len(self.slips) // 100) - 1)] if self.slips else 0
                self.say({'ns': now, 'probe': 'host', 'value': {'lateMs': ms(late), 'load': os.getloadavg()[0], 'missed': self.missed}})
                self.slips, self.missed = [], 0
                host_at = now + 1_000_000_000
            if self.lines and now >= self.flush_at:
                self.flush()
            for key, _ in self.selector.select(max(0, min(look.due for look in self.looks) - time.monotonic_ns()) / 1e9):
                if key.data:
                    key.data.ready()
                elif not self.command():
                    return
            # After reading: an answer that came in time may have waited for this process.
            for attempt in [each for each in self.open if each.deadline <= now]:
                attempt.expired()

    def command(self):
        """The other side asks for our clock, `clock ID`, to learn how far apart ours are. False when it is gone."""
        text = os.read(0, 4096)
        if not text:
            return False
        *lines, self.commands = (self.commands + text).split(b'\n')
        for line in lines:
            self.say({'ns': time.monotonic_ns(), 'clock': line.decode().partition(' ')[2]})
            self.flush()
        return True

    def say(self, line):
        if not self.lines:
            self.flush_at = time.monotonic_ns() + FLUSH_NS
        self.lines.append(json.dumps(line, separators=(',', ':')))

    def flush(self):
        os.write(1, ('\n'.join(self.lines) + '\n').encode())
        self.lines = []


def word(code):
    return WORDS.get(code) or errno.errorcode.get(code, 'error').lower()


def ms(ns):
    return round(ns / 1e6, 2)


if __name__ == '__main__':
    options = json.loads(sys.argv[1])
    try:
        Watch(options['doors']).run()
    except BrokenPipeError:  # nobody reads any more
        pass
