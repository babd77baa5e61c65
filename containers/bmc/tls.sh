#!/bin/sh
# Makes what the BMCs are given: tls.sh FOLDER SUBJECT.
#   bmc.crt, bmc.key   signed by itself, and the same on all of them, as many are delivered
#   bmc-password       of their administrator
set -eu
umask 077
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout "$1/bmc.key" -out "$1/bmc.crt" -days 365 -subj "/CN=$2"
openssl rand -hex 8 > "$1/bmc-password"
