# A stand-in for https://github.com/docker-library/mongo: conda-forge's server, and MongoDB's own mongosh from npm.
ARG BASE
FROM ${BASE}
RUN ln -s /opt/conda/bin/mongod /opt/conda/bin/node /opt/conda/bin/mongosh /usr/bin/ \
 && groupadd --gid 999 --non-unique mongodb && useradd --uid 999 --non-unique --gid 999 --home-dir /data/db mongodb \
 && install -d -o mongodb -g mongodb /data/db /data/configdb \
 && head -c 96 /dev/urandom | base64 | install -m 400 -o mongodb /dev/stdin /etc/mongodb.key
COPY docker-entrypoint.sh /usr/local/bin/
VOLUME /data/db /data/configdb
ENV HOME=/data/db MONGOSH_FORCE_DISABLE_TELEMETRY_FOR_TESTING=1
ENTRYPOINT ["docker-entrypoint.sh"]
EXPOSE 27017
CMD ["mongod"]
