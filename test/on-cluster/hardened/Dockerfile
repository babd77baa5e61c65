# Two machines as a hardening guide leaves them: firewalld on iptables and no nft, sudo with a password and
# pam_faillock, and noexec on /tmp. The target file gives /var its own disk.
ARG BASE
FROM ${BASE}
RUN apt-get update && apt-get install -y --no-install-recommends firewalld iptables sudo \
 && apt-get purge -y nftables && rm -rf /var/lib/apt/lists/*

RUN sed -i 's/^FirewallBackend=.*/FirewallBackend=iptables/' /etc/firewalld/firewalld.conf \
 && firewall-offline-cmd --add-service=http \
 && useradd --create-home --shell /bin/bash --groups sudo admin && echo admin:correct-horse | chpasswd \
 && ln -s ../hardened.service /etc/systemd/system/multi-user.target.wants/hardened.service
