// The System Health panel of the admin workspace.
import type { Seen } from '../../../../access/browser/page-query.ts'

export interface SystemHealth {
  verdict: string
  sentence: string
  server: string
  version: string
  uptime: string
  /** per cent */
  cpu: string
  ram: string
  disk: string
  interface: string
  sent: string
  received: string
  /** Empty if the panel shows `No recent alerts`. */
  alerts: string[]
  /** Each user with the session's duration: `admin 00:00:18`. */
  users: string[]
}

const panel =
  /System Health (\w+) (Your machine .*?) Server Name (\S+) Version (\S+) Uptime (.+?) Resource Monitor Percentage CPU (\d+ %|--) RAM (\d+ %|--) DISK (\d+ %|--) Interface: ?(\S+) ↑ ?(\S+(?: \S+\/s)?) ↓ ?(\S+(?: \S+\/s)?) Recent Alerts (.*?) Connected Users (.*)$/

/** Undefined for another page. */
export function readSystemHealth(seen: Seen): SystemHealth | undefined {
  const text = seen.phrases
    .map(({ text }) => text)
    .join(' ')
    .replaceAll(/\s+/g, ' ')
  const [
    found,
    verdict = '',
    sentence = '',
    server = '',
    version = '',
    uptime = '',
    cpu = '',
    ram = '',
    disk = '',
    name = '',
    sent = '',
    received = '',
    ,
    users = '',
  ] = panel.exec(text) ?? []
  if (found === undefined) return undefined
  const between = (from: string, to: string): string[] => {
    const [start, end] = [from, to].map(words => seen.phrases.findIndex(phrase => phrase.text === words))
    return seen.phrases.slice((start ?? 0) + 1, end).flatMap(({ text }) => (text === '' ? [] : [text]))
  }
  return {
    verdict,
    sentence,
    server,
    version,
    uptime,
    cpu,
    ram,
    disk,
    interface: name,
    sent,
    received,
    alerts: between('Recent Alerts', 'Connected Users').filter(alert => alert !== 'No recent alerts'),
    users: [...users.matchAll(/(\S+) (\d+:\d\d:\d\d)/g)].map(([user]) => user),
  }
}
