# Patroni, etcd and HAProxy from one image. PostgreSQL and the REST API use passwords and TLS.
x-image: &image
  build:
    context: .
    network: host
    # Haywire sets this variable, so that the example also builds without a registry.
    args: { BASE: '${HAYWIRE_BASE_IMAGE:-debian:bookworm-slim}' }

x-etcd: &etcd
  <<: *image
  command: etcd
  environment:
    ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
    ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
    ETCD_INITIAL_CLUSTER: etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380

services:
  etcd1: { <<: *etcd, hostname: etcd1 }
  etcd2: { <<: *etcd, hostname: etcd2 }
  etcd3: { <<: *etcd, hostname: etcd3 }
  haproxy: { <<: *image, command: haproxy, env_file: patroni.env, expose: [5000] }
  patroni1: { <<: *image, hostname: patroni1, env_file: patroni.env, environment: { PATRONI_NAME: patroni1 } }
  patroni2: { <<: *image, hostname: patroni2, env_file: patroni.env, environment: { PATRONI_NAME: patroni2 } }
  patroni3: { <<: *image, hostname: patroni3, env_file: patroni.env, environment: { PATRONI_NAME: patroni3 } }
