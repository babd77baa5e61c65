# The shape of https://github.com/docker-library/rabbitmq/blob/master/4.2/ubuntu/Dockerfile: Erlang and RabbitMQ in
# /opt, no erl_call on the PATH, no curl, and only the entry point changes to the user rabbitmq.
ARG BASE
ARG BOOKWORM
FROM ${BOOKWORM} AS client
RUN apt-get update && apt-get install -y --no-install-recommends python3-pika

FROM ${BASE}
RUN groupadd --system --gid 999 rabbitmq \
 && useradd --system --uid 999 --gid rabbitmq --home-dir /var/lib/rabbitmq rabbitmq \
 && apt-get update && apt-get install -y --no-install-recommends gosu procps rabbitmq-server
RUN mkdir -p /opt/erlang/bin /opt/erlang/lib && cp -a /usr/lib/erlang /opt/erlang/lib/ \
 && cp -aL /usr/lib/rabbitmq/lib/rabbitmq_server-* /opt/rabbitmq \
 && find /usr/bin -lname '*erlang*' -delete \
 && rm -rf /usr/lib/erlang /usr/lib/rabbitmq /usr/*bin/rabbitmq* /usr/bin/erl_call /usr/bin/python3* \
      /usr/bin/systemctl /usr/bin/journalctl /etc/rabbitmq /var/lib/rabbitmq \
 && cd /opt/erlang/lib/erlang && sed -i --follow-symlinks "s,/usr/lib/erlang,$PWD," bin/erl erts-*/bin/erl \
 && ln -sfr erts-*/bin/erl_call bin/erl_call \
 && for name in epmd erl erlc escript run_erl to_erl; do ln -s ../lib/erlang/bin/$name /opt/erlang/bin/; done \
 && install -d -m 1777 -o rabbitmq -g rabbitmq /var/lib/rabbitmq /var/log/rabbitmq /etc/rabbitmq /etc/rabbitmq/conf.d \
 && printf 'loopback_users.guest = false\nlog.console = true\n' > /etc/rabbitmq/conf.d/10-defaults.conf \
 && echo '[rabbitmq_prometheus].' > /etc/rabbitmq/enabled_plugins \
 && ln -s /var/lib/rabbitmq/.erlang.cookie /root/
ENV PATH=/opt/rabbitmq/sbin:/opt/erlang/bin:$PATH RABBITMQ_HOME=/opt/rabbitmq RABBITMQ_DATA_DIR=/var/lib/rabbitmq \
    HOME=/var/lib/rabbitmq LANG=C.UTF-8 LANGUAGE=C.UTF-8 LC_ALL=C.UTF-8 RUNNING_UNDER_SYSTEMD=true
COPY docker-entrypoint.sh /usr/local/bin/
VOLUME /var/lib/rabbitmq
EXPOSE 4369 5671 5672 15691 15692 25672
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["rabbitmq-server"]
