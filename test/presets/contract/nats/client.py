"""Publishes numbers with the official C client, and moves on to the next server after a failure."""

import base64
import collections
import ctypes
import itertools
import json
import socket
import sys
import time

# Each stream holds its own election, so only the same stream has the same outage. Haywire skips the other names in it.
STREAM = 'HAYWIRE'
SUBJECT = 'contract.numbers'

nats = ctypes.CDLL('libnats.so.3.4')
nats.natsMsg_GetData.restype = ctypes.c_char_p


def connect(name: str) -> ctypes.c_void_p:
    connection = ctypes.c_void_p()
    # Looking up the name of a stopped container can take many seconds, so the library reconnects to an address.
    if nats.natsConnection_ConnectTo(ctypes.byref(connection), socket.gethostbyname(name).encode()):
        sys.exit(f'cannot connect to {name}')
    return connection


servers = collections.deque(f'nats-{number}' for number in (1, 2, 3))
connections = {name: connect(name) for name in servers}


def request(subject: str, body: dict, timeout_ms: int = 500) -> dict:
    reply = ctypes.c_void_p()
    arguments = subject.encode(), json.dumps(body).encode(), ctypes.c_int64(timeout_ms)
    if nats.natsConnection_RequestString(ctypes.byref(reply), connections[servers[0]], *arguments):
        servers.rotate()
        return {'error': 'no answer'}
    return json.loads(nats.natsMsg_GetData(reply))


def write(first: int) -> None:
    config = {'name': STREAM, 'subjects': [SUBJECT, 'haywire.records'], 'num_replicas': 3}
    request(f'$JS.API.STREAM.CREATE.{STREAM}', config, 10_000)
    for number in itertools.count(first):
        server = servers[0]
        print('failed' if 'error' in request(SUBJECT, {'name': str(number)}) else 'ok', number, server)
        time.sleep(0.2)


def read() -> None:
    query = {'seq': 1, 'next_by_subj': SUBJECT}
    while 'message' in (answer := request(f'$JS.API.STREAM.MSG.GET.{STREAM}', query, 5000)):
        print(json.loads(base64.b64decode(answer['message']['data']))['name'])
        query['seq'] = answer['message']['seq'] + 1
    if 'no message found' not in str(answer):
        sys.exit(str(answer))


if sys.argv[1] == 'read':
    read()
else:
    write(int(sys.argv[2]))
