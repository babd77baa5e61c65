// `haywire target new --compose`: writes a target file from what the services of a compose file run and listen on.
import { writeFileSync } from 'node:fs'
import { dirname, relative, resolve } from 'node:path'
import { Document, isSeq, parse } from 'yaml'
import { quote, type Access } from '../../../harness/access.ts'
import { dockerAt } from '../../../harness/engine/attached/docker.ts'
import { accessTo } from '../../../harness/systems/index.ts'
import { attachedContainerOf, type Target, type TargetNode } from '../../../harness/target/target.ts'
import { messageOf } from '../../../harness/text/error-text.ts'
import { decoded } from '../../../harness/text/saved-text.ts'
import { eventually, NotObserved } from '../../../harness/time/eventually.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { readLimited } from '../../input/source.ts'
import { attach, untilFormed } from '../../targets/containers/attach.ts'
import { inspectTarget } from '../../targets/inspect.ts'
import { readTargetText } from '../../targets/target-file.ts'
import type { Answers } from './answers.ts'
import { describeFinding } from './check.ts'
import { schemaComment } from '../../targets/schema-comment.ts'

interface FromCompose {
  file: string
  /** the services that are the nodes; if empty, they are guessed */
  services: string[]
  name: string
  /** the target file to write */
  path: string
}

/** A port that a node listens on, and the program behind it. */
interface Listener {
  port: number
  program: string
}

const healthPaths = ['/health', '/healthz', '/']
const listensWithin = '60s'
/** A cluster that has just started may answer its health page with an error for a while. */
const servesWithin = '15s'

export async function newFromCompose(
  { file, services, name, path }: FromCompose,
  answers: Answers,
  say: (line: string) => void,
): Promise<void> {
  const { signal } = new AbortController()
  const nodes = (services.length > 0 ? services : replicasIn(readCompose(file), file)).map(service => ({ service }))
  say(`nodes: ${nodes.map(({ service }) => service).join(', ')}`)
  const head = { name, system: 'generic', compose: relative(dirname(path), file), nodes }
  const read = (text: string): Target => readTargetText(Buffer.from(text), path)
  const dataDirectories = answers.get('dataDirectories')
  const bare = { ...head, dataDirectories, endpoints: { none: { command: ':' } } }
  const confirm = answers.asker?.confirm.bind(answers.asker)
  await using attached = await attach(read(textOf(bare)), { say, signal, confirm })
  const access = accessTo(attached.target)
  await using _access = { [Symbol.asyncDispose]: () => access.close() }
  await addWhatRuns(answers, access, signal)

  const advice =
    answers.get('onNodes.isPrimary') === undefined
      ? '# Add `onNodes.isPrimary`, a command that exits 0 only on the primary, or `activeActive: true`.\n'
      : ''
  const offer = dataDirectories === undefined ? await offerDisks(attached.target) : ''
  const keys = textOf({ ...head, ...answers.content })
  const text = `# Each key is explained in docs/clusters/containers.md.\n${advice}${keys}${offer}`
  const target = { ...read(text), nodes: attached.target.nodes, power: attached.target.power }
  say('\nTesting the new target file:')
  await untilFormed(target, { withinMs: 15_000, signal })
  await inspectTarget(target, { found: finding => say(describeFinding(finding)), signal })
  writeFileSync(path, schemaComment(path) + text)
  say(`\nwritten  ${resolve(path)}`)
  if (advice) say('add      `onNodes.isPrimary`: most scenarios need to know the primary')
  if (offer) say('add      `dataDirectories`, as the file suggests: without it, durability is not tested')
  say(`then     npx haywire target check ${path}\n         npx haywire run --target ${path} --plan`)
}

/** The largest group of services that have the same image or build. */
export function replicasIn(compose: unknown, file: string): string[] {
  const { services } = Object(compose) as { services?: Record<string, { image?: string; build?: unknown } | null> }
  const groups = Map.groupBy(Object.entries(services ?? {}), ([, each]) => JSON.stringify(each?.image ?? each?.build))
  const [largest, next = []] = [...groups.values()].sort((a, b) => b.length - a.length)
  if (!largest) throw new ExitError(exitCodes.usage, `${file} has no \`services\``)
  if (largest.length > next.length) return largest.map(([service]) => service)
  throw new ExitError(
    exitCodes.usage,
    `${file} does not show which services are the nodes. ` +
      `Name each with --node: ${Object.keys(services ?? {}).join(', ')}`,
  )
}

/** Parses `ss -Hltnp`, without the ports on loopback addresses. */
export function listenersIn(text: string): Listener[] {
  return [...text.matchAll(/^LISTEN\s+\d+\s+\d+\s+(\S+):(\d+)\s.*?users:\(\("([^"]+)"/gm)]
    .filter(([, address = '']) => !/^127\.|^\[(?:::1|::ffff:127\..*)\]/.test(address))
    .map(([, , port, program = '']) => ({ port: Number(port), program }))
    .sort((a, b) => a.port - b.port)
}

function readCompose(file: string): unknown {
  try {
    return parse(decoded(readLimited(file))[0], { merge: true, logLevel: 'error' })
  } catch (cause) {
    throw new ExitError(exitCodes.usage, `${file} cannot be read: ${messageOf(cause)}`, { cause })
  }
}

/** Fills in the keys that --set has not given, from the first node. */
async function addWhatRuns(answers: Answers, access: Access, signal: AbortSignal): Promise<void> {
  const node = access.target.nodes[0] as TargetNode
  const { socket = '', id = '' } = attachedContainerOf(node) ?? {}
  const { Config, HostConfig } = await dockerAt(socket).getContainer(id).inspect()
  const shell = access.root(node.name)
  const whenSeen = async <T>(within: typeof listensWithin | typeof servesWithin, see: () => Promise<T | undefined>) => {
    const observe = async () => see().then(value => ({ value, satisfied: value !== undefined, observed: '' }))
    const seen = await eventually('', observe, { within, every: '500ms', signal }).catch((error: unknown) => {
      if (!(error instanceof NotObserved)) throw error
    })
    return seen?.value
  }
  // A published port is the one that clients use. Otherwise it is usually the lowest.
  const listener = await whenSeen(listensWithin, async () => {
    const all = listenersIn((await shell.run('ss -Hltnp', { signal })).stdout)
    return all.find(({ port }) => `${port}/tcp` in Object(HostConfig.PortBindings)) ?? all[0]
  })
  if (listener && answers.get('endpoints') === undefined) {
    const statusOf = async (path: string): Promise<string> => {
      const url = `http://${node.addresses.public}:${listener.port}${path}`
      return (await shell.run(`curl -sm 2 -o /dev/null -w '%{http_code}' ${quote(url)}`, { signal })).stdout
    }
    const page = async (): Promise<string | undefined> => {
      for (const path of healthPaths) if ((await statusOf(path)) === '200') return path
      return undefined
    }
    const path = (await statusOf('/')) === '000' ? undefined : await whenSeen(servesWithin, page)
    answers.set('endpoints.main', `${path === undefined ? 'tcp' : 'http'}://NODE:${listener.port}${path ?? ''}`)
  }
  if (answers.get('endpoints') === undefined)
    throw new ExitError(exitCodes.unfit, `${node.name} listens on no TCP port. Give one with --set endpoints.main=URL`)
  const found = {
    // Not a copy, because Compose has filled in its variables, which may be passwords.
    healthCheck: Config.Healthcheck?.Test?.[0]?.startsWith('CMD') && 'eval "${HAYWIRE_HEALTH_CHECK:?}"',
    services: listener && /^[\w@:.-]+$/.test(listener.program) ? [listener.program] : undefined,
  }
  for (const [key, value] of Object.entries(found))
    if (value && answers.get(`onNodes.${key}`) === undefined) answers.set(`onNodes.${key}`, value)
}

/** Suggests the first node's volumes. The key is commented out, because an empty disk would replace their data. */
async function offerDisks({ nodes: [node = {}] }: { nodes: Pick<TargetNode, 'container'>[] }): Promise<string> {
  const { socket = '', id = '' } = attachedContainerOf(node) ?? {}
  const { Mounts } = await dockerAt(socket).getContainer(id).inspect()
  const volumes = Mounts.filter(({ Type }) => Type === 'volume').map(({ Destination }) => Destination)
  return (
    '# To lose unsynced writes at a power loss, name the directories that hold the data (docs/reference/faults.md):\n' +
    `# dataDirectories: [${volumes.sort().join(', ') || '/data'}]\n`
  )
}

/** Lists are written on one line. */
function textOf(content: object): string {
  const document = new Document(content)
  for (const list of [document.get('nodes'), document.getIn(['onNodes', 'services'])]) if (isSeq(list)) list.flow = true
  return document.toString({ lineWidth: 0 })
}
