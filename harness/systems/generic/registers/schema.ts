// The rules between the keys for registers and workload modules.
import { registerChecks } from '../../../workload/register-ops.ts'
import { mostPerSecond } from '../../../target/keys/common.ts'
import type { Feature } from '../feature.ts'
import type { GenericTarget } from '../target.ts'
import { sharedEndpointsOf } from './places.ts'

/** The client commands that a module replaces, as the target stores them and as its file names them. */
export const replacedByModule = Object.entries({
  once: 'setup',
  write: 'write',
  writeEach: 'write',
  refused: 'isRefused',
  read: 'read',
  readContent: 'read',
  remove: 'remove',
  set: 'set',
  get: 'get',
})

/** The guarantees about reads that the target states. */
export function statedGuarantees({ promises: guarantees }: GenericTarget): string[] {
  return Object.values(registerChecks).filter(name => guarantees.includes(name))
}

export const validate: NonNullable<Feature['validate']> = (target, wrong) => {
  const { workload, onThisHost } = target
  const [stranger] = workload?.readAt?.filter(name => !sharedEndpointsOf(target).some(one => one.name === name)) ?? []
  if (stranger !== undefined)
    wrong(['workload', 'readAt'], `${stranger} is not an endpoint whose URL has an address of its own`)
  if (workload?.module !== undefined) {
    for (const [key, instead] of replacedByModule)
      if (key in onThisHost)
        wrong(['onThisHost', key], `is not used with \`workload.module\`; define \`${instead}\` there`)
    return
  }
  if (workload && workload.perSecond > mostPerSecond)
    wrong(['workload', 'perSecond'], `must be at most ${mostPerSecond}; a higher rate needs \`workload.module\``)
  if (workload?.connections !== undefined) wrong(['workload', 'connections'], 'needs `workload.module`')
  const { set, get } = onThisHost
  if (set !== undefined && get === undefined) wrong(['onThisHost', 'set'], 'needs `clientCommands.get`')
  if (get !== undefined && set === undefined) wrong(['onThisHost', 'get'], 'needs `clientCommands.set`')
  const [guarantee] = statedGuarantees(target)
  if (guarantee !== undefined && (!workload || (set ?? get) === undefined))
    wrong(
      ['promises'],
      `${guarantee} needs \`workload\`, with \`clientCommands.set\` and \`.get\` or with a \`module\``,
    )
}
