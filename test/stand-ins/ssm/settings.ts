// What a server was told when it was installed, and how it is broken on purpose.
import { readFileSync } from 'node:fs'
import { onDisk } from './disk.ts'

export interface Machine {
  name: string
  public: string
  heartbeat: string
}

export type Ports = Record<'ssh' | 'web' | 'database' | 'cluster', number>

export type Defect =
  | 'two-actives'
  | 'loses-writes'
  | 'no-takeover'
  | 'no-return'
  | 'vip-stays'
  | 'page-lies'
  | 'not-replicated'
  | 'falls-back'
  | 'loses-usage'
  | 'loses-instances'
  | 'standby-cannot-synchronize'

export interface Settings {
  me: Machine
  peer: Machine
  vip: string
  gateway?: string
  /** its ports, if it is a plain process that shares the host's network */
  loopback?: Ports
  password: string
  client: { id: string; secret: string }
  /** the password that Cisco accepts for licensing@northwind.example */
  ciscoPassword: string
  /** a registration token that the administrator has created */
  token: string
  broken: Defect | ''
}

export const settings = JSON.parse(readFileSync(onDisk('/etc/ssm/settings.json'), 'utf8')) as Settings
export const ports: Ports = settings.loopback ?? { ssh: 22, web: 8443, database: 5432, cluster: 5405 }
