#!/bin/sh
# Writes Patroni's configuration and starts it. As in Patroni's own image, the passwords leave the environment.
set -eu
umask 077
cat > patroni.yml << END
bootstrap:
  dcs:
    ttl: 20
    loop_wait: 3
    retry_timeout: 5
    synchronous_mode: $SYNCHRONOUS_MODE
    postgresql:
      use_pg_rewind: true
      pg_hba: [host all all all scram-sha-256, host replication $PATRONI_REPLICATION_USERNAME all scram-sha-256]
  initdb: [encoding: UTF8, data-checksums]
restapi:
  connect_address: $PATRONI_KUBERNETES_POD_IP:8008
postgresql:
  connect_address: $PATRONI_KUBERNETES_POD_IP:5432
  authentication:
    superuser: { password: '$PATRONI_SUPERUSER_PASSWORD' }
    replication: { password: '$PATRONI_REPLICATION_PASSWORD' }
END
unset PATRONI_SUPERUSER_PASSWORD PATRONI_REPLICATION_PASSWORD
exec patroni patroni.yml
