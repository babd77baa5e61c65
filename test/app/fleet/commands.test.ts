// The `haywire fleet` commands: queuing `run` and `explore` jobs, and reserving labs.
import { join } from 'node:path'
import { writeFileSync } from 'node:fs'
import { stringify } from 'yaml'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import { fleetCommand } from '../../../app/cli/fleet.ts'
import { Fleet, type Job } from '../../../app/fleet/jobs.ts'
import type { FleetStatus } from '../../../reports/fleet.ts'
import { temporaryFolder } from '../../reports/literal.ts'
import { noPostgres, startPostgres, type Postgres } from './postgres.ts'

describe.skipIf(noPostgres)('haywire fleet (needs PostgreSQL on this machine)', () => {
  let postgres: Postgres
  beforeAll(async () => {
    postgres = await startPostgres()
  })
  afterAll(() => postgres[Symbol.asyncDispose]())
  beforeEach(() => {
    vi.stubEnv('HAYWIRE_FLEET', postgres.url)
    vi.stubEnv('SUDO_USER', 'ada')
  })
  afterEach(() => void vi.unstubAllEnvs())

  async function fleet(...words: string[]): Promise<string> {
    const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true)
    try {
      await fleetCommand().parseAsync(words, { from: 'user' })
      return write.mock.calls.map(([text]) => String(text)).join('')
    } finally {
      write.mockRestore()
    }
  }

  /** What was added, by the name that `add` printed. */
  async function added(...words: string[]): Promise<Omit<Job, 'batch'>[]> {
    const batch = / as (\S+)\./.exec(await fleet('add', ...words))?.[1]
    await using open = await Fleet.open()
    const jobs = (await open.jobs()).map(({ data }) => data).filter(job => job.batch === batch)
    return jobs.map(({ batch: _, ...job }) => job).toSorted((a, b) => a.name.localeCompare(b.name))
  }

  /** As `docs/clusters/your-cluster.md` has one. */
  function labFile(name: string): string {
    const path = join(temporaryFolder(), 'lab.yaml')
    const node = (name: string, host: string) => ({
      name,
      addresses: { public: host },
      ssh: { host, user: 'root', hostKey: 'ssh-ed25519 AAAA', agent: true },
    })
    const content = {
      name,
      system: 'described',
      nodes: [node('web-1', '192.0.2.11'), node('web-2', '192.0.2.12')],
      doors: { web: 'http://192.0.2.10/' },
      onNodes: { holds: 'ip -o addr show | grep -qw 192.0.2.10', whole: 'true', services: ['nginx'] },
    }
    writeFileSync(path, stringify(content))
    return path
  }

  test('a database that does not answer is named without its password', async () => {
    vi.stubEnv('HAYWIRE_FLEET', 'postgresql://ada:secret@127.0.0.1:1/labs')
    await expect(fleet('status')).rejects.toThrow(
      "cannot query the fleet's database postgresql://ada@127.0.0.1:1/labs: connect ECONNREFUSED 127.0.0.1:1",
    )
    vi.stubEnv('HAYWIRE_FLEET', 'db.example.com')
    await expect(fleet('status')).rejects.toThrow('HAYWIRE_FLEET has to be a URL such as postgresql://')
    vi.stubEnv('HAYWIRE_FLEET', '')
    await expect(fleet('status')).rejects.toThrow('HAYWIRE_FLEET is not set')
  })

  test('scenarios: one job each, with a seed and the options under the names that older workers know', async () => {
    const typed = ['--without', 'no-write-fails', '--build', '8-202212']
    const same = ['--retake', '2', ...typed, '--seed', '7', '--target', 'ssm-twin']
    expect(await added('ssm/blips', 'ssm/products', '--seed', '7', '--rerun', '2', ...typed)).toEqual([
      { name: 'ssm-blips', words: ['run', 'ssm/blips', ...same] },
      { name: 'ssm-products', words: ['run', 'ssm/products', ...same] },
    ])
  })

  test('an option without a value is queued without one', async () => {
    const [job] = await added('ssm', '--short', '--seed', '7')
    expect(job?.words.slice(2)).toEqual(['--short', '--seed', '7', '--target', 'ssm-twin'])
  })

  test('`add explore` queues one job for each seed', async () => {
    const typed = ['--for', '8h', '--build', '5.4.2']
    expect(await added('explore', 'zstack', ...typed, '--seed', '3', '--seeds', '2')).toEqual([
      { name: 'explore-zstack-twin-3', words: ['explore', ...typed, '--seed', '3', 'zstack'] },
      { name: 'explore-zstack-twin-4', words: ['explore', ...typed, '--seed', '4', 'zstack'] },
    ])
  })

  test('an exploration that the queue would abort is refused', async () => {
    await expect(fleet('add', 'explore', 'zstack', '--for', '24h')).rejects.toThrow('--for can be at most 23h')
    expect(await added('explore', 'zstack', '--for', '23h')).toHaveLength(1)
  })

  test("a real cluster needs --yes, and the job uses the worker's own target file", async () => {
    const file = labFile('web-pair')
    await expect(fleet('add', 'any/blips', '--target', file)).rejects.toThrow('Confirm with --yes web-pair')
    expect(await added('any/blips', '--target', file, '--yes', 'web-pair', '--seed', '7')).toEqual([
      { name: 'any-blips', words: ['run', 'any/blips', '--seed', '7'], lab: 'web-pair' },
    ])
  })

  test('a lab is reserved, handed over and released, by its name', async () => {
    const file = labFile('web-quad')
    await expect(fleet('reserve', 'web-quad')).rejects.toThrow('unknown lab web-quad; known labs: ')
    await added('any/blips', '--target', file, '--yes', 'web-quad')
    expect(await fleet('reserve', 'web-quad', '--for', '2h')).toMatch(
      /^web-quad is reserved by ada until [-\d]+ [:\d]+\.\n$/,
    )
    expect(await fleet('reserve', 'web-quad', '--to', 'bob')).toMatch(/^web-quad is reserved by bob until /)
    await expect(fleet('reserve', 'web-quad')).rejects.toThrow('web-quad is reserved by bob, not by ada, until ')
    await expect(fleet('release', 'web-quad')).rejects.toThrow('web-quad is reserved by bob, not by ada, until ')
    expect(await fleet('release', 'web-quad', '--of', 'bob')).toBe('web-quad: jobs may run on it.\n')
    await expect(fleet('reserve', 'web-quad', '--to', 'bob')).rejects.toThrow('web-quad is not reserved')
  })

  test('jobs are shown, and cancelled by the name under which they were added', async () => {
    const [, batch = ''] = / as (\S+)\./.exec(await fleet('add', 'ssm/blips', '--seeds', '3')) ?? []
    const statusOf = async (): Promise<unknown> => {
      const { batches } = JSON.parse(await fleet('status', batch, '--json')) as FleetStatus
      return batches.map(({ name, jobs }) => ({ name, states: jobs.map(({ state }) => state) }))
    }
    expect(await statusOf()).toEqual([{ name: batch, states: ['waiting', 'waiting', 'waiting'] }])
    expect(await fleet('cancel', batch)).toBe('3 jobs cancelled.\n')
    expect(await statusOf()).toEqual([{ name: batch, states: ['cancelled', 'cancelled', 'cancelled'] }])
    await expect(fleet('cancel', 'tonight')).rejects.toThrow('unknown batch tonight')
  })
})
