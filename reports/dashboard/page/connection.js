// @ts-check
// Connects to the dashboard's server. The token is removed from the address bar at once, since a projector shows that.

const kept = 'haywire-board'
const secret = location.hash.slice(1) || sessionStorage.getItem(kept) || ''
sessionStorage.setItem(kept, secret)
history.replaceState(null, '', location.pathname)

const headers = { Authorization: `Bearer ${secret}` }

/** @param {string} path */
export async function get(path) {
  const ask = () => fetch(path, { headers })
  // Retry once: a network change aborts the requests in flight.
  const response = await ask().catch(ask)
  if (!response.ok) throw new Error(await response.text())
  return response
}

/** @param {string} path @param {unknown} [body] */
export async function post(path, body) {
  const response = await fetch(path, {
    method: 'POST',
    headers,
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  })
  if (!response.ok) throw new Error(await response.text())
}

/**
 * Follows the server's events. After a lost connection, it resumes from the last event received.
 * @param {(event: string, data: any) => void} take
 * @param {(state: 'connected' | 'lost' | 'refused', why?: string) => void} tell
 */
export async function follow(take, tell) {
  let last = ''
  for (;;) {
    try {
      const response = await fetch('run/changes', { headers: { ...headers, 'Last-Event-ID': last } })
      if (response.status === 401) return tell('refused', await response.text())
      if (!response.ok || !response.body) throw new Error(await response.text())
      tell('connected')
      for await (const { event, data, id } of eventsIn(response.body)) {
        take(event, JSON.parse(data))
        last = id ?? last
      }
      throw new Error()
    } catch (error) {
      tell('lost', error instanceof Error ? error.message : '')
    }
    await new Promise(resolve => setTimeout(resolve, 1000))
  }
}

/** @param {ReadableStream<Uint8Array>} body */
async function* eventsIn(body) {
  const reader = body.getReader()
  const decoder = new TextDecoder()
  let rest = ''
  for (;;) {
    const { done, value } = await reader.read()
    if (done) return
    const blocks = (rest + decoder.decode(value, { stream: true })).split('\n\n')
    rest = blocks.pop() ?? ''
    for (const block of blocks) {
      const fields = Object.fromEntries(
        block.split('\n').map(line => [line.slice(0, line.indexOf(':')), line.slice(line.indexOf(':') + 2)]),
      )
      yield { event: fields.event ?? '', data: fields.data ?? 'null', id: fields.id }
    }
  }
}
