# The sidecar of a user's container: the tools for faults and probes, which the container's own image may lack.
ARG BASE=haywire/base:bookworm
FROM ${BASE}

RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      busybox-static curl iproute2 iputils-ping jq nftables procps python3 \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt/archives/*.deb

COPY programs/ /
ENV PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/run/image/bin
ENV HAYWIRE_USER_SHELLS=/run/image/shell
CMD ["python3", "-BES", "/usr/lib/haywire/main.py"]
