# The control plane or a worker. Kubernetes' own programs are mounted at /programs.
ARG BASE
FROM ${BASE}
RUN apt-get update && apt-get install -y --no-install-recommends \
      containerd runc containernetworking-plugins iptables nftables conntrack iproute2 etcd-server busybox-static
COPY files/ /
ENV PATH=/programs/bin:$PATH KUBECONFIG=/lab/kubeconfig
