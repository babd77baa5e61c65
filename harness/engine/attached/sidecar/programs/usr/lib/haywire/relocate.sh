#!/bin/sh
# Writes FOLDER/bin, whose scripts start the unpacked tools through their own loader, in any image. BusyBox runs it.
set -e
folder=$1
loader=$(readlink -f "$folder/usr/bin/ld.so")
mkdir "$folder/bin"
# Python finds its modules from the path by which it was called.
ln -s usr/lib "$folder/lib"
for program in "$folder"/usr/bin/* "$folder"/usr/sbin/*; do
  name=${program##*/}
  start="exec $loader --library-path ${loader%/*} --argv0 $folder/bin/$name"
  case $name in
    busybox | ld.so) start='exec' ;;
    ?grep | which*) [ "$name" = pgrep ] || start="exec $folder/bin/sh" ;;
    python*) start="unset PYTHONHOME PYTHONPATH; $start" ;;
    curl)
      bundle=/etc/ssl/certs/ca-certificates.crt
      [ -e $bundle ] || start="export CURL_CA_BUNDLE=\"\${CURL_CA_BUNDLE:-$folder$bundle}\"; $start"
      ;;
  esac
  printf '#!%s sh\nunset LD_PRELOAD\n%s %s "$@"\n' "$folder/usr/bin/busybox" "$start" "$program" > "$folder/bin/$name"
done
chmod 755 "$folder"/bin/*
: > "$folder/unpacked"
