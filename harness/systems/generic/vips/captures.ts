// Reads the ARP frames for each endpoint's address, from the client machine or else from the test host.
import type { ScenarioView } from '../../../check.ts'
import { readClaim, type Claim } from '../../../checks/analysis/answers.ts'
import { isShared } from '../../../checks/analysis/endpoint-probes.ts'
import { isRecord, memoized, readingsOf, type ProbeReading } from '../../../checks/analysis/evidence.ts'
import { countBelow } from '../../../checks/analysis/sorted.ts'
import type { ArpCapture } from '../../../checks/primary/vip-announcement.ts'
import { endpointsIn } from '../checks/endpoints.ts'

export interface VipCapture extends ArpCapture {
  frames: Frame[]
  /** A cloud network answers ARP itself and passes no broadcast, so nothing can be announced on it. */
  passesBroadcasts: boolean
  /** why it cannot show all that the nodes did */
  whyUnchecked: string | undefined
}

export interface Frame extends Claim {
  t: number
}

/** Frames of two machines that are less than this far apart belong to the same moment. */
export const togetherMs = 1000

/** The client asks without a pause, and records each second without a reply. Its probe takes longer to restart. */
const clientGapMs = 1200

/** VRRP's virtual MAC addresses move with the VIP (https://www.rfc-editor.org/rfc/rfc5798#section-7.3). */
const virtualMac = '00:00:5e:00:01:'

const strangerAnswers = "a MAC address that answers is no single node's, as with a router or a virtual MAC address"

/** One for each address that ARP was captured for, or that the test host could not capture it for. */
export const capturesOf = memoized((view): VipCapture[] =>
  endpointsIn(view)
    .filter(isShared)
    .flatMap(({ name }) => {
      const captures = ['client', 'harness'].flatMap(from => captureOf(view, name, from) ?? [])
      return captures.find(({ frames }) => frames.some(({ known }) => known)) ?? captures[0] ?? []
    }),
)

/** The frames that have one of another machine close to them. */
export function contestedAmong(frames: Frame[]): Frame[] {
  const times = [...Map.groupBy(frames, ({ owner }) => owner)].map(([owner, own]) => ({
    owner,
    all: own.map(({ t }) => t),
  }))
  return frames.filter(({ t, owner }) =>
    times.some(
      ({ all, ...other }) =>
        other.owner !== owner && (all[countBelow(all, t - togetherMs)] ?? Infinity) < t + togetherMs,
    ),
  )
}

interface Captured extends Claim {
  mac: string
  broadcasts: boolean
}

function captureOf(view: ScenarioView, endpoint: string, from: string): VipCapture | undefined {
  const captured = readingsOf(view, { probe: `${endpoint}-arp`, from }, readCaptured).readings
  const failure = from === 'harness' ? captured.find(({ error }) => error !== undefined)?.error : undefined
  if (failure === undefined && !captured.some(({ value }) => value)) return undefined
  const readings = withFinalOwners(captured)
  const frames = readings.flatMap(({ t, value }) => (value ? { t, ...value } : []))
  return {
    called: `the address of the endpoint ${endpoint}`,
    readings,
    // The test host records only frames, and its listener is never restarted.
    gapMs: from === 'client' ? clientGapMs : Infinity,
    frames,
    passesBroadcasts: captured.some(({ value }) => value?.broadcasts),
    whyUnchecked:
      failure ?? (frames.some(({ known, kind }) => !known && kind === 'reply') ? strangerAnswers : undefined),
  }
}

/** Earlier versions wrote no `broadcasts`, and took a router with proxy ARP for a node. Their frames are not judged. */
function readCaptured(value: unknown): Captured | undefined {
  const claim = readClaim(value)
  return claim && isRecord(value) && typeof value.broadcasts === 'boolean'
    ? { ...claim, mac: String(value.mac), broadcasts: value.broadcasts }
    : undefined
}

/** The probe learns whose MAC address is whose as it goes, so its last word on each counts. */
function withFinalOwners(readings: ProbeReading<Captured>[]): ProbeReading<Claim>[] {
  const last = new Map(readings.flatMap(({ value }) => (value ? [[value.mac, value] as const] : [])))
  return readings.map(({ value, ...reading }) => {
    if (!value) return reading
    const { mac, kind } = value
    const { owner, known } = mac.startsWith(virtualMac) ? { owner: mac, known: false } : (last.get(mac) ?? value)
    return { ...reading, value: { owner, known, kind } }
  })
}
