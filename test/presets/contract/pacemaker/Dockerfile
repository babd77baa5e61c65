# Pacemaker has no official image. This has Debian's, and nginx as the service behind the virtual address.
ARG BASE
FROM ${BASE}
RUN apt-get update && apt-get install -y --no-install-recommends \
      corosync pacemaker pacemaker-cli-utils resource-agents iproute2 nginx-light curl
# Newer packages leave this folder to systemd.
RUN mkdir -p /var/lib/corosync
COPY corosync.conf /etc/corosync/
COPY --chown=hacluster:haclient cib.xml /var/lib/pacemaker/cib/
