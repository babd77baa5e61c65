// The programs that make and break a container's own disks, and the rights that they need.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ContainerNeeds } from '../engine.ts'
import type { InjectedFile } from '../archives.ts'

/** `own-disk FOLDER [SIZE]` mounts a disk. */
export const ownDiskFile = programFile('own-disk')
export const diskProgram = programFile('disk.py')
export const damageProgram = programFile('damage.py')
export const diskPrograms = [ownDiskFile, programFile('own_disk.py'), diskProgram, damageProgram]

/** Permission to mount, and to use the loop devices and /dev/loop-control (the kernel's devices.txt). */
export const ownDiskNeeds = {
  capabilities: ['SYS_ADMIN'],
  deviceRules: ['b 7:* rwm', 'c 10:237 rwm'],
  securityOptions: ['apparmor=unconfined', 'label=disable'],
} as const satisfies ContainerNeeds

/** The same, as the engine's API takes it, for a container without a network. */
export const diskHelperConfig = {
  NetworkMode: 'none',
  CapAdd: [...ownDiskNeeds.capabilities],
  DeviceCgroupRules: [...ownDiskNeeds.deviceRules],
  SecurityOpt: [...ownDiskNeeds.securityOptions],
}

/** A command that runs one of the Python programs. */
export function pythonCommand({ path }: InjectedFile, ...words: string[]): string[] {
  return ['python3', '-BS', path, ...words]
}

function programFile(name: string): InjectedFile {
  const content = readFileSync(join(import.meta.dirname, 'programs', name))
  return { path: `/usr/lib/haywire/${name}`, content, mode: 0o755 }
}
