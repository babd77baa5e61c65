// However a console presents its output, a no never becomes a yes.
import * as fc from 'fast-check'
import { beforeEach, expect, test } from 'vitest'
import { simulateTime } from '../../../until-end.ts'
import { deviceWith, key, type Step } from './device.ts'

beforeEach(simulateTime)

const source = { command: 'sh ha | exclude active', expect: ['active'], absent: ['FAILED', 'link down', '故障'] }
const runs = { seed: 1, numRuns: 100 }

const presentations = fc.record({
  echo: fc.constantFrom(source.command, 'show ha | exclude active', 'sh ha | exclude \nactive'),
  /** the console wraps at 80 columns, and the terminal at 500 */
  width: fc.constantFrom(0, 80, 500),
  /** places in the deciding text, counted from its end */
  wrapAt: fc.nat(10),
  colourAt: fc.nat(10),
  logAt: fc.nat(10),
  log: fc.constantFrom(
    '',
    '\n*Mar  3 10:15:02.123: %HA-5-ROLE: the peer is active\n',
    'Mar  3 10:15:02: %HA-5-ROLE: the peer is active\n',
    '\n2026-03-03T10:15:02Z fw had[71]: the peer is active\n',
    '\n[  812.123456] bond0: now active\n',
  ),
  pager: fc.constantFrom(
    undefined,
    [' --More-- ', `${'\b'.repeat(10)}${' '.repeat(10)}${'\b'.repeat(10)}`],
    ['\u001B[7m---(more 50%)---\u001B[m', '\r\u001B[K'],
    ['  ---- More ----', `\u001B[16D${' '.repeat(16)}\u001B[16D`],
  ),
  chunks: fc.array(fc.record({ bytes: fc.integer({ min: 1, max: 60 }), pauseMs: fc.nat(250) }), { maxLength: 6 }),
})
type Presentation = typeof presentations extends fc.Arbitrary<infer T> ? T : never

async function answerTo(first: string, deciding: string, how: Presentation): Promise<boolean | null> {
  const letters = Array.from(`State: ${deciding}`.padStart(how.width + how.wrapAt, '. '))
  const insert = (fromEnd: number, text: string): void => {
    letters[Math.max(0, letters.length - 1 - fromEnd)] += text
  }
  insert(how.colourAt, '\u001B[1;31m')
  if (how.width === 80) insert(how.wrapAt, '\n')
  insert(how.logAt, how.log)
  const inChunks = (text: string): Step[] => {
    const left = [...Buffer.from(text.replaceAll('\n', '\r\n'))]
    const last = how.chunks.flatMap(({ bytes, pauseMs }) => [Buffer.from(left.splice(-bytes)), pauseMs]).reverse()
    return [Buffer.from(left), ...last]
  }
  const [prompt = '', erasure = ''] = how.pager ?? []
  const steps = [
    ...inChunks(`${how.echo}\n${first}\n${prompt}`),
    ...(how.pager ? [key] : []),
    ...inChunks(`${erasure}${letters.join('')}\u001B[m\nEnd\n`),
  ]
  const device = deviceWith({
    prompt: '\n{active}\nfw(active)# ',
    echo: () => '',
    commands: { [source.command]: steps },
  })
  return (await device.read(source)).answer
}

test.for([
  { key: 'expect', first: 'HA', texts: ['standby', 'inactive', 'not active', 'actively lost'] },
  { key: 'absent', first: 'HA active', texts: ['FAILED', 'link down', '故障'] },
])('a no by `$key` never becomes a yes', async ({ first, texts }) => {
  const property = fc.asyncProperty(fc.constantFrom(...texts), presentations, async (text, how) => {
    expect(await answerTo(first, text, how)).not.toBe(true)
  })
  await fc.assert(property, runs)
})

test('a yes stays a yes, unless the console itself cuts the line', async () => {
  const property = fc.asyncProperty(presentations, async how => {
    const isCut = how.width === 80 || how.width + how.wrapAt === 500 || (how.log.startsWith('\n') && how.logAt > 0)
    expect(isCut ? [true, null] : [true]).toContain(await answerTo('HA', 'active', how))
  })
  await fc.assert(property, runs)
})
