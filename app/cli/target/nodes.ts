// Discovers the nodes of a cluster: each node's host key, name and role, and the peers that its console lists.
import { lookup } from 'node:dns/promises'
import { isIP } from 'node:net'
import { AccessError } from '../../../harness/access.ts'
import { fingerprintOf, shownHostKey } from '../../../harness/access/ssh/host-key.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { explainError } from '../../targets/inspect.ts'
import { accessTo } from '../../../harness/systems/index.ts'
import type { Acquaintance, Introduction } from '../../../harness/systems/contract/setup.ts'
import type { System } from '../../../harness/systems/contract/system.ts'
import { hostKey as hostKeySchema } from '../../../harness/target/schema/common.ts'
import type { SshAccess, Target, TargetNode } from '../../../harness/target/target.ts'
import { limited } from '../../../harness/time/deadline.ts'
import type { Answers } from './answers.ts'
import { askHow, loginOf } from './login.ts'
import { displayId } from '../../../harness/history/stored-ids.ts'

/** Timeout for identifying one node. */
const limitMs = 30_000

export interface NodeOptions {
  node: string[]
  user?: string
  login?: string
  console?: string
  hostKey: string[]
}

/** A node as far as it is known. */
interface Draft extends Acquaintance {
  /** `role` and `site`, for the systems that have them */
  keys?: Record<string, string>
  host: string
  port: number
}

/** Adds the nodes to the answers. Returns the values that their consoles show for the system's own keys. */
export async function meetNodes(
  system: System,
  answers: Answers,
  options: NodeOptions,
  say: (line: string) => void,
): Promise<Record<string, string>> {
  const { networks, user: usualUser, entries, pairAdvice } = system.setup
  const hostKeys = new Map(options.hostKey.map(hostKeyOf))
  const drafts = options.node.map(draftOf)
  // With prompts, further nodes may still be added.
  if (pairAdvice && drafts.length === 2 && !answers.asker) throw new ExitError(exitCodes.usage, pairAdvice)
  if (drafts.length === 0) drafts.push(placeOf(await answers.text('Address of a node', '--node NAME=ADDRESS')))
  const user = options.user ?? (await answers.text('SSH user', '--user', usualUser))
  const how = options.login ?? (await askHow(user, answers, say))
  const login = await loginOf(how, { user, key: 'password', answers })
  answers.requireAll()
  if (!answers.asker) await requireHostKeys(drafts, hostKeys, answers)

  const told: Record<string, string> = {}
  const nodes: { draft: Draft; ssh: SshAccess; entry: string | undefined }[] = []
  for (const draft of drafts) {
    draft.addresses[networks[0]] ??= (await lookup(draft.host)).address
    const { host, port } = draft
    const hostKey = hostKeys.get(draft.name ?? '') ?? (await confirmedHostKey(draft, answers))
    const ssh: SshAccess = { host, port, user, hostKey, ...login }
    const { introduction, entry } = await introduced(system, draft, {
      ssh,
      entries: options.console === undefined ? entries : [options.console],
      async passwordAnew(message) {
        if (!answers.asker || how !== 'password') return false
        say(message)
        await answers.secret(`Password of ${user}`, 'password', { anew: true })
        return true
      },
    })
    // Cloned machines may all have the same host name.
    const isTaken = drafts.some(({ name }) => name !== undefined && name === introduction.name)
    draft.name ??=
      (isTaken ? undefined : introduction.name) ?? (await answers.text(`Name of the node at ${host}`, '--node'))
    say(`${draft.name}: ${introduction.role}`)
    nodes.push({ draft, ssh, entry })
    Object.assign(told, introduction.own)
    for (const other of introduction.others) {
      const known = drafts.find(one => isSame(one, other))
      if (known) known.addresses = { ...other.addresses, ...known.addresses }
      else drafts.push(...(await askOther(answers, other, networks[0])))
    }
    if (introduction.others.length === 0 && draft === drafts.at(-1)) drafts.push(...(await askOther(answers)))
  }
  for (const { draft } of nodes)
    for (const network of networks)
      draft.addresses[network] ??= await answers.text(
        `Address of ${draft.name} on the network ${network}`,
        `--node ${draft.name}=${draft.host},${network}=ADDRESS`,
      )
  answers.set(
    'nodes',
    nodes.map(({ draft: { name, keys, addresses }, ssh, entry }) => ({
      name,
      ...keys,
      addresses,
      ssh,
      ...(entry === undefined ? {} : { console: { entry } }),
    })),
  )
  return told
}

/** Asks for the address of a peer that a console listed, or of any further node. */
async function askOther({ asker }: Answers, other?: Acquaintance, network = ''): Promise<Draft[]> {
  if (!asker) return []
  const typed = other
    ? await asker.ask(`Address of ${other.name ?? 'another node'}`, other.addresses[network])
    : await asker.ask('Address of another node (Enter if there is none)', '')
  return typed === '' ? [] : [{ ...placeOf(typed), ...other, addresses: { ...other?.addresses } }]
}

/** Without prompts, the user must verify each host key beforehand and pass it as a flag. */
async function requireHostKeys(drafts: Draft[], given: Map<string, string>, answers: Answers): Promise<void> {
  for (const { name = '', host, port } of drafts) {
    if (given.has(name)) continue
    const shown = await shownHostKey({ host, port }).catch(unfit)
    answers.missing.push(
      `--host-key "${name}=${shown}", after you have verified that ${fingerprintOf(shown)} is the node's key`,
    )
  }
  answers.requireAll()
}

async function confirmedHostKey({ host, port }: Draft, { asker }: Answers): Promise<string> {
  const shown = await shownHostKey({ host, port }).catch(unfit)
  if (await asker?.confirm(`${host} shows the host key ${fingerprintOf(shown)}. Is that the node's key?`)) return shown
  throw new ExitError(
    exitCodes.unfit,
    `the host key of ${host} is not trusted, so Haywire did not log in. ` +
      `To see the key, run this on the node: ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub`,
  )
}

/** Tries each way into the product's console. `passwordAnew` prompts for another password, if prompts are on. */
async function introduced(
  system: System,
  { name, host, addresses }: Draft,
  {
    ssh,
    entries,
    passwordAnew,
  }: { ssh: SshAccess; entries: readonly (string | undefined)[]; passwordAnew(message: string): Promise<boolean> },
): Promise<{ introduction: Introduction; entry: string | undefined }> {
  const called = name ?? host
  const introduce = async (entry: string | undefined): Promise<Introduction> => {
    // The prompt is learned from the console.
    const console = { prompt: '', ...(entry === undefined ? {} : { entry }) }
    const node: TargetNode = { name: called, addresses, ssh, console }
    const access = accessTo({ name: called, system: system.name, twin: false, nodes: [node] } as unknown as Target)
    using limit = limited(limitMs)
    try {
      return await system.setup.introduce(access, called, limit.signal)
    } catch (error) {
      if (!(error instanceof AccessError) || ['broken', 'timeout'].includes(error.kind)) throw error
      if (error.kind !== 'refused-login' || !(await passwordAnew(error.message))) return unfit(error)
      return introduce(entry)
    } finally {
      await access.close()
    }
  }
  let trouble: unknown
  for (const entry of entries) {
    try {
      return { introduction: await introduce(entry), entry }
    } catch (error) {
      if (error instanceof ExitError) throw error
      trouble = error
    }
  }
  throw new ExitError(
    exitCodes.unfit,
    `${ssh.user} can log in to ${called}, but gets no ${displayId('system', system.name)} console: ` +
      `${explainError(trouble)}\n` +
      ['If a command opens the console, pass it with --console', system.setup.pairAdvice ?? []].flat().join('\n'),
    { cause: trouble },
  )
}

function unfit(error: unknown): never {
  throw new ExitError(exitCodes.unfit, explainError(error), { cause: error })
}

/** `NAME=ADDRESS:PORT,NETWORK=ADDRESS,role=witness,site=SITE` */
function draftOf(text: string): Draft {
  const [first = '', ...others] = text.split(',')
  const [name, place] = pair(first)
  const { keys = [], addresses = [] } = Object.groupBy(others.map(pair), ([key, value]) =>
    ['role', 'site'].includes(key) && isIP(value) === 0 ? 'keys' : 'addresses',
  )
  return { name, ...placeOf(place), keys: Object.fromEntries(keys), addresses: Object.fromEntries(addresses) }
}

function placeOf(typed: string): Draft {
  const [, bracketed, plain, port = '22'] = /^(?:\[(.+)\]|([^:]+)):(\d+)$/.exec(typed) ?? []
  return { host: bracketed ?? plain ?? typed, port: Number(port), addresses: {} }
}

function pair(text: string): [string, string] {
  const at = text.indexOf('=')
  return [text.slice(0, at), text.slice(at + 1)]
}

function hostKeyOf(option: string): [string, string] {
  const [name, typed] = pair(option)
  const { data, error } = hostKeySchema.safeParse(typed)
  if (data === undefined) throw new ExitError(exitCodes.usage, `--host-key ${name}: ${error?.issues[0]?.message}`)
  return [name, data]
}

function isSame(one: Acquaintance, other: Acquaintance): boolean {
  const addresses = Object.values(one.addresses)
  return (
    (one.name !== undefined && one.name === other.name) ||
    Object.values(other.addresses).some(address => addresses.includes(address))
  )
}
