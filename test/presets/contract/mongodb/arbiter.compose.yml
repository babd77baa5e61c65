# https://www.mongodb.com/docs/manual/core/replica-set-architecture-three-members/, with an arbiter, a login, and a
# member on a port of its own.
x-member: &member
  image: '${CONTRACT_IMAGE:-haywire/contract-mongodb:newest}'
  entrypoint:
    - sh
    - -ec
    - |
      echo contract > /etc/mongodb.key
      chown mongodb /etc/mongodb.key
      chmod 400 /etc/mongodb.key
      exec docker-entrypoint.sh "$$@"
    - sh
  command: mongod --replSet myReplicaSet --bind_ip_all --keyFile /etc/mongodb.key
  environment:
    MONGO_INITDB_ROOT_USERNAME: admin
    MONGO_INITDB_ROOT_PASSWORD: p@ss/word
    GLIBC_TUNABLES: glibc.pthread.rseq=1 # see docker-compose.yml
services:
  mongo1:
    <<: *member
    # Only a local connection may create the first user. The official image has done that already.
    healthcheck:
      interval: 3s
      timeout: 60s
      test: >
        test -e /tmp/formed || { mongosh --quiet admin --eval "
        let known = true; try { db.auth('admin', 'p@ss/word') } catch { known = false };
        rs.initiate({ _id: 'myReplicaSet', members: [
        { _id: 0, host: 'mongo1' }, { _id: 1, host: 'mongo2:27018', priority: 0 },
        { _id: 2, host: 'arbiter', arbiterOnly: true }] });
        while (!db.hello().isWritablePrimary) sleep(200);
        if (!known) db.createUser({ user: 'admin', pwd: 'p@ss/word', roles: ['root'] });
        db.auth('admin', 'p@ss/word');
        const both = rs.conf(); both.members[1].priority = 1; rs.reconfig(both)" && touch /tmp/formed; }
  mongo2:
    <<: *member
    command: mongod --replSet myReplicaSet --bind_ip_all --keyFile /etc/mongodb.key --port 27018
  arbiter: *member
