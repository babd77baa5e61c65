// The power driver that runs one of ClusterLabs' fence agents, which exist for hypervisors, clouds, BMCs and PDUs.
// Their interface: https://github.com/ClusterLabs/fence-agents/blob/main/doc/FenceAgentAPI.md
import { z } from 'zod'
import { AccessError, type Power, type PowerState } from '../../access.ts'
import { findProgram, searchPath } from '../../host/programs.ts'
import { maybeSecret } from '../../target/keys/fields.ts'
import { readSecret } from '../secrets.ts'
import type { Driver } from './driver.ts'
import { runProgram, type ProgramResult } from './program.ts'
import { settleMs, switchedBy, UnknownPowerState } from './switching.ts'
import { throughOutlets } from './outlets.ts'
import { noAnswerIn } from '../../text/no-answer.ts'

/** The options whose values are secrets. One such as `password_script` only names a file. */
export const secretOption = /(?:passwd|password|secret|secret.key|token|api.?key)$/i

/** The agent would read a second line as another option. */
const isLine = (text: string): boolean => /^[^\r\n]+$/.test(text)
const oneLine = 'must be one line of text'

const options = z
  .record(
    z.string().regex(/^[a-zA-Z][\w-]*$/, 'must be the name of an option, without leading dashes'),
    maybeSecret.refine(value => typeof value !== 'string' || isLine(value), oneLine),
  )
  .superRefine((all, context) => {
    for (const [name, value] of Object.entries(all)) {
      const wrong = (message: string): void => context.addIssue({ code: 'custom', path: [name], message })
      if (/^(?:action|option)$/i.test(name)) wrong('must be left out: Haywire chooses the action')
      if (secretOption.test(name) && typeof value === 'string')
        wrong('must refer to a secret as env:NAME or file:/path')
    }
  })

const schema = z.strictObject({
  driver: z.literal('fence-agent').describe('`fence-agent` runs a standard fence agent on the test host.'),
  agent: z
    .string()
    .regex(/^(?:\/.+|\w[\w.-]*)$/, 'must be the name of a program, such as fence_pve, or an absolute path')
    .describe('The program, such as `fence_vmware_rest`.'),
  options: options
    .optional()
    .describe("The agent's options for all machines. Give secrets as `env:NAME` or `file:/path`."),
  plugs: z
    .record(z.string(), z.union([z.string().refine(isLine, oneLine), options]))
    .describe("By the node's name: its `plug` (a VM, an instance or an outlet), or its own options."),
  settleMs,
})

type Settings = z.infer<typeof schema>
type Options = z.infer<typeof options>

export const fenceAgent = {
  schema,
  can: () => [],
  machineOf(settings, node) {
    const own = ownOptions(settings, node)
    return own && sayMachine(own)
  },
  outletsOf: (settings, node) => Array.from(plugsOf(settings, node).values(), sayMachine),
  plan: (settings, node, action) =>
    `on this host: ${settings.agent}, with the input ` +
    Array.from(plugsOf(settings, node).values(), own => sayOptions({ ...settings.options, ...own, action })).join(
      ', then with ',
    ),
  open: agentPower,
} satisfies Driver<Settings>

/** Rejects with an AccessError of kind `missing` if the agent is not installed. */
export async function runAgent(
  agent: string,
  input: Record<string, string>,
  how: { called: string; limitMs?: number; signal: AbortSignal },
): Promise<ProgramResult> {
  const program = agent.startsWith('/') ? agent : findProgram(agent)
  if (!program)
    throw new AccessError('missing', `${agent} is not installed here; it comes with the package fence-agents`)
  const stdin = Object.entries(input).map(([name, value]) => {
    if (!isLine(value)) throw new AccessError('broken', `${how.called}: the option ${name} must be one line`)
    // Agents remove white space and one pair of quotes around a value.
    return `${name}=${/\s$|^".*"$/.test(value) ? `"${value}"` : value}\n`
  })
  return runProgram([program], { ...how, env: { PATH: searchPath() }, stdin: stdin.join('') })
}

function agentPower(settings: Settings, node: string): Power {
  const plugs = [...plugsOf(settings, node)]
  const [first] = plugs
  if (!first) throw new AccessError('missing', `the power driver has no plug for ${node}`)
  if (plugs.length === 1) return plugPower(settings, first[1], node)
  return throughOutlets(
    new Map(plugs.map(([plug, own]) => [plug, plugPower(settings, own, `outlet ${plug} of ${node}`)])),
  )
}

/**
 * The node's own options for each of its plugs. An agent that gets a list reports ON if any plug is on, and then
 * switches none on (`get_multi_power_fn` in fencing.py).
 */
function plugsOf(settings: Settings, node: string): Map<string, Options> {
  const own = ownOptions(settings, node)
  if (!own) return new Map()
  const all = { ...settings.options, ...own }
  // `port` is the older name of `plug`.
  const key = Object.keys(all).findLast(name => name === 'plug' || name === 'port') ?? 'plug'
  const [list, separator = ','] = [all[key], all.plug_separator ?? all['plug-separator']]
  const plugs =
    typeof list === 'string' && typeof separator === 'string'
      ? list.split(separator).flatMap(plug => plug.trim() || [])
      : []
  return new Map(plugs.length > 1 ? plugs.map(plug => [plug, { ...own, [key]: plug }]) : [['', own]])
}

function plugPower(settings: Settings, own: Options, switched: string): Power {
  const all = Object.entries({ ...settings.options, ...own })
  const called = `${settings.agent} for ${switched}`

  async function run(action: PowerState | 'status', signal: AbortSignal): Promise<{ isOff: boolean; said: string }> {
    const input = Object.fromEntries(
      all.map(([name, value]) => [
        name,
        typeof value === 'string' ? value : readSecret(value.secret).replace(/\r?\n$/, ''),
      ]),
    )
    // An agent waits for the new state itself, which takes minutes in a cloud.
    const how = { called, signal, ...(action !== 'status' && { limitMs: settings.settleMs }) }
    const { code, killedBy, stdout, stderr } = await runAgent(settings.agent, { ...input, action }, how)
    // Without a misspelt option, the agent may switch another machine. Each order follows a status request.
    const [, ignored] = /Ignoring (?:unknown )?option '([\w-]+)/.exec(stderr) ?? []
    if (ignored)
      throw new AccessError('broken', `${called} ignores the option ${ignored}; see \`man ${settings.agent}\``)
    const said = all
      .flatMap(([name, value]) => (typeof value === 'string' ? [] : input[name] || []))
      .reduce((text, secret) => text.replaceAll(secret, '…'), `${stdout}\n${stderr}`.replaceAll(/\n+/g, '\n').trim())
      .slice(-500)
    // Shells and Python also exit 2 on a usage error.
    const isOff = action === 'status' && code === 2 && (said === '' || /\boff\b/i.test(stdout))
    const isUnsure = action === 'status' && (/^Status: (?!ON$)/m.test(stdout) || noAnswerIn(stdout) !== undefined)
    if (isOff || (code === 0 && !isUnsure)) return { isOff, said }
    const failure = `${called}: the action ${action} exited with ${code ?? killedBy}: ${said || 'no output'}`
    // EC_STATUS of fencing.py. A refused login is not repeated, because that could lock the account.
    if (/unable to obtain correct plug status|^Status: (?!ON$|OFF$)/im.test(said)) throw new UnknownPowerState(failure)
    throw new AccessError(/timed out|Connection lost/i.test(said) ? 'timeout' : 'broken', failure)
  }

  return switchedBy(
    {
      called,
      state: async signal => ((await run('status', signal)).isOff ? 'off' : 'on'),
      order: async (wanted, signal) => JSON.stringify((await run(wanted, signal)).said),
    },
    settings.settleMs,
  )
}

function ownOptions({ plugs }: Settings, node: string): Options | undefined {
  const own = Object.hasOwn(plugs, node) ? plugs[node] : undefined
  return typeof own === 'string' ? { plug: own } : own
}

function sayMachine(own: Options): string {
  return `machine (${sayOptions(own) || 'no options of its own'})`
}

/** A secret appears as its reference. */
function sayOptions(all: Options): string {
  return Object.entries(all)
    .map(([name, value]) => `${name}=${typeof value === 'string' ? value : value.secret}`)
    .sort()
    .join(' ')
}
