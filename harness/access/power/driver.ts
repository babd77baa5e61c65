// The interface of a power driver. To add one, put its file in this folder and list it in index.ts.
import type { z } from 'zod'
import type { Knock, Power, PowerAction } from '../../access.ts'

/** What a driver can do besides on and off, named like the capabilities that scenarios need. */
export type PowerAbility = 'freezer' | 'reinstall'

/** Tries a connection to the machine. */
export type Knocker = (options: { withinMs: number; signal: AbortSignal }) => Promise<Knock>

export interface Driver<Settings extends { driver: string }> {
  /** its settings in a target file */
  schema: z.ZodType<Settings>
  can(settings: Settings): PowerAbility[]
  /** The machine that it controls for a node, as named in messages; undefined if the settings have none. */
  machineOf(settings: Settings, node: string): string | undefined
  /** The same for each of the machine's outlets, if it can have several. */
  outletsOf?(settings: Settings, node: string): string[]
  /** For `--plan`: where it would run what. */
  plan(settings: Settings, node: string, action: PowerAction): string
  open(settings: Settings, node: string, knock?: Knocker): Power
}
