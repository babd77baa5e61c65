// Holds a run without named scenarios to one broken node at a time, unless its target file allows more.
import { withDefaultBlastRadius } from '../catalogue/consent.ts'
import { attachmentOf } from './containers/attachment.ts'
import type { OpenTarget } from './open-target.ts'

/** A dry run cannot foresee every fault: roles may be on other nodes, and a test's code runs only once. */
export function withoutOutageConsent(open: OpenTarget): OpenTarget {
  const { real } = open
  if (!real) return open
  return {
    ...open,
    async up(options) {
      const up = await open.up(options)
      return attachmentOf(real.name)?.startsNodes ? up : { ...up, target: withDefaultBlastRadius(up.target) }
    },
  }
}
