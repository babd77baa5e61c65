"""The machine that a BMC switches: a container, reached through the engine's socket."""
import http.client
import json
import socket
import threading

ENGINE = "/engine.sock"
ANSWER_S = 30
SILENCE = 'for link in /sys/class/net/*; do name=${link##*/}; [ "$name" = lo ] || ip link set dev "$name" down; done'
# A node with data disks drops its unsynced writes with this program.
LOSE_POWER = "[ ! -e /usr/lib/haywire/lose-power ] || exec /usr/lib/haywire/lose-power"
# systemd takes it for the power button: systemd(1), SIGRTMIN+4.
BUTTON = "SIGRTMIN+4"


class Engine(http.client.HTTPConnection):
    def connect(self):
        self.sock = socket.socket(socket.AF_UNIX)
        self.sock.settimeout(ANSWER_S)
        try:
            self.sock.connect(ENGINE)
        except OSError as error:
            raise OSError(f"no container engine answers at {ENGINE} ({error.strerror})") from error


class Machine:
    def __init__(self, container):
        self._container = container
        # A new order waits for the one before it.
        self._switching = threading.Lock()

    def runs(self):
        return self._state()["Running"]

    def on(self):
        with self._switching:
            self._ask("POST", "start")

    def off(self):
        with self._switching:
            self._cut()

    def restart(self):
        with self._switching:
            self._cut()
            self._ask("POST", "start")

    def press_button(self):
        if self.runs():
            self._ask("POST", f"kill?signal={BUTTON}")

    def _cut(self):
        state = self._state()
        if not state["Running"]:
            return
        # Closed connections would tell its peers at once; a machine without power just falls silent.
        # A frozen container runs no command, and must lose power all the same.
        if not state.get("Paused"):
            command = ["sh", "-c", f"{SILENCE}; {LOSE_POWER}"]
            made = json.loads(self._ask("POST", "exec", {"Cmd": command, "AttachStdout": True}))
            ask("POST", f"/exec/{made['Id']}/start", {"Detach": False})
        self._ask("POST", "kill?signal=SIGKILL")
        self._ask("POST", "wait")

    def _state(self):
        return json.loads(self._ask("GET", "json"))["State"]

    def _ask(self, method, what, body=None):
        return ask(method, f"/containers/{self._container}/{what}", body)


def ask(method, path, body=None):
    engine = Engine("engine")
    try:
        engine.request(method, path, json.dumps(body) if body else None, {"Content-Type": "application/json"})
        answer = engine.getresponse()
        said = answer.read()
    finally:
        engine.close()
    # 304: it was so already.
    if answer.status >= 400:
        raise OSError(f"the engine refuses {method} {path}: {answer.status} {said.decode(errors='replace').strip()}")
    return said
