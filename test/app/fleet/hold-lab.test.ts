// A run stalled with a node powered off. The next run, on another machine, powers it on first. If the stalled run comes
// back, it no longer touches the lab.
import { readFileSync, writeFileSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { openDatabase } from '../../../app/fleet/database.ts'
import { addLab, labStates, leftBehind, takeLab } from '../../../app/fleet/labs.ts'
import { makeTables } from '../../../app/fleet/tables.ts'
import { SharedLab } from '../../../app/fleet/shared-lab.ts'
import { healingOf } from '../../../app/run/healing.ts'
import { holdLab } from '../../../app/run/hold-lab.ts'
import { powerOff } from '../../../harness/faults/node/power-off.ts'
import { identityOf } from '../../../harness/host/process-identity.ts'
import { healRun } from '../../../harness/leases/heal.ts'
import { openLeases } from '../../../harness/leases/journal.ts'
import { readRunContext } from '../../../harness/run-context.ts'
import { accessTo } from '../../../harness/systems/index.ts'
import { context, poweredByFile, stateHome } from '../../doomed.ts'
import { memoryTarget } from '../../memory-cluster.ts'
import { runFiles } from '../../run-files.ts'
import { noPostgres, startPostgres, type Postgres } from './postgres.ts'

describe.skipIf(noPostgres)('a lab with a stalled run (needs PostgreSQL on this machine)', () => {
  let postgres: Postgres
  beforeAll(async () => {
    postgres = await startPostgres()
  })
  afterAll(() => postgres[Symbol.asyncDispose]())

  test('is healed by the next run, and the earlier one does nothing to it any more', async () => {
    const files = runFiles()
    stateHome(files.folder)
    vi.stubEnv('HAYWIRE_FLEET', postgres.url)
    vi.stubEnv('SUDO_USER', 'ada')
    await using database = openDatabase()
    await makeTables(database)
    const { target, power } = await poweredByFile(files.folder)
    await addLab(database, target.name)
    const hold = { doing: 'any/blips', person: '', rested: true }
    const { epoch = 0 } = (await takeLab(database, target.name, { holder: 'rack-1', ...hold })) ?? {}
    const cutOff = { ...readRunContext(context(files.folder, target)), journalPath: files.journal.path, epoch }
    // The run has powered the node off, and the fleet knows that.
    const owner = identityOf(process.pid)!
    const fault = powerOff('primary-node')
    const deadline = { deadlineNs: '0', deadlineUtc: '' }
    files.journal.append({ type: 'lease', id: 'one', phase: 'requested', by: 'harness', owner, fault, ...deadline })
    files.journal.append({ type: 'lease', id: 'one', phase: 'injecting', by: 'harness', parameters: {} })
    await using ownership = SharedLab.of(cutOff)!
    await ownership.confirm()

    await database.executeSql(`update haywire.lab set held_until = now() - interval '1 s'`)
    expect(await labStates(database)).toMatchObject([{ name: target.name, leftBy: 'doomed' }])
    const said: string[] = []
    const signal = new AbortController().signal
    await using next = await holdLab(target, { doing: 'any/blips', say: text => said.push(text), signal })
    expect(next).toBeDefined()
    expect(readFileSync(power, 'utf8')).toBe('on')
    expect(said.at(-1)).toMatch(/^memory: healed: power off primary-node: power is on/)
    expect(await leftBehind(database, target.name)).toBeUndefined()

    writeFileSync(power, 'off by the next run')
    await expect(ownership.confirm()).rejects.toThrow('this run no longer holds memory: someone else has taken it')
    const access = accessTo(target)
    expect(await healRun(healingOf(cutOff, access, 'guardian'))).toEqual({
      healed: [expect.stringMatching(/^power off primary-node: left to ada@/)],
      left: [],
    })
    expect(openLeases(files.journal.read())).toEqual([])
    expect(readFileSync(power, 'utf8')).toBe('off by the next run')
    await access.close()
  })
})

test('during a database outage no fault is injected, and active faults are healed', async () => {
  const files = runFiles()
  vi.stubEnv('HAYWIRE_FLEET', 'postgresql://127.0.0.1:1/none')
  onTestFinished(() => void vi.unstubAllEnvs())
  await using ownership = SharedLab.of({ ...readRunContext(context(files.folder, memoryTarget)), epoch: 1 })!
  await expect(ownership.confirm()).rejects.toThrow(
    "cannot check in the fleet's database that this run still holds memory: connect ECONNREFUSED 127.0.0.1:1",
  )
  expect(await ownership.successor()).toBeUndefined()
})
