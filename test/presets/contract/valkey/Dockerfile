# The shape of https://github.com/valkey-io/valkey-container/blob/mainline/8.0/debian/Dockerfile: no curl, no procps,
# and only the server runs as valkey. Its `make install` also links Redis's names.
ARG BASE
FROM ${BASE}
RUN groupadd --system --gid 999 valkey && useradd --system --uid 999 --gid valkey valkey \
 && apt-get update \
 && apt-get install -y --no-install-recommends systemd-standalone-sysusers systemd-standalone-tmpfiles valkey-tools
# All servers are one program, which goes by its name.
RUN cd /usr/local/bin && cp /usr/bin/valkey-check-rdb valkey-server && mv /usr/bin/valkey-cli . \
 && ln -s valkey-server valkey-sentinel && for name in cli server sentinel; do ln -s valkey-$name redis-$name; done \
 && install -d -o valkey -g valkey /data
COPY docker-entrypoint.sh /usr/local/bin/
VOLUME /data
WORKDIR /data
ENTRYPOINT ["docker-entrypoint.sh"]
EXPOSE 6379
CMD ["valkey-server"]
