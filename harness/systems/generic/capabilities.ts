// The optional parts of a generic cluster's target file, and how a user adds each.
import { hasContainers } from '../../target/target.ts'
import type { Capability, Remedy } from '../contract/capability.ts'
import { byOwnCommands } from '../shared/rolling-upgrade.ts'
import { guaranteeNames } from './keys.ts'
import { statusCommandKeys, type GenericTarget, type Guarantee } from './target.ts'
import { displayId } from '../../history/stored-ids.ts'

type GenericCapability = Capability<GenericTarget>

const primary = onNodes('holds', 'command that identifies the primary')
const healthCheck = onNodes('whole', 'health check')

export const capabilities: Record<string, GenericCapability> = {
  primary,
  'health-check': healthCheck,
  // The earlier names, which histories store. They have no remedy, so that it is suggested only once.
  // Scenarios need `holder` to choose a node. In an active-active cluster, any node will do.
  holder: { ...primary, has: target => primary.has(target) || target.activeActive === true, remedy: undefined },
  whole: { ...healthCheck, remedy: undefined },
  workload: {
    has: ({ workload, onThisHost }) => workload !== undefined && onThisHost.write !== undefined,
    called: 'workload (add `clientCommands.write` and `workload`)',
    remedy: {
      name: 'a command that writes a record (`clientCommands.write`), and permission to use it (`workload`)',
      apply: target => ({
        ...target,
        onThisHost: { ...target.onThisHost, write: ':' },
        workload: target.workload ?? { prefix: 'hw', perSecond: 5, cleanUp: 'remove' },
      }),
    },
  },
  'read-back': {
    has: ({ onThisHost }) => onThisHost.read !== undefined,
    called: 'command that lists records (add `clientCommands.read`)',
    remedy: {
      name: 'a command that lists records (`clientCommands.read`)',
      apply: target => ({ ...target, onThisHost: { ...target.onThisHost, read: ':' } }),
    },
  },
  content: onThisHost('readContent', "command that prints each record's content"),
  login: onThisHost('logIn', 'command that logs a client in'),
  logins: {
    has: ({ onThisHost, promises, checks = {}, inSync = {} }) =>
      onThisHost.logIn !== undefined ||
      promises.includes('login-survives') ||
      [...Object.values(checks), ...Object.values(inSync)].some(({ loginSteps }) => loginSteps !== undefined),
    called: 'login of a client',
  },
  services: {
    has: ({ onNodes }) => onNodes.services !== undefined,
    called: 'services to kill or pause (add `onNodes.services`)',
    remedy: {
      name: 'services to kill or pause (`onNodes.services`)',
      apply: target => ({ ...target, onNodes: { ...target.onNodes, services: ['service'] } }),
    },
  },
  stop: {
    // The engine can stop a container.
    has: ({ nodes, onNodes }) => (onNodes.stop === undefined ? hasContainers({ nodes }) : onNodes.start !== undefined),
    called: 'graceful stop command (add `onNodes.stop` and `.start`)',
    remedy: {
      name: 'commands that stop and start a node gracefully (`onNodes.stop` and `.start`)',
      apply: target => ({ ...target, onNodes: { ...target.onNodes, stop: ':', start: ':' } }),
    },
  },
  upgrade: byOwnCommands(),
  logs: {
    has: ({ onNodes }) => onNodes.logs !== undefined,
    called: 'logs to check (add `onNodes.logs`)',
    remedy: {
      name: 'logs to check for fatal lines (`onNodes.logs`)',
      apply: target => ({
        ...target,
        onNodes: { ...target.onNodes, logs: { units: [], files: [], badNews: '.' } },
      }),
    },
  },
  answerer: {
    has: ({ doors: endpoints }) => Object.values(endpoints).some(({ answeredBy }) => answeredBy !== undefined),
    called: 'way to tell which server answered (add `instancePattern` to an endpoint)',
    remedy: {
      name: 'a pattern that tells which server answered (`instancePattern` of an HTTP endpoint)',
      apply: target => ({
        ...target,
        doors: { ...target.doors, more: { url: 'http://NODE/', serves: [], answeredBy: '.' } },
      }),
    },
  },
  'no-failback': guaranteeing('no-automatic-failback', 'there is no automatic failback'),
  majority: guaranteeing('minority-holds-nothing', 'no node serves without a majority'),
  'stored-once': guaranteeing('no-record-stored-twice', 'no record is stored twice'),
  'stored-in-order': guaranteeing('records-keep-their-order', 'records are listed in write order'),
  'lasting-login': guaranteeing('login-survives', 'a login survives a failover'),
  'cluster-health': guaranteeing(
    'lost-nodes-are-told',
    '`onNodes.healthCheck` fails on the other nodes while one is lost',
  ),
}

function onNodes(key: 'holds' | 'whole', what: string): GenericCapability {
  const path = `\`onNodes.${statusCommandKeys[key]}\``
  const apply: Remedy<GenericTarget>['apply'] = target => ({
    ...target,
    // The command never runs, but one that cannot fail would count as no health check.
    onNodes: { ...target.onNodes, [key]: 'false' },
  })
  return { has: target => target.onNodes[key] !== undefined, ...wording(what, path, apply) }
}

function onThisHost(key: 'readContent' | 'logIn', what: string): GenericCapability {
  const path = `\`clientCommands.${key}\``
  const apply: Remedy<GenericTarget>['apply'] = target => ({
    ...target,
    onThisHost: { ...target.onThisHost, [key]: ':' },
  })
  return { has: target => target.onThisHost[key] !== undefined, ...wording(what, path, apply) }
}

function wording(what: string, path: string, apply: Remedy<GenericTarget>['apply']): Omit<GenericCapability, 'has'> {
  return { called: `${what} (add ${path})`, remedy: { name: `a ${what} (${path})`, apply } }
}

/** A guarantee that not every cluster gives, so the target file has to state it. */
function guaranteeing(guarantee: Guarantee, says: string): GenericCapability {
  return {
    has: ({ promises: guarantees }) => guarantees.includes(guarantee),
    called: `guarantee that ${says} (add \`${displayId('check', guarantee)}\` to \`guarantees\`)`,
    remedy: {
      name: `the guarantee that ${says} (\`guarantees: [${displayId('check', guarantee)}]\`)`,
      apply: target => ({
        ...target,
        promises: guaranteeNames.filter(each => each === guarantee || target.promises.includes(each)),
      }),
    },
  }
}
