// The labels that Haywire looks for on SSM On-Prem's pages, each with its source.
import type { TextPattern } from '../../access/browser/page-query.ts'
import { wordingOf, type Wording, type Words } from '../contract/labels.ts'
import type { SsmTarget } from './target.ts'
import { alternatives } from '../../text/words.ts'

const article = 'Cisco document 217212, SSM On-Prem 8.x High Availability Cluster'
const page = `${article}, High Availability`
const information = `${article}, Failover, step 11`
const newAccount = 'Cisco document LIC225306, steps 2 to 5'
const deletion = 'Cisco document LIC222991, steps 6 to 10'
const form = "none: the documents do not show the login form's labels, so these are common ones"
const inventory = `${article}, product registration, High Availability, steps 8 and 9`
const notShown = 'none: no public document shows this label'

export const words = {
  username: { is: ['Username', 'User name', 'User ID', 'Login name', 'Email'], source: form },
  password: { is: 'Password', source: form },
  logIn: { is: ['Log In', 'Login', 'Sign In', 'Log on'], source: form },
  logOut: { is: ['Log Out', 'Logout', 'Sign Out', 'Log off'], source: form },

  product: { is: 'Smart Software Manager On-Prem', source: information },
  accessManagement: { is: 'Access Management', source: information },
  security: { is: 'Security', source: information },
  accounts: { is: 'Accounts', source: information },
  settings: { is: 'Settings', source: information },
  apiToolkit: { is: 'API Toolkit', source: information },
  supportCenter: { is: 'Support Center', source: information },
  highAvailability: { is: 'High Availability Status', source: information },
  synchronization: { is: 'Synchronization', source: information },
  network: { is: 'Network', source: information },
  users: { is: 'Users', source: information },

  host: { is: 'Host', source: page },
  eventLogs: { is: 'Event Logs', source: page },
  normal: { is: 'Normal', source: page },
  degraded: { is: 'Degraded', source: `${article}, Failover, step 5` },
  heartbeat: { is: 'Heartbeat', source: page },
  connectionStatus: { is: 'Connection status', source: page },
  connected: { is: 'Connected', source: page },
  disconnected: { is: 'Disconnected', source: `${article}, Failover, step 5` },
  vip: { is: 'VIP', source: page },
  activeServer: { is: 'Active Server', source: page },
  standbyServer: { is: 'Standby Server', source: page },
  active: { is: 'Active', source: page },
  standby: { is: 'Standby', source: page },
  physicalMemory: { is: 'Physical Memory', source: information },
  diskSpace: { is: 'Disk Space', source: information },
  currentVersion: { is: 'Current Version', source: information },

  general: { is: 'General', source: `${article} (fr), Failover, step 7` },
  networkInterface: { is: 'Network Interface', source: `${article} (fr), Failover, step 7` },
  proxy: { is: 'Proxy', source: `${article} (fr), Failover, step 7` },
  viewInterface: { is: 'View Interface', source: `${article} (fr), Failover, step 7` },
  editInterface: { is: 'Edit Interface', source: `${article}, Downgrade, step 11` },

  newAccount: { is: 'New Account', source: newAccount },
  accountName: { is: ['Account Name', 'Local Account Name'], source: newAccount },
  smartAccount: { is: 'Cisco Smart Account', source: newAccount },
  virtualAccount: { is: 'Cisco Virtual Account', source: newAccount },
  email: { is: ['Email for notification', 'Email'], source: newAccount },
  submit: { is: 'Submit', source: newAccount },
  accountRequests: { is: 'Account Requests', source: newAccount },
  approve: { is: 'Approve', source: `${newAccount}: the administrator approves the request` },
  deactivate: { is: 'Deactivate', source: deletion },
  reason: { is: ['Reason', 'Reason for Deactivation'], source: deletion },
  inactive: { is: 'Inactive', source: deletion },
  delete: { is: 'Delete', source: deletion },
  ok: { is: 'OK', source: deletion },
  searchAccount: { is: 'Search by Account Name', source: `${article}, Failover, step 12` },
  account: { is: 'Account', source: `${article}, Failover, step 12` },
  requestedBy: { is: 'Requested By', source: `${article}, Failover, step 12` },
  accountStatus: { is: 'Account Status', source: `${article}, Failover, step 12` },

  licensingWorkspace: { is: ['Licensing Workspace', 'License Workspace'], source: 'Cisco document LIC225988, step 2' },
  smartLicensing: { is: 'Smart Licensing', source: inventory },
  nextPage: { is: ['Next', 'Next Page'], source: notShown },
  synchronizeNow: { is: ['Standard Synchronization Now...', 'Standard Synchronization Now'], source: notShown },
  ciscoUser: { is: ['Cisco.com ID', 'CCO ID', 'Cisco ID', 'Username', 'User ID', 'Email'], source: form },
  ciscoLogIn: { is: ['Submit', 'Log In', 'Login', 'Sign In', 'OK'], source: form },
} satisfies Words

export type SsmWording = Wording<typeof words>
export type SsmWord = keyof typeof words

export function wordingFor(target: Pick<SsmTarget, 'words'>): SsmWording {
  return wordingOf(words, target)
}

/** The documented wording. */
export const usual: SsmWording = wordingFor({})

/** Translates a documented label, which scenarios use for tiles and tabs, to this target's wording. */
export function labelled(label: TextPattern, wording: SsmWording): TextPattern {
  const key = (Object.keys(words) as SsmWord[]).find(key => usual[key][0] === label)
  return key === undefined ? label : anyOf(wording[key])
}

/** A case-insensitive pattern that matches any of these labels. */
export function anyOf(all: readonly string[]): Extract<TextPattern, RegExp> {
  return new RegExp(patternOf(all), 'i')
}

/** Like `anyOf`, as a fragment for a larger pattern. */
export function patternOf(all: readonly string[]): string {
  return `(?:${alternatives(all)})`
}
