# Reads what a product has logged on this machine since a mark, as JSON lines, bounded in time and in bytes; nothing is kept here.
#
# Without a mark it only says where everything stands: that is the mark for the next time.
#
# Nodes are as old as their products: it is written in what Python 2.7 and 3 have in common.

import bisect
import collections
import glob
import json
import os
import re
import subprocess
import sys
import threading
import time
import zlib

# Nothing else is wanted of an entry; before systemd 236 each comes whole.
FIELDS = ['--output-fields=MESSAGE,PRIORITY,SYSLOG_IDENTIFIER,_COMM,_PID,_SYSTEMD_UNIT']
# Old ones know no seconds since 1970, and local time may stand for two hours once a year.
EPOCH = [True]
# A log is cut into periods at the scenario's moments. Of a longer period, the beginning and the end are kept.
PERIOD_BYTES = 1000000
LINE_CHARACTERS = 100000
READ_S = 20
# A file that was emptied may have grown past its mark again, so the mark has a checksum of its first bytes.
# A power loss may change its last ones.
CHECKED_BYTES = 4096
# The usual rate of a log is measured over this time. A file's lines may have no dates, so it is watched instead.
USUAL_JOURNAL_S = 10
USUAL_FILE_S = 0.5
# A line whose date differs by more than this from what its monotonic time implies was logged while the clock had jumped.
JUMPED_MS = 10000
# Every time zone is a multiple of 15 minutes from UTC, so the minutes and seconds of a timestamp are enough to place it.
STAMP = re.compile(r'\d:([0-5]\d):([0-5]\d)')
ZONE_STEP_S = 900
# Programs that share a file write their lines this far out of order.
OUT_OF_ORDER_S = 60


class Kept:
    """Lines up to a number of bytes: the first and the last ones; those between are counted."""

    def __init__(self):
        self.head, self.tail = [], collections.deque()
        self.head_bytes = self.tail_bytes = self.dropped = 0

    def add(self, line):
        size = len(line['text']) + 100
        if not self.tail and self.head_bytes + size <= PERIOD_BYTES // 2:
            self.head.append(line)
            self.head_bytes += size
            return
        self.tail.append((line, size))
        self.tail_bytes += size
        while self.tail_bytes > PERIOD_BYTES // 2:
            self.tail_bytes -= self.tail.popleft()[1]
            self.dropped += 1

    def lines(self):
        return self.head + [line for line, _ in self.tail]


def clocks():
    """This boot, and when it began according to the wall clock."""
    with open('/proc/sys/kernel/random/boot_id') as boot:
        return {'boot': boot.read().strip().replace('-', ''), 'bootedMs': (time.time_ns() - time.monotonic_ns()) / 1e6}


def date_of(entry, then, now):
    """When an entry was logged, even if the clock had jumped; None if that was in a boot before the mark."""
    wall_ms = int(entry['__REALTIME_TIMESTAMP']) / 1000.0
    if '_BOOT_ID' not in entry:
        return wall_ms
    # The two differ if the machine was suspended in between.
    booted = [read['bootedMs'] for read in (then, now) if read['boot'] == one(entry['_BOOT_ID'])]
    if not booted:
        return wall_ms if then['boot'] != now['boot'] and wall_ms <= time.time() * 1000 else None
    monotonic_ms = int(entry['__MONOTONIC_TIMESTAMP']) / 1000.0
    is_right = min(booted) - JUMPED_MS <= wall_ms - monotonic_ms <= max(booted) + JUMPED_MS
    return wall_ms if is_right else booted[0] + monotonic_ms


def journal(mark, units, identifiers, moments):
    """How the journal is told, and its lines."""
    since_ns, now = int(mark['wallNs']), clocks()
    periods, told = [Kept() for _ in range(len(moments) + 1)], {'log': 'journal'}
    terms = [field + '=' + unit for unit in units for field in ('_SYSTEMD_UNIT', 'UNIT', 'OBJECT_SYSTEMD_UNIT')]
    terms += ['SYSLOG_IDENTIFIER=' + identifier for identifier in identifiers] + ['_TRANSPORT=kernel']
    # Any of them: journalctl's own word for it is `+`.
    matches = [part for term in terms for part in ('+', term)][1:]
    since = since_ns // 1000000000
    told_since = '@%d' % since if EPOCH else time.strftime('%Y-%m-%d %H:%M:%S', time.localtime(since))
    # A search by date would miss what was logged while the clock was set back.
    process = journalctl('--cursor=' + mark['cursor'] if mark.get('cursor') else '--since=' + told_since, *matches)
    late = threading.Timer(READ_S, process.kill)
    late.start()
    for text in process.stdout:
        # The last line of a journalctl that was killed may be half a line.
        if not text.endswith(b'\n'):
            break
        entry = json.loads(text.decode('utf-8', 'replace'))
        wall_ms = date_of(entry, mark.get('clocks', now), now)
        if wall_ms is not None and wall_ms * 1e6 >= since_ns:
            kept = periods[bisect.bisect(moments, wall_ms)]
            kept.add({'log': 'journal', 'text': message_of(entry)[:LINE_CHARACTERS], 'wallMs': wall_ms, 'identifier': one(entry.get('SYSLOG_IDENTIFIER')) or one(entry.get('_COMM')),
                      'unit': one(entry.get('_SYSTEMD_UNIT')), 'pid': whole(one(entry.get('_PID'))), 'priority': whole(one(entry.get('PRIORITY')))})
    late.cancel()
    code, said = process.wait(), process.stderr.read().decode('utf-8', 'replace').strip()
    if code != 0 and FIELDS and '--output-fields' in said:
        del FIELDS[:]
        return journal(mark, units, identifiers, moments)
    if code != 0 and EPOCH and 'timestamp' in said:
        del EPOCH[:]
        return journal(mark, units, identifiers, moments)
    if code == -9:
        told['error'] = 'reading it took longer than %d s' % READ_S
    elif code != 0:
        told['error'] = said or 'journalctl ended with %d' % code
    else:
        told['firstWallMs'] = first_entry_ms()
    return joined(told, periods)


def joined(told, periods):
    return dict(told, dropped=sum(kept.dropped for kept in periods)), [line for kept in periods for line in kept.lines()]


def journalctl(*arguments):
    return subprocess.Popen(['journalctl', '--quiet', '--no-pager', '--all', '--output=json'] + FIELDS + list(arguments), stdout=subprocess.PIPE, stderr=subprocess.PIPE)


def first_entry_ms():
    """What was logged before that is gone; None of an empty journal."""
    process = journalctl()
    text = process.stdout.readline()
    process.kill()
    process.communicate()
    return int(json.loads(text.decode('utf-8', 'replace'))['__REALTIME_TIMESTAMP']) / 1000.0 if text else None


def last_cursor():
    """The place of this boot's newest entry; None if there is none."""
    lines = journalctl('--boot', '--lines=1').communicate()[0].splitlines()
    return json.loads(lines[-1].decode('utf-8', 'replace')).get('__CURSOR') if lines else None


def message_of(entry):
    """Bytes that are no UTF-8 come as numbers."""
    said = entry.get('MESSAGE')
    if isinstance(said, list) and all(isinstance(each, int) for each in said):
        return bytes(bytearray(said)).decode('utf-8', 'replace')
    return one(said) or ''


def one(value):
    """A field may be there more than once."""
    return value[0] if isinstance(value, list) else value


def whole(text):
    return int(text) if text and text.isdigit() else None


def file_log(path, mark, since_ns=0, moments=()):
    """The same of a file: what was written behind the mark, also if it has been rotated since, and all of a new file."""
    periods, told = [Kept() for _ in range(len(moments) + 1)], {'log': path}
    latest_s = [since_ns // 1000000000]
    until = time.monotonic_ns() + READ_S * 1000000000

    def read(name, start):
        with open(name, 'rb') as file:
            file.seek(start)
            # What is written while we read is for the next time.
            left = os.fstat(file.fileno()).st_size - start
            while left > 0:
                text = file.readline(left)
                left -= len(text)
                text = text.decode('utf-8', 'replace').rstrip('\n')[:LINE_CHARACTERS]
                latest_s[0] = stamped_s(text, latest_s[0])
                kept = periods[bisect.bisect(moments, latest_s[0] * 1000)]
                kept.add({'log': path, 'text': text, 'wallMs': None, 'identifier': None, 'unit': None, 'pid': None, 'priority': None})
                if time.monotonic_ns() > until:
                    told['error'] = 'reading it took longer than %d s' % READ_S
                    break

    try:
        status = os.stat(path)
        goes_on = mark is None or mark[0] == status.st_ino and mark[1] <= status.st_size and mark[2] == checksum(path, mark[1])
        told['anew'] = not goes_on
        if mark and mark[0] != status.st_ino:
            for name in renamed(path, mark):
                read(name, mark[1])
                told['anew'] = False
        read(path, mark[1] if mark and goes_on else 0)
    except EnvironmentError as error:
        told['error'] = error.strerror
    return joined(told, periods)


def stamped_s(text, latest_s):
    """The time of a line's timestamp, or that of the lines before it if it has no later one."""
    stamp = STAMP.search(text, 0, 80)
    later_s = (int(stamp.group(1)) * 60 + int(stamp.group(2)) - latest_s) % ZONE_STEP_S if stamp else 0
    return latest_s if later_s > ZONE_STEP_S - OUT_OF_ORDER_S or latest_s + later_s > time.time() else latest_s + later_s


def renamed(path, mark):
    """The marked file under the name that rotation gave it, if it is still there and not compressed."""
    folder, name = os.path.split(path)
    others = [os.path.join(folder, other) for other in os.listdir(folder) if other.startswith(os.path.splitext(name)[0])]
    return [other for other in others if not other.endswith(('.gz', '.xz', '.bz2', '.zst')) and (stands(other) or [None])[0] == mark[0]][:1]


def mark(options):
    files = options['files']
    usual = usual_rates(options)
    cursor = last_cursor() if options['units'] or options['identifiers'] else None
    return {'wallNs': str(time.time_ns()), 'cursor': cursor, 'clocks': clocks(), 'files': {path: stands(path) for path in files}, 'usualPerSecond': usual}


def usual_rates(options):
    """Lines a second, by log."""
    began = time.monotonic_ns()
    files = {path: stands(path) for path in options['files']}
    counted = [(read, USUAL_JOURNAL_S) for read in journals({'wallNs': time.time_ns() - USUAL_JOURNAL_S * 1000000000}, options)]
    if files:
        time.sleep(USUAL_FILE_S)
    counted += [(file_log(path, stood), (time.monotonic_ns() - began) / 1e9) for path, stood in files.items()]
    return {told['log']: round((len(lines) + told['dropped']) / float(seconds), 1) for (told, lines), seconds in counted}


def moments_of(options):
    return sorted(time.time() * 1000 - age for age in options.get('agesMs', []))


def journals(mark, options):
    units, identifiers = options['units'], options['identifiers']
    return [journal(mark, units, identifiers, moments_of(options))] if units or identifiers else []


def stands(path):
    try:
        status = os.stat(path)
        return [status.st_ino, status.st_size, checksum(path, status.st_size)]
    except EnvironmentError:
        return None


def checksum(path, end):
    # A pipe has no size, and opening it would block.
    if end == 0:
        return 0
    with open(path, 'rb') as file:
        return zlib.crc32(file.read(min(end, CHECKED_BYTES)))


def started_ns():
    """When this machine was started, on its monotonic clock: its first process."""
    with open('/proc/%s/stat' % os.environ.get('HAYWIRE_MAIN_PID', 1), 'rb') as file:
        ticks = int(file.read().rpartition(b')')[2].split()[19])
    return ticks * 1000000000 // os.sysconf('SC_CLK_TCK')


def main():
    options = json.loads(sys.argv[1])
    options['files'] = [path for pattern in options['files'] for path in sorted(glob.glob(pattern)) or [pattern]]
    if options.get('areFilesOptional'):
        options['files'] = sorted(set(path for path in options['files'] if os.path.isfile(path)))
    since = options.get('since')
    if not since:
        print(json.dumps(mark(options)))
        return
    read = journals(since, options)
    read += [file_log(path, since['files'].get(path), int(since['wallNs']), moments_of(options)) for path in options['files']]
    clock = {'wallMs': time.time_ns() / 1e6, 'ns': str(time.monotonic_ns()), 'startedNs': str(started_ns())}
    print(json.dumps(dict(clock, logs=[told for told, _ in read])))
    for line in (line for _, lines in read for line in lines):
        print(json.dumps(line))


if __name__ == '__main__':
    main()
