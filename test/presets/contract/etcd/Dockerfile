# The shape of https://github.com/etcd-io/etcd/blob/main/Dockerfile: distroless, so it has no shell and runs as root.
ARG BASE
FROM ${BASE} AS client
RUN apt-get update && cd /tmp && apt-get download etcd-server etcd-client \
 && for package in etcd-*.deb; do dpkg-deb --extract $package package; done \
 && install -t /usr/local/bin package/usr/bin/etcd* && rm -r package etcd-*.deb
# Unlike the official programs, Debian's need libc.
RUN mkdir -p /image/var/etcd && mkdir -m 1777 /image/tmp \
 && cp --parents -L /usr/local/bin/etcd* /etc/passwd /etc/group /etc/nsswitch.conf \
      $(ldd /usr/local/bin/etcd | grep -o '/[^ ]*') /image

FROM scratch
COPY --from=client /image /
WORKDIR /var/lib/etcd
EXPOSE 2379 2380
CMD ["/usr/local/bin/etcd"]
