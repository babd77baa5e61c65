// The commands that the model's target file and test plans may use, and the scripts in which Haywire wraps them.
import { timedOut } from '../../../harness/text/no-answer.ts'
import { addressesOf } from './target.ts'
import type { World } from './world.ts'

export interface Exit {
  code: number
  stdout: string
  /** Infinity if it hangs */
  tookMs: number
}

export interface Call {
  world: World
  /** where it runs, or which node a client command is about; empty if there is none */
  node: string
  env: NodeJS.ProcessEnv
}

type Command = (call: Call, argument: string) => Exit

const upgradeMs = 8000

const commands: Record<string, Command> = {
  role: ({ world, node }) => status(world.cluster.isPrimary(node), world),
  // A role that this node has while it is healthy, and the primary otherwise.
  prefers: ({ world, world: { cluster }, node }, own) =>
    status(cluster.isHealthy(own) === true ? node === own : cluster.isPrimary(node), world),
  health: ({ world, node }) => status(world.cluster.isHealthy(node), world),
  upstream: ({ world, node }) => ({ ...status(true, world), stdout: world.cluster.upstream(node) ?? '' }),
  // A `forgetful` list has lost each node that has booted again.
  replicas: ({ world: { cluster } }, manner) => {
    const isListed = (node: string): boolean =>
      cluster.isHealthy(node) === true &&
      !cluster.isPrimary(node) &&
      !(manner === 'forgetful' && cluster.boot(node).count > 0)
    return printed(
      ['Node  State', ...['n1', 'n2', 'n3'].filter(isListed).map(node => `${node}    streaming`)].join('\n'),
    )
  },
  stop: action(({ world, node }) => world.cluster.impose(node, 'stopped')),
  start: action(({ world, node }) => {
    world.cluster.lift(node, 'stopped')
    world.cluster.lift(node, 'killed')
  }),
  wipe: action(({ world, node }) => world.cluster.wipe(node)),
  empty: ({ world, node }) => printed(world.cluster.isEmpty(node) ? '0' : '1'),
  version: ({ world, node }) => printed(world.upgraded.has(node) ? '2.0' : '1.0'),
  upgrade: call => install(call, 'add'),
  rollback: call => install(call, 'delete'),
  switchover: action(({ world, env }) => world.cluster.switchover(env.HAYWIRE_CANDIDATE ?? '')),
  impair: action(({ world, node }) => world.cluster.impose(node, 'impaired')),
  impaired: ({ world, node }) => status(world.cluster.has(node, 'impaired'), world),
  repaired: ({ world, node }) => status(!world.cluster.has(node, 'impaired'), world),
  repair: action(({ world, node }) => world.cluster.lift(node, 'impaired')),
  request: ({ world, node }) => replied(world.cluster.request(node || undefined)),
  write,
  names: ({ world }) => listed(world, ([name]) => name),
  records: ({ world }) => listed(world, record => record.join(' ')),
  remove: ({ world }) => replied(world.cluster.remove()),
  add: ({ world }, item) => replied({ ok: !world.items.has(item) && world.items.add(item).has(item), tookMs: 5 }),
  drop: ({ world }, item) => replied({ ok: world.items.delete(item), tookMs: 5 }),
  items: ({ world }) => printed(['Items', ...world.items].join('\n')),
  work: (_, seconds) => ({ ...printed('ok'), tookMs: 1000 * Number(seconds) }),
}

/** Runs the command `model-NAME` in a script. */
export function runCommandIn(script: string, call: Call): Exit {
  // Haywire asks which programs are missing.
  if (script.includes('command -v $name')) return printed('')
  const [, name = '', argument = ''] = /\bmodel-([a-z]+)(?: ([\w$-]+))?/.exec(script) ?? []
  const command = commands[name]
  if (!command) return call.world.unmodelled(`this script:\n${script}`)
  const limitMs = 1000 * Number(/(?:echo|\)) timeout (\d+)/.exec(script)?.[1] ?? Infinity)
  const exit = withinLimit(command(call, argument.replace('$HAYWIRE_UNIQUE', call.env.HAYWIRE_UNIQUE ?? '')), limitMs)
  const [mark] = /[\da-f]{8}-[\da-f-]{27}/.exec(script) ?? []
  if (mark === undefined) return exit
  const times = script.includes('; times;') ? `${mark}:0m0s 0m0s\n0m${cpuMsOf(call.world) / 1000}s 0m0s\n` : ''
  return { ...exit, code: 0, stdout: `${exit.stdout}${times}${mark} ${exit.code}\n` }
}

export function withinLimit(exit: Exit, limitMs: number): Exit {
  return exit.tookMs > limitMs ? { code: timedOut, stdout: '', tookMs: limitMs } : exit
}

/** The CPU time of a status command. A slow one mostly waits. */
export function cpuMsOf({ noise }: World): number {
  return 20 + noise.statusMs / 20
}

export function printed(stdout: string): Exit {
  return { code: 0, stdout, tookMs: 5 }
}

function status(answer: boolean | 'hangs', { noise }: World): Exit {
  return { code: answer ? 0 : 1, stdout: '', tookMs: answer === 'hangs' ? Infinity : noise.statusMs }
}

export function action(act: (call: Call) => unknown): (call: Call) => Exit {
  return call => {
    act(call)
    return { code: 0, stdout: '', tookMs: 100 }
  }
}

function write({ world: { cluster }, env }: Call): Exit {
  const { HAYWIRE_NAME: name = '', HAYWIRE_CONTENT: text = '', HAYWIRE_ADDRESS: address } = env
  if (address === undefined) return replied(cluster.write(name, text))
  const node = ['n1', 'n2', 'n3'].find(one => addressesOf(one).public === address)
  return replied(cluster.writeAt(node, name, text))
}

/** It goes on if Haywire stops waiting for it. */
function install({ world: { cluster, upgraded }, node }: Call, change: 'add' | 'delete'): Exit {
  cluster.impose(node, 'stopped')
  setTimeout(() => {
    upgraded[change](node)
    cluster.lift(node, 'stopped')
  }, upgradeMs)
  return { code: 0, stdout: '', tookMs: upgradeMs }
}

export function untilInstalled({ world, node }: Call): Exit {
  return { code: 0, stdout: '', tookMs: world.cluster.has(node, 'stopped') ? upgradeMs : 5 }
}

function replied({ ok, tookMs }: { ok: boolean; tookMs: number }, stdout = 'ok'): Exit {
  return ok ? { code: 0, stdout, tookMs } : { code: 1, stdout: 'refused', tookMs }
}

function listed({ cluster }: World, line: (record: [name: string, text: string]) => string): Exit {
  const reply = cluster.read()
  return replied(reply, reply.records.map(line).join('\n'))
}
