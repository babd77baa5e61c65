# Valkey with Sentinel. It differs from Redis only in its names.
extends: redis
recognize: ^(?!.*sentinel)(\S*/)?valkey(-server)?($|[ :@])|^VALKEY_REPLICATION_MODE$
endpoints: { redis: null, valkey: 'tcp://NODE:6379' }
onNodes:
  env:
    REDIS_PRODUCT: &product |
      product=valkey
      for setting in PASSWORD PASSWORD_FILE USERNAME PORT_NUMBER SENTINEL_PASSWORD SENTINEL_PORT_NUMBER \
        TLS_CA_FILE TLS_CERT_FILE TLS_KEY_FILE WAIT_REPLICAS; do
        eval "REDIS_$setting=\${REDIS_$setting:-\$VALKEY_$setting}"
      done
      : "${REDIS_MASTER_SET:=$VALKEY_PRIMARY_SET}" "${REDISCLI_AUTH:=$VALKEYCLI_AUTH}"
      # The client would prefer this to a Sentinel's own password.
      unset VALKEYCLI_AUTH
  services: [valkey-server]
  logs:
    units: [valkey-server.service, valkey.service, valkey-sentinel.service]
    files: [/var/log/valkey/*.log]
clientCommands: { env: { REDIS_PRODUCT: *product } }
dataDirectories: [/data, /bitnami/valkey/data]
