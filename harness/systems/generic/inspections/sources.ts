// Reads the entries of a generic cluster's `checks` and `inSync`, each with its calibrated timeout.
import type { Access } from '../../../access.ts'
import type { KeptBrowser } from '../../../access/browser/browser.ts'
import { redactorFor } from '../../../access/secrets.ts'
import { dataNodesOf, type TargetNode } from '../../../target/target.ts'
import { primariesAmong } from '../sampler/primaries.ts'
import { askedStatus, type Status } from '../sampler/status.ts'
import type { GenericTarget } from '../target.ts'
import type { Source } from '../../../sources/keys.ts'
import { readLimitS, type Output } from '../../../sources/output.ts'
import type { Place } from '../../../sources/placeholders.ts'
import { withPipefail } from '../../../sources/read-command.ts'
import { goesToShell } from '../../../source.ts'
import { read, untilAbort } from '../../../sources/read.ts'
import { closePagesIn } from '../../../sources/page/sessions.ts'

export class Sources {
  readonly target: GenericTarget
  readonly #access: Access<GenericTarget>
  readonly #browser: KeptBrowser
  readonly #status: Status
  /** removes the secrets that the target file refers to */
  readonly redacted: (text: string) => string
  /** the timeout of the command at this place in the target file */
  readonly limitS: (key: string) => number

  constructor(
    access: Access<GenericTarget>,
    browser: KeptBrowser,
    status = askedStatus(access),
    limitS: Sources['limitS'] = () => readLimitS,
  ) {
    this.limitS = limitS
    this.#status = status
    this.target = access.target
    this.#access = access
    this.#browser = browser
    this.redacted = redactorFor(access.target)
  }

  /** `key` is its place in the target file. Rejects only if Haywire's own access fails, or if it is aborted. */
  read(key: string, source: Source, place: Place, signal: AbortSignal, isAction = false): Promise<Output> {
    return read(source, place, {
      key,
      access: this.#access,
      browser: this.#browser,
      signal,
      isAction,
      limitS: this.limitS(key),
    })
  }

  /** Reads an entry of `inSync`. In a shell, a pipeline fails if any part of it does. */
  readItem(name: string, item: Source, place: Place, signal: AbortSignal): Promise<Output> {
    const isScript = item.command === undefined || (place.node && goesToShell(item, this.target, place.node))
    return this.read(`inSync.${name}`, isScript ? withPipefail(item) : item, place, signal)
  }

  /**
   * The one node among these that is primary; in an active-active cluster, the first that accepts writes. Each group is
   * asked only if the earlier ones have no primary.
   */
  async primaryAmong(groups: TargetNode[][], signal: AbortSignal): Promise<TargetNode | undefined> {
    if (this.target.onNodes.holds === undefined) return undefined
    for (const group of groups) {
      const asking = { status: this.#status, enough: 1, signal }
      const { primaries } = await untilAbort(() => primariesAmong(dataNodesOf(group), asking), signal)
      const [primary, other] = group.filter(({ name }) => primaries.includes(name))
      if (primary) return other && !this.target.activeActive ? undefined : primary
    }
    return undefined
  }

  closePages(): Promise<void> {
    return closePagesIn(this.#browser)
  }
}
