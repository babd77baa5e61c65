// A worker whose jobs only wait and check that they still hold their lab: `worker-process.ts URL NAME FILE LAB…`. It
// logs its actions to FILE, and also takes jobs for twins.
import { appendFileSync } from 'node:fs'
import { setTimeout as pause } from 'node:timers/promises'
import { Fleet } from '../../../app/fleet/jobs.ts'
import { renewHold } from '../../../app/fleet/labs.ts'
import { work } from '../../../app/fleet/worker.ts'

const [url = '', name = '', file = '', ...labs] = process.argv.slice(2)
const stop = new AbortController()
process.once('SIGTERM', () => stop.abort(new Error('told to stop')))
const tell = (what: object): void => appendFileSync(file, `${JSON.stringify(what)}\n`)

await using fleet = await Fleet.open({ url, worker: name, pollEverySeconds: 1 })
process.stdout.write('ready\n')
await work({
  fleet,
  places: [undefined, ...labs],
  signal: stop.signal,
  say: text => process.stderr.write(`${name}: ${text}\n`),
  async perform({ job, hold }, signal) {
    const [, parts = '1'] = job.words
    for (let part = 0; part < Number(parts); part++) {
      await pause(100, undefined, { signal })
      const asked = performance.timeOrigin + performance.now()
      // What a run does before each fault.
      if (!hold || !(await renewHold(fleet.database, hold).catch(() => false))) continue
      tell({ does: 'act', ...hold, asked, acted: performance.timeOrigin + performance.now() })
    }
    return { exitCode: 0 }
  },
  counted: ({ job }) => tell({ does: 'count', job: job.name }),
})
