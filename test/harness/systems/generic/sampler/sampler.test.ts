// One sampler on the node runs the status commands, also while the node is unreachable, and ends with the run.
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { AccessError, type Access, type Shell } from '../../../../../harness/access.ts'
import type { Sample } from '../../../../../harness/probes/samples.ts'
import { everyPeriod } from '../../../../../harness/probes/schedule.ts'
import { SamplerSession, type NodeSample } from '../../../../../harness/systems/generic/sampler/session.ts'
import { NodeWatch } from '../../../../../harness/systems/generic/sampler/watch.ts'
import type { GenericTarget } from '../../../../../harness/systems/generic/target.ts'
import { startClock } from '../../../../../harness/time/clock.ts'
import { notDescribed } from '../../../../../scripts/validate-history.ts'
import { localShell } from '../../../../local-shell.ts'
import { MemoryCluster } from '../../../../memory-cluster.ts'
import { pathWith, pythons } from '../../../../python.ts'
import { temporaryFolder } from '../../../../reports/literal.ts'
import { until, untilEnd } from '../../../../until-end.ts'
import { pair } from '../pair.ts'

type Commands = GenericTarget['onNodes']

function accessWith(commands: Commands, program: string, root = localShell): Access<GenericTarget> {
  const onNodes = { ...commands, env: { PATH: pathWith(temporaryFolder(), program) } }
  return new MemoryCluster({ root, target: { ...pair, onNodes } }) as Access as Access<GenericTarget>
}

function watched(access: Access<GenericTarget>, signal = untilEnd(), record = ''): (probe: string) => Sample[] {
  const samples: Sample[] = []
  const sampling = { clock: startClock(), emit: (sample: Sample) => void samples.push(sample), signal }
  const watch = new NodeWatch(access, 'n2', record, sampling)
  everyPeriod(20, () => watch.tick([], false), sampling)
  return probe => samples.filter(sample => sample.probe === probe && sample.error !== 'timeout')
}

const commands = {
  holds: 'test $HAYWIRE_NODE = n2 && test $HAYWIRE_ADDRESS = 192.0.2.2',
  whole: 'echo no quórum >&2; exit 3',
  replicatesFrom: 'echo Warning >&2; echo n1',
}

describe.each([...pythons, { called: 'no Python', program: 'false' }])('with $called', ({ program = '' }) => {
  test.skipIf(program === '')("samples have the command's words, on a node that lacks its listed address", async () => {
    const of = watched(accessWith(commands, program))
    await until(() => of('word').length > 1 && of('upstream').length > 0)
    expect(of('word')[1]?.value).toEqual({ holds: true, whole: false, failures: { whole: 'exited 3: no quórum' } })
    const samples = ['flight', 'word', 'upstream'].flatMap(of)
    expect(notDescribed(samples.map(sample => ({ ...sample, type: 'sample' })))).toEqual([])
    expect(of('upstream')[0]?.value).toEqual({ kind: 'node', name: 'n1' })
    expect(of('flight').length > 0).toBe(program !== 'false')
  })
})

const python = pythons[0]?.program ?? 'python3'
const linesIn = (path: string): string[] => (existsSync(path) ? readFileSync(path, 'utf8').trim().split('\n') : [])

test('a health check that hangs does not delay the role, and both end with the run', async () => {
  const [pids, run] = [join(temporaryFolder(), 'pids'), new AbortController()]
  untilEnd().addEventListener('abort', () => run.abort())
  const of = watched(accessWith({ holds: ':', whole: `echo $$ $PPID >${pids}; sleep 100` }, python), run.signal)
  await until(() => of('flight').length > 2 && Boolean(linesIn(pids)[0]))
  expect(of('word')).toEqual([])
  run.abort()
  await until(() => (linesIn(pids)[0] ?? '').split(' ').every(pid => !existsSync(`/proc/${pid}/cwd`)))
})

test('what a command leaves in the background ends with each sample', async () => {
  const pids = join(temporaryFolder(), 'pids')
  watched(accessWith({ holds: `trap '' TERM; sleep 100 >/dev/null 2>&1 & echo $! >>${pids}` }, python))
  await until(() => linesIn(pids).length > 2)
  expect(existsSync(`/proc/${linesIn(pids)[0]}/cwd`)).toBe(false)
})

test.each(['a partition', 'a power loss'])('the roles from before the end of %s arrive, each once', async fault => {
  const [runs = '', record = ''] = ['runs', 'record'].map(name => join(temporaryFolder(), name))
  if (fault === 'a power loss') writeFileSync(record, '')
  let link = new AbortController()
  const root: Shell = {
    ...localShell,
    async stream(command, { onLine }) {
      if (link.signal.aborted) throw new AccessError('unreachable', 'it is partitioned')
      const stream = await localShell.stream(command, { onLine, signal: link.signal })
      return { ...stream, ended: stream.ended.then(() => ({ code: null, error: new AccessError('unreachable', '') })) }
    },
  }
  const holds = `echo $PPID >>${runs}; exit $(($(wc -l <${runs}) % 2))`
  const of = watched(accessWith({ holds }, python, root), untilEnd(), record)
  await until(() => of('flight').length > 0)
  link.abort()
  const count = linesIn(runs).length + 3
  await until(() => linesIn(runs).length > count && of('word').some(({ error }) => error === 'unreachable'))
  if (fault === 'a power loss') process.kill(Number(linesIn(runs)[0]), 'SIGKILL')
  const returned = of('flight').length
  link = new AbortController()
  await until(() => of('flight').length > returned)
  expect(of('flight').slice(0, count)).toMatchObject(
    Array.from({ length: count }, (_, run) => ({ value: { holds: run % 2 === 1 } })),
  )
})

test.each([
  ['hangs', 'sleep 100', 124],
  ['prints without end', 'yes', 124],
  ['kills its shell', 'kill -9 $$', 125],
])('a command that %s gives no answer, and runs again', async (_, trouble, code) => {
  const [flag, signal] = [join(temporaryFolder(), 'flag'), untilEnd()]
  const session = new SamplerSession(accessWith({ holds: `if rm ${flag}; then ${trouble}; fi` }, python), 'n1', '')
  const codes: unknown[] = []
  const replied = (samples: NodeSample[]): void => {
    for (const { probe, results } of samples) if (probe === 'flight') codes.push(results[0]?.code)
  }
  void session.open(replied, signal)
  everyPeriod(20, () => session.ask({ hurry: false, sample: true, timeoutMs: 300 }), { clock: startClock(), signal })
  await until(() => codes.length > 4)
  writeFileSync(flag, '')
  await until(() => codes.includes(code) && codes.at(-1) === 0)
  expect(codes.filter(other => other !== 0 && Number(other) < 124)).toEqual([])
})
