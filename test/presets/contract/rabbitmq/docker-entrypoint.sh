#!/bin/sh
# Runs RabbitMQ's programs as its own user, as the official image does.
case $1 in rabbitmq*) exec gosu rabbitmq "$@" ;; esac
exec "$@"
