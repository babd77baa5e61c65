// Creates what each running twin needs for itself: free subnets, keys and a password.
import { execFile } from 'node:child_process'
import { chmodSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { randomBytes } from 'node:crypto'
import { join } from 'node:path'
import { promisify } from 'node:util'
import ssh2 from 'ssh2'
import type { Engine } from '../harness/engine/engine.ts'
import type { InjectedFile } from '../harness/engine/archives.ts'
import { freeSubnets, hostOf, hostSubnets } from '../harness/engine/subnets.ts'
import { EngineUnfit } from '../harness/engine/unfit.ts'
import type { Variant, Lab, LabFile, Twin, TwinNetwork } from './twin.ts'
import { installAdvice } from '../harness/host/installation.ts'

/** A twin's subnets by network name, each of the form a.b.c.0/24. */
export type Subnets = Record<string, string>

/** Returns a function that looks up a machine's address, for both running twins and docker-compose.yml. */
export function addressIn({ networks }: Variant, subnets: Subnets): (of: string, network?: string) => string {
  const [first = ''] = Object.keys(networks)
  return (of, network = first) => {
    const host = networks[network]?.hosts[of]
    if (host === undefined) throw new Error(`the twin's network ${network} has no address for ${of}`)
    return hostOf(subnets[network] ?? '', host)
  }
}

export function variantOf(twin: Twin, name: string): Variant {
  const found = twin.demonstrations[name]
  if (!found) throw new Error(`${twin.name} has no variant ${name}`)
  return found
}

/** A placeholder for planning, before the twin exists. Its addresses are only descriptive names. */
export function unbuilt({ name, extras }: Twin, demonstration: string): Lab {
  const address = (of: string, network = 'public'): string => `${network}-address-of-${of}`
  return {
    name,
    demonstration,
    dir: '/',
    password: '',
    signal: new AbortController().signal,
    wants: extra => extras.includes(extra),
    address,
    ssh: (machine, user) => ({ host: address(machine), port: 22, user, hostKey: '', privateKey: 'file:id' }),
    execute: () => Promise.reject(new Error(`${name} is not up`)),
  }
}

export async function makeNetworks(
  engine: Engine,
  lab: string,
  { networks }: Pick<Variant, 'networks'>,
  own: Record<string, string>,
): Promise<Subnets> {
  const taken = [...hostSubnets(), ...(await engine.subnets())]
  const subnets: Subnets = {}
  for (const [name, network] of Object.entries(networks))
    subnets[name] = await createFree(engine, `${lab}-${name}`, network, taken, own)
  return subnets
}

/** Another process may take the chosen subnet first. The engine then refuses it, and the next one is tried. */
async function createFree(
  engine: Engine,
  name: string,
  network: TwinNetwork,
  taken: string[],
  own: Record<string, string>,
): Promise<string> {
  const { internal = false, gateway = 1, mtu } = network
  const [subnet = ''] = freeSubnets(1, taken)
  taken.push(subnet)
  return (await engine.createNetwork({ name, internal, subnet, gateway: hostOf(subnet, gateway), mtu }, own))
    ? subnet
    : createFree(engine, name, network, taken, own)
}

const knownHosts = 'known-hosts'

/** Generates this twin's keys and password, readable only by their owner. */
export function makeKeys(dir: string): { hostKey: string; password: string } {
  mkdirSync(dir, { recursive: true, mode: 0o700 })
  const host = ssh2.utils.generateKeyPairSync('ecdsa', { bits: 256 })
  const user = ssh2.utils.generateKeyPairSync('ecdsa', { bits: 256 })
  secret(dir, 'host-key', host.private)
  secret(dir, 'id', user.private)
  writeFileSync(join(dir, 'id.pub'), `${user.public}\n`)
  const password = `Hw1-${randomBytes(9).toString('base64url')}`
  secret(dir, 'password', `${password}\n`)
  writeFileSync(loginFile({ dir }), loginText(dir))
  writeFileSync(join(dir, knownHosts), `* ${host.public}\n`)
  return { hostKey: host.public.split(' ').slice(0, 2).join(' '), password }
}

/** The SSH host key of the twin in that folder, in a target's format. Undefined if there is no such twin. */
export function hostKeyOf(dir: string): string | undefined {
  const file = join(dir, knownHosts)
  return existsSync(file) ? readFileSync(file, 'utf8').split(/\s+/).slice(1, 3).join(' ') : undefined
}

/** The OpenSSH configuration for logging in to any machine of the twin: `ssh -F FILE ADDRESS`. */
export function loginFile({ dir }: Pick<Lab, 'dir'>): string {
  return join(dir, 'ssh-config')
}

/** Consecutive commands share a connection, and HAYWIRE_* variables such as the record's name are passed on. */
function loginText(dir: string): string {
  const place = dir.replaceAll('%', '%%')
  return `IdentityFile "${place}/id"
IdentitiesOnly yes
UserKnownHostsFile "${place}/${knownHosts}"
GlobalKnownHostsFile /dev/null
LogLevel ERROR
ServerAliveInterval 5
ControlMaster auto
ControlPath "${place}/%h"
ControlPersist 10
SendEnv HAYWIRE_*
`
}

function secret(dir: string, file: string, content: string): void {
  const path = join(dir, file)
  writeFileSync(path, content, { mode: 0o600 })
  chmodSync(path, 0o600)
}

/** Resolves a machine's files to their contents, ready to copy into its container. */
export function contentsOf({ dir }: Pick<Lab, 'dir'>, files: readonly LabFile[]): InjectedFile[] {
  return files.map(file =>
    'content' in file ? file : { path: file.path, content: readFileSync(join(dir, file.from)), mode: file.mode },
  )
}

export async function certify({ folder, certified, tlsScript }: Twin, lab: Lab): Promise<void> {
  const words = certified?.(lab)
  if (!words) return
  try {
    await promisify(execFile)('sh', [tlsScript ?? join(folder, 'tls.sh'), lab.dir, ...words])
  } catch (cause) {
    if ((cause as { stderr?: string }).stderr?.includes('openssl: not found'))
      throw new EngineUnfit(`openssl is not installed. ${installAdvice()}`, {
        cause,
      })
    throw cause
  }
}
