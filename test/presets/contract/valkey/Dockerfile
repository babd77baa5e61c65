# A stand-in for https://github.com/valkey-io/valkey-container, from conda-forge. It has no redis-cli.
ARG BASE
FROM ${BASE}
RUN ln -s /opt/conda/bin/valkey-* /usr/local/bin/ && useradd --system valkey && install -d -o valkey /data
USER valkey
VOLUME /data
WORKDIR /data
EXPOSE 6379
CMD ["valkey-server"]
