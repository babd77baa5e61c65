# The shape of https://github.com/nats-io/nats-docker/blob/main/2.14.x/scratch/Dockerfile: no shell, no users, no /tmp.
ARG BASE
ARG BOOKWORM
FROM ${BOOKWORM} AS client
RUN apt-get update && apt-get install -y --no-install-recommends libnats3.4 python3

# Unlike the official program, Debian's needs libc.
FROM ${BASE} AS unpacked
RUN apt-get update && cd /tmp && apt-get download nats-server && dpkg-deb --extract nats-server*.deb package \
 && install -D package/usr/*bin/nats-server /image/nats-server \
 && cp --parents -L $(ldd /image/nats-server | grep -o '/[^ ]*') /image \
 && printf 'port: 4222\nmonitor_port: 8222\n' > /image/nats-server.conf

FROM scratch
COPY --from=unpacked /image /
ENV PATH=$PATH:/
EXPOSE 4222 6222 8222
ENTRYPOINT ["/nats-server"]
CMD ["--config", "nats-server.conf"]
