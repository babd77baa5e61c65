versions:
  oldest: { debian: bookworm, args: { ADDED_PACKAGE: keepalived } }
  newest: { debian: testing, args: { ADDED_PACKAGE: keepalived } }
printVersion: [mariadbd, --version]
needsOwnImage: its nodes also run keepalived, which the official image lacks
runs:
  power-loss:
    scenario: any/primary-power-loss
    verdict: passed
    mayFail: [no-data-loss]
    reason: >-
      The other server takes the address after 3.6 s, and keeps it. The old primary returns and catches up. Replication
      is asynchronous, so its last write may be missing until the new primary has reconnected, which can take minutes.
    source:
      - https://www.rfc-editor.org/rfc/rfc3768#section-6.4
      - https://mariadb.com/kb/en/change-master-to/#master_connect_retry
  partition:
    scenario: any/primary-partitioned
    verdict: failed
    failing: [no-split-brain, demotion-before-takeover]
    mayFail: [no-data-loss, vip-announced-after-takeover]
    reason: >-
      Neither VRRP nor replication has a quorum, so both servers have the address and commit. Each gets the other's
      writes only once it has reconnected. If the backup hears the master first after the heal, the master sends no
      gratuitous ARP.
    source:
      - https://www.rfc-editor.org/rfc/rfc3768#section-6.4
      - https://mariadb.com/kb/en/replication-overview/#ring-replication
      - https://github.com/acassen/keepalived/issues/160
health:
  service: mariadb-2
  process: mariadbd
  logOut:
    do: mariadb -pexample -e "set sql_log_bin = 0; alter user root@localhost identified by 'other'"
    undo: mariadb -pother -e "set sql_log_bin = 0; alter user root@localhost identified by 'example'"
