// Finds out whether a node's operating system is on a network disk, which would hang if the node were cut off.

/** Shell commands that print the type of each system folder's file system, and the transports of the disks below it. */
export const showSystemDisks = `for folder in / /usr /var; do findmnt -nrvo FSTYPE,SOURCE $folder | while read -r type source; do
  echo "disk $folder $type"
  lsblk -nrso KNAME,TRAN "$source" | while read -r disk transport; do
    echo "disk $folder \${disk%%[0-9]*}"; echo "disk $folder $transport"
    cat /sys/class/block/$disk/device/transport /sys/class/block/$disk/device/nvme*/transport | sed "s|^|disk $folder nvme-|"
  done
done; done 2>/dev/null`

const protocols = new Map([
  ['nfs', 'NFS'],
  ['nfs4', 'NFS'],
  ['iscsi', 'iSCSI'],
  ['fcoe', 'FCoE'],
  ['nvme-tcp', 'NVMe over TCP'],
  ['nvme-rdma', 'NVMe over RDMA'],
  ['nbd', 'NBD'],
  ['rbd', 'Ceph'],
  ['ceph', 'Ceph'],
])

/** Why the node must keep its networks, given the output of `showSystemDisks`; undefined if its disks are local. */
export function describeNetworkDisk(text: string, node: string): string | undefined {
  for (const [, folder, word = ''] of text.matchAll(/^disk (\S+) (\S+)$/gm))
    if (protocols.has(word))
      return `${node} has ${folder} on ${protocols.get(word)}, so cutting a whole network could hang the node and its undo timer`
  return undefined
}
