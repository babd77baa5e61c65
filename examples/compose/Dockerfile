# An image with etcd and nothing else, not even a shell. The program comes from Debian's package.
ARG BASE=debian:bookworm-slim
FROM ${BASE} AS debian
RUN apt-get update && apt-get download etcd-server && dpkg-deb --extract etcd-server_*.deb /package \
 && install -D /package/usr/bin/etcd /image/usr/bin/etcd \
 && cp --parents $(ldd /image/usr/bin/etcd | grep -o '/[^ ]*') /image

FROM scratch
COPY --from=debian /image /
ENTRYPOINT ["/usr/bin/etcd"]
