# The official image with a standby, as in https://www.postgresql.org/docs/15/warm-standby.html#STREAMING-REPLICATION
services:
  primary:
    image: haywire/contract-postgres
    environment: { POSTGRES_PASSWORD: example }
  standby:
    image: haywire/contract-postgres
    user: postgres
    environment: { PGPASSWORD: example }
    command:
      - sh
      - -c
      - |
        until [ -s "$$PGDATA/PG_VERSION" ] || pg_basebackup -h primary -D "$$PGDATA" -R -c fast; do sleep 1; done
        exec postgres
