# Stands in for Docker Hub's busybox, so that the lab needs no registry. It is also each pod's pause container.
ARG BASE
FROM ${BASE} AS debian
RUN apt-get update && apt-get download busybox-static && dpkg-deb --extract busybox-static_*.deb /package \
 && install -D /package/bin/busybox /image/bin/busybox && chroot /image /bin/busybox --install /bin \
 && mkdir -m 1777 /image/tmp

FROM scratch
COPY --from=debian /image /
CMD ["/bin/sleep", "2147483647"]
