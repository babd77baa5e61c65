// How any cluster reads in reports and in the live view.
import type { SampleEvent } from '../../history/history.ts'
import { message } from '../../message.ts'
import { endpointProbe, presentEndpoint, type Lane, type Presentation } from '../../presentation.ts'
import type { NodeWord } from './on-nodes.ts'
import { records } from './writes.ts'

export const presentation: Presentation = {
  present: sample => presentEndpoint(sample, calledIn(sample)) ?? presenters[sample.probe]?.(sample),
  legend: { active: 'holds the service', standby: 'does not hold it' },
  allWrites: [records],
  addresses: ({ doors: endpoints = [] }) =>
    endpoints.flatMap(({ name, node, request, address = request === 'command' ? 'a command' : undefined }) =>
      address === undefined ? [] : { name: node === undefined ? name : `${name} of ${node}`, address },
    ),
}

/** A door is called as its owner calls it. */
function calledIn({ probe }: SampleEvent): Record<string, string> {
  const name = endpointProbe.exec(probe)?.[1]
  return name === undefined ? {} : { [name]: name }
}

const presenters: Record<string, (sample: SampleEvent) => Lane> = {
  flight: sample => told(sample, ''),
  word: sample => told(sample, 'from here'),
}

function told({ node = '', value, error }: SampleEvent, by: string): Lane {
  const lane = { about: 'node', name: node, by } as const
  if (error !== undefined) return { ...lane, style: 'down', text: message('state.no-answer', 'no answer'), more: error }
  const { holds, whole: healthy } = value as NodeWord
  if (holds === null || healthy === null)
    return { ...lane, style: 'down', text: message('state.no-answer', 'no answer') }
  const lacking = healthy === false ? { more: 'finds something missing' } : {}
  if (holds === undefined)
    return {
      ...lane,
      style: healthy ? 'good' : 'warning',
      text: healthy ? message('state.healthy', 'whole') : message('state.not-healthy', 'not whole'),
    }
  return holds
    ? { ...lane, ...lacking, style: 'active', text: message('state.primary', 'holds'), marked: true }
    : { ...lane, ...lacking, style: 'standby', text: message('state.waits', 'waits') }
}
