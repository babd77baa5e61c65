# What all nodes share. Names and passwords come from the environment.
restapi:
  listen: 0.0.0.0:8008
  certfile: &certificate /etc/ssl/certs/ssl-cert-snakeoil.pem
  keyfile: &key /etc/ssl/private/ssl-cert-snakeoil.key
  cafile: *certificate # the nodes ask each other before a switchover
ctl: { insecure: true } # the certificate does not name their addresses
bootstrap:
  dcs:
    ttl: 20
    loop_wait: 3
    retry_timeout: 5
    synchronous_mode: true # without this, a failover can lose commits
    postgresql: { use_pg_rewind: true }
  initdb: [encoding: UTF8, data-checksums]
postgresql:
  listen: 0.0.0.0:5432
  data_dir: /var/lib/postgresql/data
  parameters: { ssl: 'on', ssl_cert_file: *certificate, ssl_key_file: *key }
  pg_hba:
    - local all all scram-sha-256
    - hostssl all all all scram-sha-256
    - hostssl replication replicator all scram-sha-256
