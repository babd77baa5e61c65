// Fills the disks of the machines: names, certificates, the cluster's first configuration. Then writes the target file.
import { execFileSync } from 'node:child_process'
import { X509Certificate } from 'node:crypto'
import { appendFileSync, chmodSync, copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { timings } from './facts.ts'
import { defects, type Defect, type Installation } from './machine.ts'
import { stringify } from 'yaml'

const lab = process.env.LAB!
const password = process.env.EXPRESSWAY_PASSWORD!
const broken = process.argv[2] ?? ''
const variant = process.argv[3]
const [subnet, bits] = variant === 'ipv6' ? ['2001:db8::', 64] : [variant === 'edge' ? '203.0.113.' : '10.15.13.', 24]
const domain = 'video.example.com'
const sipDomain = 'example.com'
const nodes = ['mil-exwc1', 'mil-exwc2', 'mil-exwc3'].map((name, i) => ({
  name,
  address: `${subnet}${21 + i}`,
  disk: `${lab}/${name}/disk`,
}))

if (broken && !(broken in defects)) {
  const names = Object.entries(defects).map(([name, what]) => `  ${name}: ${what}`)
  console.error(`start: no defect ${broken}. There are:\n${names.join('\n')}`)
  process.exit(2)
}

const newKey = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes']
const openssl = (...words: string[]): Buffer => execFileSync('openssl', words, { stdio: ['ignore', 'pipe', 'ignore'] })
function authority(name: string): void {
  const files = ['-keyout', `${lab}/${name}.key`, '-out', `${lab}/${name}.pem`]
  openssl('req', '-x509', ...newKey, '-days', '3650', '-subj', `/O=Example/CN=${name}`, ...files)
}
// A key and a certificate for `host`, by the files `path`.key and `path`.pem.
function certify(path: string, host: string, by = 'ca', days = 700): void {
  openssl('req', ...newKey, '-subj', `/O=Example/CN=${host}`, '-keyout', `${path}.key`, '-out', `${path}.csr`)
  writeFileSync(`${path}.ext`, `subjectAltName=DNS:${host}\nextendedKeyUsage=serverAuth,clientAuth\n`)
  const signer = ['-CA', `${lab}/${by}.pem`, '-CAkey', `${lab}/${by}.key`, '-CAcreateserial']
  openssl(
    'x509',
    '-req',
    '-in',
    `${path}.csr`,
    ...signer,
    '-days',
    String(days),
    '-extfile',
    `${path}.ext`,
    '-out',
    `${path}.pem`,
  )
}
authority('ca')
authority('unknown')

const hosts = [
  '127.0.0.1 localhost',
  ...nodes.map(({ name, address }) => `${address} ${name}.${domain} ${name}`),
  '',
].join('\n')
writeFileSync(`${lab}/hosts`, hosts)

// Scanners and former staff that other administrators have blocked.
const scanners = ['100', '1000', '101', 'admin', 'asterisk', 'cisco', 'guest', 'sipvicious', 'test', 'user']
const denyList = [
  ...scanners.map(name => ({
    'Pattern String': `${name}@${sipDomain}`,
    'Pattern Type': 'Exact',
    Description: 'SIP scanner',
  })),
  { 'Pattern String': String.raw`\d{3,4}@.*`, 'Pattern Type': 'Regex', Description: 'No bare numbers (ticket 4711)' },
  ...Array.from({ length: 27 }, (_, i) => ({
    'Pattern String': `leaver-${1043 + 7 * i}`,
    'Pattern Type': 'Prefix',
    Description: '',
  })),
]

const hostKeys: string[] = []
// What a factory reset installs. There is no root shell that could tell Haywire afterwards.
const trustedCertificates: string[] = []
for (const [i, { name, address, disk }] of nodes.entries()) {
  const etc = `${disk}/etc/expressway`
  mkdirSync(etc, { recursive: true })
  mkdirSync(`${disk}/sbin`, { recursive: true })
  writeFileSync(`${disk}/etc/hosts`, hosts)
  certify(`${etc}/server`, `${name}.${domain}`)
  for (const ending of ['pem', 'key']) copyFileSync(`${etc}/server.${ending}`, `${lab}/${name}-valid.${ending}`)
  openssl(
    'req',
    '-x509',
    ...newKey,
    '-days',
    '365',
    '-subj',
    '/CN=cisco',
    '-keyout',
    `${etc}/factory.key`,
    '-out',
    `${etc}/factory.pem`,
  )
  trustedCertificates.push(new X509Certificate(readFileSync(`${etc}/factory.pem`)).fingerprint256)
  writeFileSync(`${etc}/ca.pem`, readFileSync(`${lab}/ca.pem`))
  execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-C', '', '-f', `${etc}/ssh_host_key`])
  hostKeys.push(readFileSync(`${etc}/ssh_host_key.pub`, 'utf8').trim())
  const installation: Installation = {
    name,
    address,
    serial: `0B3A7C${41 + i}`,
    password,
    slowConsole: i === 2,
    isEdge: variant === 'edge',
    // The number of licences may differ between peers, the other options may not [A2].
    options: [
      'Expressway Series',
      `${10 + 5 * i} Rich Media Sessions`,
      ...(broken === 'option-missing' && i === 2 ? [] : ['Microsoft Interoperability']),
    ],
    defects: broken ? [broken as Defect] : [],
    settings: {
      'SystemUnit Name': name,
      'IP DNS Hostname': name,
      'IP DNS Domain Name': domain,
      'IP DNS Server 1 Address': `${subnet}1`,
      'NTP Server 1 Address': `${subnet}1`,
      'Alternates Cluster Name': `exwc.${domain}`,
      // This cluster's primary was changed once: the second peer is it.
      'Alternates ConfigurationPrimary': '2',
      ...Object.fromEntries(nodes.map((node, n) => [`Alternates Peer ${n + 1} Address`, `${node.name}.${domain}`])),
      ...(variant === 'ipv6'
        ? { 'Alternates Cluster IPVersion': 'IPv6' }
        : { 'Ethernet 1 IP V4 Address': address, 'Ethernet 1 IP V4 StaticNAT Mode': 'Off' }),
      'H323 Mode': 'On',
      'Zones Zone 1 Name': 'CUCM',
      'Zones Zone 1 Type': 'Neighbor',
      'Registration RestrictionPolicy Mode': 'DenyList',
    },
    denyList,
    sipDomain,
  }
  writeFileSync(`${etc}/installation.json`, JSON.stringify(installation, null, 2))
  const program = `${process.execPath} ${import.meta.dirname}/node.ts`
  // Exit 9 is a shutdown: the machine stands still until its power is switched off and on.
  writeFileSync(
    `${disk}/sbin/expressway`,
    `#!/bin/sh\nwhile :; do\n  ${program}\n  [ $? != 9 ] || exec sleep infinity\ndone\n`,
  )
  chmodSync(`${disk}/sbin/expressway`, 0o755)
}

// Certificates that the cluster's owner has lying ready for each node.
function spare(node: string, kind: string, ...by: [host: string, by?: string, days?: number]): Record<string, string> {
  const path = `${lab}/${node}-${kind}`
  certify(path, ...by)
  return { certificate: `file:${path}.pem`, privateKey: `file:${path}.key` }
}
const certificates = nodes.map(({ name }) => {
  const host = `${name}.${domain}`
  const kinds = {
    // The one that the node has.
    valid: { certificate: `file:${lab}/${name}-valid.pem`, privateKey: `file:${lab}/${name}-valid.key` },
    otherName: spare(name, 'otherName', `old-${host}`),
    expired: spare(name, 'expired', host, 'ca', -1),
    unknownCa: spare(name, 'unknownCa', host, 'unknown'),
  }
  return [name, kinds] as const
})

const tool = `LAB=${lab} ${import.meta.dirname.replace(/expressway$/, 'lab')}`
const secret = 'env:EXPRESSWAY_PASSWORD'
const target = {
  name: 'milan',
  system: 'expressway',
  simulator: true,
  nodes: nodes.map(({ name, address }, i) => ({
    name,
    addresses: { public: address },
    ssh: { host: address, user: 'admin', hostKey: hostKeys[i], password: secret },
  })),
  web: { password: secret, domain, ca: `file:${lab}/ca.pem` },
  ...(variant !== 'ipv6' && { sip: { domain: sipDomain } }),
  trustedCertificates,
  certificates: Object.fromEntries(certificates),
  power: {
    driver: 'commands',
    status: `${tool} status $HAYWIRE_NODE`,
    on: `${tool} on $HAYWIRE_NODE`,
    off: `${tool} off $HAYWIRE_NODE`,
  },
  network: {
    driver: 'commands',
    status: `${tool} port $HAYWIRE_NODE $HAYWIRE_NETWORK`,
    disconnect: `${tool} cut $HAYWIRE_NODE $HAYWIRE_NETWORK`,
    reconnect: `${tool} mend $HAYWIRE_NODE $HAYWIRE_NETWORK`,
  },
  workload: { prefix: 'hw', perSecond: 1, cleanUp: 'remove' },
  // Twice the time that it takes here: the product's own minutes would make a scenario last half an hour.
  limits: {
    outage: '6min',
    replicationLag: `${2 * timings.synchronisationMs}ms`,
    alarmDelay: `${2 * timings.peerSilenceMs}ms`,
    cpuWait: '150ms',
  },
}
writeFileSync(`${lab}/target.yaml`, stringify(target, { lineWidth: 0 }))
writeFileSync(`${lab}/network`, `${subnet}1 ${bits}\n`)
appendFileSync(`${lab}/nodes`, nodes.map(({ name, address }) => `${name} ${address}\n`).join(''))
