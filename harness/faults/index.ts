// The list of the faults that work on any node. Its named exports are public, as part of `haywire/faults`.
import type { FaultKind } from '../fault.ts'
import { flapLinksKind } from './network/flap-links.ts'
import { bondDownKind, bondLinkDownKind } from './network/bond-links.ts'
import { clockJumpKind } from './clock/clock-jump.ts'
import { clockOffsetKind } from './clock/clock-offset.ts'
import { closePortsKind } from './network/close-ports.ts'
import { customKind } from './custom.ts'
import { damageFileKind } from './disk/damage-file.ts'
import { diskFullKind } from './disk/disk-full.ts'
import { diskLatencyKind } from './disk/disk-latency.ts'
import { diskReadOnlyKind } from './disk/disk-read-only.ts'
import { diskStallKind } from './disk/disk-stall.ts'
import { diskTrafficKind } from './disk/disk-traffic.ts'
import { engineDisconnectKind } from './network/engine-disconnect.ts'
import { deletePodKind } from './kubernetes/delete-pod.ts'
import { drainWorkerKind } from './kubernetes/drain-worker.ts'
import { evictPodKind } from './kubernetes/evict-pod.ts'
import { freezeNodeKind } from './node/freeze-node.ts'
import { impairLinksKind } from './network/impair-links.ts'
import { isolateKind } from './network/isolate.ts'
import { kernelCrashKind } from './node/kernel-crash.ts'
import { killProcessKind } from './process/kill-process.ts'
import { limitMemoryKind } from './node/limit-memory.ts'
import { throttleCpuKind } from './node/throttle-cpu.ts'
import { linkDownKind } from './network/link-down.ts'
import { breakDnsKind } from './network/break-dns.ts'
import { pauseProcessKind } from './process/pause-process.ts'
import { powerOffKind } from './node/power-off.ts'
import { addIpv6AddressKind } from './network/add-ipv6-address.ts'
import { shutDownKind } from './node/shut-down.ts'
import { stopServiceKind } from './process/stop-service.ts'
import { upgradeKind } from './node/upgrade.ts'
import { gracefulRebootKind } from './node/reboot.ts'

export { clockJump } from './clock/clock-jump.ts'
export { clockOffset } from './clock/clock-offset.ts'
export type { FaultCommands, FaultEffect, FaultSources } from './custom.ts'
export { damageFile, truncateFile, type DamageOptions } from './disk/damage-file.ts'
export { diskFull } from './disk/disk-full.ts'
export { diskLatency } from './disk/disk-latency.ts'
export { diskReadOnly } from './disk/disk-read-only.ts'
export { diskStall } from './disk/disk-stall.ts'
export { diskTraffic } from './disk/disk-traffic.ts'
export { deletePod } from './kubernetes/delete-pod.ts'
export { drainWorker } from './kubernetes/drain-worker.ts'
export { evictPod } from './kubernetes/evict-pod.ts'
export { addIpv6Address } from './network/add-ipv6-address.ts'
export { bondDown, bondLinkDown } from './network/bond-links.ts'
export { bondedNetworks } from './network/bonds.ts'
export { breakDns, type DnsFailure } from './network/break-dns.ts'
export { closePorts } from './network/close-ports.ts'
export { engineDisconnect } from './network/engine-disconnect.ts'
export { everyPartition } from './network/every-partition.ts'
export { flapLinks } from './network/flap-links.ts'
export { impairLinks, type ImpairOptions } from './network/impair-links.ts'
export type { Impairment } from './network/impair/impairment.ts'
export { isolate, type IsolateOptions } from './network/isolate.ts'
export { linkDown } from './network/link-down.ts'
export { freezeNode } from './node/freeze-node.ts'
export { crashKernel } from './node/kernel-crash.ts'
export { limitMemory } from './node/limit-memory.ts'
export { powerOff } from './node/power-off.ts'
export { reboot } from './node/reboot.ts'
export { shutDown } from './node/shut-down.ts'
export { throttleCpu } from './node/throttle-cpu.ts'
export { killProcess, killProcessWith } from './process/kill-process.ts'
export { pauseProcess, pauseProcessWith } from './process/pause-process.ts'
export { stopService } from './process/stop-service.ts'

const generalFaults: FaultKind[] = [
  powerOffKind,
  shutDownKind,
  gracefulRebootKind,
  isolateKind,
  flapLinksKind,
  closePortsKind,
  impairLinksKind,
  breakDnsKind,
  throttleCpuKind,
  limitMemoryKind,
  diskTrafficKind,
  linkDownKind,
  engineDisconnectKind,
  freezeNodeKind,
  killProcessKind,
  pauseProcessKind,
  stopServiceKind,
  upgradeKind,
  diskFullKind,
  diskReadOnlyKind,
  diskStallKind,
  damageFileKind,
  addIpv6AddressKind,
  clockOffsetKind,
  kernelCrashKind,
  bondLinkDownKind,
  bondDownKind,
  clockJumpKind,
  diskLatencyKind,
  deletePodKind,
  evictPodKind,
  drainWorkerKind,
  customKind,
]

// `export *` leaves a default export out, so the kinds stay private.
export default generalFaults
