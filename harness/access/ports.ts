// Takes a node's links down and up with the user's commands, at a switch or a hypervisor. It trusts the status that it
// reads back, not the command's exit code.
import { z } from 'zod'
import { AccessError, type Ports } from '../access.ts'
import type { Duration } from '../time/duration.ts'
import type { NetworkDriver } from '../target/target.ts'
import { eventually, NotObserved, type PollResult } from '../time/eventually.ts'
import { folder, shellCommand } from '../target/keys/fields.ts'
import { ordered, ownCommand } from './power/own-command.ts'
import { affirms } from '../text/words.ts'

/** How long a port may take to change state after the command has returned. */
const settlesWithin: Duration = '30s'

export const networkSchema = z.strictObject({
  driver: z.literal('commands').describe('Always `commands`.'),
  status: shellCommand.describe('Prints `up` or `cut`, on one line for each port.'),
  cut: shellCommand.meta({ writtenAs: 'disconnect', description: "Takes the node's link down." }),
  mend: shellCommand.meta({ writtenAs: 'reconnect', description: "Brings the node's link up again." }),
  folder,
})

export function commandPorts(commands: NetworkDriver, node: string, within = settlesWithin): Ports {
  const called = (network: string): string => `the network command for ${node} on ${network}`
  const sh = (what: 'status' | 'cut' | 'mend', network: string, signal: AbortSignal): Promise<string> =>
    ownCommand(commands[what], {
      called: called(network),
      env: { HAYWIRE_NODE: node, HAYWIRE_NETWORK: network },
      folder: commands.folder,
      signal,
    })

  async function isCut(network: string, signal: AbortSignal): Promise<boolean> {
    const printed = (await sh('status', network, signal)).trim()
    const ports = printed.split(/\s*\n\s*/).map(isCutIn)
    if (ports.every(port => port === true)) return true
    if (ports.every(port => port === false)) return false
    if (!ports.includes(undefined))
      throw new AccessError(
        'broken',
        `${called(network)} shows that only some ports are up: ${JSON.stringify(printed)}`,
      )
    throw new AccessError(
      'broken',
      `${called(network)} must print up or cut, but printed ${JSON.stringify(printed)}: ${commands.status}`,
    )
  }

  async function order(what: 'cut' | 'mend', network: string, signal: AbortSignal): Promise<void> {
    const wanted = what === 'cut'
    const printed = await ordered(sh(what, network, signal), async () => (await isCut(network, signal)) === wanted)
    const observe = async (signal: AbortSignal): Promise<PollResult<boolean>> => {
      const is = await isCut(network, signal)
      return { value: is, satisfied: is === wanted, observed: `its status is ${is ? 'cut' : 'up'}` }
    }
    await eventually(`it is ${wanted ? 'cut' : 'up'}`, observe, { within, every: '200ms', signal }).catch(
      (cause: unknown) => {
        if (!(cause instanceof NotObserved)) throw cause
        throw new AccessError(
          'broken',
          `${called(network)} succeeded and printed ${JSON.stringify(printed?.trim() ?? '')} (${commands[what]}), ` +
            `but ${cause.message}`,
          { cause },
        )
      },
    )
  }

  return {
    isCut,
    cut: (network, signal) => order('cut', network, signal),
    mend: (network, signal) => order('mend', network, signal),
  }
}

/** `virsh domif-getlink` prints the card's name as well: `vnet0 down`. */
function isCutIn(line: string): boolean | undefined {
  const word = /^(?:\S+ )?(up|cut|down)$/.exec(line)?.[1]
  return word !== undefined && affirms(line, word) ? word !== 'up' : undefined
}
