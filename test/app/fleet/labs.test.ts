// Only one run holds a lab, and a run that lost it finds out.
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { openDatabase, type Database } from '../../../app/fleet/database.ts'
import {
  addLab,
  reserveLab,
  freeLab,
  handOver,
  holdToHeal,
  labStates,
  releaseHold,
  renewHold,
  restLab,
  takeLab,
} from '../../../app/fleet/labs.ts'
import { makeTables } from '../../../app/fleet/tables.ts'
import { noPostgres, startPostgres, type Postgres } from './postgres.ts'

describe.skipIf(noPostgres)('a lab (needs PostgreSQL on this machine)', () => {
  let postgres: Postgres
  let db: Database
  beforeAll(async () => {
    postgres = await startPostgres()
    db = openDatabase(postgres.url)
    // Several machines may do it at the same time.
    await Promise.all([makeTables(db), makeTables(db), makeTables(db)])
  })
  afterAll(async () => {
    await db[Symbol.asyncDispose]()
    await postgres[Symbol.asyncDispose]()
  })

  let number = 0
  const newLab = async (): Promise<string> => {
    const lab = `lab-${(number += 1)}`
    await addLab(db, lab)
    return lab
  }
  const by = (holder: string, person = '') => ({ holder, doing: 'a scenario', person, rested: true })
  /** As if that much time had gone by. */
  const later = (lab: string, seconds: number) =>
    db.executeSql(
      `update haywire.lab set held_until = held_until - $2 * interval '1 s', rests_until = rests_until - $2 * interval '1 s'
       where name = $1`,
      [lab, seconds],
    )

  test('is held by one of many who want it', async () => {
    const lab = await newLab()
    const takes = await Promise.all(Array.from({ length: 12 }, (_, n) => takeLab(db, lab, by(`worker ${n}`))))
    expect(takes.filter(hold => hold !== undefined)).toEqual([{ lab, epoch: 1 }])
  })

  test('stays with a stalled holder if no other run asked for it', async () => {
    const lab = await newLab()
    const hold = (await takeLab(db, lab, by('a')))!
    await later(lab, 60)
    expect(await renewHold(db, hold)).toBe(true)
    expect(await takeLab(db, lab, by('b'))).toBeUndefined()
  })

  test('passes to the next run if its holder stalls, which can then neither inject nor heal', async () => {
    const lab = await newLab()
    const away = (await takeLab(db, lab, by('a')))!
    await later(lab, 60)
    const next = await takeLab(db, lab, by('b'))
    expect(next).toEqual({ lab, epoch: 2 })
    expect(await renewHold(db, away, { behind: { run: 'late' } })).toBe(false)
    expect(await holdToHeal(db, away, 'ada')).toEqual({ holder: 'b' })
    await releaseHold(db, away)
    expect(await labStates(db, lab)).toMatchObject([{ holder: 'b', doing: 'a scenario' }])
  })

  test('can be healed by a stalled run once it is free, and by no other run meanwhile', async () => {
    const lab = await newLab()
    const away = (await takeLab(db, lab, by('a')))!
    await later(lab, 60)
    await releaseHold(db, (await takeLab(db, lab, by('b')))!)
    expect(await holdToHeal(db, away, 'ada')).toEqual({ lab, epoch: 4 })
    expect(await takeLab(db, lab, by('c'))).toBeUndefined()
  })

  test("can be reserved: the current run finishes, then only that person's runs start", async () => {
    const lab = await newLab()
    const running = (await takeLab(db, lab, by('worker')))!
    expect(await reserveLab(db, lab, { person: 'ada', minutes: 60 })).toEqual({ free: false })
    expect(await renewHold(db, running)).toBe(true)
    await releaseHold(db, running)
    expect(await takeLab(db, lab, by('worker'))).toBeUndefined()
    expect(await reserveLab(db, lab, { person: 'bob', minutes: 60 })).toBeUndefined()
    expect(await reserveLab(db, lab, { person: 'ada', minutes: 60 })).toEqual({ free: true })
    // Late updates from the previous run are ignored.
    expect(await renewHold(db, running)).toBe(false)
    expect(await holdToHeal(db, running, 'somebody')).toEqual({ holder: 'ada' })

    expect(await handOver(db, lab, 'bob', 'carol')).toBe(false)
    expect(await handOver(db, lab, 'ada', 'bob')).toBe(true)
    expect(await takeLab(db, lab, by('run', 'ada'))).toBeUndefined()
    const his = (await takeLab(db, lab, by('run', 'bob')))!
    await releaseHold(db, his)
    expect(await freeLab(db, lab, 'ada')).toBe(false)
    expect(await freeLab(db, lab, 'bob')).toBe(true)
    expect(await takeLab(db, lab, by('worker'))).toMatchObject({ lab })
  })

  test('is suspended for a while if it was not ready', async () => {
    const lab = await newLab()
    const hold = (await takeLab(db, lab, by('a')))!
    await restLab(db, hold, { why: 'not fit', minutes: 10 })
    await releaseHold(db, hold)
    expect(await takeLab(db, lab, by('b'))).toBeUndefined()
    expect(await labStates(db, lab)).toMatchObject([{ unfit: 'not fit' }])
    expect(await takeLab(db, lab, { ...by('a person'), rested: false })).toMatchObject({ lab })
    await later(lab, 601)
    expect(await takeLab(db, lab, by('b'))).toMatchObject({ lab })
  })
})
