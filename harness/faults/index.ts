// The kinds of fault that work on any node. Each system adds its own.
import type { FaultKind } from '../fault.ts'
import { blipsKind } from './network/flap-links.ts'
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
import { freezeNodeKind } from './node/freeze-node.ts'
import { impairLinksKind } from './network/impair-links.ts'
import { isolateKind } from './network/isolate.ts'
import { kernelCrashKind } from './node/kernel-crash.ts'
import { killProcessKind } from './process/kill-process.ts'
import { lessMemoryKind } from './node/limit-memory.ts'
import { lessProcessorKind } from './node/throttle-cpu.ts'
import { linkDownKind } from './network/link-down.ts'
import { nameServerKind } from './network/break-dns.ts'
import { pauseProcessKind } from './process/pause-process.ts'
import { powerOffKind } from './node/power-off.ts'
import { secondFamilyKind } from './network/add-ipv6-address.ts'
import { shutDownKind } from './node/shut-down.ts'
import { stopServiceKind } from './process/stop-service.ts'
import { upgradeKind } from './node/upgrade.ts'

export const generalFaults: FaultKind[] = [
  powerOffKind,
  shutDownKind,
  isolateKind,
  blipsKind,
  closePortsKind,
  impairLinksKind,
  nameServerKind,
  lessProcessorKind,
  lessMemoryKind,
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
  secondFamilyKind,
  clockOffsetKind,
  kernelCrashKind,
  bondLinkDownKind,
  bondDownKind,
  clockJumpKind,
  diskLatencyKind,
  customKind,
]
