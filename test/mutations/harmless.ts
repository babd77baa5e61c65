// Changes to a history that say nothing about the cluster. `share`, from 0 to 1, picks the moment or the amount.
import type { History } from '../../harness/history/history.ts'
import { failed, isSample, withValue, type Recording } from './recording.ts'

export const harmless: { name: string; mutate(recording: Recording, share: number): History }[] = [
  {
    name: 'faults and steps have other titles',
    mutate: ({ history }, share) =>
      history.map(event =>
        event.type === 'fault'
          ? { ...event, detail: `${share}` }
          : event.type === 'step'
            ? { ...event, title: `${share}` }
            : event,
      ),
  },
  {
    name: 'one connection attempt is lost after recovery',
    mutate: (recording, share) => {
      const lost = sampleAfterRecovery(recording, share)
      return recording.history.map(event => (event === lost && isSample(event, /./) ? failed(event, 'timeout') : event))
    },
  },
  {
    name: 'one sample is missing',
    mutate: (recording, share) => {
      const missing = sampleAfterRecovery(recording, share)
      return recording.history.filter(event => event !== missing)
    },
  },
  {
    name: 'every request takes up to 50 ms longer',
    mutate: ({ history }, share) =>
      history.map(event =>
        isSample(event, /-https?$/) ? { ...event, tookMs: (event.tookMs ?? 0) + 50 * share } : event,
      ),
  },
  {
    name: 'the host is crowded, and nothing is late',
    mutate: ({ history }, share) =>
      history.map(event => (isSample(event, /^host$/) ? withValue(event, { waitMs: 600 * share }) : event)),
  },
  {
    name: 'an acknowledgement is written twice',
    mutate: ({ history }, share) => {
      const acknowledged = history.filter(event => event.type === 'op' && event.phase === 'ok')
      const doubled = acknowledged[Math.floor(share * (acknowledged.length - 1))]
      return history.flatMap(event => (event === doubled ? [event, { ...event }] : event))
    },
  },
]

function sampleAfterRecovery(
  { history, recovered: { from, to } }: Recording,
  share: number,
): History[number] | undefined {
  return history.find(event => isSample(event, /^(?!own-).+-tcp$/) && event.t >= from + share * (to - from))
}
