// Records the members' addresses, so that checks know whose address one was at any time.
import type { HistoryWriter } from '../history/history.ts'
import { followAddresses } from '../kubernetes/addresses.ts'
import { membersOf } from '../kubernetes/members.ts'
import { addressOf, noAddress, type Target } from '../target/target.ts'

/** One sample for each node now, and one for each change until the result is disposed of. */
export async function recordAddresses(target: Target, history: Pick<HistoryWriter, 'append'>): Promise<Disposable> {
  await followAddresses(target)
  const recorded = new Map<string, string>()
  const record = (): void => {
    for (const node of target.nodes) {
      const address = addressOf(node)
      if (recorded.get(node.name) === address) continue
      recorded.set(node.name, address)
      const value = { address: address === noAddress ? null : address }
      history.append({ type: 'sample', probe: 'pod-address', node: node.name, value })
    }
  }
  record()
  return membersOf(target).onChange(record)
}
