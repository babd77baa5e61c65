// Writes and reads registers with the user's commands.
import { sayEnded, type CommandExit } from '../../../host/commands.ts'
import { answerWith, type Place, type RegisterStore } from '../../../workload/register-store.ts'
import { BaselineTimeout } from '../baseline-timeout.ts'
import { writeAnswerOf, writeMs } from '../records.ts'
import type { GenericTarget } from '../target.ts'
import { endpointPlaces, nodePlaces } from './places.ts'
import { runAsClient } from '../client-command.ts'
import { namesItsNode } from '../../../endpoints/addresses.ts'

/** Undefined if the target has no such commands. */
export function commandRegisters(target: GenericTarget): RegisterStore | undefined {
  const { set, get, refused } = target.onThisHost
  if (set === undefined || get === undefined) return undefined
  const commands = { set, get }
  const timeouts = { set: new BaselineTimeout(writeMs), get: new BaselineTimeout(writeMs) }
  const run = (key: 'set' | 'get', place: Place, env: Record<string, string>): Promise<CommandExit> =>
    timeouts[key].run(limitMs =>
      runAsClient(target, commands[key], { env: { ...env, ...variablesOf(place) }, limitMs }),
    )
  return {
    setAt: placesOf(set, target),
    getAt: placesOf(get, target),
    set: async (name, value, place) =>
      writeAnswerOf(await run('set', place, { HAYWIRE_NAME: name, HAYWIRE_VALUE: value }), refused),
    async get(name, place) {
      const ended = await run('get', place, { HAYWIRE_NAME: name })
      return ended.code === 0
        ? answerWith(ended.stdout)
        : { phase: 'fail', error: sayEnded(ended), relayFailed: ended.relayFailed }
    },
  }
}

function placesOf(command: string, target: GenericTarget): Place[] {
  if (!namesItsNode(command)) return [undefined]
  // An endpoint has an address, but no node's name.
  return [...nodePlaces(target), ...(/\bHAYWIRE_NODE\b/.test(command) ? [] : endpointPlaces(target))]
}

function variablesOf(place: Place): Record<string, string> {
  if (!place) return {}
  const { name, address, endpoint } = place
  return { HAYWIRE_ADDRESS: address, ...(endpoint ? { HAYWIRE_PORT: String(endpoint.port) } : { HAYWIRE_NODE: name }) }
}
