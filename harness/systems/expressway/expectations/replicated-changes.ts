// Asserts which configuration changes have reached the peers. Each change is an entry on the deny list.
import { message } from '../../../message.ts'
import { markTexts } from '../../../scenario/steps/matching.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import { timeoutsFor } from '../limits.ts'
import { deniedLocation, deniedOn } from '../access/settings.ts'
import { deniedInXml } from '../parse/xml.ts'
import { xmlAt } from '../access/api.ts'
import { type Nodes, type BySome, type Shown, bySurface, chosen } from './surfaces.ts'
import type { Parts } from './parts.ts'

export async function expectChanges(
  parts: Parts,
  nodes: Nodes,
  names: string[],
  { isThere, by, ...options }: ExpectOptions & BySome & { isThere: boolean },
): Promise<void> {
  const count = names.length
  const surfaces: Shown<string[]>['surfaces'] = {
    console: [
      'deny-list-by-console',
      async (node, signal) => {
        const denied = (await deniedOn(parts.console, node, signal)).map(({ name }) => name)
        return names.filter(name => denied.includes(name))
      },
    ],
    page: [
      'deny-list-by-page',
      async (node, signal) => {
        const denied = await parts.pagesOf(node.name).denied(signal, names)
        markTexts(names)
        return names.filter(name => denied.includes(name))
      },
    ],
    XML: [
      'deny-list-by-xml',
      async (node, signal) => {
        const xml = await xmlAt(deniedLocation, node, parts.cluster.target, signal)
        const denied = deniedInXml(xml, names)
        return names.filter(name => denied.includes(name))
      },
    ],
  }
  await bySurface(parts.story, nodes, {
    title: node =>
      isThere
        ? message(
            'step.has-changes',
            '{node} has {count, plural, one {the change} =2 {both changes} other {all # changes}}',
            {
              node,
              count,
            },
          )
        : message(
            'step.lacks-changes',
            '{node} {count, plural, one {does not have the change} other {has none of the # changes}}',
            { node, count },
          ),
    check: 'configuration-follows-the-primary',
    expected: isThere ? onDenyList(names) : notOnDenyList(names),
    within: timeoutsFor(parts.cluster.target).copy,
    ...options,
    surfaces: chosen(surfaces, by),
    judge: there => {
      const missing = names.filter(name => !there.includes(name))
      return isThere
        ? {
            satisfied: missing.length === 0,
            observed: missing.length === 0 ? onDenyList(there) : notOnDenyList(missing),
          }
        : { satisfied: there.length === 0, observed: there.length === 0 ? notOnDenyList(missing) : onDenyList(there) }
    },
  })
}

function onDenyList(names: string[]): string {
  return message('reason.on-deny-list', '{names} on the deny list', { names: names.join(', ') })
}

function notOnDenyList(names: string[]): string {
  return message('reason.not-on-deny-list', '{names} not on the deny list', { names: names.join(', ') })
}
