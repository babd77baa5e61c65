// Nodes without a Unix shell: refuses what could not work on them, and shows the actions that cannot be tried.
import { ifUnixShell } from '../../../access/console/errors.ts'
import { expectsText, goesToShell, longForm, saySource } from '../../../source.ts'
import type { SourceLike } from '../../../target/keys/source.ts'
import { dataNodesOf, hasConsole, hasShell, type TargetNode } from '../../../target/target.ts'
import type { Feature } from '../feature.ts'
import type { NamedCheck, SyncedItem } from '../../../sources/keys.ts'
import { whyUntypable } from '../../../sources/encoding/typable.ts'
import { serverOf } from '../../../sources/paths.ts'
import { isOnEachNode, usesPrimary } from '../../../sources/placeholders.ts'
import type { GenericTarget } from '../target.ts'
import { uncompared } from '../../../target/keys/exact-read.ts'
import { hasSelector, isExact } from '../../../values/exact-read.ts'
import { ownCommandsOf } from '../topology/tiers.ts'

interface Use {
  path: string[]
  purpose: 'role' | 'health' | 'value' | 'action' | 'check'
  source: NamedCheck & Pick<SyncedItem, 'only'>
  nodes: TargetNode[]
}

export const appliances: Feature = {
  validate(target, wrong) {
    for (const [index, node] of target.nodes.entries()) {
      if (!node.ssh && (node.discoverAddress ?? node.root ?? (node.unwrapped || hasConsole(node))))
        wrong(['nodes', index, 'ssh'], 'must be a host as you give it to `ssh`, unless the node has only `addresses`')
      if (node.unwrapped && (node.root ?? hasConsole(node)))
        wrong(['nodes', index, 'unwrapped'], 'cannot be combined with `console` or `root`')
    }
    for (const use of usesIn(target)) {
      const mistake = mistakeIn(use, target) ?? use.nodes.map(node => mistakeOn(node, use, target)).find(Boolean)
      if (mistake !== undefined) wrong(use.path, mistake)
    }
    const bare = dataNodesOf(target.nodes).find(node => !hasShell(node))
    if (!bare) return
    const advice = hasConsole(bare) ? `. ${ifUnixShell}` : ''
    for (const path of scriptsIn(target)) wrong(path, `needs a Unix shell, which ${bare.name} does not have${advice}`)
  },
  trials(target) {
    const shown = (['stop', 'start', 'reboot'] as const).flatMap(key => {
      const action = target.onNodes[key]
      if (action === undefined || (typeof action === 'string' && target.nodes.every(hasShell))) return []
      return { key: `onNodes.${key}` as const, see: async () => `not run now: ${saySource(action)}` }
    })
    const problems = usesIn(target)
      .filter(({ purpose }) => purpose === 'action')
      .flatMap(({ path, source, nodes }) =>
        nodes.flatMap(({ name }) => whyUntypable(path.join('.'), source, name, target) ?? []),
      )
    if (problems.length === 0) return shown
    return [...shown, { key: 'console.encoding', see: () => Promise.reject(new Error(problems.join('\n'))) }]
  },
}

/** Whether the file has commands that this node's console could not serve, and none in a form that is meant for one. */
export function isWrittenForShell(node: TargetNode, target: GenericTarget): boolean {
  const uses = usesIn(target).filter(({ nodes, source }) => nodes.includes(node) && source.command !== undefined)
  const isPlain = ({ purpose, source }: Use): boolean =>
    purpose === 'check' ? (source.in ?? source.answers) === undefined : Object.keys(source).length === 1
  const hasScripts = node.role === undefined && scriptsIn(target).length > 0
  return uses.every(isPlain) && (hasScripts || uses.some(use => mistakeOn(node, use, target)))
}

function usesIn({ nodes, onNodes, onWitnesses, services, versionCommand, checks, inSync }: GenericTarget): Use[] {
  const members = dataNodesOf(nodes)
  const witnesses = nodes.filter(({ role }) => role === 'witness')
  const use = (key: string, purpose: Use['purpose'], source: SourceLike | undefined, on = members): Use[] =>
    source === undefined ? [] : [{ path: key.split('.'), purpose, source: longForm(source), nodes: on }]
  const withoutOwn = (key: string): TargetNode[] => members.filter(node => !(key in ownCommandsOf(node)))
  const named = ({ on }: NamedCheck): TargetNode[] =>
    Array.isArray(on) ? nodes.filter(({ name }) => on.includes(name)) : members
  return [
    ...(services
      ? Object.entries(services).flatMap(([name, one]) => use(`services.${name}.isPrimary`, 'role', one.isPrimary))
      : use('onNodes.holds', 'role', onNodes.holds)),
    ...use('onNodes.whole', 'health', onNodes.whole),
    ...use('onNodes.uptime', 'value', onNodes.uptime),
    ...use('onNodes.replicatesFrom', 'value', onNodes.replicatesFrom),
    ...(['stop', 'start', 'afterBoot', 'reboot'] as const).flatMap(key =>
      use(`onNodes.${key}`, 'action', onNodes[key], withoutOwn(key)),
    ),
    ...nodes.flatMap((node, index) =>
      (['whole', 'stop', 'start', 'afterBoot'] as const).flatMap(key =>
        use(`nodes.${index}.onNodes.${key}`, key === 'whole' ? 'health' : 'action', ownCommandsOf(node)[key], [node]),
      ),
    ),
    ...use('onWitnesses.healthCheck', 'health', onWitnesses?.healthCheck, witnesses),
    ...use('onWitnesses.afterBoot', 'action', onWitnesses?.afterBoot, witnesses),
    ...use('versionCommand', 'value', versionCommand),
    ...Object.entries({ checks, inSync }).flatMap(([key, all = {}]) =>
      Object.entries<NamedCheck>(all).flatMap(([name, one]) => use(`${key}.${name}`, 'check', one, named(one))),
    ),
  ]
}

function mistakeIn({ purpose, source }: Use, target: GenericTarget): string | undefined {
  const { page, url, module, exitCode, expect, extract } = source
  if ((page ?? url)?.startsWith('/') && !serverOf(target))
    return 'has only a path, which needs an http or https endpoint without NODE'
  if (purpose === 'check') return undefined
  if (usesPrimary(source)) return 'cannot refer to the primary'
  const isPageText = page !== undefined && module === undefined
  if (purpose === 'value') return isPageText && !extract && !hasSelector(source) ? needsExtract : undefined
  const [lack] = purpose === 'action' ? [] : uncompared(source)
  if (lack) return lack[1]
  // A program may read the node from its environment.
  const program = source.clientCommand ?? module
  if (purpose !== 'health' && !isOnEachNode(source) && !program)
    return 'is the same for every node: use NODE as the host, or $HAYWIRE_NODE'
  const passesAnything = purpose !== 'action' && (isPageText || exitCode === 'any') && !expect && !isExact(source)
  return passesAnything ? 'needs `expect`, or an error would pass' : undefined
}

const needsExtract =
  'needs a selector such as `field`, or `extract`, a regular expression whose first group is the value'

function mistakeOn(node: TargetNode, { purpose, source }: Use, target: GenericTarget): string | undefined {
  const { command, answers } = source
  if (command === undefined) return undefined
  if (source.in === 'console' && !hasConsole(node)) return `${node.name} has no \`console\``
  if (goesToShell(source, target, node))
    return answers && (!node.ssh || hasConsole(node))
      ? `the root shell of ${node.name} takes no \`answers\``
      : undefined
  if (!node.ssh) return `is a command, but ${node.name} has no \`ssh\`: add that, or use url, page or clientCommand`
  if (source.in === 'shell') return `${node.name} has no Unix shell`
  if (!hasConsole(node) || purpose === 'action') return undefined
  const lack = lackWithoutExitCode(source, purpose)
  return lack && `the \`console\` of ${node.name} has no exit codes, so this ${lack}. ${ifUnixShell}`
}

function lackWithoutExitCode(source: Use['source'], purpose: Use['purpose']): string | undefined {
  if (isExact(source)) return undefined
  if (purpose === 'value') return source.extract ? undefined : needsExtract
  if (purpose === 'role' && !(source.expect && source.absent))
    return 'must be { command, field: LABEL, equals: VALUE }, or { command, expect: TEXT ON THE PRIMARY, absent: [TEXT ON A STANDBY, TEXT IF STOPPED] }'
  return expectsText(source) ? undefined : 'must be { command, expect: TEXT }'
}

/** The keys that only a Unix shell can serve. */
function scriptsIn({ onNodes, inSync = {}, upgrade }: GenericTarget): string[][] {
  return [
    ...(['read', 'readContent', 'wipe', 'services', 'logs'] as const).flatMap(key =>
      onNodes[key] === undefined ? [] : [['onNodes', key]],
    ),
    ...Object.entries(inSync).flatMap(([name, { change }]) => (change ? [['inSync', name, 'change']] : [])),
    ...Object.entries(upgrade ?? {}).flatMap(([key, value]) => (typeof value === 'string' ? [['upgrade', key]] : [])),
  ]
}
