// Timeline rows use each system's own words: here for a VM that moves between nodes, and for peers that all serve.
import { expect, test } from 'vitest'
import type { HistoryEvent, SampleEvent } from '../../harness/history/history.ts'
import { presentEndpoint, type Lane } from '../../harness/presentation.ts'
import { primariesIn, rowsOf, type Row } from '../../reports/lanes.ts'

const sample = (t: number, probe: string, more: Partial<SampleEvent>): HistoryEvent => ({
  t,
  type: 'sample',
  probe,
  ...more,
})
const told = (rows: Row[]): string[] =>
  rows.map(
    ({ name, by, every, samples, stretches }) =>
      `${[name, by].filter(Boolean).join(' ')}: ${every ? `${samples.length} looks` : stretches.map(({ from, to, style, text, primary }) => `${from}-${to} ${style} ${text}${primary ? ` (${primary})` : ''}`).join(' | ')}`,
  )

test('a machine that moves between nodes', () => {
  const present = (sample: SampleEvent): Lane | undefined => {
    const { probe, node = '', value } = sample
    if (probe === 'copies') {
      const { running } = value as { running: boolean }
      return {
        about: 'node',
        name: node,
        by: '',
        style: running ? 'active' : 'standby',
        text: running ? 'runs the management VM' : 'runs none',
        marked: running,
      }
    }
    if (probe === 'status') {
      const { on } = value as { on: string }
      return { about: 'cluster', name: 'management VM', by: `by ${node}`, style: 'good', text: `on ${on}`, holder: on }
    }
    return presentEndpoint(sample, { gui: 'GUI', api: 'API' })
  }
  const rows = rowsOf(
    [
      sample(0, 'status', { node: 'n3', value: { on: 'n1' } }),
      sample(0, 'copies', { node: 'n2', value: { running: false } }),
      sample(0, 'copies', { node: 'n1', value: { running: true } }),
      sample(0, 'gui-http', { from: 'harness', value: { status: 200, server: 'boot-1' } }),
      sample(0, 'api-tcp', { from: 'harness', value: { connected: true } }),
      sample(10, 'api-tcp', { from: 'harness', error: 'timeout' }),
      sample(100, 'copies', { node: 'n2', value: { running: true } }),
      sample(100, 'copies', { node: 'n1', value: null }),
      sample(100, 'gui-http', { from: 'harness', error: 'refused' }),
      sample(100, 'status', { node: 'n3', value: { on: 'n2' } }),
      sample(150, 'elsewhere', { value: 1 }),
      sample(200, 'status', { node: 'n3', value: { on: 'n2' } }),
      sample(200, 'copies', { node: 'n2', value: { running: true } }),
    ],
    { present },
    ['n1', 'n2', 'n3'],
  )
  expect(told(rows)).toMatchInlineSnapshot(`
    [
      "API by TCP: 2 looks",
      "GUI by HTTP: 0-100 good answers from boot-1 | 100-100 bad no answer, refused",
      "n1: 0-100 active runs the management VM | 100-100 bad not understood",
      "n2: 0-100 standby runs none | 100-200 active runs the management VM",
      "management VM by n3: 0-100 good on n1 (n1) | 100-200 good on n2 (n2)",
    ]
  `)
  expect(primariesIn(rows)).toEqual({ name: 'management VM', nodes: ['n1', 'n2'] })
})

test('every peer is an endpoint, and there is no primary', () => {
  const rows = rowsOf(
    ['p2', 'p1'].map(node => sample(0, 'peer-tcp', { node, from: 'harness', value: { connected: true } })),
    { present: sample => presentEndpoint(sample, { peer: 'peer' }) },
    ['p1', 'p2'],
  )
  expect(told(rows)).toEqual(['peer p1 by TCP: 1 looks', 'peer p2 by TCP: 1 looks'])
  expect(primariesIn(rows)).toBeUndefined()
})
