# One image for the nodes of the ZStack twin; which of them a container is, is decided at boot by /etc/zstack.
ARG BASE=haywire/base:bookworm
FROM ${BASE}

# Debian 12 has no consul; that of Debian 11 runs on it.
RUN echo '#!/bin/sh\nexit 101' > /usr/sbin/policy-rc.d && chmod 755 /usr/sbin/policy-rc.d \
 && mirror=$(cat /etc/apt/sources.list /etc/apt/sources.list.d/* 2>/dev/null | sed -nE 's/^(deb|URIs:) +(\[[^]]*\] +)?([^ ]+).*/\3/p' | head -n 1) \
 && echo "deb $mirror bullseye main" > /etc/apt/sources.list.d/bullseye.list \
 && apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      systemd systemd-sysv openssh-server openssh-client procps iproute2 iputils-ping iputils-arping tcpdump nftables iptables curl \
      consul qemu-system-x86 python3 lz4 e2fsprogs sshfs \
 && rm -rf /usr/sbin/policy-rc.d /etc/apt/sources.list.d/bullseye.list /var/lib/apt/lists/* /var/cache/apt/archives/*.deb

# The management VM's kernel and system, apart from what is ours of it: that changes often.
COPY packages/ /
RUN apt-get update && /usr/lib/mnvm/build && rm -rf /var/lib/apt/lists/* /var/cache/apt/archives/*.deb

# ipmi_sim, for the BMCs: its package wants SNMP and all of Perl, for other programs in it.
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends libpopt0 \
 && cd /tmp && apt-get download openipmi libopenipmi0 \
 && dpkg-deb --fsys-tarfile openipmi_*.deb | tar -x -C / ./usr/bin/ipmi_sim \
 && dpkg-deb --fsys-tarfile libopenipmi0_*.deb | tar -x -C / --wildcards './usr/lib/*/lib*' \
 && ldconfig \
 && rm -rf /tmp/*.deb /var/lib/apt/lists/* /var/cache/apt/archives/*.deb

# Nothing that a container cannot use.
RUN systemctl mask systemd-udevd.service systemd-udevd-control.socket systemd-udevd-kernel.socket systemd-logind.service \
      getty.target console-getty.service systemd-journald-audit.socket systemd-modules-load.service sys-kernel-config.mount \
      sys-kernel-debug.mount sys-kernel-tracing.mount dev-hugepages.mount dev-mqueue.mount systemd-remount-fs.service \
      apt-daily.timer apt-daily-upgrade.timer dpkg-db-backup.timer e2scrub_all.timer fstrim.timer systemd-tmpfiles-clean.timer \
      e2scrub_reap.service systemd-update-utmp.service systemd-update-utmp-runlevel.service \
 && systemctl set-default multi-user.target \
 && rm -rf /etc/ssh/ssh_host_* /etc/motd /etc/update-motd.d/* /lib/systemd/system/consul.service /etc/consul* \
 && mkdir -p /var/log/journal /var/lib/haywire

COPY node/ /
COPY around/ /
# Modes as they should be, whatever the umask of the clone.
RUN chmod -R u=rwX,go=rX /usr/lib/z /usr/lib/haywire /usr/lib/kvmagent /usr/lib/mnvm /usr/bin/zsha /usr/bin/virsh /etc/systemd/system /etc/ssh/sshd_config.d \
 && python3 -B /usr/lib/z/suite.py /root/ZStack-Enterprise-HA-Suite-2.x.bin 1.5.7.0 \
 && systemctl enable haywire-boot.service shared-volume.service consul.service z.service z-fence.service kvmagent.service ssh.service

STOPSIGNAL SIGRTMIN+3
CMD ["/sbin/init"]
