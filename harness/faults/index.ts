// The kinds of fault that work on any node. Each system adds its own.
import type { FaultKind } from '../fault.ts'
import { blipsKind } from './blips.ts'
import { bondDownKind, bondLinkDownKind } from './bond-links.ts'
import { clockJumpKind } from './clock-jump.ts'
import { clockOffsetKind } from './clock-offset.ts'
import { closePortsKind } from './close-ports.ts'
import { customKind } from './custom.ts'
import { damageFileKind } from './damage-file.ts'
import { diskFullKind } from './disk-full.ts'
import { diskLatencyKind } from './disk-latency.ts'
import { diskReadOnlyKind } from './disk-read-only.ts'
import { diskStallKind } from './disk-stall.ts'
import { diskTrafficKind } from './disk-traffic.ts'
import { engineDisconnectKind } from './engine-disconnect.ts'
import { freezeNodeKind } from './freeze-node.ts'
import { impairLinksKind } from './impair-links.ts'
import { isolateKind } from './isolate.ts'
import { kernelCrashKind } from './kernel-crash.ts'
import { killProcessKind } from './kill-process.ts'
import { lessMemoryKind } from './less-memory.ts'
import { lessProcessorKind } from './less-processor.ts'
import { linkDownKind } from './link-down.ts'
import { nameServerKind } from './name-server.ts'
import { pauseProcessKind } from './pause-process.ts'
import { powerOffKind } from './power-off.ts'
import { secondFamilyKind } from './second-family.ts'
import { shutDownKind } from './shut-down.ts'
import { stopServiceKind } from './stop-service.ts'
import { upgradeKind } from './upgrade.ts'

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
