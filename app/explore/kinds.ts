// What exploring does to a node, by the words of a scenario's file.
import type { Need } from '../../harness/target/needs.ts'
import { systemOf } from '../../harness/systems/index.ts'
import type { Target } from '../../harness/target/target.ts'
import { lackingFor } from '../catalogue/capabilities.ts'

interface Kind {
  /** the function of `haywire/faults` that it calls */
  imports?: string
  /** the function of `haywire` that it calls */
  helper?: string
  /** the call that gives its lease; `node` is what the file calls the node */
  injects(node: string): string
  needs: Need[]
  /** The products' documents do not say what must hold during it. */
  genericOnly?: true
  /** of a node, for people */
  says: string
  /** it is over when it has been done: nothing lasts */
  isOver?: true
  /** it is done on all nodes, so that none of them can have another fault meanwhile */
  takesAll?: true
  /** it may break more than one node, which `blastRadius: single-node` forbids */
  breaksSeveral?: true
  /** the first set of faults that has it; default: 1 */
  since?: number
}

/** A seed gives other sequences if there are more faults to draw from, so an exploration keeps its first set. */
export const latestFaultSet = 2

const ofSeveralNodes = { genericOnly: true, takesAll: true, breaksSeveral: true, since: 2 } as const

/** One of `haywire/faults`: its function, and what follows the node in the call. */
function general(name: string, ...options: string[]): Pick<Kind, 'imports' | 'injects'> {
  return {
    imports: name,
    injects: node => `t.cluster.inject(${name}(${[node, ...options].join(', ')}))`,
  }
}

const ofNodes = {
  'power-off': { ...general('powerOff'), needs: ['power'], says: 'has no power' },
  isolation: { ...general('isolate'), needs: ['firewall'], says: 'is cut off' },
  deafness: {
    ...general('isolate', "{ direction: 'in' }"),
    needs: ['packet-filter'],
    says: 'hears nobody',
  },
  silence: {
    ...general('isolate', "{ direction: 'out' }"),
    needs: ['packet-filter'],
    says: 'is heard by nobody',
  },
  freeze: { ...general('freezeNode'), needs: ['root-shell', 'freezer'], says: 'is frozen' },
  blips: {
    ...general('flapLinks', '[20, 100, 500]'),
    needs: ['root-shell', 'nft'],
    says: 'is cut off for moments',
    isOver: true,
  },
  'bad-links': {
    ...general('impairLinks', '{ delayMs: 40, jitterMs: 10, lossPercent: 5 }'),
    needs: ['impaired-links'],
    says: 'sends late, and not all of it arrives',
  },
  'no-name-server': {
    ...general('breakDns'),
    needs: ['root-shell', 'basic-nft', 'python'],
    says: 'has no name server',
  },
  split: {
    injects: node => `t.cluster.injectAll(t.partitionFromPeers(${node}))`,
    needs: ['packet-filter'],
    genericOnly: true,
    says: 'is cut from the others',
    takesAll: true,
  },
  stop: {
    injects: node => `t.cluster.inject(t.stopNode(${node}))`,
    needs: ['stop'],
    genericOnly: true,
    says: 'is stopped in good order',
  },
  'less-processor': {
    ...general('throttleCpu', '20'),
    needs: ['root-shell', 'quotas'],
    genericOnly: true,
    says: 'has a fifth of a processor',
  },
  'less-memory': {
    ...general('limitMemory', '10'),
    needs: ['root-shell', 'python', 'own-memory'],
    genericOnly: true,
    says: 'has a tenth of its memory',
  },
  'disk-traffic': {
    ...general('diskTraffic'),
    needs: ['root-shell', 'python'],
    genericOnly: true,
    says: 'has a busy disk',
  },
  shutdown: {
    ...general('shutDown'),
    needs: ['power', 'root-shell'],
    genericOnly: true,
    says: 'is shut down',
    since: 2,
  },
  'two-power-off': {
    ...ofSeveralNodes,
    imports: 'powerOff',
    helper: 'othersThan',
    injects: node => `t.cluster.injectAll([${node}, othersThan(${node}, t.cluster)[0]].map(powerOff))`,
    needs: ['power', 'three-nodes', 'quorum-rule'],
    says: 'loses power together with a second node',
  },
  'site-power-off': {
    ...ofSeveralNodes,
    imports: 'powerOff',
    injects: node => `t.cluster.injectAll(t.siteOf(${node}).map(powerOff))`,
    needs: ['power', 'sites', 'quorum-rule'],
    says: 'loses power together with its site',
  },
  'site-split': {
    ...ofSeveralNodes,
    injects: node => `t.cluster.injectAll(t.partitionFromPeers(t.siteOf(${node})))`,
    needs: ['packet-filter', 'sites', 'majority'],
    says: 'is cut off together with its site',
  },
} satisfies Record<string, Kind>

const ofServices = {
  kill: (service: string): Kind => ({
    injects: node => `t.cluster.inject(t.killService(${node}, '${service}'))`,
    needs: ['root-shell', 'services'],
    genericOnly: true,
    says: `has ${service} killed, and is left alone`,
  }),
  hang: (service: string): Kind => ({
    injects: node => `t.cluster.inject(t.pauseService(${node}, '${service}'))`,
    needs: ['root-shell', 'services'],
    genericOnly: true,
    says: `has a hanging ${service}`,
  }),
}

/** `freeze`; or with one of the target's services, `kill nginx`. */
export type KindName = keyof typeof ofNodes | `${keyof typeof ofServices} ${string}`

export function isKindName(name: unknown): name is KindName {
  if (typeof name !== 'string') return false
  const [does = '', service] = name.split(' ')
  return Object.hasOwn(service === undefined ? ofNodes : ofServices, does)
}

export function kindOf(name: KindName): Kind {
  const [does, service] = name.split(' ')
  return service === undefined
    ? ofNodes[does as keyof typeof ofNodes]
    : ofServices[does as keyof typeof ofServices](service)
}

/** Those that can be done to that target. */
export function kindsFor(target: Target, faultSet = latestFaultSet): KindName[] {
  const { services } = systemOf(target)
  const names = [
    ...Object.keys(ofNodes),
    ...services(target).flatMap(service => Object.keys(ofServices).map(does => `${does} ${service}`)),
  ] as KindName[]
  return names.filter(name => {
    const { needs, genericOnly, breaksSeveral, since = 1 } = kindOf(name)
    if (since > faultSet || (breaksSeveral && target.mayLose === 'one node')) return false
    return (!genericOnly || target.system === 'described') && lackingFor(target, { needs }) === undefined
  })
}
