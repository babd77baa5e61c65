// The keys of a target file for registers and workload modules.
import { z } from 'zod'
import { command, type ValuesOf } from '../../../target/keys/fields.ts'
import { mostPerSecond, perSecond, workload } from '../../../target/keys/common.ts'

export const workloadSchema = workload.extend({
  perSecond: perSecond
    .max(100_000)
    .meta({ usualMaximum: mostPerSecond })
    .describe(
      'Writes per second: up to 100, or 100000 with a `module`. A costly `write` runs less often. Below 1, write ' +
        'stalls cannot be measured.',
    ),
  module: z
    .string()
    .regex(/\.m?[jt]s$/, 'must be the path of a TypeScript or JavaScript file')
    .optional()
    .describe('The path of a workload module, relative to this file. It replaces the client commands for data.'),
  connections: z
    .int()
    .min(1)
    .max(1000)
    .optional()
    .describe('How many records the module writes at the same time. Default: 24.'),
  readAt: z
    .array(z.string())
    .optional()
    .describe('The endpoints at which clients read registers. Default: all with an address of their own.'),
})

export const registerKeys = {
  keys: {
    workload: workloadSchema
      .optional()
      .describe('Allows Haywire to write test data, with `clientCommands` or a module.'),
  },
  clientCommands: {
    set: command.optional().describe('Stores `$HAYWIRE_VALUE` under `$HAYWIRE_NAME`, to detect stale reads.'),
    get: command
      .optional()
      .describe(
        'Prints the value of `$HAYWIRE_NAME`, if any; for each node if it uses `$HAYWIRE_NODE` or `$HAYWIRE_ADDRESS`.',
      ),
  },
}

export type RegisterKeys = ValuesOf<typeof registerKeys.keys> & {
  onThisHost: ValuesOf<typeof registerKeys.clientCommands>
}
