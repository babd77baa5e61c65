// Reads `vm` in a cluster folder's target file: the hardware that its nodes get as virtual machines.
import { z } from 'zod'
import type { VmSettings } from '../../containers/vm/hardware.ts'
import type { Target } from '../../harness/target/target.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { readAmount } from '../input/amounts.ts'

const size = (leastMiB: number) =>
  z.coerce.string().transform((text, context) => {
    const read = readAmount(text, 'MiB')
    if ('amount' in read && read.amount >= leastMiB) return Math.ceil(read.amount)
    context.addIssue('mistake' in read ? read.mistake : `must be at least ${leastMiB}MiB`)
    return z.NEVER
  })

export const vmSchema = z
  .strictObject({
    required: z.boolean().default(false).describe('`true` if the cluster cannot run in containers. It implies `--vm`.'),
    memory: size(256).prefault('1GiB').describe("Each node's memory, such as `2GiB`."),
    disks: z
      .array(size(1))
      .max(8)
      .default([])
      .describe('The sizes of empty disks, which become `/dev/vdb`, `/dev/vdc` and so on.'),
    bonds: z
      .array(z.string())
      .default([])
      .describe('The networks that each node reaches by an active-backup bond of two cards.'),
  })
  .prefault({})
  .describe('In a cluster folder: the hardware that the nodes get as virtual machines.')

/** Throws ExitError 2 if the value is invalid. */
export function vmSettingsOf(value: unknown, { nodes }: Pick<Target, 'nodes'>, file: string): VmSettings {
  const wrong = (path: PropertyKey[], what: string): ExitError =>
    new ExitError(exitCodes.usage, `${file}: \`${['vm', ...path].join('.')}\`: ${what}`)
  const parsed = vmSchema.safeParse(value)
  if (!parsed.success) throw wrong(parsed.error.issues[0]?.path ?? [], parsed.error.issues[0]?.message ?? '')
  const { required, memory, disks, bonds } = parsed.data
  const networks = new Set(nodes.flatMap(({ addresses }) => Object.keys(addresses)))
  const unknown = bonds.find(bond => !networks.has(bond))
  if (unknown !== undefined)
    throw wrong(['bonds'], `there is no network "${unknown}"; the networks are ${[...networks].join(', ')}`)
  return { required, memoryMiB: memory, disksMiB: disks, bonds }
}
