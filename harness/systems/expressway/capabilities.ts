// The capabilities specific to Expressway that scenarios can need, and how to add each one to a target.
import { withAddress, withNodes, type Capability } from '../contract/capability.ts'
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
    called: 'permission to register SIP endpoints (`sip`)',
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
    // Most scenarios need only one incompatible machine.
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
    called: 'domain for the peers’ FQDNs (`web.domain`)',
    remedy: {
      name: 'a domain for the peers’ FQDNs (`web.domain`)',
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
  /** No document says that the page rejects them. If it saved them, every peer would get them and need a restart. */
  'refusing-pages': {
    has: ({ twin }) => twin,
    called:
      'web UI that is known to reject invalid cluster settings (only twins: a real one might save them on all peers)',
  },
  /** The documents require the same order on all peers. That a different order raises an alarm is only inferred. */
  'order-told': {
    has: ({ twin }) => twin,
    called: 'known alarm for a peer list in a different order (only twins have one)',
  },
  'spare-logs': {
    has: ({ twin }) => twin,
    called: 'diagnostic logs that may be overwritten (only twins: a new log replaces the last one on all peers)',
  },
  /** With slow replication, a change that arrives within seconds must have been forced. */
  'slow-copies': {
    has: ({ bounds: limits }) => (limits.copyMs ?? copy.limit) >= 60_000,
    called: 'replication interval of a minute or more (`limits.replicationLag`)',
  },
  'second-peer': peers(2, 'second'),
  'third-peer': peers(3, 'third', 2),
  'fourth-peer': peers(4, 'fourth', 3),
  'sixth-peer': peers(6, 'sixth', 3),
}

const certificate: ServerCertificate = { certificate: 'env:CERTIFICATE', privateKey: 'env:KEY' }

/** A capability with the same description when it is missing and when it is suggested. */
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

/**
 * Suggests `count` peers only to a target that has `before` already, so that one with a single peer is not told to get
 * six.
 */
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
