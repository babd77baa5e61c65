// What a server was told when it was installed, and how it is broken on purpose.
import { readFileSync } from 'node:fs'

export interface Machine {
  name: string
  public: string
  heartbeat: string
}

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
  gateway: string
  password: string
  client: { id: string; secret: string }
  /** the password that Cisco accepts for licensing@northwind.example */
  ciscoPassword: string
  /** a registration token that the administrator has created */
  token: string
  broken: Defect | ''
}

export const settings = JSON.parse(readFileSync('/etc/ssm/settings.json', 'utf8')) as Settings
