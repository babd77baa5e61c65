// The power driver for virtual machines on any hypervisor that `virsh` can connect to.
import { z } from 'zod'
import { AccessError, type Power } from '../../access.ts'
import type { Driver } from './driver.ts'
import { runProgram } from './program.ts'
import { switchedBy, usualSettleMs, type MachineState } from './switching.ts'

const schema = z.strictObject({
  driver: z.literal('libvirt').describe('`libvirt` controls virtual machines with `virsh`.'),
  uri: z
    .string()
    .min(1)
    .meta({ textKind: 'name', description: 'The hypervisor, as for `virsh --connect`: `qemu:///system`.' }),
  domains: z
    .record(
      z.string(),
      z.union(
        [
          z.string().min(1),
          z.strictObject({
            domain: z.string().min(1).describe('The name of the domain.'),
            uri: z.string().min(1).describe('The hypervisor of this domain.'),
          }),
        ],
        {
          error: 'must be the name of a domain, or { domain, uri }',
        },
      ),
    )
    .meta({
      textKind: 'name',
      description: 'For each node its domain, or `{ domain, uri }` if it is on another hypervisor.',
    }),
})

/**
 * Throws if `virsh dominfo` shows a transient domain. Such a domain, made by `virsh create`, is deleted when it stops.
 */
export function requireDefined(dominfo: string, called: string, virsh: string): void {
  if (!/^Persistent:\s*no$/m.test(dominfo)) return
  throw new AccessError(
    'missing',
    `${called} is a transient domain, so powering it off would delete it. ` +
      `Define it first, which changes nothing else: ${virsh} dumpxml DOMAIN > domain.xml; ${virsh} define domain.xml`,
  )
}

/** What `virsh domstate` prints. A crashed domain runs nothing, but has to be destroyed before it can start. */
export const domainStates = new Map<string, MachineState>([
  ['shut off', 'off'],
  ['crashed', 'off'],
  ['in shutdown', 'switching off'],
  ...['running', 'idle', 'paused', 'pmsuspended', 'no state'].map((state): [string, MachineState] => [state, 'on']),
])

export const libvirt = {
  schema,
  can: () => ['freezer'],
  machineOf({ uri, domains }, node) {
    const found = domains[node]
    if (found === undefined) return undefined
    return typeof found === 'string' ? `domain ${found} at ${uri}` : `domain ${found.domain} at ${found.uri}`
  },
  plan({ uri, domains }, node, action) {
    const found = domains[node] ?? 'DOMAIN'
    const at = typeof found === 'string' ? { uri, domain: found } : found
    const verbs = {
      off: 'destroy',
      on: 'start',
      freeze: 'suspend',
      thaw: 'resume',
      status: 'domstate',
      frozen: 'domstate',
    }
    return `on the test host: virsh --quiet --connect ${at.uri} ${verbs[action]} --domain ${at.domain}`
  },
  open({ uri, domains }, node) {
    const found = domains[node]
    if (found === undefined) throw new AccessError('missing', `the power driver names no domain for ${node}`)
    return libvirtPower(typeof found === 'string' ? { uri, domain: found } : found, node)
  },
} satisfies Driver<z.infer<typeof schema>>

function libvirtPower({ uri, domain }: { uri: string; domain: string }, node: string): Power {
  const called = `libvirt at ${uri} with the domain ${domain} of ${node}`

  async function virsh(command: string, signal: AbortSignal): Promise<string> {
    const { code, killedBy, stdout, stderr } = await runProgram(
      ['virsh', '--quiet', '--connect', uri, command, '--domain', domain],
      // virsh would otherwise translate the names of states.
      { called, env: { LC_ALL: 'C' }, signal },
    )
    if (code === 0) return stdout.trim()
    const says = (stderr || stdout).trim().replaceAll(/^error: /gm, '')
    throw new AccessError(
      'broken',
      `${called}: virsh ${command} exited with ${code ?? killedBy}: ${says || 'no output'}`,
    )
  }

  async function domainState(signal: AbortSignal): Promise<string> {
    const printed = await virsh('domstate', signal)
    if (!domainStates.has(printed))
      throw new AccessError('broken', `${called}: virsh domstate printed the unknown state ${JSON.stringify(printed)}`)
    return printed
  }

  async function requireReturn(signal: AbortSignal): Promise<void> {
    requireDefined(await virsh('dominfo', signal), called, `virsh --connect ${uri}`)
  }

  return {
    requireReturn,
    ...switchedBy(
      {
        called,
        state: async signal => domainStates.get(await domainState(signal)) ?? 'on',
        async order(wanted, signal) {
          if (wanted === 'off') await virsh('destroy', signal)
          else {
            if ((await domainState(signal)) === 'crashed') {
              await requireReturn(signal)
              await virsh('destroy', signal)
            }
            await virsh('start', signal)
          }
          return 'yes'
        },
      },
      usualSettleMs,
    ),
    freezer: {
      frozen: async signal => (await domainState(signal)) === 'paused',
      async freeze(signal) {
        if ((await domainState(signal)) !== 'paused') await virsh('suspend', signal)
      },
      async thaw(signal) {
        if ((await domainState(signal)) === 'paused') await virsh('resume', signal)
      },
    },
  }
}
