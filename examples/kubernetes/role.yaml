# The rights that Haywire needs. Nothing here grants them: bind them to your user or service account.
#   kubectl -n NAMESPACE apply -f role.yaml
#   kubectl -n NAMESPACE create rolebinding haywire --role haywire --user USER
# RBAC knows no selectors, so the Role covers every pod of the namespace, and thus the secrets that pods can mount.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: haywire }
rules:
  # Required: recognize the cluster, watch the members and their Services, and run commands.
  - { apiGroups: [''], resources: [namespaces, pods/log], verbs: [get] }
  - { apiGroups: [''], resources: [pods], verbs: [get, list, watch] }
  - { apiGroups: [''], resources: [pods/exec], verbs: [get, create] }
  - { apiGroups: [''], resources: [services], verbs: [list] }
  - { apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list] }
  # The client pod. As a Job, it deletes itself even if the test host is lost.
  - { apiGroups: [''], resources: [pods], verbs: [create, delete] }
  - { apiGroups: [batch], resources: [jobs], verbs: [create, list, delete] }
  # Optional: explain a blocked client, notice an operator, and refuse a deletion that would start a pending update.
  - { apiGroups: [networking.k8s.io], resources: [networkpolicies], verbs: [list] }
  - { apiGroups: [apps], resources: [statefulsets], verbs: [get] }
  # Only for variables that name a Secret. List those Secrets here.
  # - { apiGroups: [''], resources: [secrets], resourceNames: [NAME], verbs: [get] }
  # Without one of these, the scenarios that need it are skipped: network and process faults, and eviction.
  - { apiGroups: [''], resources: [pods/ephemeralcontainers], verbs: [get, patch] }
  - { apiGroups: [''], resources: [pods/eviction], verbs: [create] }
---
# Only for `kubernetes.workers`. A drain evicts the pods of every namespace. A power loss needs only `get` on nodes.
#   kubectl create clusterrolebinding haywire-drain --clusterrole haywire-drain --user USER
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: haywire-drain }
rules:
  - { apiGroups: [''], resources: [nodes], verbs: [get, patch] }
  - { apiGroups: [''], resources: [pods], verbs: [list] }
  - { apiGroups: [''], resources: [pods/eviction], verbs: [create] }
