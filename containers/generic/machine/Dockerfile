# What the nodes of any cluster in containers are built on: Debian with systemd and SSH, and by what Haywire cuts networks
# and looks at nodes.
ARG BASE=haywire/base:bookworm
FROM ${BASE}

# While an image is built on it no package starts what it brings.
ENV DEBIAN_FRONTEND=noninteractive
RUN echo '#!/bin/sh\nexit 101' > /usr/sbin/policy-rc.d && chmod 755 /usr/sbin/policy-rc.d \
 && apt-get update \
 && apt-get install -y --no-install-recommends \
      systemd systemd-sysv dbus openssh-server procps iproute2 iputils-ping iputils-arping nftables curl python3 \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt/archives/*.deb

# Nothing that a container cannot use.
RUN systemctl mask systemd-udevd.service systemd-udevd-control.socket systemd-udevd-kernel.socket systemd-logind.service \
      getty.target console-getty.service systemd-journald-audit.socket systemd-modules-load.service sys-kernel-config.mount \
      sys-kernel-debug.mount sys-kernel-tracing.mount dev-hugepages.mount dev-mqueue.mount systemd-remount-fs.service \
      apt-daily.timer apt-daily-upgrade.timer dpkg-db-backup.timer e2scrub_all.timer fstrim.timer systemd-tmpfiles-clean.timer \
      e2scrub_reap.service systemd-update-utmp.service systemd-update-utmp-runlevel.service \
 && systemctl set-default multi-user.target \
 && rm -f /etc/ssh/ssh_host_* /etc/motd /etc/update-motd.d/* \
 && mkdir -p /var/log/journal \
 && echo 'AcceptEnv HAYWIRE_*\nMaxSessions 1000\nMaxStartups 1000' > /etc/ssh/sshd_config.d/clients.conf

COPY programs/ /

STOPSIGNAL SIGRTMIN+3
CMD ["/sbin/init"]
