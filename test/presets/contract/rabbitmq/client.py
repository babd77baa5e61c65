"""Publishes numbers to a quorum queue with pika, and moves on to the next node after a failure."""

# pika is installed only in the image.
# pyright: reportMissingModuleSource=false

import collections
import itertools
import signal
import socket
import sys
import time

import pika
import pika.exceptions
from pika.adapters.blocking_connection import BlockingChannel

QUEUE = 'contract'
# The last one is in use.
nodes = collections.deque(f'rabbit-{number}' for number in (1, 2, 3))
addresses = {name: socket.gethostbyname(name) for name in nodes}


def connect() -> BlockingChannel:
    nodes.rotate(-1)
    channel = pika.BlockingConnection(pika.ConnectionParameters(addresses[nodes[-1]])).channel()
    channel.confirm_delivery()
    return channel


def time_out(*_: object) -> None:
    raise TimeoutError


def write(first: int) -> None:
    # The node that declares a queue leads it. Haywire declares its own on the first node too.
    channel = connect()
    channel.queue_delete(QUEUE)
    channel.queue_declare(QUEUE, durable=True, arguments={'x-queue-type': 'quorum'})
    signal.signal(signal.SIGALRM, time_out)
    for number in itertools.count(first):
        signal.alarm(2)
        try:
            channel = channel or connect()
            channel.basic_publish('', QUEUE, str(number), mandatory=True)
        except (OSError, pika.exceptions.AMQPError):
            channel = None
        signal.alarm(0)
        print('ok' if channel else 'failed', number, nodes[-1])
        time.sleep(0.2)


def read() -> None:
    channel = connect()
    while body := channel.basic_get(QUEUE)[2]:
        print(body.decode())


if sys.argv[1] == 'read':
    read()
else:
    write(int(sys.argv[2]))
