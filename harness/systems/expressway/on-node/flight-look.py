# What a peer would serve, and with whom it is connected: whether its pages' port listens, and the other ends of the cluster's own
# connections, by the kernel's tables. Every peer serves; `holds`: whether this one is the configuration primary, whose settings the others copy.
#
# Part of the flight recorder, whose functions it uses.

import pwd
import re
import subprocess

ESTABLISHED = 1
# The role is set by hand, and moves by nothing else.
CONSOLE_EVERY_S = 10
CONSOLE_LIMIT_S = 5


def looker(options):
    role = {'holds': None}
    beside(follow, role)
    return lambda _: {'holds': role['holds'], 'web': listens(options['port']), 'peers': connected(options['clusterPort'])}


def follow(role):
    while True:
        role['holds'] = primary()
        time.sleep(CONSOLE_EVERY_S)


def primary():
    """By the peer's own console, which is the login shell of its administrators; None where that does not tell."""
    try:
        console = subprocess.Popen([pwd.getpwnam('admin').pw_shell, '-c', 'xConfiguration Alternates'], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        limit = threading.Timer(CONSOLE_LIMIT_S, console.kill)
        limit.start()
        said = console.communicate()[0].decode('utf-8', 'replace')
        limit.cancel()
        # Before X14 it was called the master.
        number = re.search(r'Alternates Configuration(?:Primary|Master): "?(\d)', said).group(1)
        address = re.search(r'Alternates (?:Peer )?%s (?:Peer )?Address: "?([^"\s]+)' % number, said).group(1)
        return any(found[4][0] in addresses() for found in socket.getaddrinfo(address, None))
    except (AttributeError, EnvironmentError, KeyError):  # it says nothing of that, or nobody knows the name
        return None


def connected(port):
    """Addresses with an established connection to or from that port."""
    try:
        return sorted(set(remote_ends(ESTABLISHED, port)))
    except EnvironmentError:
        return connected_by_table(port)


def connected_by_table(port):
    """For a kernel without sock_diag. It takes several times as much of the node's CPU."""
    wanted, found = ':%04X' % port, set()
    for path in ('/proc/net/tcp', '/proc/net/tcp6'):
        try:
            with open(path) as table:
                next(table)
                for line in table:
                    own, other, state = line.split(None, 4)[1:4]
                    if int(state, 16) == ESTABLISHED and (own.endswith(wanted) or other.endswith(wanted)):
                        found.add(address(other.partition(':')[0]))
        except EnvironmentError:  # without IPv6
            pass
    return sorted(found)


def address(words):
    """The kernel writes addresses as words in the machine's own order."""
    packed = b''.join(struct.pack('=I', int(words[at:at + 8], 16)) for at in range(0, len(words), 8))
    return socket.inet_ntop(socket.AF_INET if len(packed) == 4 else socket.AF_INET6, packed)
