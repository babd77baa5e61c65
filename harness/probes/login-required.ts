// Stops connecting to MySQL and MariaDB, which block a host after 100 connections in a row without a login.
import type { Socket } from 'node:net'
import type { Endpoint } from '../endpoints/endpoint.ts'

export type ProbedPort = Pick<Endpoint, 'host' | 'port' | 'via' | 'hasLogins'>

/** The error of every attempt at such a port. */
export const loginRequired = 'login required'

/** https://dev.mysql.com/doc/dev/mysql-server/latest/page_protocol_connection_phase_packets_protocol_handshake_v10.html */
const greeting = /^.\0{3}\n\d+\.\d+\.\d/s

const found = new Set<string>()

export function requiresLogin({ host, port, hasLogins }: ProbedPort): boolean {
  return !hasLogins && found.has(`${host} ${port}`)
}

/** Call it before anything else listens to the socket. */
export function watchGreeting(socket: Socket, { host, port }: ProbedPort): void {
  socket.once('data', (first: Buffer) => {
    if (greeting.test(first.toString('latin1'))) found.add(`${host} ${port}`)
  })
}
