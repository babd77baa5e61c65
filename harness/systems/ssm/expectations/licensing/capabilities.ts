// What the licence scenarios need: a twin's simulated surroundings, or the user's own account, Cisco login and product.
import type { Capability } from '../../../contract/capability.ts'
import { simulatesLicensing, type OwnLicensing, type SsmTarget } from '../../target.ts'

export const licensingCapabilities: Record<string, Capability<SsmTarget>> = {
  'local-account': {
    has: target => simulatesLicensing(target) || target.licensing !== undefined,
    called: 'local account to work with (add `licensing.account`)',
  },
  'cisco-login': {
    has: target => simulatesLicensing(target) || target.licensing?.ciscoLogin !== undefined,
    called: 'permission to synchronize with Cisco (add `licensing.ciscoLogin`: a login, or `ask`)',
    remedy: {
      name: 'a local account and a Cisco login (`licensing.account`, `licensing.ciscoLogin`)',
      apply: target => adding(target, { ciscoLogin: 'ask' }),
    },
  },
  'product-instance': {
    has: target => simulatesLicensing(target) || target.licensing?.product !== undefined,
    called: 'product instance (add `licensing.product`)',
    remedy: {
      name: 'a product instance (`licensing.product`)',
      apply: target => adding(target, { product: { name: 'product', commands: { workingDirectory: '' } } }),
    },
  },
}

function adding(target: SsmTarget, more: Partial<OwnLicensing>): SsmTarget {
  return { ...target, licensing: { account: '', ...target.licensing, ...more } }
}
