ARG BASE
FROM ${BASE}
# With openipmi's simulator in the image, the BMCs answer IPMI. fence_redfish needs too long to start under emulation.
RUN apt-get update \
 && apt-get install -y --no-install-recommends \
      corosync pacemaker pacemaker-cli-utils resource-agents fence-agents drbd-utils e2fsprogs psmisc nginx-light \
      ipmitool openipmi

# Both nodes copy the same file system to their disks at the first boot, so DRBD needs no initial sync.
# It leaves the last MiB of the disk to DRBD's metadata.
RUN mkdir -p /srv/data /tmp/data/records /tmp/data/incoming && echo 'Served from DRBD' > /tmp/data/index.html \
 && chown -R www-data: /tmp/data \
 && mkfs.ext4 -q -E lazy_itable_init=0 -d /tmp/data /tmp/data.img 63M \
 && gzip < /tmp/data.img > /var/lib/drbd/initial.img.gz && rm -r /tmp/data /tmp/data.img

# Pacemaker starts nginx.
RUN install -o hacluster -g haclient -m 600 /dev/null /var/lib/pacemaker/cib/cib.xml \
 && systemctl disable nginx logd openipmi ipmievd
