// What the steps of an SSM scenario work with.
import type { ClusterNode } from '../../../cluster.ts'
import type { SsmCluster } from '../cluster.ts'
import type { Story } from '../../../scenario/steps/story.ts'
import type { Load } from '../../contract/system.ts'
import type { Timeouts } from '../limits.ts'
import type { SsmConsole } from '../access/console.ts'
import type { SsmGui } from '../access/gui.ts'
import type { Licensing } from './licensing/index.ts'

export interface SsmParts {
  cluster: SsmCluster
  story: Story
  console: SsmConsole
  /** the GUI at the VIP */
  gui: SsmGui
  /** the GUI at a server's own address */
  guiOf: (node: ClusterNode) => SsmGui
  licensing: Licensing
  workload: Load
  unique: string
  timeouts: Timeouts
  /** the virtual account of each account that the scenario created, by account name */
  virtualAccounts: Map<string, string>
  wasActive: () => string | undefined
  willMake: (account: string) => void
  willDestroy: (node: string) => void
  destroyed: (node: string) => void
}
