# Like the official image, this has etcd and etcdctl but no shell. The programs come from Debian's packages.
ARG BASE=debian:bookworm-slim
FROM ${BASE} AS debian
RUN apt-get update && apt-get download etcd-server etcd-client \
 && for package in etcd-*.deb; do dpkg-deb --extract $package /package; done \
 && install -Dt /image/usr/bin /package/usr/bin/etcd /package/usr/bin/etcdctl \
 && cp --parents $(ldd /image/usr/bin/etcd | grep -o '/[^ ]*') /image

FROM scratch
COPY --from=debian /image /
ENTRYPOINT ["/usr/bin/etcd"]
