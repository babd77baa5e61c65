versions:
  oldest: { conda: [mysql-server=8.0, mysql-client=8.0] }
  newest: { conda: [mysql-server=9.6, mysql-client=9.6] }
printVersion: [mysqld, --version]
runs:
  power-loss:
    scenario: any/primary-power-loss
    verdict: passed
    reason: >-
      The two others expel the primary and elect another. A majority has received each commit. The old primary rejoins
      at its start, because group_replication_start_on_boot is on by default.
    source:
      - https://dev.mysql.com/doc/refman/8.4/en/group-replication-responses-failure.html
      - https://dev.mysql.com/doc/refman/8.4/en/group-replication-system-variables.html#sysvar_group_replication_start_on_boot
  partition:
    scenario: any/primary-partitioned
    verdict: passed
    reason: >-
      The old primary keeps its role, but each commit blocks. After the heal it learns that it was expelled, rolls them
      back and rejoins.
    source:
      - https://dev.mysql.com/doc/refman/8.4/en/group-replication-responses-failure-partition.html
      - https://dev.mysql.com/doc/refman/8.4/en/group-replication-responses-failure-rejoin.html
  no-rejoin:
    scenario: any/primary-power-loss
    target: no-rejoin.yaml
    verdict: failed
    failing: [cluster-converges, standbys-follow-the-primary, replicas-have-the-same-records]
    reason: >-
      The old primary starts outside the group and stays there, so it receives no transactions. It is writable, but not
      primary. Nothing is lost.
    source: https://dev.mysql.com/doc/refman/8.4/en/group-replication-configuring-instances.html
health:
  service: mysql-3
  process: mysqld
  logOut:
    do: >-
      mysql -pexample -e "set sql_log_bin = 0; set global super_read_only = off;
      alter user root@localhost identified by 'other'"
    undo: >-
      mysql -pother -e "set sql_log_bin = 0; alter user root@localhost identified by 'example';
      set global super_read_only = on"
