versions:
  # Up to 2.6, mongosh has Node 20, as trixie does.
  oldest: { debian: trixie, conda: [mongodb=5.0], npm: [mongosh@2.6.0] }
  newest: { conda: [mongodb=8.3, nodejs=24], npm: [mongosh@2.12.0] }
printVersion: [env, GLIBC_TUNABLES=glibc.pthread.rseq=1, mongod, --version]
runs:
  power-loss:
    scenario: any/primary-power-loss
    verdict: passed
    reason: A secondary is elected after about 10 s. By default, a majority has each acknowledged write.
    source: https://www.mongodb.com/docs/manual/core/replica-set-elections/
  partition:
    scenario: any/primary-partitioned
    verdict: passed
    reason: The old primary cannot acknowledge a write without a majority, and steps down after 10 s.
    source: https://www.mongodb.com/docs/manual/core/replica-set-rollbacks/
  w1:
    scenario: any/primary-partitioned
    target: w1.yaml
    clientEnv: { W: '1' }
    verdict: failed
    failing: [no-data-loss]
    reason: The old primary acknowledges writes until it steps down, and rolls them back when it rejoins.
    source: https://www.mongodb.com/docs/manual/core/replica-set-rollbacks/
  arbiter:
    scenario: any/primary-partitioned
    target: arbiter.yaml
    clientEnv: { SERVERS: 'admin:p%40ss%2Fword@mongo1,mongo2:27018' }
    verdict: failed
    failing: [no-data-loss]
    reason: With two members and an arbiter, the default write concern is 1, so writes are rolled back.
    source: https://www.mongodb.com/docs/manual/reference/write-concern/#implicit-default-write-concern
health:
  service: mongo3
  process: mongod
  logOut: { impossible: 'Access control is off by default, and only a restart turns it on.' }
