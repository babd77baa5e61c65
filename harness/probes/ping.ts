// One ICMP echo request, sent by the host's own `ping` because that needs no root.
import { execFile } from 'node:child_process'
import { gistOf } from '../text/gist.ts'
import { answerMs, replied, type Ask } from './client.ts'
import { knownAddressOf } from '../host/host-names.ts'

export const noPingProgram = 'ping is not installed'

/** iputils, BusyBox and inetutils all know these: one request, and one second for its reply. */
const pingOptions = ['-n', '-c', '1', '-W', '1']

export function ping(host: string): Ask {
  const options = { env: { PATH: process.env.PATH, LC_ALL: 'C' }, timeout: answerMs }
  return () =>
    new Promise(resolve => {
      execFile('ping', [...pingOptions, '--', knownAddressOf(host)], options, (error, stdout, stderr) => {
        if (!error) resolve(replied)
        else if (error.code === 'ENOENT') resolve({ error: noPingProgram })
        // A ping that could not start, or that was killed, says nothing about the endpoint.
        else if (typeof error.code !== 'number') resolve(undefined)
        else resolve({ error: /unreachable/i.test(stdout + stderr) ? 'unreachable' : gistOf(stderr) || 'timeout' })
      })
    })
}
