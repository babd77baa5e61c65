# Debian's etcd 3.4, with the paths and the user of quay.io/coreos/etcd.
ARG BASE
FROM ${BASE}
RUN apt-get update && cd /tmp && apt-get download etcd-server etcd-client \
 && for package in etcd-*.deb; do dpkg-deb --extract $package package; done \
 && install -t /usr/local/bin package/usr/bin/etcd package/usr/bin/etcdctl && rm -r package etcd-*.deb
EXPOSE 2379 2380
CMD ["/usr/local/bin/etcd"]
