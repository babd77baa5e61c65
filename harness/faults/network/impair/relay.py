# Sends on, late or never, what this node sends: for kernels that have no netem.
#
# A firewall rule leads each packet to one of a pair of network cards. What comes out of the other is kept here for as long as
# it is to be late, and then sent from the card that it was meant for, with a mark that lets it pass the rule.
#
# Written in what Python 2.7 and 3 have in common. Its only argument, as JSON:
#   cards   by name of the card that packets leave by, the end of the pair where they come out
#   mark    of what is sent on
#   counts  the file that says how many were taken and lost, by card
#   delayMs, jitterMs, lossPercent, reorderPercent, kbitPerSecond
import heapq
import json
import os
import random
import select
import socket
import struct
import sys
import time

EVERYTHING = 3  # ETH_P_ALL
SOL_PACKET, PACKET_VNET_HDR = 263, 15
SO_MARK, SO_RCVBUFFORCE = 36, 33
OUTGOING = 4  # PACKET_OUTGOING
# Frames come with what a card would still have to do to them, such as checksums and segments, and go on with it.
LARGEST = 10 + 65536 + 64
MOST_WAITING = 10000
COUNTED_EVERY = 0.1

options = json.loads(sys.argv[1])
delay, jitter = options.get('delayMs', 0) / 1000.0, options.get('jitterMs', 0) / 1000.0
loss, early = options.get('lossPercent', 0) / 100.0, options.get('reorderPercent', 0) / 100.0
bytes_per_s = options.get('kbitPerSecond', 0) * 125.0


def clock():
    return time.monotonic_ns() / 1e9


def packet_socket(card, protocol):
    one = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, 0)
    one.setsockopt(SOL_PACKET, PACKET_VNET_HDR, 1)
    one.bind((card, protocol))
    one.setblocking(False)
    return one


class Link(object):
    def __init__(self, card, end):
        self.card, self.packets, self.lost, self.free_at = card, 0, 0, 0.0
        self.coming = packet_socket(end, EVERYTHING)
        self.coming.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, 1 << 24)
        self.leaving = packet_socket(card, 0)
        self.leaving.setsockopt(socket.SOL_SOCKET, SO_MARK, options['mark'])

    def due(self, now, size):
        """When a packet goes on that comes now; None for one that is lost."""
        if random.random() < loss:
            return None
        at = now
        if bytes_per_s:
            self.free_at = at = max(now, self.free_at) + size / bytes_per_s
        if random.random() < early:
            return at
        return at + max(0.0, delay + random.uniform(-jitter, jitter))


def write_counts(links):
    part = options['counts'] + '.part'
    with open(part, 'w') as out:
        for link in links:
            out.write('%s %d %d\n' % (link.card, link.packets, link.lost))
    os.rename(part, options['counts'])


def run():
    links = [Link(card, end) for card, end in options['cards'].items()]
    of = dict((link.coming.fileno(), link) for link in links)
    poll = select.poll()
    for number in of:
        poll.register(number, select.POLLIN)
    waiting, order, counted_at = [], 0, 0.0
    while True:
        now = clock()
        if now >= counted_at:
            write_counts(links)
            counted_at = now + COUNTED_EVERY
        until = min(counted_at, waiting[0][0]) if waiting else counted_at
        for number, event in poll.poll(max(0, (until - now) * 1000)):
            link = of[number]
            if event & ~select.POLLIN:
                return  # its card is gone: the fault is undone
            frame, address = link.coming.recvfrom(LARGEST)
            if address[2] == OUTGOING:
                continue
            link.packets += 1
            at = link.due(clock(), len(frame))
            if at is None or len(waiting) >= MOST_WAITING:
                link.lost += 1
            else:
                order += 1
                heapq.heappush(waiting, (at, order, link, frame))
        now = clock()
        while waiting and waiting[0][0] <= now:
            _, _, link, frame = heapq.heappop(waiting)
            try:
                link.leaving.send(frame)
            except (OSError, socket.error):
                link.lost += 1


run()
