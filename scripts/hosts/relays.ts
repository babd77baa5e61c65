// The throw-away host has no route out. It reaches the package servers, and nothing else, through Unix sockets.
import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import { join } from 'node:path'
import { pipeline } from 'node:stream'

/** Creates a socket HOST:PORT in the folder for the server of each URL. They last as long as this process. */
export async function openRelays(folder: string, urls: string[]): Promise<void> {
  const servers = urls
    .map(url => new URL(url))
    .map(({ hostname, port, protocol }) => ({
      host: hostname,
      port: Number(port) || (protocol === 'https:' ? 443 : 80),
    }))
  for (const [name, server] of new Map(servers.map(each => [`${each.host}:${each.port}`, each]))) {
    const relay = createServer(client => pipeline(client, connect(server), client, () => undefined))
    await once(relay.listen(join(folder, name)).unref(), 'listening')
  }
}
