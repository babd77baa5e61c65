// Generates what each machine of the twin reads at boot: /etc/ssm/cluster.conf, and the names for its certificates.
import type { Lab } from '../twin.ts'
import { nodeNames, variants, type VariantName } from './variants.ts'
import { fqdn, products, type Product } from './surroundings.ts'

/** The cluster.conf of a server. */
export function clusterConf(name: string, { demonstration, address, password }: Lab): string {
  const peer = nodeNames.find(node => node !== name) ?? nodeNames[0]
  return confText({
    NODE: name,
    PEER: peer,
    PUBLIC_IP: address(name),
    PUBLIC_PREFIX: '24',
    PEER_PUBLIC_IP: address(peer),
    HEARTBEAT_IP: address(name, 'heartbeat'),
    PEER_HEARTBEAT_IP: address(peer, 'heartbeat'),
    VIP: address('VIP'),
    GATEWAY: address('gateway'),
    VERSION: variants[demonstration as VariantName].version,
    ADMIN_PASSWORD: password,
    CENTRAL: address('software-central'),
  })
}

export function productConf({ name, kind, udi, licences }: Product, { address }: Lab): string {
  return confText({
    NODE: name,
    KIND: kind,
    UDI: `'${udi}'`,
    LICENCES: `'${Object.entries(licences)
      .map(([licence, count]) => `${licence}=${count}`)
      .join(';')}'`,
    HOSTS: `'${address('VIP')} ${fqdn}'`,
  })
}

export function nodeConf(name: string): string {
  return confText({ NODE: name })
}

/**
 * The arguments for tls.sh: Software Central's name, then the names in the certificate that all other machines share.
 */
export function certifiedNames({ address }: Lab): string[] {
  return [
    `IP:${address('software-central')}`,
    ...[...nodeNames, ...products.map(({ name }) => name)].flatMap(name => [`DNS:${name}`, `IP:${address(name)}`]),
    `IP:${address('VIP')}`,
    `DNS:${fqdn}`,
  ]
}

function confText(values: Record<string, string>): string {
  return `${Object.entries(values)
    .map(([key, value]) => `${key}=${value}`)
    .join('\n')}\n`
}
