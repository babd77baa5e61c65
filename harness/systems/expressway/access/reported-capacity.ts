// Reads the cluster capacity that a peer reports in `xStatus Hardware`, if it reports any.
import type { NodeLike } from '../../../cluster.ts'
import type { ExpresswayConsole } from './console.ts'

export async function reportedCapacity(
  console: ExpresswayConsole,
  node: NodeLike,
  signal: AbortSignal,
): Promise<{ platform: string; registrations: number; calls: number }> {
  const hardware = JSON.stringify(await console.status(node, 'Hardware', signal))
  const said = (name: string): string | undefined => new RegExp(`"${name}":"([^"]*)"`).exec(hardware)?.[1]
  const [platform, registrations, calls] = [said('VMSize'), Number(said('Registrations')), Number(said('Calls'))]
  if (platform === undefined || Number.isNaN(registrations + calls))
    throw new Error(`expected VMSize, Registrations and Calls in xStatus Hardware; got ${hardware.slice(0, 200)}`)
  return { platform, registrations, calls }
}
