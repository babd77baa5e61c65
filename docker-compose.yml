# Starts the twins (simulated clusters) manually: docker compose up -d (v2), or docker-compose up -d (v1.29).
# Generated from containers/ by `npm run compose`. Do not edit.
#
# ssm
#   GUI      https://10.93.0.12:8443   user admin, password Haywire-1
#   console  ssh -i KEY admin@10.93.0.5   # primary-node; heartbeat 10.93.1.4; root@… is a shell
#   console  ssh -i KEY admin@10.93.0.10   # secondary-node; heartbeat 10.93.1.5; root@… is a shell
#   Central  ssh -i KEY root@10.93.0.90   # Cisco Software Central; `central help`
#   product  https://10.93.0.21   ssh -i KEY admin@10.93.0.21   # annanr-39
#   product  https://10.93.0.22   ssh -i KEY admin@10.93.0.22   # cucmpub
#   product  https://10.93.0.23   ssh -i KEY admin@10.93.0.23   # pi37
#   product  https://10.93.0.24   ssh -i KEY admin@10.93.0.24   # cucm-pub-30
#   KEY      the file "id" in the volume "credentials"
#   network  SSM_PUBLIC=10.93.0 is the prefix of a /24 that must be free on this host
#   network  SSM_HEARTBEAT=10.93.1 is the prefix of a /24 that must be free on this host
#
# zstack: docker compose --profile zstack up -d
#   web UI   http://10.93.10.20:5000   user admin, password Haywire-1
#   API      http://10.93.10.20:8080/zstack/v1
#   console  ssh -i KEY root@10.93.10.11   # nfs-1: zsha status
#   console  ssh -i KEY root@10.93.10.12   # nfs-2: zsha status
#   console  ssh -i KEY root@10.93.10.13   # nfs-3: zsha status
#   KEY      the file "id" in the volume "zstack-credentials"
#   network  ZSTACK_MANAGEMENT=10.93.10 is the prefix of a /24 that must be free on this host
#   network  ZSTACK_STORAGE=10.93.11 is the prefix of a /24 that must be free on this host
#   network  ZSTACK_DATA=10.93.12 is the prefix of a /24 that must be free on this host
#
# expressway: docker compose --profile expressway up -d
#   pages    https://10.93.20.15   user admin, password Haywire-1   # expc01
#   console  ssh -i KEY admin@10.93.20.15   # expc01; root@… is a shell
#   pages    https://10.93.20.16   user admin, password Haywire-1   # expc02
#   console  ssh -i KEY admin@10.93.20.16   # expc02; root@… is a shell
#   KEY      the file "id" in the volume "expressway-credentials"
#   network  EXPRESSWAY_PUBLIC=10.93.20 is the prefix of a /24 that must be free on this host
#
# image     `npx haywire engine start` builds the images without a registry, and prints their DOCKER_HOST
# remove    docker compose down --volumes (with the same --profile)
services:
  credentials:
    image: haywire/ssm-node:latest
    labels:
      io.haywire: container
      io.haywire.lab: by-hand
    build:
      context: ./containers/ssm
      network: host
      args:
        BASE: ${HAYWIRE_BASE:-debian:bookworm-slim}
    entrypoint:
      - /bin/sh
      - -c
    command:
      - |-
        set -e
        cd /credentials
        [ -e id.pub ] || ssh-keygen -q -t ed25519 -N '' -f id
        [ -e host-key.pub ] || ssh-keygen -q -t ed25519 -N '' -f host-key
        [ -e certified ] || { sh /tls.sh . IP:${SSM_PUBLIC:-10.93.0}.90 DNS:primary-node IP:${SSM_PUBLIC:-10.93.0}.5 DNS:secondary-node IP:${SSM_PUBLIC:-10.93.0}.10 DNS:annanr-39 IP:${SSM_PUBLIC:-10.93.0}.21 DNS:cucmpub IP:${SSM_PUBLIC:-10.93.0}.22 DNS:pi37 IP:${SSM_PUBLIC:-10.93.0}.23 DNS:cucm-pub-30 IP:${SSM_PUBLIC:-10.93.0}.24 IP:${SSM_PUBLIC:-10.93.0}.12 DNS:ssm-on-prem.test; touch certified; }
    volumes:
      - credentials:/credentials
      - ./containers/ssm/tls.sh:/tls.sh:ro
    network_mode: none
  primary-node:
    image: haywire/ssm-node:latest
    labels:
      io.haywire: container
      io.haywire.lab: by-hand
    hostname: primary-node
    depends_on:
      credentials:
        condition: service_completed_successfully
    environment:
      FILE_0: |
        NODE=primary-node
        PEER=secondary-node
        PUBLIC_IP=${SSM_PUBLIC:-10.93.0}.5
        PUBLIC_PREFIX=24
        PEER_PUBLIC_IP=${SSM_PUBLIC:-10.93.0}.10
        HEARTBEAT_IP=${SSM_HEARTBEAT:-10.93.1}.4
        PEER_HEARTBEAT_IP=${SSM_HEARTBEAT:-10.93.1}.5
        VIP=${SSM_PUBLIC:-10.93.0}.12
        GATEWAY=${SSM_PUBLIC:-10.93.0}.1
        VERSION=8-202006
        ADMIN_PASSWORD=${SSM_ADMIN_PASSWORD:-Haywire-1}
        CENTRAL=${SSM_PUBLIC:-10.93.0}.90
    command:
      - /bin/sh
      - -c
      - |-
        set -e
        install -D -m 644 /dev/null /etc/ssm/cluster.conf
        printf %s "$$FILE_0" > /etc/ssm/cluster.conf
        install -D -m 644 /credentials/id.pub /etc/ssm/authorized_keys
        install -D -m 600 /credentials/host-key /etc/ssm/ssh_host_key
        install -D -m 644 /credentials/ca.crt /etc/ssm/tls/ca.crt
        install -D -m 644 /credentials/licensing-ca.crt /etc/ssm/tls/licensing-ca.crt
        install -D -m 644 /credentials/server.crt /etc/ssm/tls/server.crt
        install -D -m 640 /credentials/server.key /etc/ssm/tls/server.key
        exec "$$@"
      - sh
      - /bin/sh
      - -c
      - '[ "$$(stat -fc %T /sys/fs/cgroup)" != cgroup2fs ] || { umount /sys/fs/cgroup && mount -t cgroup2 cgroup2 /sys/fs/cgroup; }; exec /sbin/init'
    volumes:
      - /sys/fs/cgroup:/sys/fs/cgroup:ro
      - credentials:/credentials:ro
      - ./harness/engine/disks/programs/own-disk:/usr/lib/haywire/own-disk:ro
    networks:
      public:
        ipv4_address: ${SSM_PUBLIC:-10.93.0}.5
        priority: 1000
      heartbeat:
        ipv4_address: ${SSM_HEARTBEAT:-10.93.1}.4
        priority: 900
    cap_add:
      - SYS_ADMIN
      - NET_ADMIN
      - NET_RAW
      - SYS_NICE
    tmpfs:
      - /run
      - /run/lock
      - /tmp
    security_opt:
      - seccomp=unconfined
      - apparmor=unconfined
      - label=disable
      - no-new-privileges=false
    shm_size: 256m
    device_cgroup_rules:
      - b 7:* rwm
      - c 10:237 rwm
  secondary-node:
    image: haywire/ssm-node:latest
    labels:
      io.haywire: container
      io.haywire.lab: by-hand
    hostname: secondary-node
    depends_on:
      credentials:
        condition: service_completed_successfully
    environment:
      FILE_0: |
        NODE=secondary-node
        PEER=primary-node
        PUBLIC_IP=${SSM_PUBLIC:-10.93.0}.10
        PUBLIC_PREFIX=24
        PEER_PUBLIC_IP=${SSM_PUBLIC:-10.93.0}.5
        HEARTBEAT_IP=${SSM_HEARTBEAT:-10.93.1}.5
        PEER_HEARTBEAT_IP=${SSM_HEARTBEAT:-10.93.1}.4
        VIP=${SSM_PUBLIC:-10.93.0}.12
        GATEWAY=${SSM_PUBLIC:-10.93.0}.1
        VERSION=8-202006
        ADMIN_PASSWORD=${SSM_ADMIN_PASSWORD:-Haywire-1}
        CENTRAL=${SSM_PUBLIC:-10.93.0}.90
    command:
      - /bin/sh
      - -c
      - |-
        set -e
        install -D -m 644 /dev/null /etc/ssm/cluster.conf
        printf %s "$$FILE_0" > /etc/ssm/cluster.conf
        install -D -m 644 /credentials/id.pub /etc/ssm/authorized_keys
        install -D -m 600 /credentials/host-key /etc/ssm/ssh_host_key
        install -D -m 644 /credentials/ca.crt /etc/ssm/tls/ca.crt
        install -D -m 644 /credentials/licensing-ca.crt /etc/ssm/tls/licensing-ca.crt
        install -D -m 644 /credentials/server.crt /etc/ssm/tls/server.crt
        install -D -m 640 /credentials/server.key /etc/ssm/tls/server.key
        exec "$$@"
      - sh
      - /bin/sh
      - -c
      - '[ "$$(stat -fc %T /sys/fs/cgroup)" != cgroup2fs ] || { umount /sys/fs/cgroup && mount -t cgroup2 cgroup2 /sys/fs/cgroup; }; exec /sbin/init'
    volumes:
      - /sys/fs/cgroup:/sys/fs/cgroup:ro
      - credentials:/credentials:ro
      - ./harness/engine/disks/programs/own-disk:/usr/lib/haywire/own-disk:ro
    networks:
      public:
        ipv4_address: ${SSM_PUBLIC:-10.93.0}.10
        priority: 1000
      heartbeat:
        ipv4_address: ${SSM_HEARTBEAT:-10.93.1}.5
        priority: 900
    cap_add:
      - SYS_ADMIN
      - NET_ADMIN
      - NET_RAW
      - SYS_NICE
    tmpfs:
      - /run
      - /run/lock
      - /tmp
    security_opt:
      - seccomp=unconfined
      - apparmor=unconfined
      - label=disable
      - no-new-privileges=false
    shm_size: 256m
    device_cgroup_rules:
      - b 7:* rwm
      - c 10:237 rwm
  client:
    image: haywire/ssm-node:latest
    labels:
      io.haywire: container
      io.haywire.lab: by-hand
    hostname: client
    depends_on:
      credentials:
        condition: service_completed_successfully
    environment:
      FILE_0: |
        NODE=client
    command:
      - /bin/sh
      - -c
      - |-
        set -e
        install -D -m 644 /dev/null /etc/ssm/cluster.conf
        printf %s "$$FILE_0" > /etc/ssm/cluster.conf
        install -D -m 644 /credentials/id.pub /etc/ssm/authorized_keys
        install -D -m 600 /credentials/host-key /etc/ssm/ssh_host_key
        exec "$$@"
      - sh
      - /usr/lib/haywire/around
      - client
    volumes:
      - credentials:/credentials:ro
    networks:
      public:
        ipv4_address: ${SSM_PUBLIC:-10.93.0}.100
        priority: 1000
    cap_add:
      - NET_ADMIN
      - NET_RAW
    tmpfs:
      - /run
      - /tmp
  software-central:
    image: haywire/ssm-node:latest
    labels:
      io.haywire: container
      io.haywire.lab: by-hand
    hostname: software-central
    depends_on:
      credentials:
        condition: service_completed_successfully
    environment:
      FILE_0: |
        NODE=software-central
    command:
      - /bin/sh
      - -c
      - |-
        set -e
        install -D -m 644 /dev/null /etc/ssm/cluster.conf
        printf %s "$$FILE_0" > /etc/ssm/cluster.conf
        install -D -m 644 /credentials/id.pub /etc/ssm/authorized_keys
        install -D -m 600 /credentials/host-key /etc/ssm/ssh_host_key
        install -D -m 644 /credentials/central.crt /etc/central/tls/server.crt
        install -D -m 600 /credentials/central.key /etc/central/tls/server.key
        install -D -m 644 /credentials/licensing-ca.crt /etc/central/tls/ca.crt
        install -D -m 600 /credentials/licensing-ca.key /etc/central/tls/ca.key
        exec "$$@"
      - sh
      - /usr/lib/haywire/around
      - central
    volumes:
      - credentials:/credentials:ro
    networks:
      public:
        ipv4_address: ${SSM_PUBLIC:-10.93.0}.90
        priority: 1000
    tmpfs:
      - /run
      - /tmp
  annanr-39:
    image: haywire/ssm-node:latest
    labels:
      io.haywire: container
      io.haywire.lab: by-hand
    hostname: annanr-39
    depends_on:
      credentials:
        condition: service_completed_successfully
    environment:
      FILE_0: |
        NODE=annanr-39
        KIND=prime
        UDI='UDI_PID:PI-SOFTWARE; UDI_SN:annanr-39;'
        LICENCES='Prime Infrastructure 3.x, BASE Lic.=1;Prime Infrastructure 3.x, Lifecycle Lic.=34'
        HOSTS='${SSM_PUBLIC:-10.93.0}.12 ssm-on-prem.test'
    command:
      - /bin/sh
      - -c
      - |-
        set -e
        install -D -m 644 /dev/null /etc/ssm/cluster.conf
        printf %s "$$FILE_0" > /etc/ssm/cluster.conf
        install -D -m 644 /credentials/id.pub /etc/ssm/authorized_keys
        install -D -m 600 /credentials/host-key /etc/ssm/ssh_host_key
        install -D -m 644 /credentials/licensing-ca.crt /etc/ssm/tls/licensing-ca.crt
        install -D -m 644 /credentials/server.crt /etc/ssm/tls/server.crt
        install -D -m 600 /credentials/server.key /etc/ssm/tls/server.key
        exec "$$@"
      - sh
      - /usr/lib/haywire/around
      - product
    volumes:
      - credentials:/credentials:ro
    networks:
      public:
        ipv4_address: ${SSM_PUBLIC:-10.93.0}.21
        priority: 1000
    tmpfs:
      - /run
      - /tmp
  cucmpub:
    image: haywire/ssm-node:latest
    labels:
      io.haywire: container
      io.haywire.lab: by-hand
    hostname: cucmpub
    depends_on:
      credentials:
        condition: service_completed_successfully
    environment:
      FILE_0: |
        NODE=cucmpub
        KIND=cucm
        UDI='UDI_PID:UCM; UDI_SN:cucmpub;'
        LICENCES='UC Manager Enhanced License (12.x)=3;UC Manager Enhanced Plus License (12.x)=1;UC Manager Telepresence Room License (12.x)=1'
        HOSTS='${SSM_PUBLIC:-10.93.0}.12 ssm-on-prem.test'
    command:
      - /bin/sh
      - -c
      - |-
        set -e
        install -D -m 644 /dev/null /etc/ssm/cluster.conf
        printf %s "$$FILE_0" > /etc/ssm/cluster.conf
        install -D -m 644 /credentials/id.pub /etc/ssm/authorized_keys
        install -D -m 600 /credentials/host-key /etc/ssm/ssh_host_key
        install -D -m 644 /credentials/licensing-ca.crt /etc/ssm/tls/licensing-ca.crt
        install -D -m 644 /credentials/server.crt /etc/ssm/tls/server.crt
        install -D -m 600 /credentials/server.key /etc/ssm/tls/server.key
        exec "$$@"
      - sh
      - /usr/lib/haywire/around
      - product
    volumes:
      - credentials:/credentials:ro
    networks:
      public:
        ipv4_address: ${SSM_PUBLIC:-10.93.0}.22
        priority: 1000
    tmpfs:
      - /run
      - /tmp
  pi37:
    image: haywire/ssm-node:latest
    labels:
      io.haywire: container
      io.haywire.lab: by-hand
    hostname: pi37
    depends_on:
      credentials:
        condition: service_completed_successfully
    environment:
      FILE_0: |
        NODE=pi37
        KIND=prime
        UDI='UDI_PID:PI-SOFTWARE; UDI_SN:pi37;'
        LICENCES='Prime Infrastructure 3.x, Assurance Lic.=2;Prime Infrastructure 3.x, BASE Lic.=1;Prime Infrastructure 3.x, Lifecycle Lic.=14'
        HOSTS='${SSM_PUBLIC:-10.93.0}.12 ssm-on-prem.test'
    command:
      - /bin/sh
      - -c
      - |-
        set -e
        install -D -m 644 /dev/null /etc/ssm/cluster.conf
        printf %s "$$FILE_0" > /etc/ssm/cluster.conf
        install -D -m 644 /credentials/id.pub /etc/ssm/authorized_keys
        install -D -m 600 /credentials/host-key /etc/ssm/ssh_host_key
        install -D -m 644 /credentials/licensing-ca.crt /etc/ssm/tls/licensing-ca.crt
        install -D -m 644 /credentials/server.crt /etc/ssm/tls/server.crt
        install -D -m 600 /credentials/server.key /etc/ssm/tls/server.key
        exec "$$@"
      - sh
      - /usr/lib/haywire/around
      - product
    volumes:
      - credentials:/credentials:ro
    networks:
      public:
        ipv4_address: ${SSM_PUBLIC:-10.93.0}.23
        priority: 1000
    tmpfs:
      - /run
      - /tmp
  cucm-pub-30:
    image: haywire/ssm-node:latest
    labels:
      io.haywire: container
      io.haywire.lab: by-hand
    hostname: cucm-pub-30
    depends_on:
      credentials:
        condition: service_completed_successfully
    environment:
      FILE_0: |
        NODE=cucm-pub-30
        KIND=cucm
        UDI='UDI_PID:UCM; UDI_SN:cucm-pub-30;'
        LICENCES='UC Manager Enhanced License (12.x)=44;UC Manager Basic License (12.x)=2;UC Manager Essential License (12.x)=4'
        HOSTS='${SSM_PUBLIC:-10.93.0}.12 ssm-on-prem.test'
    command:
      - /bin/sh
      - -c
      - |-
        set -e
        install -D -m 644 /dev/null /etc/ssm/cluster.conf
        printf %s "$$FILE_0" > /etc/ssm/cluster.conf
        install -D -m 644 /credentials/id.pub /etc/ssm/authorized_keys
        install -D -m 600 /credentials/host-key /etc/ssm/ssh_host_key
        install -D -m 644 /credentials/licensing-ca.crt /etc/ssm/tls/licensing-ca.crt
        install -D -m 644 /credentials/server.crt /etc/ssm/tls/server.crt
        install -D -m 600 /credentials/server.key /etc/ssm/tls/server.key
        exec "$$@"
      - sh
      - /usr/lib/haywire/around
      - product
    volumes:
      - credentials:/credentials:ro
    networks:
      public:
        ipv4_address: ${SSM_PUBLIC:-10.93.0}.24
        priority: 1000
    tmpfs:
      - /run
      - /tmp
  zstack-credentials:
    image: haywire/zstack-node:latest
    profiles:
      - zstack
    labels:
      io.haywire: container
      io.haywire.lab: by-hand
    build:
      context: ./containers/zstack
      network: host
      args:
        BASE: ${HAYWIRE_BASE:-debian:bookworm-slim}
    entrypoint:
      - /bin/sh
      - -c
    command:
      - |-
        set -e
        cd /credentials
        [ -e id.pub ] || ssh-keygen -q -t ed25519 -N '' -f id
        [ -e host-key.pub ] || ssh-keygen -q -t ed25519 -N '' -f host-key
    volumes:
      - zstack-credentials:/credentials
    network_mode: none
  nfs-1:
    image: haywire/zstack-node:latest
    profiles:
      - zstack
    labels:
      io.haywire: container
      io.haywire.lab: by-hand
    hostname: nfs-1
    depends_on:
      zstack-credentials:
        condition: service_completed_successfully
    environment:
      FILE_0: |
        {
          "Node": [
            "${ZSTACK_STORAGE:-10.93.11}.11 nfs-1",
            "${ZSTACK_STORAGE:-10.93.11}.12 nfs-2",
            "${ZSTACK_STORAGE:-10.93.11}.13 nfs-3"
          ],
          "MemorySizeInGB": 8,
          "CPU": 4,
          "Type": "FileConf",
          "MonAddrs": null,
          "ChronyServers": [
            "${ZSTACK_STORAGE:-10.93.11}.11"
          ],
          "PoolName": "",
          "ImageFolder": "/opt/smp/mngt/",
          "DNS": [
            "${ZSTACK_MANAGEMENT:-10.93.10}.1"
          ],
          "Network": [
            {
              "Bridge": "br_eth0",
              "MacAddress": "02:98:54:4b:a5:c0",
              "Ipaddr": "${ZSTACK_MANAGEMENT:-10.93.10}.20",
              "Netmask": "255.255.255.0",
              "Gateway": "${ZSTACK_MANAGEMENT:-10.93.10}.1",
              "IsMgmt": true,
              "IsDefRoute": true
            }
          ],
          "ConsoleProxyOverriddenIP": "",
          "AllowResetRootPassword": false
        }
      FILE_1: |
        NODE=nfs-1
        ADDRESS=${ZSTACK_STORAGE:-10.93.11}.11
        STORAGE=${ZSTACK_STORAGE:-10.93.11}.10
        MANAGEMENT=${ZSTACK_MANAGEMENT:-10.93.10}.11
        HOSTS=${ZSTACK_MANAGEMENT:-10.93.10}.11 ${ZSTACK_MANAGEMENT:-10.93.10}.12 ${ZSTACK_MANAGEMENT:-10.93.10}.13
        MACHINES=nfs-1@${ZSTACK_STORAGE:-10.93.11}.11 nfs-2@${ZSTACK_STORAGE:-10.93.11}.12 nfs-3@${ZSTACK_STORAGE:-10.93.11}.13
        BRIDGE=br_eth0
        PREFIX=24
        GATEWAY=${ZSTACK_MANAGEMENT:-10.93.10}.1
        STORAGE_GATEWAY=${ZSTACK_STORAGE:-10.93.11}.1
        ROOT_PASSWORD=${ZSTACK_ADMIN_PASSWORD:-Haywire-1}
        ADMIN_PASSWORD_SHA512=6721241e643350a17b05f4105b495feaef01c5ea4a24721945f69a733e05dc543fb208883890c08dad43df86f18edd5dfb4b086500057ec43e4f09756fc86781
    command:
      - /bin/sh
      - -c
      - |-
        set -e
        install -D -m 644 /dev/null /etc/zstack/config.json
        printf %s "$$FILE_0" > /etc/zstack/config.json
        install -D -m 600 /dev/null /etc/zstack/node.conf
        printf %s "$$FILE_1" > /etc/zstack/node.conf
        install -D -m 644 /credentials/id.pub /etc/zstack/authorized_keys
        install -D -m 600 /credentials/host-key /etc/zstack/host_key
        install -D -m 600 /credentials/id /etc/zstack/cluster_key
        exec "$$@"
      - sh
      - /bin/sh
      - -c
      - '[ "$$(stat -fc %T /sys/fs/cgroup)" != cgroup2fs ] || { umount /sys/fs/cgroup && mount -t cgroup2 cgroup2 /sys/fs/cgroup; }; exec /sbin/init'
    volumes:
      - /sys/fs/cgroup:/sys/fs/cgroup:ro
      - zstack-share-ps:/opt/smp/ps/
      - zstack-credentials:/credentials:ro
    networks:
      zstack-management:
        ipv4_address: ${ZSTACK_MANAGEMENT:-10.93.10}.11
        priority: 1000
      zstack-storage:
        ipv4_address: ${ZSTACK_STORAGE:-10.93.11}.11
        priority: 900
      zstack-data:
        ipv4_address: ${ZSTACK_DATA:-10.93.12}.11
        priority: 800
    cap_add:
      - SYS_ADMIN
      - NET_ADMIN
      - NET_RAW
      - SYS_NICE
    tmpfs:
      - /run
      - /run/lock
      - /tmp
    security_opt:
      - seccomp=unconfined
      - apparmor=unconfined
      - label=disable
      - no-new-privileges=false
    device_cgroup_rules:
      - c 10:200 rwm
      - c 10:229 rwm
  nfs-2:
    image: haywire/zstack-node:latest
    profiles:
      - zstack
    labels:
      io.haywire: container
      io.haywire.lab: by-hand
    hostname: nfs-2
    depends_on:
      zstack-credentials:
        condition: service_completed_successfully
    environment:
      FILE_0: |
        {
          "Node": [
            "${ZSTACK_STORAGE:-10.93.11}.11 nfs-1",
            "${ZSTACK_STORAGE:-10.93.11}.12 nfs-2",
            "${ZSTACK_STORAGE:-10.93.11}.13 nfs-3"
          ],
          "MemorySizeInGB": 8,
          "CPU": 4,
          "Type": "FileConf",
          "MonAddrs": null,
          "ChronyServers": [
            "${ZSTACK_STORAGE:-10.93.11}.11"
          ],
          "PoolName": "",
          "ImageFolder": "/opt/smp/mngt/",
          "DNS": [
            "${ZSTACK_MANAGEMENT:-10.93.10}.1"
          ],
          "Network": [
            {
              "Bridge": "br_eth0",
              "MacAddress": "02:98:54:4b:a5:c0",
              "Ipaddr": "${ZSTACK_MANAGEMENT:-10.93.10}.20",
              "Netmask": "255.255.255.0",
              "Gateway": "${ZSTACK_MANAGEMENT:-10.93.10}.1",
              "IsMgmt": true,
              "IsDefRoute": true
            }
          ],
          "ConsoleProxyOverriddenIP": "",
          "AllowResetRootPassword": false
        }
      FILE_1: |
        NODE=nfs-2
        ADDRESS=${ZSTACK_STORAGE:-10.93.11}.12
        STORAGE=${ZSTACK_STORAGE:-10.93.11}.10
        MANAGEMENT=${ZSTACK_MANAGEMENT:-10.93.10}.12
        HOSTS=${ZSTACK_MANAGEMENT:-10.93.10}.11 ${ZSTACK_MANAGEMENT:-10.93.10}.12 ${ZSTACK_MANAGEMENT:-10.93.10}.13
        MACHINES=nfs-1@${ZSTACK_STORAGE:-10.93.11}.11 nfs-2@${ZSTACK_STORAGE:-10.93.11}.12 nfs-3@${ZSTACK_STORAGE:-10.93.11}.13
        BRIDGE=br_eth0
        PREFIX=24
        GATEWAY=${ZSTACK_MANAGEMENT:-10.93.10}.1
        STORAGE_GATEWAY=${ZSTACK_STORAGE:-10.93.11}.1
        ROOT_PASSWORD=${ZSTACK_ADMIN_PASSWORD:-Haywire-1}
        ADMIN_PASSWORD_SHA512=6721241e643350a17b05f4105b495feaef01c5ea4a24721945f69a733e05dc543fb208883890c08dad43df86f18edd5dfb4b086500057ec43e4f09756fc86781
    command:
      - /bin/sh
      - -c
      - |-
        set -e
        install -D -m 644 /dev/null /etc/zstack/config.json
        printf %s "$$FILE_0" > /etc/zstack/config.json
        install -D -m 600 /dev/null /etc/zstack/node.conf
        printf %s "$$FILE_1" > /etc/zstack/node.conf
        install -D -m 644 /credentials/id.pub /etc/zstack/authorized_keys
        install -D -m 600 /credentials/host-key /etc/zstack/host_key
        install -D -m 600 /credentials/id /etc/zstack/cluster_key
        exec "$$@"
      - sh
      - /bin/sh
      - -c
      - '[ "$$(stat -fc %T /sys/fs/cgroup)" != cgroup2fs ] || { umount /sys/fs/cgroup && mount -t cgroup2 cgroup2 /sys/fs/cgroup; }; exec /sbin/init'
    volumes:
      - /sys/fs/cgroup:/sys/fs/cgroup:ro
      - zstack-share-ps:/opt/smp/ps/
      - zstack-credentials:/credentials:ro
    networks:
      zstack-management:
        ipv4_address: ${ZSTACK_MANAGEMENT:-10.93.10}.12
        priority: 1000
      zstack-storage:
        ipv4_address: ${ZSTACK_STORAGE:-10.93.11}.12
        priority: 900
      zstack-data:
        ipv4_address: ${ZSTACK_DATA:-10.93.12}.12
        priority: 800
    cap_add:
      - SYS_ADMIN
      - NET_ADMIN
      - NET_RAW
      - SYS_NICE
    tmpfs:
      - /run
      - /run/lock
      - /tmp
    security_opt:
      - seccomp=unconfined
      - apparmor=unconfined
      - label=disable
      - no-new-privileges=false
    device_cgroup_rules:
      - c 10:200 rwm
      - c 10:229 rwm
  nfs-3:
    image: haywire/zstack-node:latest
    profiles:
      - zstack
    labels:
      io.haywire: container
      io.haywire.lab: by-hand
    hostname: nfs-3
    depends_on:
      zstack-credentials:
        condition: service_completed_successfully
    environment:
      FILE_0: |
        {
          "Node": [
            "${ZSTACK_STORAGE:-10.93.11}.11 nfs-1",
            "${ZSTACK_STORAGE:-10.93.11}.12 nfs-2",
            "${ZSTACK_STORAGE:-10.93.11}.13 nfs-3"
          ],
          "MemorySizeInGB": 8,
          "CPU": 4,
          "Type": "FileConf",
          "MonAddrs": null,
          "ChronyServers": [
            "${ZSTACK_STORAGE:-10.93.11}.11"
          ],
          "PoolName": "",
          "ImageFolder": "/opt/smp/mngt/",
          "DNS": [
            "${ZSTACK_MANAGEMENT:-10.93.10}.1"
          ],
          "Network": [
            {
              "Bridge": "br_eth0",
              "MacAddress": "02:98:54:4b:a5:c0",
              "Ipaddr": "${ZSTACK_MANAGEMENT:-10.93.10}.20",
              "Netmask": "255.255.255.0",
              "Gateway": "${ZSTACK_MANAGEMENT:-10.93.10}.1",
              "IsMgmt": true,
              "IsDefRoute": true
            }
          ],
          "ConsoleProxyOverriddenIP": "",
          "AllowResetRootPassword": false
        }
      FILE_1: |
        NODE=nfs-3
        ADDRESS=${ZSTACK_STORAGE:-10.93.11}.13
        STORAGE=${ZSTACK_STORAGE:-10.93.11}.10
        MANAGEMENT=${ZSTACK_MANAGEMENT:-10.93.10}.13
        HOSTS=${ZSTACK_MANAGEMENT:-10.93.10}.11 ${ZSTACK_MANAGEMENT:-10.93.10}.12 ${ZSTACK_MANAGEMENT:-10.93.10}.13
        MACHINES=nfs-1@${ZSTACK_STORAGE:-10.93.11}.11 nfs-2@${ZSTACK_STORAGE:-10.93.11}.12 nfs-3@${ZSTACK_STORAGE:-10.93.11}.13
        BRIDGE=br_eth0
        PREFIX=24
        GATEWAY=${ZSTACK_MANAGEMENT:-10.93.10}.1
        STORAGE_GATEWAY=${ZSTACK_STORAGE:-10.93.11}.1
        ROOT_PASSWORD=${ZSTACK_ADMIN_PASSWORD:-Haywire-1}
        ADMIN_PASSWORD_SHA512=6721241e643350a17b05f4105b495feaef01c5ea4a24721945f69a733e05dc543fb208883890c08dad43df86f18edd5dfb4b086500057ec43e4f09756fc86781
    command:
      - /bin/sh
      - -c
      - |-
        set -e
        install -D -m 644 /dev/null /etc/zstack/config.json
        printf %s "$$FILE_0" > /etc/zstack/config.json
        install -D -m 600 /dev/null /etc/zstack/node.conf
        printf %s "$$FILE_1" > /etc/zstack/node.conf
        install -D -m 644 /credentials/id.pub /etc/zstack/authorized_keys
        install -D -m 600 /credentials/host-key /etc/zstack/host_key
        install -D -m 600 /credentials/id /etc/zstack/cluster_key
        exec "$$@"
      - sh
      - /bin/sh
      - -c
      - '[ "$$(stat -fc %T /sys/fs/cgroup)" != cgroup2fs ] || { umount /sys/fs/cgroup && mount -t cgroup2 cgroup2 /sys/fs/cgroup; }; exec /sbin/init'
    volumes:
      - /sys/fs/cgroup:/sys/fs/cgroup:ro
      - zstack-share-ps:/opt/smp/ps/
      - zstack-credentials:/credentials:ro
    networks:
      zstack-management:
        ipv4_address: ${ZSTACK_MANAGEMENT:-10.93.10}.13
        priority: 1000
      zstack-storage:
        ipv4_address: ${ZSTACK_STORAGE:-10.93.11}.13
        priority: 900
      zstack-data:
        ipv4_address: ${ZSTACK_DATA:-10.93.12}.13
        priority: 800
    cap_add:
      - SYS_ADMIN
      - NET_ADMIN
      - NET_RAW
      - SYS_NICE
    tmpfs:
      - /run
      - /run/lock
      - /tmp
    security_opt:
      - seccomp=unconfined
      - apparmor=unconfined
      - label=disable
      - no-new-privileges=false
    device_cgroup_rules:
      - c 10:200 rwm
      - c 10:229 rwm
  zstack-storage:
    image: haywire/zstack-node:latest
    profiles:
      - zstack
    labels:
      io.haywire: container
      io.haywire.lab: by-hand
    hostname: storage
    depends_on:
      zstack-credentials:
        condition: service_completed_successfully
    environment: {}
    command:
      - /bin/sh
      - -c
      - |-
        set -e
        exec "$$@"
      - sh
      - /usr/lib/haywire/storage
    volumes:
      - zstack-credentials:/credentials:ro
    networks:
      zstack-storage:
        ipv4_address: ${ZSTACK_STORAGE:-10.93.11}.10
        priority: 1000
    tmpfs:
      - /run
      - /tmp
  expressway-credentials:
    image: haywire/expressway-node:latest
    profiles:
      - expressway
    labels:
      io.haywire: container
      io.haywire.lab: by-hand
    build:
      context: ./containers/expressway
      network: host
      args:
        BASE: ${HAYWIRE_BASE:-debian:bookworm-slim}
    entrypoint:
      - /bin/sh
      - -c
    command:
      - |-
        set -e
        cd /credentials
        [ -e id.pub ] || ssh-keygen -q -t ed25519 -N '' -f id
        [ -e host-key.pub ] || ssh-keygen -q -t ed25519 -N '' -f host-key
        [ -e certified ] || { sh /tls.sh . X14.3.0 expc01=DNS:expc01.apolo.local,IP:${EXPRESSWAY_PUBLIC:-10.93.20}.15 expc02=DNS:expc02.apolo.local,IP:${EXPRESSWAY_PUBLIC:-10.93.20}.16; touch certified; }
    volumes:
      - expressway-credentials:/credentials
      - ./containers/expressway/tls.sh:/tls.sh:ro
    network_mode: none
  expc01:
    image: haywire/expressway-node:latest
    profiles:
      - expressway
    labels:
      io.haywire: container
      io.haywire.lab: by-hand
    hostname: expc01
    depends_on:
      expressway-credentials:
        condition: service_completed_successfully
    environment:
      FILE_0: |
        SYSTEM_NAME=expc01
        CLUSTER_NAME=expc-cluster.apolo.local
        PEERS=expc01.apolo.local expc02.apolo.local
        DNS_SERVERS=${EXPRESSWAY_PUBLIC:-10.93.20}.53
        NTP_SERVERS=${EXPRESSWAY_PUBLIC:-10.93.20}.123
        ROLE=C
        LAN2=
        PLATFORM=Medium
        ADMIN_PASSWORD=${EXPRESSWAY_ADMIN_PASSWORD:-Haywire-1}
        CLUSTER_KEY=${EXPRESSWAY_ADMIN_PASSWORD:-Haywire-1}
        CYCLE_S=10
        VERSION=X14.2.5
        RELEASE_DATE=2023-03-01
        SERIAL=0A1B2C0
    command:
      - /bin/sh
      - -c
      - |-
        set -e
        install -D -m 600 /dev/null /etc/expressway/machine.conf
        printf %s "$$FILE_0" > /etc/expressway/machine.conf
        install -D -m 644 /credentials/id.pub /etc/expressway/authorized_keys
        install -D -m 600 /credentials/host-key /etc/expressway/ssh_host_key
        install -D -m 644 /credentials/ca.crt /etc/expressway/tls/ca.pem
        install -D -m 644 /credentials/expc01.crt /etc/expressway/tls/server.pem
        install -D -m 600 /credentials/expc01.key /etc/expressway/tls/server.key
        exec "$$@"
      - sh
      - /usr/lib/expressway/boot
    volumes:
      - expressway-credentials:/credentials:ro
      - ./harness/engine/disks/programs/own-disk:/usr/lib/haywire/own-disk:ro
    networks:
      expressway-public:
        ipv4_address: ${EXPRESSWAY_PUBLIC:-10.93.20}.15
        priority: 1000
    cap_add:
      - NET_ADMIN
      - NET_RAW
      - SYS_ADMIN
    tmpfs:
      - /run
      - /tmp
    security_opt:
      - apparmor=unconfined
      - label=disable
    device_cgroup_rules:
      - b 7:* rwm
      - c 10:237 rwm
    sysctls:
      net.ipv4.ip_local_port_range: 30000 35999
  expc02:
    image: haywire/expressway-node:latest
    profiles:
      - expressway
    labels:
      io.haywire: container
      io.haywire.lab: by-hand
    hostname: expc02
    depends_on:
      expressway-credentials:
        condition: service_completed_successfully
    environment:
      FILE_0: |
        SYSTEM_NAME=expc02
        CLUSTER_NAME=expc-cluster.apolo.local
        PEERS=expc01.apolo.local expc02.apolo.local
        DNS_SERVERS=${EXPRESSWAY_PUBLIC:-10.93.20}.53
        NTP_SERVERS=${EXPRESSWAY_PUBLIC:-10.93.20}.123
        ROLE=C
        LAN2=
        PLATFORM=Medium
        ADMIN_PASSWORD=${EXPRESSWAY_ADMIN_PASSWORD:-Haywire-1}
        CLUSTER_KEY=${EXPRESSWAY_ADMIN_PASSWORD:-Haywire-1}
        CYCLE_S=10
        VERSION=X14.2.5
        RELEASE_DATE=2023-03-01
        SERIAL=0A1B2C1
    command:
      - /bin/sh
      - -c
      - |-
        set -e
        install -D -m 600 /dev/null /etc/expressway/machine.conf
        printf %s "$$FILE_0" > /etc/expressway/machine.conf
        install -D -m 644 /credentials/id.pub /etc/expressway/authorized_keys
        install -D -m 600 /credentials/host-key /etc/expressway/ssh_host_key
        install -D -m 644 /credentials/ca.crt /etc/expressway/tls/ca.pem
        install -D -m 644 /credentials/expc02.crt /etc/expressway/tls/server.pem
        install -D -m 600 /credentials/expc02.key /etc/expressway/tls/server.key
        exec "$$@"
      - sh
      - /usr/lib/expressway/boot
    volumes:
      - expressway-credentials:/credentials:ro
      - ./harness/engine/disks/programs/own-disk:/usr/lib/haywire/own-disk:ro
    networks:
      expressway-public:
        ipv4_address: ${EXPRESSWAY_PUBLIC:-10.93.20}.16
        priority: 1000
    cap_add:
      - NET_ADMIN
      - NET_RAW
      - SYS_ADMIN
    tmpfs:
      - /run
      - /tmp
    security_opt:
      - apparmor=unconfined
      - label=disable
    device_cgroup_rules:
      - b 7:* rwm
      - c 10:237 rwm
    sysctls:
      net.ipv4.ip_local_port_range: 30000 35999
  expressway-dns:
    image: haywire/expressway-node:latest
    profiles:
      - expressway
    labels:
      io.haywire: container
      io.haywire.lab: by-hand
    hostname: dns
    depends_on:
      expressway-credentials:
        condition: service_completed_successfully
    environment:
      FILE_0: |
        ${EXPRESSWAY_PUBLIC:-10.93.20}.15 expc01.apolo.local
        ${EXPRESSWAY_PUBLIC:-10.93.20}.16 expc02.apolo.local
    command:
      - /bin/sh
      - -c
      - |-
        set -e
        install -D -m 644 /dev/null /etc/names
        printf %s "$$FILE_0" > /etc/names
        exec "$$@"
      - sh
      - dnsmasq
      - --keep-in-foreground
      - --log-facility=-
      - --user=root
      - --no-resolv
      - --no-hosts
      - --addn-hosts=/etc/names
      - --address=/#/
    volumes:
      - expressway-credentials:/credentials:ro
    networks:
      expressway-public:
        ipv4_address: ${EXPRESSWAY_PUBLIC:-10.93.20}.53
        priority: 1000
    tmpfs:
      - /run
      - /tmp
  expressway-ntp:
    image: haywire/expressway-node:latest
    profiles:
      - expressway
    labels:
      io.haywire: container
      io.haywire.lab: by-hand
    hostname: ntp
    depends_on:
      expressway-credentials:
        condition: service_completed_successfully
    environment: {}
    command:
      - /bin/sh
      - -c
      - |-
        set -e
        exec "$$@"
      - sh
      - chronyd
      - -d
      - -x
      - -u
      - root
      - local stratum 3
      - allow
      - cmdport 0
      - bindcmdaddress /
      - pidfile /run/chronyd.pid
    volumes:
      - expressway-credentials:/credentials:ro
    networks:
      expressway-public:
        ipv4_address: ${EXPRESSWAY_PUBLIC:-10.93.20}.123
        priority: 1000
    tmpfs:
      - /run
      - /tmp
networks:
  public:
    ipam:
      config:
        - subnet: ${SSM_PUBLIC:-10.93.0}.0/24
          gateway: ${SSM_PUBLIC:-10.93.0}.1
    labels:
      io.haywire: network
      io.haywire.lab: by-hand
  heartbeat:
    internal: true
    ipam:
      config:
        - subnet: ${SSM_HEARTBEAT:-10.93.1}.0/24
          gateway: ${SSM_HEARTBEAT:-10.93.1}.254
    labels:
      io.haywire: network
      io.haywire.lab: by-hand
  zstack-management:
    ipam:
      config:
        - subnet: ${ZSTACK_MANAGEMENT:-10.93.10}.0/24
          gateway: ${ZSTACK_MANAGEMENT:-10.93.10}.1
    labels:
      io.haywire: network
      io.haywire.lab: by-hand
  zstack-storage:
    internal: true
    driver_opts:
      com.docker.network.driver.mtu: 9000
    ipam:
      config:
        - subnet: ${ZSTACK_STORAGE:-10.93.11}.0/24
          gateway: ${ZSTACK_STORAGE:-10.93.11}.1
    labels:
      io.haywire: network
      io.haywire.lab: by-hand
  zstack-data:
    internal: true
    ipam:
      config:
        - subnet: ${ZSTACK_DATA:-10.93.12}.0/24
          gateway: ${ZSTACK_DATA:-10.93.12}.1
    labels:
      io.haywire: network
      io.haywire.lab: by-hand
  expressway-public:
    ipam:
      config:
        - subnet: ${EXPRESSWAY_PUBLIC:-10.93.20}.0/24
          gateway: ${EXPRESSWAY_PUBLIC:-10.93.20}.1
    labels:
      io.haywire: network
      io.haywire.lab: by-hand
volumes:
  credentials: {}
  zstack-credentials: {}
  zstack-share-ps: {}
  expressway-credentials: {}
