#!/bin/sh
set -e
grep -q quorum /usr/local/sbin/declare-queue
sed -i 's/,"arguments":{"x-queue-type":"quorum"}//' /usr/local/sbin/declare-queue
cat >> /usr/local/sbin/declare-queue <<'END'
curl -sf -X PUT -d '{"pattern":"^haywire$","definition":{"ha-mode":"all","ha-sync-mode":"automatic"}}' $api/policies/%2f/mirrored
END
sed -i 's/pause_minority/autoheal/' /etc/rabbitmq/rabbitmq.conf
