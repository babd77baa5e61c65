# A minimal Debian of another suite, from the mirror that the base image uses.
ARG BASE
FROM ${BASE} AS bootstrap
RUN apt-get update && apt-get install -y --no-install-recommends mmdebstrap debian-archive-keyring
ARG SUITE
# A mirror that is a snapshot needs the same setting as the outer machine's apt has.
ARG CHECK_VALID_UNTIL
RUN mirror=$(apt-get indextargets --format '$(REPO_URI)' | grep -v security | head -n 1) \
 && mmdebstrap --variant=minbase --include=ca-certificates --dpkgopt=force-unsafe-io --skip=cleanup/apt/lists \
      --aptopt="Acquire::Check-Valid-Until \"${CHECK_VALID_UNTIL}\"" "${SUITE}" /debian "deb $mirror ${SUITE} main" \
 && rm -rf /debian/dev/* \
 && printf '#!/bin/sh\nexit 101\n' > /debian/usr/sbin/policy-rc.d && chmod +x /debian/usr/sbin/policy-rc.d

FROM scratch
COPY --from=bootstrap /debian /
