# Whether this node holds the service, by its owner's own command. A shell that stays runs it, so that a look costs what the command costs and no more.
# It is asked several times a second. One that is late is ended, and has said nothing.

import os
import select
import signal
import subprocess
import time

EVERY_NS = 200000000
# It rests four times as long as it worked, but never for so long that a second holder could hide.
REST = 4
MOST_NS = 1000000000
LIMIT_S = 3

# Nothing that the command reads, prints or sets reaches the shell that runs it.
LOOP = 'while read -r _; do (eval "$HAYWIRE_COMMAND") </dev/null >/dev/null 2>&1; echo $?; done'


class Asked(object):
    def __init__(self, command, environment):
        self.environment = dict(os.environ, HAYWIRE_COMMAND=command, **environment)
        self.shell = None

    def ask(self):
        """Whether it ended with 0; None where it did not end in time, or could not be run."""
        if self.shell is None:
            self.shell = subprocess.Popen(['sh', '-c', LOOP], stdin=subprocess.PIPE, stdout=subprocess.PIPE, env=self.environment, preexec_fn=os.setsid)
        try:
            os.write(self.shell.stdin.fileno(), b'\n')
            if select.select([self.shell.stdout], [], [], LIMIT_S)[0]:
                said = os.read(self.shell.stdout.fileno(), 16).strip()
                if said.isdigit():
                    return None if int(said) >= 124 else int(said) == 0
        except EnvironmentError:  # the shell has died since the last look
            pass
        self.end()
        return None

    def end(self):
        try:
            os.killpg(self.shell.pid, signal.SIGKILL)
        except EnvironmentError:  # it has ended by itself
            pass
        self.shell.stdin.close()
        self.shell.stdout.close()
        self.shell.wait()
        self.shell = None


def looker(options):
    own = addresses()
    name, address = next(([name, address] for name, address in options['nodes'].items() if address in own), ['', ''])
    environment = {'HAYWIRE_NODE': name, 'HAYWIRE_ADDRESS': address}
    asked = Asked(options['holds'], environment)
    # The command of the first service is `holds`.
    services = options.get('services', [])
    others = [(service, Asked(command, environment)) for service, command in services[1:]]
    due = [0]

    def look(now):
        if now < due[0]:
            return None
        if name in options.get('witnesses', []):
            due[0] = now + EVERY_NS
            return {'holds': False, 'witness': True}
        word = {'holds': asked.ask()}
        if services:
            word['services'] = dict([(services[0][0], word['holds'])] + [(service, other.ask()) for service, other in others])
        if options.get('activeActive'):
            word['activeActive'] = True
        ended = time.monotonic_ns()
        due[0] = max(now + EVERY_NS, ended + min(MOST_NS, REST * (ended - now)))
        return word

    return look
