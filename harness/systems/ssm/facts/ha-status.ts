// The facts in `ha_status`, and the status that they make up.
import { attemptToRead, ifReadable, partlyReadable, together, Unreadable } from '../../../unreadable.ts'
import type { Fact } from '../../contract/fact.ts'
import { readFacts, type Origin } from '../../shared/facts/read-facts.ts'
import { quoted } from '../../transcripts/transcript.ts'
import {
  clusterIn,
  daemonNames,
  daemonsIn,
  failedActionsIn,
  lagIn,
  pcsdIn,
  peerIn,
  replayLocationIn,
  roleIn,
  senderStates,
  standbyColumn,
  statusText,
  type StatusText,
} from '../parse/ha-status-parts.ts'
import type { FailedAction, HaStatus, Lag, Replication, Standby } from '../parse/ha-status.ts'
import { among } from '../parse/wording.ts'
import { addressOf, onlyValue } from './values.ts'

type StatusFact<Value> = Fact<Value, StatusText>

const lagColumns = ['write_lag', 'flush_lag', 'replay_lag']

const cluster: StatusFact<HaStatus['cluster']> = {
  name: 'ha-status.cluster',
  called: 'whether HA is running',
  values: ['running', 'stopped', 'not-enabled'],
  builtIn: clusterIn,
  of: onlyValue,
}

const role: StatusFact<Replication['role']> = {
  name: 'ha-status.role',
  called: 'the role of the database',
  values: ['master', 'slave', 'down'],
  isRequired: true,
  builtIn: roleIn,
  of: onlyValue,
}

const peer: StatusFact<string> = {
  name: 'ha-status.peer',
  called: 'the name of the replication peer',
  example: String.raw`extract: 'Replicating \w+ (\S+)'`,
  builtIn: text => peerIn(text).name,
  of: onlyValue,
}

const peerAddress: StatusFact<string> = {
  name: 'ha-status.peer-address',
  called: 'the public address of the replication peer',
  example: String.raw`extract: 'Replicating .*\((\S+)\)'`,
  builtIn: text => addressOf(peerIn(text).address),
  of: ([value = '']) => addressOf(value),
}

const standbyAddress: StatusFact<string[]> = {
  name: 'ha-status.standby-address',
  called: 'the address of each connected standby',
  isList: true,
  example: String.raw`extract: '^\s*([\d.]+) +\|'`,
  builtIn: text => standbyColumn(text, 'client_addr').map(addressOf),
  of: values => values.map(addressOf),
}

const standbyState: StatusFact<string[]> = {
  name: 'ha-status.standby-state',
  called: 'the replication state of each connected standby',
  values: senderStates,
  isList: true,
  builtIn: text => standbyColumn(text, 'state').map(stateOf),
  example: String.raw`extract: '\+00 +\| +(\S+)'`,
  of: values => values,
}

const lag: StatusFact<Lag[][]> = {
  name: 'ha-status.lag',
  called: 'the lag of each connected standby',
  isList: true,
  example: String.raw`extract: '\| +([\d:.]+) *$'`,
  builtIn: text => lagColumns.map(column => standbyColumn(text, column).map(lagIn)),
  of: values => lagColumns.map(() => values.map(lagIn)),
}

const replayLocation: StatusFact<string | null> = {
  name: 'ha-status.replay-location',
  called: 'the last location that the database has replayed',
  example: String.raw`extract: '^\s*([0-9A-F]+/[0-9A-F]+)'`,
  builtIn: replayLocationIn,
  of: onlyValue,
}

const online: StatusFact<HaStatus['pcsd'] | string[]> = {
  name: 'ha-status.online',
  called: 'the servers that are online',
  isList: true,
  example: String.raw`extract: '(\S+): Online'`,
  builtIn: pcsdIn,
  of: values => values,
}

const daemons: StatusFact<HaStatus['daemons']> = {
  name: 'ha-status.daemons',
  called: 'the daemons that are active and enabled',
  isList: true,
  example: String.raw`extract: '(\S+): active/enabled'`,
  builtIn: daemonsIn,
  of: values => statesOf(daemonNames, values, ['active/enabled', 'inactive or disabled']),
}

const failedActions: StatusFact<FailedAction[]> = {
  name: 'ha-status.failed-actions',
  called: 'the failed actions',
  isList: true,
  example: String.raw`extract: '\* (\w+_\d+) on'`,
  builtIn: failedActionsIn,
  of: values => values.map(operation => ({ operation, node: '', reason: '', rc: null })),
}

export const haStatusFacts = {
  cluster,
  role,
  peer,
  peerAddress,
  standbyAddress,
  standbyState,
  lag,
  replayLocation,
  online,
  daemons,
  failedActions,
}

/** A field that is unreadable throws when it is used. What the server's state rules out is empty instead. */
export async function readHaStatus(
  at: Pick<Origin<StatusText>, 'access' | 'node' | 'signal'>,
  ask: () => Promise<string>,
): Promise<{ status: HaStatus; transcript: string }> {
  const servers = at.access.target.nodes.map(({ name }) => name)
  let transcript = ''
  const rawOf = ({ text }: { text: string }): StatusText => {
    transcript ||= text
    return statusText(text, servers)
  }
  const facts = await readFacts(haStatusFacts, {
    ...at,
    rawOf,
    async ask() {
      const output = { text: await ask(), lacksExitCode: true } as const
      return { raw: rawOf(output), output }
    },
  })
  const state = attemptToRead(() => facts.cluster)
  const isOff = state === 'stopped' || state === 'not-enabled'
  const isDown = attemptToRead(() => facts.role) === 'down'

  const standbyAt = (row: number, rows: number): Standby => {
    const cellOf = <T>(column: T[]): T => {
      if (column.length === rows) return column[row] as T
      throw new Unreadable('the entries of `readings` for ha-status find different numbers of standbys')
    }
    const lagAt = (column: number) => () => cellOf(facts.lag[column] ?? [])
    return partlyReadable<Standby>({
      clientAddr: () => cellOf(facts.standbyAddress),
      backendStart: () => ifReadable(() => standbyColumn(statusText(transcript, []), 'backend_start')[row]) ?? '',
      state: () => cellOf(facts.standbyState),
      writeLag: lagAt(0),
      flushLag: lagAt(1),
      replayLag: lagAt(2),
    })
  }
  const replication = partlyReadable<Replication>({
    role: () => facts.role,
    peer() {
      if (isDown) return null
      // Without its name or address, nothing shows that there is a peer.
      const [name, address] = [attemptToRead(() => facts.peer), attemptToRead(() => facts.peerAddress)]
      if (name instanceof Unreadable && address instanceof Unreadable) throw together(name, [address])
      return partlyReadable({ name: () => among(facts.peer, servers) ?? facts.peer, address: () => facts.peerAddress })
    },
    toStandby() {
      if (isDown) return []
      const lengths = [ifReadable(() => facts.standbyState), ifReadable(() => facts.standbyAddress)].flatMap(
        list => list?.length ?? [],
      )
      const length = lengths.length > 0 ? Math.max(...lengths) : facts.standbyState.length
      return Array.from({ length }, (_, row) => standbyAt(row, length))
    },
    replayLocation: () => (isDown ? null : facts.replayLocation),
  })
  const status = partlyReadable<HaStatus>({
    cluster: () => facts.cluster,
    pcsd() {
      if (isOff) return {}
      return Array.isArray(facts.online) ? statesOf(servers, facts.online, ['Online', 'Offline']) : facts.online
    },
    daemons: () => (isOff ? {} : facts.daemons),
    failedActions: () => (isOff ? [] : facts.failedActions),
    replication() {
      if (state === 'not-enabled') return null
      // Without either, this may be a server on which HA is not enabled.
      if (state instanceof Unreadable && attemptToRead(() => facts.role) instanceof Unreadable) throw state
      return replication
    },
  })
  return { status, transcript }
}

function stateOf(text: string): string {
  const state = among(text, senderStates)
  if (state === undefined) throw new Unreadable(`${quoted(text)} is none of the states ${senderStates.join(', ')}`)
  return state
}

function statesOf(names: string[], listed: string[], [good, bad]: [string, string]): Record<string, string> {
  if (!listed.some(name => among(name, names)))
    throw new Unreadable(`the entry of \`readings\` finds none of ${names.join(', ')}`)
  return Object.fromEntries(names.map(name => [name, among(name, listed) ? good : bad]))
}
