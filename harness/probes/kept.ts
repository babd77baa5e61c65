// Models a client with a connection pool, which keeps waiting on an open connection until it closes.
import { answerMs, type Ask, type KeptClient } from './client.ts'
import { giveUpAfter } from './schedule.ts'

/**
 * Sends requests over the client's one connection. While one hangs, later ones queue behind it and share its outcome.
 * Each counts as unanswered after `answerMs`, but only the client's own timeout closes the connection.
 */
export function behindOneConnection(client: KeptClient): Ask {
  let pending: ReturnType<Ask> | undefined
  return () =>
    new Promise(resolve => {
      const stopWaiting = giveUpAfter(answerMs, () => resolve({ error: 'timeout' }))
      pending ??= client.ask().finally(() => {
        pending = undefined
      })
      void pending.then(outcome => {
        stopWaiting()
        resolve(outcome)
      })
    })
}
