"""What the BMC shows and takes by Redfish: one system, and the action that switches it."""
import base64
import hmac
import json
import threading
from http.server import BaseHTTPRequestHandler

ROOT = "/redfish/v1"
SYSTEMS = f"{ROOT}/Systems"
SYSTEM = f"{SYSTEMS}/1"
RESET = f"{SYSTEM}/Actions/ComputerSystem.Reset"


def handler(machine, name, login):
    """`login` is USER:PASSWORD; None where nobody but this machine can ask."""
    orders = {
        "On": machine.on,
        "ForceOff": machine.off,
        "ForceRestart": machine.restart,
        "GracefulShutdown": machine.press_button,
    }

    def system():
        return {
            "@odata.id": SYSTEM,
            "@odata.type": "#ComputerSystem.v1_13_0.ComputerSystem",
            "Id": "1",
            "Name": name,
            "HostName": name,
            "SystemType": "Physical",
            "PowerState": "On" if machine.runs() else "Off",
            "Actions": {
                "#ComputerSystem.Reset": {"target": RESET, "ResetType@Redfish.AllowableValues": list(orders)}
            },
        }

    pages = {
        ROOT: lambda: {
            "@odata.id": f"{ROOT}/",
            "@odata.type": "#ServiceRoot.v1_9_0.ServiceRoot",
            "Id": "RootService",
            "Name": "Root Service",
            "RedfishVersion": "1.11.0",
            "Systems": {"@odata.id": SYSTEMS},
        },
        SYSTEMS: lambda: {
            "@odata.id": SYSTEMS,
            "@odata.type": "#ComputerSystemCollection.ComputerSystemCollection",
            "Name": "Computer System Collection",
            "Members@odata.count": 1,
            "Members": [{"@odata.id": SYSTEM}],
        },
        SYSTEM: system,
    }

    class Redfish(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"
        # A client that says nothing keeps its thread no longer.
        timeout = 30

        def do_GET(self):
            page = pages.get(self.path.rstrip("/"))
            # Anybody may see the root: it says where to log in.
            if page is not pages[ROOT] and not self._knows():
                return
            if page is None:
                self._refuse(404, "ResourceMissingAtURI", f"The resource at the URI {self.path} was not found.")
                return
            try:
                self._answer(200, page())
            except OSError as error:
                self._refuse(503, "ServiceTemporarilyUnavailable", str(error))

        def do_POST(self):
            body = self.rfile.read(int(self.headers.get("Content-Length") or 0))
            if not self._knows():
                return
            if self.path != RESET:
                self._refuse(405, "OperationNotAllowed", "The HTTP method is not allowed on this resource.")
                return
            try:
                wanted = json.loads(body)["ResetType"]
                order = orders[wanted]
            except (ValueError, KeyError, TypeError):
                self._refuse(
                    400, "ActionParameterNotSupported", f"ResetType has to be one of: {', '.join(orders)}."
                )
                return
            # Like a real one it says yes at once, and PowerState says when it is so.
            threading.Thread(target=self._carry_out, args=(wanted, order), daemon=True).start()
            self.send_response(204)
            self.end_headers()

        def _carry_out(self, wanted, order):
            try:
                order()
            except OSError as error:
                self.log_error("%s failed: %s", wanted, error)

        def _knows(self):
            given = self.headers.get("Authorization") or ""
            known = f"Basic {base64.b64encode(login.encode()).decode()}" if login else ""
            if login is None or hmac.compare_digest(given.encode(), known.encode()):
                return True
            self._refuse(401, "NoValidSession", "There is no valid session established with the implementation.")
            return False

        def _refuse(self, status, code, message):
            detail = {"MessageId": f"Base.1.8.{code}", "Message": message}
            error = {"code": f"Base.1.8.{code}", "message": message, "@Message.ExtendedInfo": [detail]}
            self._answer(status, {"error": error})

        def _answer(self, status, content):
            body = json.dumps(content).encode()
            self.send_response(status)
            if status == 401:
                self.send_header("WWW-Authenticate", 'Basic realm="BMC"')
            self.send_header("Content-Type", "application/json")
            self.send_header("OData-Version", "4.0")
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_request(self, code="-", size="-"):
            """Only orders: the state is asked for several times a second."""
            if self.command != "GET":
                super().log_request(code, size)

    return Redfish
