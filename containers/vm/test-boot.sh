#!/bin/sh
# test-boot ACCELERATOR SECONDS: exits 0 if the kernel boots and runs a program within that time. /dev/kvm proves nothing:
# under some nested virtualization it opens, and the guest then hangs.
timeout "$2" qemu-system-x86_64 -accel "$1" -cpu max -m 256 -nodefaults -display none -serial stdio -no-reboot \
  -kernel /vm/kernel -initrd /vm/initramfs -drive file=/vm/root.qcow2,if=virtio,snapshot=on \
  -append 'root=/dev/vda console=ttyS0 quiet panic=-1 init=/bin/uname -- -o' < /dev/null | grep -q GNU/Linux
