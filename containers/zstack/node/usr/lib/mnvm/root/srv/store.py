"""What the platform knows, by table and uuid. Each change is one line of a file, on the disk before it is answered."""

import json
import os

BLOCK = 1 << 16
# Each start reads the whole file, so a deletion rewrites it if at least this many lines are obsolete.
OBSOLETE = 500


class Table:
    """Rows by uuid, in the order in which they came. An OrderedDict of MicroPython's reads all of them to find one."""

    def __init__(self):
        self.rows = []
        self.places = {}

    def put(self, uuid, row):
        if uuid in self.places:
            self.rows[self.places[uuid]] = row
        else:
            self.places[uuid] = len(self.rows)
            self.rows.append(row)

    def remove(self, uuid):
        if uuid in self.places:
            self.rows[self.places.pop(uuid)] = None

    def shrink(self):
        self.rows = self.values()
        self.places = {row['uuid']: place for place, row in enumerate(self.rows)}

    def values(self):
        return [row for row in self.rows if row is not None]

    def get(self, uuid, default=None):
        return self[uuid] if uuid in self else default

    def __getitem__(self, uuid):
        return self.rows[self.places[uuid]]

    def __contains__(self, uuid):
        return uuid in self.places

    def __iter__(self):
        return iter([row['uuid'] for row in self.values()])

    def __len__(self):
        return len(self.places)


class Store:
    def __init__(self, path):
        self.path = path
        self.tables = {}
        self.obsolete = 0
        torn = self.replay(path)
        self.file = open(path, 'a')
        if torn:
            self.file.write('\n')

    def replay(self, path):
        """True when the last line was cut off: it was never answered."""
        try:
            # As bytes: a line may be cut off in the middle of a character.
            file = open(path, 'rb')
        except OSError:
            return False
        line = b'\n'
        with file:
            for line in lines(file):
                try:
                    table, uuid, row = json.loads(line)
                except ValueError:
                    continue
                self.remember(table, uuid, row)
        return not line.endswith(b'\n')

    def remember(self, table, uuid, row):
        rows = self.table(table)
        if uuid in rows:
            self.obsolete += 2 if row is None else 1
        if row is None:
            rows.remove(uuid)
        else:
            rows.put(uuid, row)

    def table(self, name):
        if name not in self.tables:
            self.tables[name] = Table()
        return self.tables[name]

    def put(self, table, row):
        self.write(table, row['uuid'], row)

    def delete(self, table, uuid):
        self.write(table, uuid, None)
        # With many zones left, a rewrite would take longer than it saves.
        if self.obsolete >= max(OBSOLETE, 10 * len(self.table('zones'))):
            self.rewrite()

    def rewrite(self):
        """Keeps only the current rows. The rename is atomic, and ext4's journal commits it with the next change."""
        file = open(self.path + '.new', 'w')
        for name, table in self.tables.items():
            for row in table.values():
                file.write(line_of(name, row['uuid'], row))
            table.shrink()
        file.flush()
        os.rename(self.path + '.new', self.path)
        self.file.close()
        self.file, self.obsolete = file, 0

    def write(self, table, uuid, row):
        self.file.write(line_of(table, uuid, row))
        # MicroPython's flush is an fsync.
        self.file.flush()
        self.remember(table, uuid, row)


def line_of(table, uuid, row):
    return json.dumps([table, uuid, row]) + '\n'


def lines(file):
    """Each with its end. MicroPython itself reads them byte by byte: thousands would take ten seconds more."""
    rest = b''
    while True:
        block = file.read(BLOCK)
        *whole, rest = (rest + block).split(b'\n')
        for line in whole:
            yield line + b'\n'
        if not block:
            if rest:
                yield rest
            return


def new_uuid():
    return ''.join('%02x' % byte for byte in os.urandom(16))
