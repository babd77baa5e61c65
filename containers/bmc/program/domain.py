"""The machine that a BMC switches if its node is a virtual machine: a domain of libvirt."""

import subprocess
import threading

ANSWER_S = 60


class Domain:
    def __init__(self, uri, name):
        self._uri = uri
        self._name = name
        # A new order waits for the one before it.
        self._switching = threading.Lock()

    def runs(self):
        return self._virsh('domstate') != 'shut off'

    def on(self):
        with self._switching:
            if not self.runs():
                self._virsh('start')

    def off(self):
        with self._switching:
            if self.runs():
                self._virsh('destroy')

    def restart(self):
        self.off()
        self.on()

    def press_button(self):
        if self.runs():
            self._virsh('shutdown')

    def _virsh(self, command):
        words = ['virsh', '--quiet', '--connect', self._uri, command, '--domain', self._name]
        try:
            done = subprocess.run(words, capture_output=True, text=True, timeout=ANSWER_S, check=False)
        except subprocess.TimeoutExpired as error:
            raise OSError(str(error)) from error
        if done.returncode != 0:
            raise OSError('virsh ' + command + ' failed: ' + ' '.join(done.stderr.split()))
        return done.stdout.strip()
