// Peers share the use of their bandwidth over H.323's RAS. It fails apart from the database: `xStatus Alternates` tells.
import { createSocket } from 'node:dgram'
import { isIPv6 } from 'node:net'
import type { Machine } from './machine.ts'

const port = 1719
const everyMs = 4000
const gatekeeperTimeoutMs = 15_000 // [A2]

/** The bandwidth of this peer's own calls, in kbps. Each counts 384 [choice]. */
export const localUsage = ({ sip }: Machine): number => 384 * sip.calls().length

export function askAlternates(machine: Machine) {
  const heard = new Map<string, number>()
  const state = new Map<string, { active: boolean; since: number }>()
  const usage = new Map<string, number>()
  const isOn = (): boolean => machine.database.get('H323 Mode') === 'On'
  let number = 52_319

  const socket = createSocket(isIPv6(machine.installation.address) ? 'udp6' : 'udp4')
  socket.on('error', cause => console.error('ras:', cause))
  socket.on('message', (message, from) => {
    if (!isOn()) return
    const known = machine.cluster.others().some(({ address }) => address === from.address)
    if (!known) return
    const [kind, sequence, kbps] = message.toString().split(' ')
    if (kind === 'SCI') return socket.send(`SCR ${sequence} ${localUsage(machine)}`, from.port, from.address)
    heard.set(from.address, Date.now())
    if (!machine.has('bandwidth-not-shared')) usage.set(from.address, Number(kbps))
  })
  socket.bind(port)

  setInterval(() => {
    for (const { address } of machine.cluster.others()) {
      if (!address) continue
      const late = Date.now() - (heard.get(address) ?? machine.startedAt)
      const active = heard.has(address) && late < gatekeeperTimeoutMs
      const before = state.get(address)
      if (before?.active !== active) state.set(address, { active, since: Date.now() })
      if (isOn()) {
        socket.send(`SCI ${number}`, port, address, () => {})
        const sent: [string, string][] = [
          ['Action', 'Sent'],
          ['Dst-ip', address],
          ['Dst-port', String(port)],
        ]
        const detail = `Sending RAS SCI SeqNum=${number}${late > 2 * everyMs ? ' Retransmit=True' : ''}`
        machine.log.network([['Module', 'network.h323'], ['Level', 'INFO'], ...sent, ['Detail', detail]])
      }
      if (before?.active && !active) {
        const why: [string, string][] = [
          ['Reason', 'gatekeeper timed out'],
          ['Service', 'NeighbourGatekeeper'],
        ]
        machine.log.event('tvcs', [
          ['Event', 'External Server Communications Failure'],
          ...why,
          ['Detail', `name:${address}:${port}`],
        ])
      }
    }
    number++
  }, everyMs)

  return (address = ''): { active: boolean; since: number; kbps: number } | undefined => {
    const known = state.get(address)
    return known && { ...known, kbps: known.active ? (usage.get(address) ?? 0) : 0 }
  }
}
export type Alternates = ReturnType<typeof askAlternates>
