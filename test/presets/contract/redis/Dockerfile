# The shape of https://github.com/redis/docker-library-redis/blob/master/7.4/debian/Dockerfile: no curl, no procps, and
# only the server runs as redis.
ARG BASE
FROM ${BASE}
RUN groupadd --system --gid 999 redis && useradd --system --uid 999 --gid redis redis \
 && ln -s /opt/conda/bin/redis-server /opt/conda/bin/redis-cli /usr/local/bin/ \
 && ln -s redis-server /usr/local/bin/redis-sentinel && install -d -o redis -g redis /data
COPY docker-entrypoint.sh /usr/local/bin/
VOLUME /data
WORKDIR /data
ENTRYPOINT ["docker-entrypoint.sh"]
EXPOSE 6379
CMD ["redis-server"]
