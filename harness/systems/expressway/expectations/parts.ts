// What the steps of an Expressway scenario work with.
import type { Cluster } from '../../../cluster.ts'
import type { Story } from '../../../scenario/steps/story.ts'
import type { ExpresswayConsole } from '../access/console.ts'
import type { PeerPages } from '../access/pages.ts'
import type { ExpresswayTarget } from '../target.ts'

export interface Parts {
  cluster: Cluster<ExpresswayTarget>
  story: Story
  console: ExpresswayConsole
  pagesOf(node: string): PeerPages
  /** distinguishes this run's names from those of other runs */
  unique: string
  /** Records a name before it is created, so that it is cleaned up later. */
  willMake(prefix: string): void
  /** Records that a peer has lost its cluster and its configuration. */
  destroyed?(node: string): void
}
