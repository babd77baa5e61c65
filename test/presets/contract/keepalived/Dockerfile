# keepalived has no official image. This has Debian's, and nginx as the service behind the virtual address.
ARG BASE
FROM ${BASE}
RUN apt-get update && apt-get install -y --no-install-recommends keepalived nginx-light curl
