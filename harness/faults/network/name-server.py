# Answers every question for a name, and wrongly: by an address that nobody has, or that there is no such name.
#
# Written in what Python 2.7 and 3 have in common. Its arguments: the port, and `wrong address` or `no such name`.
import select
import socket
import struct
import sys

NOBODY = bytearray([192, 0, 2, 1])  # RFC 5737: for documentation
A, NO_SUCH_NAME = 1, 3

port, answers = int(sys.argv[1]), sys.argv[2]


def end_of_question(query):
    at = 12
    while query[at]:
        at += query[at] + 1
    return at + 5


def answer(query):
    end = end_of_question(query)
    kind = struct.unpack('!H', bytes(query[end - 4:end - 2]))[0]
    lies = answers == 'wrong address' and kind == A
    # A response with recursion, of the same question.
    flags = 0x8180 | (NO_SUCH_NAME if answers == 'no such name' else 0)
    head = struct.pack('!HHHHHH', struct.unpack('!H', bytes(query[:2]))[0], flags, 1, 1 if lies else 0, 0, 0)
    # The name is that of the question, 12 bytes from the start.
    record = struct.pack('!HHHIH', 0xC00C, A, 1, 1, 4) + bytes(NOBODY) if lies else b''
    return head + bytes(query[12:end]) + record


def servers():
    """Where the firewall leads questions. An answer has to come from that same address, or nobody takes it."""
    for family, address in ((socket.AF_INET, '127.0.0.1'), (socket.AF_INET6, '::1')):
        try:
            server = socket.socket(family, socket.SOCK_DGRAM)
            server.bind((address, port))
            yield server
        except socket.error:
            pass  # the node has no such addresses


listening = list(servers())
while listening:
    for server in select.select(listening, [], [])[0]:
        data, sender = server.recvfrom(4096)
        try:
            server.sendto(answer(bytearray(data)), sender)
        except (IndexError, struct.error):
            pass  # no question
