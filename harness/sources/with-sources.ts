// Lets an `Access` read sources, on any system and in any process.
import { AccessError, type Access } from '../access.ts'
import { KeptBrowser } from '../access/browser/browser.ts'
import { nodeOf } from '../own-commands.ts'
import type { SourceOptions } from '../source-result.ts'
import type { TargetNode } from '../target/target.ts'
import { whyUntypable } from './encoding/typable.ts'
import { judge } from './judge.ts'
import { readLimitS } from './output.ts'
import { variablesAt } from './placeholders.ts'
import { read } from './read.ts'

/** Without a `shared` browser, the first page starts one, which closes with the access. */
export function withSources(access: Access, shared?: KeptBrowser): Access {
  const { target } = access
  const browser = shared ?? new KeptBrowser()
  const known = (node: SourceOptions['node']): TargetNode | undefined =>
    typeof node === 'string' ? nodeOf(target, node) : node
  return {
    ...access,
    async readSource(source, options) {
      const { called, signal, node, runsOn, primary, variables, limitMs = 1000 * readLimitS } = options
      const { isAction, lease, isHeal, hasProof, isRole, isValue } = options
      const reading = {
        key: called,
        access,
        browser,
        signal,
        isAction,
        lease,
        isHeal,
        hasProof,
        isValue,
        limitS: limitMs / 1000,
      }
      const meant = { node: known(node), primary: known(primary), variables }
      const place = runsOn === undefined ? meant : { ...meant, node: known(runsOn), variables: variablesAt(meant) }
      const output = await read(source, place, reading).catch((error: unknown) => {
        // Samples and heals tell an unreachable node from a broken connection.
        throw error instanceof AccessError && error.cause instanceof AccessError ? error.cause : error
      })
      return judge(source, output, { place, target, secrets: options.secrets, isAction, isRole, isValue })
    },
    whyUntypable: (called, source, node) => whyUntypable(called, source, node, target),
    async close() {
      await Promise.all([access.close(), shared ? undefined : browser.close()])
    },
  }
}
