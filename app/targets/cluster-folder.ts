// Loads a cluster folder, which describes a cluster for a lab: an example cluster by name, any other by path.
import { existsSync, readdirSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { clusterTwin } from '../../containers/generic/twin.ts'
import { beginningOf } from '../../containers/generic/networks.ts'
import type { Twin } from '../../containers/twin.ts'
import type { GenericTarget } from '../../harness/systems/generic/target.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { readLimited } from '../input/source.ts'
import { clustersFolder, exampleClusters } from './example-clusters.ts'
import { fenceDevicesOf } from './fence-devices.ts'
import { readTargetText } from './target-file.ts'
import { productTwinFor, requirePublicAddresses } from './twin-of.ts'
import { vmSettingsOf } from './vm-settings.ts'

/**
 * Undefined if there is no such cluster or folder. Throws ExitError 2 if the folder is invalid. The nodes are virtual
 * machines if the caller asks for that or the folder requires it.
 */
export function clusterIn(nameOrPath: string, { asVms = false } = {}): Twin | undefined {
  const file = targetFileIn(nameOrPath)
  const folder = dirname(file)
  if (!existsSync(file)) return undefined
  let labKeys: { fenceDevices?: unknown; vm?: unknown; twinOf?: unknown } = {}
  const target = readTargetText(readLimited(file), file, content => {
    const { fenceDevices, vm, twinOf, ...rest } = content as typeof labKeys
    labKeys = { fenceDevices, vm, twinOf }
    if (twinOf !== undefined) requirePublicAddresses(twinOf, rest, file)
    return withLogins(rest)
  })
  if (target.system !== 'described')
    throw new ExitError(exitCodes.usage, `${file}: \`system\` must be "generic" in a cluster folder`)
  requireNetworks(target, file)
  const isBuilt = existsSync(join(folder, 'Dockerfile'))
  if (labKeys.twinOf !== undefined) {
    if (isBuilt || asVms || labKeys.vm || labKeys.fenceDevices)
      throw new ExitError(
        exitCodes.usage,
        `${file}: \`twinOf\` cannot be used with a Dockerfile, virtual machines or \`fenceDevices\``,
      )
    return productTwinFor(labKeys.twinOf, target as GenericTarget, folder, file)
  }
  if (!isBuilt) throw new ExitError(exitCodes.usage, `${folder} has no Dockerfile; add one that builds its nodes`)
  refuseMisspeltFolders(target, folder)
  const vm = vmSettingsOf(labKeys.vm, target, file)
  return clusterTwin(basename(folder), folder, target as GenericTarget, {
    devices: fenceDevicesOf(labKeys.fenceDevices, target, file),
    vm: asVms || vm.required ? vm : undefined,
  })
}

export function targetFileIn(nameOrPath: string): string {
  return resolve(exampleClusters.includes(nameOrPath) ? clustersFolder : '.', nameOrPath, 'target.yaml')
}

/** The lab provides the SSH keys and the power driver, so the file needs neither. */
function withLogins(content: unknown): unknown {
  const { nodes, power: _, ...rest } = (content ?? {}) as { nodes?: unknown; power?: unknown }
  if (!Array.isArray(nodes)) return content
  return {
    ...rest,
    nodes: nodes.map((node: { addresses?: { public?: unknown } } | null, index) => ({
      ...node,
      ssh: { host: node?.addresses?.public ?? `node-${index}`, user: 'root', hostKey: 'ssh-rsa AAAA', agent: true },
    })),
  }
}

/** The node would start without the files in such a folder. */
function refuseMisspeltFolders({ nodes }: Pick<GenericTarget, 'nodes'>, folder: string): void {
  const present = readdirSync(folder)
  const names = nodes.map(({ name }) => name)
  const plain = (name: string): string => name.toLowerCase().replaceAll(/[^a-z\d]/g, '')
  for (const name of names.filter(one => !present.includes(one))) {
    const typed = present.find(entry => !names.includes(entry) && plain(entry) === plain(name))
    if (typed !== undefined)
      throw new ExitError(exitCodes.usage, `${join(folder, typed)} matches no node; rename it to ${name}`)
  }
}

function requireNetworks({ nodes }: Pick<GenericTarget, 'nodes'>, file: string): void {
  const beginnings = new Map<string, string | undefined>()
  for (const { name, addresses } of nodes)
    for (const [network, address] of Object.entries(addresses)) {
      const beginning = beginningOf(address)
      const expected = beginnings.get(network) ?? beginning
      beginnings.set(network, expected)
      if (beginning === undefined || beginning !== expected)
        throw new ExitError(
          exitCodes.usage,
          `${file}: ${address} of ${name} is not in the same IPv4 /24 ` +
            `as the other addresses on the network "${network}"`,
        )
    }
}
