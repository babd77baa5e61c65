"""The BMC of one node: Redfish by HTTPS, and IPMI by ipmi_sim, which asks Redfish for the machine (chassis)."""
import json
import os
import shutil
import ssl
import subprocess
import threading
from http.server import ThreadingHTTPServer

from domain import Domain
from machine import Machine
from redfish import handler

SETTINGS = "/etc/bmc/bmc.json"
CERTIFICATE, KEY = "/etc/bmc/tls.crt", "/etc/bmc/tls.key"
CHASSIS_PORT = 8000

LAN = """name "{node}"
set_working_mc 0x20
startlan 1
addr 0.0.0.0 623
priv_limit admin
allowed_auths_operator none md2 md5 straight
allowed_auths_admin none md2 md5 straight
guid {guid}
endlan
chassis_control "/usr/lib/bmc/chassis"
user 2 true "{username}" "{password}" admin 10 none md2 md5 straight
"""
CONTROLLER = """mc_setbmc 0x20
mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02
sel_enable 0x20 1000 0x0a
mc_enable 0x20
"""


def main():
    with open(SETTINGS) as file:
        settings = json.load(file)
    machine = Domain(settings["uri"], settings["domain"]) if "domain" in settings else Machine(settings["container"])
    inside = ThreadingHTTPServer(("127.0.0.1", CHASSIS_PORT), handler(machine, settings["node"], None))
    threading.Thread(target=inside.serve_forever, daemon=True).start()
    if shutil.which("ipmi_sim"):
        ipmi = start_ipmi(settings)
        threading.Thread(target=lambda: os._exit(ipmi.wait() or 1), daemon=True).start()
    outside = ThreadingHTTPServer(
        ("", 443), handler(machine, settings["node"], f"{settings['username']}:{settings['password']}")
    )
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(CERTIFICATE, KEY)
    # Shaken hands within each client's own thread: one that does not go on would else keep out all others.
    outside.socket = tls.wrap_socket(outside.socket, server_side=True, do_handshake_on_connect=False)
    print("the BMC serves", flush=True)
    outside.serve_forever()


def start_ipmi(settings):
    state = "/run/bmc"
    os.makedirs(f"{state}/state", exist_ok=True)
    guid = settings["node"].encode().hex().ljust(32, "0")[:32]
    for name, content in ("lan.conf", LAN.format(guid=guid, **settings)), ("bmc.emu", CONTROLLER):
        with open(f"{state}/{name}", "w") as file:
            file.write(content)
    return subprocess.Popen(
        ["ipmi_sim", "-n", "-c", f"{state}/lan.conf", "-f", f"{state}/bmc.emu", "-s", f"{state}/state"],
        stdin=subprocess.DEVNULL,
    )


main()
