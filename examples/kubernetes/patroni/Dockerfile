# PostgreSQL and Patroni from Debian's packages, without the JIT compiler's 150 MB.
ARG BASE=debian:bookworm-slim
FROM ${BASE}
RUN mkdir /etc/postgresql-common && echo 'create_main_cluster = false' > /etc/postgresql-common/createcluster.conf \
 && useradd --uid 999 --create-home postgres \
 && apt-get update && apt-get install -y --no-install-recommends postgresql-15 patroni python3-kubernetes \
 && rm -rf /usr/lib/*/libLLVM* /usr/lib/*/libz3* /usr/lib/postgresql/15/lib/bitcode /usr/lib/postgresql/15/lib/llvmjit* \
      /usr/share/doc /usr/share/i18n /usr/share/locale /var/lib/apt/lists /var/cache/apt
COPY files/ /
ENV PATH=/usr/lib/postgresql/15/bin:$PATH LANG=C.UTF-8
USER 999
WORKDIR /home/postgres
CMD ["sh", "/entrypoint.sh"]
