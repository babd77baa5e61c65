# Debian's RabbitMQ 3.10, with the user, variables and defaults of the official image. pika is for the client.
ARG BASE
FROM ${BASE}
RUN apt-get update && apt-get install -y --no-install-recommends openssl rabbitmq-server python3-pika
# The official image has no erl_call on its PATH.
RUN rm -rf /usr/bin/erl_call /var/lib/rabbitmq/.erlang.cookie /var/lib/rabbitmq/mnesia && mkdir -p /etc/rabbitmq/conf.d \
 && printf 'loopback_users.guest = false\nlog.console = true\n' >/etc/rabbitmq/conf.d/10-defaults.conf
ENV PATH=/usr/lib/rabbitmq/bin:$PATH HOME=/var/lib/rabbitmq LANG=C.UTF-8 RABBITMQ_LOGS=-
VOLUME /var/lib/rabbitmq
EXPOSE 4369 5671 5672 25672
ENTRYPOINT ["setpriv", "--reuid=rabbitmq", "--regid=rabbitmq", "--init-groups"]
CMD ["rabbitmq-server"]
