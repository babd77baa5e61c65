ARG BASE
FROM ${BASE}
RUN apt-get update && apt-get install -y --no-install-recommends keepalived nginx-light
