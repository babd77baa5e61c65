// The power driver that runs the user's commands. `status` must print `on`, `off`, or the output of `virsh domstate`.
import { z } from 'zod'
import { AccessError, type Power, type PowerState } from '../../access.ts'
import type { Driver } from './driver.ts'
import { domainStates, requireDefined } from './libvirt.ts'
import { folder, shellCommand } from '../../target/keys/fields.ts'
import { ordered, ownCommand } from './own-command.ts'
import { stoppingAtFailure } from '../../text/strict-script.ts'
import { eventually, type PollResult } from '../../time/eventually.ts'
import { UnknownPowerState, usualSettleMs } from './switching.ts'

const schema = z.strictObject({
  driver: z.literal('commands').describe('`commands` runs your commands on the test host, with `$HAYWIRE_NODE`.'),
  status: shellCommand.describe(
    'Prints `on` or `off`, on one line for each outlet, or the output of `virsh domstate`.',
  ),
  on: shellCommand.describe('Powers the node on.'),
  off: shellCommand.describe("Cuts the node's power, without a shutdown."),
  freezer: z
    .strictObject({
      status: shellCommand.describe('Prints `frozen` or `running`.'),
      freeze: shellCommand.describe('Freezes the machine.'),
      thaw: shellCommand.describe('Resumes the machine.'),
    })
    .optional()
    .describe('Commands that freeze a machine and resume it.'),
  folder,
})

/** Each is run by `sh -c` with HAYWIRE_NODE set. */
export const commands = {
  schema,
  can: ({ freezer }) => (freezer ? ['freezer'] : []),
  machineOf: (_, node) => node,
  plan({ freezer, ...own }, node, action) {
    const command = { ...freezer, frozen: freezer?.status, ...own }[action]
    return `on the test host, with HAYWIRE_NODE=${node}: ${command}`
  },
  open: commandPower,
} satisfies Driver<z.infer<typeof schema>>

export function commandPower(commands: Omit<z.input<typeof schema>, 'driver'>, node: string): Power {
  const { freezer, folder } = commands
  const sh: Run = (what, command, signal) =>
    ownCommand(command, { called: `the ${what} command for ${node}`, env: { HAYWIRE_NODE: node }, folder, signal })

  async function outlets(signal: AbortSignal): Promise<PowerState[]> {
    const printed = (await sh('power', commands.status, signal)).trim()
    const states = printed.split(/\s*\n\s*/).map(stateIn)
    if (states.every(state => state !== undefined)) return states
    throw new UnknownPowerState(
      `the power command for ${node} must print on or off, but printed ${JSON.stringify(printed)}: ${commands.status}`,
    )
  }

  async function status(signal: AbortSignal): Promise<PowerState> {
    return (await outlets(signal)).includes('on') ? 'on' : 'off'
  }

  async function partlyOff(signal: AbortSignal): Promise<string | undefined> {
    const states = await outlets(signal)
    return new Set(states).size > 1 ? `the outlet on line ${states.indexOf('off') + 1} of \`power.status\`` : undefined
  }

  async function on(signal: AbortSignal): Promise<void> {
    const before = await outlets(signal).catch((): PowerState[] => [])
    // A script may have failed between two outlets, which a single state does not show.
    const isScript = stoppingAtFailure(commands.on) !== commands.on
    const mayBeHalfDone = isScript && before.length === 1 && (before[0] === 'off' || repeatsProgram(commands.on))
    const observe = async (signal: AbortSignal): Promise<PollResult<undefined>> => {
      const states = await outlets(signal)
      return { value: undefined, satisfied: !states.includes('off'), observed: states.join(', ') }
    }
    await ordered(sh('power', commands.on, signal), async () => !mayBeHalfDone && (await observe(signal)).satisfied)
    if (before.length > 1)
      await eventually(`every outlet of ${node} is on`, observe, {
        within: `${usualSettleMs}ms`,
        every: '500ms',
        signal,
      })
  }

  /** A cloud refuses to start a machine whose status is still `stopping`. */
  async function onOnceSettled(signal: AbortSignal): Promise<void> {
    try {
      await on(signal)
    } catch (refusal) {
      if (!((await outlets(signal).catch((error: unknown) => error)) instanceof UnknownPowerState)) throw refusal
      const observe = async (signal: AbortSignal): Promise<PollResult<undefined>> => ({
        value: undefined,
        satisfied: true,
        observed: await status(signal),
      })
      await eventually(`${node} is either on or off`, observe, { within: `${usualSettleMs}ms`, every: '500ms', signal })
      await on(signal)
    }
  }

  const dominfo = dominfoFor(commands.off)

  return {
    ...(dominfo === undefined
      ? {}
      : {
          async requireReturn(signal) {
            // This query is Haywire's guess, not the user's command, so ignore it if it fails.
            const printedInfo = await sh('power', dominfo, signal).catch(() => '')
            signal.throwIfAborted()
            requireDefined(printedInfo, `the machine that \`${commands.off}\` powers off for ${node}`, 'virsh')
          },
        }),
    ...(freezer === undefined ? {} : { freezer: commandFreezer(freezer, node, sh) }),
    status,
    partlyOff,
    on: onOnceSettled,
    off: async signal => {
      await ordered(sh('power', commands.off, signal), async () => (await status(signal)) === 'off')
    },
  }
}

/** As a script does that has a line for each outlet. */
function repeatsProgram(script: string): boolean {
  const programs = script.match(/^[\w./-]+(?= )(?<!^export)/gm) ?? []
  return new Set(programs).size < programs.length
}

/** If `off` is a single `virsh destroy`, returns the matching `virsh dominfo` command. */
function dominfoFor(off: string): string | undefined {
  if (!/^[^;&|\n]*\bvirsh\b[^;&|\n]*\sdestroy\b[^;&|\n]*$/.test(off)) return undefined
  return off.replace(/\sdestroy\b/, ' dominfo').replace(/\s--graceful\b/, '')
}

type Run = (what: 'power' | 'freezer', command: string, signal: AbortSignal) => Promise<string>

function commandFreezer(
  commands: { status: string; freeze: string; thaw: string },
  node: string,
  sh: Run,
): NonNullable<Power['freezer']> {
  async function frozen(signal: AbortSignal): Promise<boolean> {
    const printed = (await sh('freezer', commands.status, signal)).trim()
    if (printed === 'frozen' || domainStates.has(printed)) return ['frozen', 'paused'].includes(printed)
    throw new AccessError(
      'broken',
      `the freezer command for ${node} must print frozen or running, ` +
        `but printed ${JSON.stringify(printed)}: ${commands.status}`,
    )
  }

  return {
    frozen,
    freeze: async signal => {
      await ordered(sh('freezer', commands.freeze, signal), () => frozen(signal))
    },
    thaw: async signal => {
      await ordered(sh('freezer', commands.thaw, signal), async () => !(await frozen(signal)))
    },
  }
}

/** Also accepts the output of `ipmitool power status`. A machine that is still shutting down counts as on. */
function stateIn(printed: string): PowerState | undefined {
  const word = /^(?:Chassis Power is )?(on|off)$/i.exec(printed)?.[1]?.toLowerCase() ?? domainStates.get(printed)
  return word === undefined || word === 'off' ? word : 'on'
}
