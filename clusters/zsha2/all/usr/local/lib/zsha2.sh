# shellcheck shell=sh
# What zsha2 and its monitor know about this node.
# shellcheck source=/dev/null
. /etc/zsha2/node.conf
dbvip=192.0.2.10

owns_vip() { [ -n "$(ip -o address show to $dbvip)" ]; }

runs() { systemctl is-active --quiet "$1"; }

serves() { curl -sf --max-time 2 -o /dev/null http://127.0.0.1:5000/; }

replication() { mariadb -e 'show slave status\G' 2> /dev/null; }

# field NAME prints that field of its input.
field() { sed -n "s/^ *$1: //p"; }

# Whether the database applies, within a second, all that it has received from the peer.
has_caught_up() {
  received=$(replication | field Gtid_IO_Pos)
  [ "$(mariadb -NBe "select master_gtid_wait('$received', 1)" 2> /dev/null)" = 0 ]
}
