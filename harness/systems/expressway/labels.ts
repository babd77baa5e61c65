// The labels by which Haywire finds things in Expressway's web UI and console output, each with its source.
import { anyOf, wordingOf, type Wording, type Words } from '../contract/labels.ts'
import type { ExpresswayTarget } from './target.ts'

export { anyOf }

const interfaces = 'Administrator Guide X15.0, Expressway Interfaces'
const alarms = 'Administrator Guide X14.0, Status > Alarms'
const status = 'Administrator Guide X15.0, Status and System Information'
const clusters = 'Cisco document 217230, What is Expressway Cluster and how it works'
const maintenance = 'Administrator Guide X14.0, Maintenance'
const backup = 'Administrator Guide X14.0, Maintenance > Backup and restore'
const upgrade = 'Release notes X14, Upgrade process'
const certificates = 'Certificate Creation and Use Deployment Guide X14, Load certificates and keys'
const diagnostics = 'Administrator Guide X14.0, Diagnostics Tools'
const denied = 'Administrator Guide X8.1.1, Registration > Deny List'
const console = 'Administrator Guide X15.0, Reference Material, Command Reference'

export const words = {
  username: { is: 'Username', source: interfaces },
  password: { is: 'Password', source: interfaces },
  login: { is: 'Login', source: interfaces },
  logOut: { is: ['Log out', 'Logout', 'Log off', 'Sign out'], source: interfaces },
  save: { is: 'Save', source: interfaces },
  /** the first word of the yellow bar that reports the result of a change */
  outcome: {
    is: ['Success', 'Failed', 'Failure', 'Error', 'Warning', 'Information'],
    source:
      `${interfaces} (information bar); ` + `public tests that drive these pages read \`Success\` and \`Failed\` there`,
  },
  nextPage: { is: ['Next', 'Next page'], source: interfaces },

  status: { is: 'Status', source: interfaces },
  overview: { is: 'Overview', source: interfaces },
  alarms: { is: 'Alarms', source: alarms },
  severity: { is: 'Severity', source: alarms },
  alarmId: { is: ['ID', 'Alarm ID'], source: alarms },
  calls: { is: 'Calls', source: status },
  callStatus: { is: 'Call status', source: status },
  registrations: { is: 'Registrations', source: status },
  byDevice: { is: 'By device', source: status },
  registrationsByDevice: { is: 'Registrations by device', source: status },
  protocolColumn: { is: 'Protocol', source: status },
  peerColumn: { is: 'Peer', source: status },

  system: { is: 'System', source: clusters },
  clustering: { is: 'Clustering', source: clusters },
  clusterName: { is: ['Cluster name (FQDN for Provisioning)', 'Cluster name'], source: clusters },
  primary: { is: ['Configuration primary', 'Configuration master'], source: clusters },
  tlsMode: { is: 'TLS verification mode', source: clusters },
  ipVersion: { is: 'Cluster IP version', source: clusters },
  /** `#` is the peer's number */
  peerAddress: { is: ['Peer # address', 'Peer # IP address'], source: clusters },
  databaseStatus: { is: 'Cluster database status', source: clusters },
  addressMapping: { is: 'Cluster address mapping enabled', source: clusters },

  configuration: { is: 'Configuration', source: denied },
  registration: { is: 'Registration', source: denied },
  denyList: { is: 'Deny List', source: denied },
  description: { is: 'Description', source: denied },
  patternString: { is: 'Pattern string', source: denied },
  patternType: { is: 'Pattern type', source: denied },
  patternTypes: { is: ['Exact', 'Prefix', 'Suffix', 'Regex'], source: denied },

  maintenance: { is: 'Maintenance', source: maintenance },
  restartOptions: { is: 'Restart options', source: maintenance },
  restart: { is: 'Restart', source: maintenance },
  reboot: { is: 'Reboot', source: maintenance },
  ok: { is: ['OK', 'Ok'], source: maintenance },
  backupAndRestore: { is: 'Backup and restore', source: maintenance },
  encryptionPassword: { is: 'Encryption password', source: backup },
  encryptionPasswordAgain: {
    is: ['Confirm encryption password', 'Re-enter encryption password'],
    source: `${backup}; scripts fill in a second field, \`backup_password_confirm\``,
  },
  createBackup: { is: 'Create system backup file', source: backup },
  backupFile: { is: 'Upload the system backup file', source: backup },
  decryptionPassword: { is: 'Decryption password', source: backup },
  uploadBackup: { is: 'Upload system backup file', source: backup },
  restore: { is: 'Continue with system restore', source: backup },
  upgrade: { is: 'Upgrade', source: maintenance },
  upgradeFile: { is: 'Select the software image file', source: upgrade },
  continueUpgrade: { is: 'Continue with upgrade', source: upgrade },
  rebootSystem: { is: 'Reboot system', source: upgrade },
  diagnostics: { is: 'Diagnostics', source: diagnostics },
  diagnosticLogging: { is: 'Diagnostic logging', source: diagnostics },
  takeDump: { is: 'Take tcpdump while logging', source: diagnostics },
  startLog: { is: 'Start new log', source: diagnostics },
  stopLog: { is: 'Stop logging', source: diagnostics },
  collectLog: { is: 'Collect log', source: diagnostics },
  downloadLog: { is: 'Download log', source: diagnostics },
  systemSnapshot: { is: 'System snapshot', source: diagnostics },
  statusSnapshot: { is: ['Create status snapshot', 'Status snapshot'], source: diagnostics },
  downloadSnapshot: { is: 'Download snapshot', source: diagnostics },
  security: { is: ['Security', 'Security certificates'], source: maintenance },
  serverCertificate: { is: 'Server certificate', source: certificates },
  keyFile: { is: 'Select the server private key file', source: certificates },
  certificateFile: { is: 'Select the server certificate file', source: certificates },
  uploadCertificate: { is: 'Upload server certificate data', source: certificates },
  trustedCa: { is: 'Trusted CA certificate', source: maintenance },
  subject: { is: 'Subject', source: maintenance },
  issuer: { is: 'Issuer', source: maintenance },

  /** the fields for a peer's address and state in `xStatus Alternates` or, if that is empty, `xStatus Cluster` */
  peerOf: { is: ['Address', 'Peer', 'IPAddress'], source: `${console}, xStatus Alternates; xStatus Cluster` },
  peerState: { is: ['Status', 'State'], source: `${console}, xStatus Alternates; xStatus Cluster` },
} satisfies Words

export type ExpresswayWording = Wording<typeof words>

export function wordingFor(target: Pick<ExpresswayTarget, 'words'>): ExpresswayWording {
  return wordingOf(words, target)
}

/** The pattern for a documented label. Scenarios and journals name fields and buttons as Cisco's document does. */
export function labelled(label: string, wording: ExpresswayWording): RegExp {
  const peer = /^Peer (\d) address$/.exec(label)?.[1]
  if (peer !== undefined) return anyOf(peerLabels(peer, wording))
  const key = (Object.keys(words) as (keyof typeof words)[]).find(each => [words[each].is].flat()[0] === label)
  return anyOf(key === undefined ? [label] : wording[key])
}

/** For each missing label, suggests the name on the page that shares the most words with it. Keyed as in `words`. */
export function insteadOf(labels: string[], names: string[]): Record<string, string> {
  const spoken = (text: string): string[] => text.toLowerCase().match(/[a-z]{3,}/g) ?? []
  return Object.fromEntries(
    labels.flatMap(label => {
      const key = (Object.keys(words) as (keyof typeof words)[]).find(each => [words[each].is].flat()[0] === label)
      const [best] = names
        .map(name => ({ name, shared: spoken(name).filter(word => spoken(label).includes(word)).length }))
        .filter(({ shared }) => shared > 0)
        .toSorted((a, b) => b.shared - a.shared)
      return key === undefined || best === undefined ? [] : [[key, best.name]]
    }),
  )
}

export function peerLabels(number: number | string, { peerAddress }: ExpresswayWording): string[] {
  return peerAddress.map(label => label.replace('#', String(number)))
}
