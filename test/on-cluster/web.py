"""Answers every request on port 8090, cheaply enough for an emulated machine."""

import contextlib
import socket

server = socket.create_server(('', 8090))
while True:
    client, _ = server.accept()
    with client, contextlib.suppress(OSError):
        client.settimeout(1)
        client.recv(4096)
        client.sendall(b'HTTP/1.0 200 OK\r\nContent-Length: 2\r\n\r\nup')
