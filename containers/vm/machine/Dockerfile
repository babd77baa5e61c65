# Turns the image of a cluster's nodes into that of their hypervisors: libvirt, QEMU, and in /vm a kernel and a disk with
# everything that the nodes' image has.
ARG BASE
FROM ${BASE}

# The initramfs only has to find the root disk. Debian's usual one runs udev, which is slow under emulation.
RUN apt-get update \
 && INITRD=No apt-get install -y --no-install-recommends linux-image-amd64 tiny-initramfs e2fsprogs iptables \
 && systemctl unmask systemd-modules-load.service \
 && mkdir /vm && cp /boot/vmlinuz-* /vm/kernel \
 && mktirfs -o /vm/initramfs -m no -M no \
      --include-modules=virtio_pci,virtio_blk,crc32c_generic,ext4 "$(ls /lib/modules)"

COPY programs/ /

# /.dockerenv would tell programs that they run in a container. The engine has mounted the three files in /etc.
RUN mkdir /vm/root \
 && tar -C / --one-file-system --exclude=./vm --exclude=./boot/* --exclude=./.dockerenv --exclude=./var/lib/apt/lists/* \
      --exclude=./etc/hosts --exclude=./etc/hostname --exclude=./etc/resolv.conf -c . | tar -C /vm/root -x \
 && mkfs.ext4 -q -E lazy_itable_init=0 -d /vm/root /vm/root.raw 8G && rm -r /vm/root \
 && apt-get install -y --no-install-recommends qemu-utils \
 && qemu-img convert -O qcow2 /vm/root.raw /vm/root.qcow2 && rm /vm/root.raw

# libvirt looks up this user, even if QEMU runs as another.
RUN apt-get install -y --no-install-recommends libvirt-daemon libvirt-clients qemu-system-x86 \
 && useradd --system --user-group libvirt-qemu
