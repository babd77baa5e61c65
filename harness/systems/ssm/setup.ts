// The questions and discovery steps that create a target file for SSM On-Prem.
import { readSecret } from '../../access/secrets.ts'
import { shownAt } from '../../access/browser/tab.ts'
import type { CommandInspection, Setup, SetupQuestion } from '../contract/setup.ts'
import { SsmConsole } from './access/console.ts'
import { SsmGui } from './access/gui.ts'
import {
  isRegistered,
  isUnregistered,
  licencesUsedBy,
  OwnProductConsole,
  tokenOf,
  whyUntestable,
} from './access/own-product.ts'
import type { OwnProduct, SsmTarget } from './target.ts'
import { told } from './facts/values.ts'
import { ifReadable } from '../../unreadable.ts'

const roles = { master: 'active', slave: 'standby', down: 'without a database' }

const optional = { usual: () => '' }
const overSsh = { after: 'licensing.product.name', unless: ['licensing.product.commands'] }

const licensingQuestions: SetupQuestion<SsmTarget>[] = [
  { key: 'licensing.account', asks: 'A local account for the licence scenarios (optional)', ...optional },
  {
    key: 'licensing.ciscoLogin.username',
    asks: 'Cisco.com ID, if Haywire may synchronize that account (optional)',
    after: 'licensing.account',
    unless: ['licensing.ciscoLogin'],
    ...optional,
  },
  {
    key: 'licensing.ciscoLogin.password',
    asks: 'Password of that Cisco.com ID',
    after: 'licensing.ciscoLogin.username',
    secret: true,
  },
  {
    key: 'licensing.product.name',
    asks: 'Name of a product instance whose transport points to the VIP (optional)',
    after: 'licensing.account',
    ...optional,
  },
  { key: 'licensing.product.ssh.host', asks: 'SSH address of the product', ...overSsh },
  { key: 'licensing.product.ssh.hostKey', asks: 'Its host key, as `ssh-keyscan` prints it', ...overSsh },
  { key: 'licensing.product.ssh.user', asks: 'Its SSH user', usual: () => 'admin', ...overSsh },
  {
    key: 'licensing.product.ssh.password',
    asks: 'Its SSH password',
    secret: true,
    ...overSsh,
    unless: [...overSsh.unless, 'licensing.product.ssh.privateKey'],
  },
  {
    key: 'licensing.product.token',
    asks: 'Where its registration token is, as env:NAME or file:/path (leave empty if it is registered)',
    after: 'licensing.product.name',
    ...optional,
  },
]

export const setup: Setup<SsmTarget> = {
  usualOutage: '90s',
  user: 'admin',
  entries: [undefined, 'onprem-console'],
  networks: ['public', 'heartbeat'],
  asks: [
    { key: 'vip', asks: 'VIP, the address that clients use' },
    { key: 'gui.url', asks: 'URL of the web GUI', usual: answered => `https://${answered('vip')}:8443` },
    { key: 'gui.username', asks: 'User of the web GUI', usual: () => 'admin' },
    { key: 'gui.password', asks: 'Password of the web GUI', secret: true },
    ...licensingQuestions,
  ],
  async introduce(access, node, signal) {
    const { status } = await new SsmConsole(access).haStatus(node, signal)
    const { cluster, replication } = status
    // The questions ask for whatever is unreadable here.
    const peer = ifReadable(() => replication?.peer && { ...replication.peer })
    const name = peer && ifReadable(() => Object.keys(status.pcsd).find(name => name !== peer.name))
    const heartbeat = ifReadable(() => replication?.toStandby[0]?.clientAddr)
    return {
      role: cluster === 'running' && replication ? roles[replication.role] : `in a cluster that is ${cluster}`,
      ...(name ? { name } : {}),
      others: peer
        ? [
            {
              name: peer.name,
              addresses: { public: peer.address, ...(heartbeat ? { heartbeat } : {}) },
            },
          ]
        : [],
    }
  },
  async page(target, browser, signal) {
    // The table of readings reports what is unreadable, and tries the target file's own sources.
    const gui = new SsmGui({ ...target, readings: {} }, browser)
    try {
      const page = await shownAt(target.gui.url, gui.haPage(signal))
      return ifReadable(() => `${page.cluster}, ${page.active.node} is active`) ?? 'High Availability Status loads'
    } finally {
      await gui.close()
    }
  },
  looks({ licensing: { ciscoLogin, product } = { account: '' } }) {
    const login: CommandInspection<SsmTarget>[] =
      typeof ciscoLogin === 'object'
        ? [
            {
              key: 'licensing.ciscoLogin',
              async see() {
                readSecret(ciscoLogin.password)
                return `the password of ${ciscoLogin.username} is readable; only a synchronization can test it`
              },
            },
          ]
        : []
    return [...login, ...(product ? [productInspection(product)] : [])]
  },
}

function productInspection(product: OwnProduct): CommandInspection<SsmTarget> {
  return {
    key: 'licensing.product',
    async see(access, signal) {
      const shown = await new OwnProductConsole(access).status(signal)
      // The table of readings says how to repair what is unreadable.
      if (ifReadable(() => shown.status) === undefined) return `${product.name} answers`
      const state = `${product.name} is ${shown.status}, licences in use: ${told(() => String(licencesUsedBy(shown)))}`
      if (whyUntestable(product, shown) !== undefined) return `${state}; ssm/products will be skipped`
      if (isRegistered(shown)) return `${state}; Haywire will only renew its authorization`
      if (!isUnregistered(shown)) throw new Error(`${state}; expected REGISTERED or UNREGISTERED`)
      tokenOf(product)
      return `${state}; Haywire will register it, and deregister it afterwards`
    },
  }
}
