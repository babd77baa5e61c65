// What exploring does to a node, by the words of a scenario's file.
import type { Befalling } from '../../harness/systems/any-cluster.ts'
import { systemOf } from '../../harness/systems/index.ts'
import type { Target } from '../../harness/target.ts'
import { lackingFor } from '../catalogue/capabilities.ts'

interface Kind {
  /** the line of the file that imports the fault */
  imports?: string
  /** the call that gives its lease; `node` is what the file calls the node */
  injects(node: string): string
  needs: string[]
  /** It is done only where the system says what it promises then. */
  befalls?: Befalling
  /** of a node, for people */
  says: string
  /** it is over when it has been done: nothing lasts */
  isOver?: true
  /** it is done on all nodes, so that none of them can have another fault meanwhile */
  takesAll?: true
}

/** One of `harness/faults/`: its file, its function, and what follows the node in the call. */
function general(from: string, name: string, ...options: string[]): Pick<Kind, 'imports' | 'injects'> {
  return {
    imports: `import { ${name} } from 'haywire/faults/${from}'`,
    injects: node => `cluster.inject(${name}(${[node, ...options].join(', ')}))`,
  }
}

const ofNodes = {
  'power-off': { ...general('power-off', 'powerOff'), needs: ['power'], says: 'has no power' },
  isolation: { ...general('isolate', 'isolate'), needs: ['firewall'], says: 'is cut off' },
  deafness: {
    ...general('isolate', 'isolate', "{ direction: 'in' }"),
    needs: ['packet-filter'],
    says: 'hears nobody',
  },
  silence: {
    ...general('isolate', 'isolate', "{ direction: 'out' }"),
    needs: ['packet-filter'],
    says: 'is heard by nobody',
  },
  freeze: { ...general('freeze-node', 'freezeNode'), needs: ['root-shell', 'freezer'], says: 'is frozen' },
  blips: {
    ...general('blips', 'blips', '[20, 100, 500]'),
    needs: ['root-shell', 'nft'],
    says: 'is cut off for moments',
    isOver: true,
  },
  'bad-links': {
    ...general('impair-links', 'impairLinks', '{ delayMs: 40, jitterMs: 10, lossPercent: 5 }'),
    needs: ['impaired-links'],
    says: 'sends late, and not all of it arrives',
  },
  'no-name-server': {
    ...general('name-server', 'nameServer'),
    needs: ['root-shell', 'nft', 'python'],
    says: 'has no name server',
  },
  split: {
    injects: node => `cluster.injectAll(any.cutFromOthers(${node}))`,
    needs: ['packet-filter'],
    befalls: 'the holder is cut from the others',
    says: 'is cut from the others',
    takesAll: true,
  },
  stop: {
    injects: node => `cluster.inject(any.stopped(${node}))`,
    needs: ['stop'],
    befalls: 'the holder is stopped in good order',
    says: 'is stopped in good order',
  },
  'less-processor': {
    ...general('less-processor', 'lessProcessor', '20'),
    needs: ['root-shell', 'quotas'],
    befalls: 'the holder has a greedy neighbour',
    says: 'has a fifth of a processor',
  },
  'less-memory': {
    ...general('less-memory', 'lessMemory', '10'),
    needs: ['root-shell', 'python', 'own-memory'],
    befalls: 'the holder has a greedy neighbour',
    says: 'has a tenth of its memory',
  },
  'disk-traffic': {
    ...general('disk-traffic', 'diskTraffic'),
    needs: ['root-shell', 'python'],
    befalls: 'the holder has a greedy neighbour',
    says: 'has a busy disk',
  },
} satisfies Record<string, Kind>

const ofServices = {
  kill: (service: string): Kind => ({
    injects: node => `cluster.inject(any.killed(${node}, '${service}'))`,
    needs: ['root-shell', 'services'],
    befalls: "the holder's services are killed",
    says: `has ${service} killed, and is left alone`,
  }),
  hang: (service: string): Kind => ({
    injects: node => `cluster.inject(any.hangs(${node}, '${service}'))`,
    needs: ['root-shell', 'services'],
    befalls: "the holder's services hang",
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
export function kindsFor(target: Target): KindName[] {
  const { forAny, services } = systemOf(target)
  const names = [
    ...Object.keys(ofNodes),
    ...services(target).flatMap(service => Object.keys(ofServices).map(does => `${does} ${service}`)),
  ] as KindName[]
  return names.filter(name => {
    const { needs, befalls } = kindOf(name)
    const isJudged = !befalls || forAny({ id: `any/${name}`, title: name, needs, befalls, body: async () => undefined })
    return isJudged && lackingFor(target, { needs }) === undefined
  })
}
