#!/bin/sh
set -e
rm /etc/demo/licence
