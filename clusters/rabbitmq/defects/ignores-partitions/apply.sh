#!/bin/sh
set -e
grep -q pause_minority /etc/rabbitmq/rabbitmq.conf
sed -i 's/pause_minority/ignore/' /etc/rabbitmq/rabbitmq.conf
