// What an Expressway cluster may have besides what every cluster may have, and how its owner adds it.
import { withAddress, withNodes, type Capability } from '../capability.ts'
import { copy } from './limits.ts'
import type { ExpresswayTarget, ServerCertificate, UnfitReason } from './target.ts'

export const capabilities: Record<string, Capability<ExpresswayTarget>> = {
  alone: byKey({
    has: ({ alone }) => alone === true,
    called: 'machines that are not clustered yet (`standalone: true`)',
    apply: target => ({ ...target, alone: true }),
  }),
  sip: byKey({
    has: ({ sip }) => sip !== undefined,
    called: 'leave to register endpoints (`sip`)',
    apply: target => ({
      ...target,
      sip: { domain: 'example.com', prefix: 'hw', port: 5060, transport: 'tcp', network: 'public' },
    }),
  }),
  certificates: byKey({
    has: ({ certificates }) => certificates !== undefined,
    called: 'certificates to install (`certificates`)',
    apply: target => ({
      ...target,
      certificates: Object.fromEntries(
        target.nodes.map(({ name }) => [
          name,
          { valid: certificate, otherName: certificate, expired: certificate, unknownCa: certificate },
        ]),
      ),
    }),
  }),
  unfit: byKey({
    has: ({ unfit }) => unfit !== undefined,
    called: 'machines that cannot join a cluster (`incompatible`)',
    apply: target => unfitAre(target, target.nodes.slice(-1), 'version'),
  }),
  'never-upgraded': byKey({
    has: ({ unfit = {}, nodes }) => nodes.every(({ name }) => unfit[name] === 'never upgraded'),
    called: 'machines that were never upgraded (`incompatible`)',
    // One that cannot join is enough for most.
    apply: target => (target.unfit ? unfitAre(target, target.nodes, 'never upgraded') : target),
  }),
  upgrade: byKey({
    has: ({ upgrade }) => upgrade !== undefined,
    called: 'newer software to install (`upgrade`)',
    apply: target => ({ ...target, upgrade: { file: '/software', version: '' } }),
  }),
  'small-machines': byKey({
    has: ({ small }) => small === true,
    called: 'small virtual machines (`smallVm`)',
    apply: target => ({ ...target, small: true }),
  }),
  'peers-by-name': {
    has: ({ web }) => web.domain !== undefined,
    called: 'domain in which its peers have names (`web.domain`)',
    remedy: {
      name: 'a domain in which peers have names (`web.domain`)',
      apply: target => ({ ...target, web: { ...target.web, domain: 'example.com' } }),
    },
  },
  'second-network-card': {
    has: ({ nodes }) => nodes.every(({ addresses }) => Object.keys(addresses).length > 1),
    called: 'second network card in each peer',
    remedy: {
      name: 'a second network card in each peer (`addresses`)',
      apply: target => withAddress(target, 'outside'),
    },
  },
  /** No document says that a page does: one that saves it has told every peer, which needs a restart then. */
  'refusing-pages': {
    has: ({ twin }) => twin,
    called: 'pages that are known to refuse a wrong cluster, as those of a twin are: others might save it on all peers',
  },
  /** Documents want the same order on all peers; that one with another order says so is only derived from that. */
  'order-told': {
    has: ({ twin }) => twin,
    called: 'alarm that is known to tell of another order of peers, as a twin has',
  },
  'spare-logs': {
    has: ({ twin }) => twin,
    called: 'diagnostic logs that nobody misses, as on a twin: a new one takes the place of the last on all peers',
  },
  /** What is there within seconds did not come by itself. */
  'slow-copies': {
    has: ({ bounds: limits }) => (limits.copyMs ?? copy.limit) >= 60_000,
    called: 'configuration that is copied once in a minute or less often (`limits.replicationLag`)',
  },
  'second-peer': peers(2, 'second'),
  'third-peer': peers(3, 'third', 2),
  'fourth-peer': peers(4, 'fourth', 3),
  'sixth-peer': peers(6, 'sixth', 3),
}

const certificate: ServerCertificate = { certificate: 'env:CERTIFICATE', privateKey: 'env:KEY' }

/** Called the same when it is lacking and when it can be added. */
function byKey({
  has,
  called,
  apply,
}: {
  has(target: ExpresswayTarget): boolean
  called: string
  apply(target: ExpresswayTarget): ExpresswayTarget
}): Capability<ExpresswayTarget> {
  return { has, called, remedy: { name: called, apply } }
}

function unfitAre(target: ExpresswayTarget, nodes: ExpresswayTarget['nodes'], why: UnfitReason): ExpresswayTarget {
  return { ...target, unfit: Object.fromEntries(nodes.map(({ name }) => [name, why])) }
}

/** Nobody is told to have six peers for what two are enough for: that many have to be there `before`. */
function peers(count: number, which: string, before = 1): Capability<ExpresswayTarget> {
  return {
    has: ({ nodes }) => nodes.length >= count,
    called: `${which} peer`,
    remedy: {
      name: `a ${which} peer (\`nodes\`)`,
      apply: target => (target.nodes.length < before ? target : withNodes(target, count)),
    },
  }
}
