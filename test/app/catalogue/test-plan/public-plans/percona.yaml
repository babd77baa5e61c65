plan: Patroni, after Percona
cases:
  - { id: stop, title: Patroni stops on the leader, steps: [{ fault: stop, on: primary }] }
  - id: replication
    title: A row reaches the replicas
    steps:
      - { do: psql -c "insert into t select '$HAYWIRE_UNIQUE'" }
      - { check: { command: psql -Atc 'table t', expect: $HAYWIRE_UNIQUE }, on: standbys, within: 10s }
  - { id: switchover, title: The leader hands over, steps: [{ fault: switchover, with: { to: standby } }] }
