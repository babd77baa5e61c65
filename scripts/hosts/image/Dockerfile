# A current host: Debian testing, which has Debian's newest Docker and Compose, with an ordinary user.
ARG BASE
FROM ${BASE} AS bootstrap
ARG MIRROR
RUN apt-get update && apt-get install -y --no-install-recommends mmdebstrap debian-archive-keyring
# A mirror that is a snapshot needs the same setting as the outer machine's apt has.
ARG CHECK_VALID_UNTIL
RUN mmdebstrap --variant=apt --dpkgopt=force-unsafe-io \
      --aptopt="Acquire::Check-Valid-Until \"${CHECK_VALID_UNTIL}\"" testing /host "deb ${MIRROR} testing main" \
 && rm -rf /host/dev/*

FROM scratch
COPY --from=bootstrap /host /
# The first line is what the README asks a user to install. The second is for `boot`.
RUN apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      ca-certificates chromium docker.io docker-buildx docker-cli docker-compose git nodejs npm openssh-client openssl \
      dnsmasq-base iproute2 mount passwd socat \
 && apt-get clean \
 && useradd --create-home --uid 4242 --groups docker dev
COPY boot /usr/local/sbin/
# An overlay cannot lie on another one.
VOLUME /var/lib/docker
ENTRYPOINT ["/usr/local/sbin/boot"]
