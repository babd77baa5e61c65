// A target of two nodes whose owner has told all that there is to tell.
import { genericTargetSchema } from '../../../../harness/systems/generic/target-schema.ts'
import type { GenericTarget } from '../../../../harness/systems/generic/target.ts'

const hostKey = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIDxpzKQ6Hn0rZGBl8lyzVkPqS8xBCVQ8nYkrnZH8J9nS'
const node = (name: string, address: string) => ({
  name,
  addresses: { public: address },
  ssh: { host: address, user: 'root', hostKey, agent: true },
})

export const pair: GenericTarget = genericTargetSchema.parse({
  name: 'pair',
  system: 'described',
  nodes: [node('n1', '192.0.2.1'), node('n2', '192.0.2.2')],
  doors: { web: { url: 'http://192.0.2.10/', answeredBy: '(n\\d)' } },
  onNodes: {
    holds: 'holds',
    whole: 'whole',
    stop: 'stop',
    start: 'start',
    services: ['web', 'cluster'],
    logs: { units: ['web.service'], badNews: 'panic' },
  },
  onThisHost: { write: 'write', refused: 'no', read: 'read', remove: 'remove' },
  promises: ['no-automatic-failback', 'minority-holds-nothing'],
  power: { driver: 'commands', status: 'status', on: 'on', off: 'off' },
  databaseDisk: { path: '/data' },
  upgrade: { command: 'upgrade', version: 'version', back: 'downgrade' },
  capabilities: { nft: true, recorder: true },
  workload: { prefix: 'hw', perSecond: 5, cleanUp: 'remove' },
})

/** The same target with one node in each of these sites. */
export function clusterOf(...sites: string[]): GenericTarget {
  const nodes = sites.map((site, index) => ({ ...node(`n${index + 1}`, `192.0.2.${index + 1}`), site }))
  return genericTargetSchema.parse({ ...pair, nodes })
}
