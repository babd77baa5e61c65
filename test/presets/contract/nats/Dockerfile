# Debian's NATS 2.9, with the entry point and ports of the official image. libnats is for the client.
ARG BASE
FROM ${BASE}
RUN apt-get update && apt-get install -y --no-install-recommends libnats3.4 python3 \
 && cd /tmp && apt-get download nats-server && dpkg-deb --extract nats-server*.deb package \
 && install package/usr/*bin/nats-server /nats-server && rm -r package nats-server*.deb
EXPOSE 4222 6222 8222
ENTRYPOINT ["/nats-server"]
