// The state of a fleet, as text and as a page: what matters first, and nothing that a worker or a person wrote can act.
import { expect, test } from 'vitest'
import { fleetPage, fleetText, time, type FleetStatus } from '../../reports/fleet.ts'

const at = '2026-12-22T12:00:00.000Z'
const status: FleetStatus = {
  at,
  workers: ['rack-1', 'rack-2'],
  labs: [
    { name: 'a', holder: 'rack-1', doing: 'any-blips', since: at },
    { name: 'lab-b', bookedBy: 'ada\u001b[2J', bookedUntil: at, leftBy: 'any-loss' },
    { name: 'c', unfit: '<b>no power</b>', restsUntil: at },
    { name: 'd' },
  ],
  batches: [
    {
      name: 'tonight',
      jobs: [
        { name: 'one', state: 'ended', exitCode: 0, verdict: 'pass', attempts: 1 },
        { name: 'two', state: 'ended', exitCode: 0, verdict: 'pass', attempts: 1 },
        {
          name: 'three',
          state: 'ended',
          exitCode: 1,
          verdict: 'fail',
          worker: 'rack-2',
          run: 'runs/three',
          why: '<script>',
          attempts: 2,
        },
        { name: 'four', state: 'ended', exitCode: 2, attempts: 1 },
        { name: 'five', state: 'running', lab: 'a', since: at, attempts: 1 },
        { name: 'six', state: 'waiting', attempts: 0 },
      ],
    },
  ],
}

test('text: labs, then jobs; those that passed or wait are counted, of the others people want to know', () => {
  expect(fleetText(status).replaceAll(time(at), 'NOON')).toMatchInlineSnapshot(`
    "2 workers: rack-1, rack-2

    Labs
      a      any-link-flaps, by rack-1 since NOON
      lab-b  reserved by ada until NOON; any-loss did not finish; the next run heals its faults
      c      suspended until NOON: <b>no power</b>
      d      free

    tonight: 6 jobs: 2 pass, 1 fail, 1 exit code 2, 1 running, 1 waiting
      fail          three  by rack-2, started 2 times, runs/three, <script>
      exit code 2   four  
      running       five  on a, since NOON
    "
  `)
})

test('a page: what others wrote is text, and the page may neither load nor run anything', () => {
  const page = fleetPage(status)
  expect(page).toContain('&lt;b&gt;no power&lt;/b&gt;')
  expect(page).toContain('&lt;script&gt;')
  expect(page).not.toContain('<script')
  expect(page).not.toContain('\u001b')
  expect(page).toContain("default-src 'none'")
})
