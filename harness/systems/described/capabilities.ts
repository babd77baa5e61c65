// What the target file of any cluster may leave out, and how an owner adds it.
import type { Capability, Remedy } from '../capability.ts'
import { byOwnCommands } from '../own-upgrades.ts'
import { guaranteeNames, statusCommandKeys, type DescribedTarget, type Guarantee } from './target.ts'

type Described = Capability<DescribedTarget>

export const capabilities: Record<string, Described> = {
  holder: onNodes('holds', 'command that tells whether a node holds the service'),
  whole: onNodes('whole', 'command that tells whether a node finds anything missing'),
  workload: {
    has: ({ workload, onThisHost }) => workload !== undefined && onThisHost.write !== undefined,
    called: 'clients that write (`clientCommands.write`, and `workload`)',
    remedy: {
      name: 'a command that writes a record (`clientCommands.write`), with leave to use it (`workload`)',
      apply: target => ({
        ...target,
        onThisHost: { ...target.onThisHost, write: ':' },
        workload: target.workload ?? { prefix: 'hw', perSecond: 5, cleanUp: 'remove' },
      }),
    },
  },
  'read-back': {
    has: ({ onThisHost }) => onThisHost.read !== undefined,
    called: 'command that lists records (`clientCommands.read`)',
    remedy: {
      name: 'a command that lists records (`clientCommands.read`)',
      apply: target => ({ ...target, onThisHost: { ...target.onThisHost, read: ':' } }),
    },
  },
  content: onThisHost('readContent', "command that prints each record's content"),
  login: onThisHost('logIn', 'command that logs a client in'),
  services: {
    has: ({ onNodes }) => onNodes.services !== undefined,
    called: 'services that may be killed and made to hang (`onNodes.services`)',
    remedy: {
      name: 'services that may be killed and made to hang (`onNodes.services`)',
      apply: target => ({ ...target, onNodes: { ...target.onNodes, services: ['service'] } }),
    },
  },
  stop: {
    has: ({ onNodes }) => onNodes.stop !== undefined && onNodes.start !== undefined,
    called: 'commands that stop and start a node in good order (`onNodes.stop` and `.start`)',
    remedy: {
      name: 'commands that stop and start a node in good order (`onNodes.stop` and `.start`)',
      apply: target => ({ ...target, onNodes: { ...target.onNodes, stop: ':', start: ':' } }),
    },
  },
  upgrade: byOwnCommands(),
  logs: {
    has: ({ onNodes }) => onNodes.logs !== undefined,
    called: 'logs that are read (`onNodes.logs`)',
    remedy: {
      name: 'its logs, and what in them is bad news (`onNodes.logs`)',
      apply: target => ({
        ...target,
        onNodes: { ...target.onNodes, logs: { units: [], files: [], badNews: '.' } },
      }),
    },
  },
  answerer: {
    has: ({ doors: endpoints }) => Object.values(endpoints).some(({ answeredBy }) => answeredBy !== undefined),
    called: 'door whose answers tell who gave them (`instancePattern`)',
    remedy: {
      name: 'a pattern for who gave an answer (`instancePattern`, of a door by HTTP)',
      apply: target => ({
        ...target,
        doors: { ...target.doors, more: { url: 'http://NODE/', serves: [], answeredBy: '.' } },
      }),
    },
  },
  'no-failback': promising('no-automatic-failback', 'the service never moves back because a node returned'),
  majority: promising('minority-holds-nothing', 'no node serves without a majority'),
  'stored-once': promising('no-record-stored-twice', 'no record is stored twice'),
  'stored-in-order': promising(
    'records-keep-their-order',
    'records are listed in the order in which they were written',
  ),
  'lasting-login': promising('login-survives', 'a login survives a failover'),
  'cluster-health': promising(
    'lost-nodes-are-told',
    '`onNodes.healthCheck` fails on the other nodes while one is lost',
  ),
}

function onNodes(key: 'holds' | 'whole', what: string): Described {
  const name = `a ${what} (\`onNodes.${statusCommandKeys[key]}\`)`
  const apply: Remedy<DescribedTarget>['apply'] = target => ({
    ...target,
    onNodes: { ...target.onNodes, [key]: ':' },
  })
  return { has: target => target.onNodes[key] !== undefined, called: name.slice(2), remedy: { name, apply } }
}

function onThisHost(key: 'readContent' | 'logIn', what: string): Described {
  const called = `${what} (\`clientCommands.${key}\`)`
  const apply: Remedy<DescribedTarget>['apply'] = target => ({
    ...target,
    onThisHost: { ...target.onThisHost, [key]: ':' },
  })
  return { has: target => target.onThisHost[key] !== undefined, called, remedy: { name: `a ${called}`, apply } }
}

/** Not every cluster is meant to. */
function promising(guarantee: Guarantee, says: string): Described {
  return {
    has: ({ promises: guarantees }) => guarantees.includes(guarantee),
    called: `word of its owner that ${says} (\`guarantees\`)`,
    remedy: {
      name: `your word that ${says} (\`guarantees: [${guarantee}]\`)`,
      apply: target => ({
        ...target,
        promises: guaranteeNames.filter(each => each === guarantee || target.promises.includes(each)),
      }),
    },
  }
}
