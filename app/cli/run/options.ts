// The options of `haywire run`.
import type { Workers } from '../../run/worker-count.ts'
import type { Shard } from '../../run/shard.ts'
import type { DashboardFlags } from '../dashboard-server.ts'

export interface Options extends DashboardFlags {
  target?: string
  variant?: string
  /** the ids of a test plan's cases, or the scenarios that a resumed suite repeats */
  case?: string[]
  /** a run's folder or name, or true for the latest run */
  resume?: string | true
  defect: string[]
  without: string[]
  /** the path of the file */
  expectedFailures?: string
  out?: string
  repeat: number
  /** in minutes */
  soak?: number
  /** in minutes */
  budget?: number
  rerun: number
  strict?: boolean
  pause?: boolean
  keep?: boolean
  handBack?: boolean
  destroy?: boolean
  short?: boolean
  plan?: boolean
  yes?: string
  seed?: number
  build?: string
  shard?: Shard
  earlier?: string
  workers: Workers
  json?: boolean
  dashboard?: boolean
}

export function wantsDashboard({ dashboard, dashboardAddress }: Options): boolean {
  return dashboard === true || dashboardAddress !== undefined
}
