// What one Expressway consists of, as its parts see each other.
import type { Alarms } from './alarms.ts'
import type { Cluster } from './cluster.ts'
import type { Author, Database, Row } from './database.ts'
import type { Log } from './log.ts'
import type { Protection } from './protection.ts'
import type { Alternates } from './ras.ts'
import type { Registrar } from './sip.ts'

export const defects = {
  'acknowledged-lost': 'configuration that was acknowledged is written to the disk up to 45 s later',
  'not-replicated': "the last peer says it is up to date, and never takes the primary's configuration",
  'subordinate-keeps': "a subordinate's own changes are not overwritten by the primary's configuration",
  'never-rejoins': 'a peer that others have lost once is never connected again',
  'no-alarm': 'a lost peer raises no alarm',
  'two-faces': 'the clustering page calls lost peers active, the console calls them failed',
  'primary-serves-alone': 'without the primary the other peers refuse registrations and calls',
  'enforce-ignored': 'with TLS verification enforced, peers with invalid certificates are still let in',
  'option-missing': 'the last peer lacks an option key that the others have',
  'bandwidth-not-shared': 'each peer counts only the bandwidth of its own calls',
} as const
export type Defect = keyof typeof defects

// Written to the machine's disk when the lab is made.
export type Installation = {
  name: string
  address: string
  serial: string
  password: string
  slowConsole: boolean
  isEdge: boolean
  options: string[]
  defects: Defect[]
  settings: Record<string, string>
  denyList: Row[]
  sipDomain: string
}

export type Machine = {
  installation: Installation
  has: (defect: Defect) => boolean
  startedAt: number
  log: Log
  database: Database
  alarms: Alarms
  protection: Protection
  cluster: Cluster
  alternates: Alternates
  sip: Registrar
  stop: (how: 'Restart' | 'Reboot' | 'Shutdown', author: Author) => void
}
