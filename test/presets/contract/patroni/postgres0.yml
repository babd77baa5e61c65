# Timeouts and replication are Patroni's defaults. Its sample configuration turns on pg_rewind.
restapi: { listen: '0.0.0.0:8008' }
bootstrap:
  dcs: { postgresql: { use_pg_rewind: true } }
  initdb: [encoding: UTF8, data-checksums]
  pg_hba: [host replication replicator all md5, host all all all md5]
postgresql: { listen: '0.0.0.0:5432', data_dir: /home/postgres/data, pgpass: /tmp/pgpass }
