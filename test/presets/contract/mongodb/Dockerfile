# The shape of https://github.com/docker-library/mongo/blob/master/8.3/Dockerfile: procps, but no curl and no node.
ARG BASE
FROM ${BASE}
RUN groupadd --system --gid 999 mongodb && useradd --system --uid 999 --gid mongodb --home-dir /data/db mongodb \
 && apt-get update && apt-get install -y --no-install-recommends gosu jq procps \
 && install -d -o mongodb -g mongodb /data/db /data/configdb
# The official mongosh is one program, with Node built in. conda-forge cannot install Node 20 beside MongoDB 5.
RUN [ -e /opt/conda/bin/node ] \
 || { apt-get install -y --no-install-recommends nodejs && mv /usr/bin/node /opt/conda/bin/; }
RUN ln -s /opt/conda/bin/mongod /opt/conda/bin/mongosh /usr/bin/ \
 && sed -i --follow-symlinks '1c #!/opt/conda/bin/node' /usr/bin/mongosh
COPY docker-entrypoint.sh /usr/local/bin/
VOLUME /data/db /data/configdb
ENV HOME=/data/db GLIBC_TUNABLES=glibc.pthread.rseq=0 MONGOSH_FORCE_DISABLE_TELEMETRY_FOR_TESTING=1
ENTRYPOINT ["docker-entrypoint.sh"]
EXPOSE 27017
CMD ["mongod"]
