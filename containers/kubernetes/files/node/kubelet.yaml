apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: { x509: { clientCAFile: /lab/certificate } }
clusterDomain: cluster.local
resolvConf: /dev/null
protectKernelDefaults: true # exit rather than change a sysctl
failCgroupV1: false
failSwapOn: false
oomScoreAdj: 0
# A deleted image could not be pulled again.
imageGCHighThresholdPercent: 100
evictionHard: { nodefs.available: 0%, imagefs.available: 0% }
