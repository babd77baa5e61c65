// Writes and reads registers with the user's commands.
import { runHere, sayEnded, type CommandExit } from '../../../host/commands.ts'
import { introduction } from '../../../own-commands.ts'
import { dataNodesOf } from '../../../target.ts'
import { answerWith, type Place, type RegisterStore } from '../../../workload/register-store.ts'
import { namesItsNode } from '../endpoint.ts'
import { writeAnswerOf, writeMs } from '../records.ts'
import type { DescribedTarget } from '../target.ts'

/** Undefined if the target has no such commands. */
export function commandRegisters({ nodes, onThisHost }: DescribedTarget): RegisterStore | undefined {
  const { set, get, refused, folder } = onThisHost
  if (set === undefined || get === undefined) return undefined
  const placesOf = (command: string): Place[] => (namesItsNode(command) ? dataNodesOf(nodes) : [undefined])
  const run = (command: string, place: Place, env: NodeJS.ProcessEnv): Promise<CommandExit> =>
    runHere(command, { env: { ...env, ...(place && introduction(place)) }, folder, limitMs: writeMs })
  return {
    setAt: placesOf(set),
    getAt: placesOf(get),
    set: async (name, value, place) =>
      writeAnswerOf(await run(set, place, { HAYWIRE_NAME: name, HAYWIRE_VALUE: value }), refused),
    async get(name, place) {
      const ended = await run(get, place, { HAYWIRE_NAME: name })
      return ended.code === 0 ? answerWith(ended.stdout) : { phase: 'fail', error: sayEnded(ended) }
    },
  }
}
