# The official image with a standby, as in https://www.postgresql.org/docs/15/warm-standby.html#STREAMING-REPLICATION
services:
  primary:
    image: '${CONTRACT_IMAGE:-haywire/contract-postgres:newest}'
    environment: { POSTGRES_PASSWORD: example }
    volumes: ['./allow-replication.sh:/docker-entrypoint-initdb.d/allow-replication.sh:ro']
  standby:
    image: '${CONTRACT_IMAGE:-haywire/contract-postgres:newest}'
    user: postgres
    environment: { PGPASSWORD: example }
    command:
      - sh
      - -c
      - |
        until [ -s "$$PGDATA/PG_VERSION" ] || pg_basebackup -h primary -D "$$PGDATA" -R -c fast; do sleep 1; done
        chmod 700 "$$PGDATA"
        exec postgres
