// A Kubernetes Service may fail a share of the requests when a standby is lost, but not all of them, and not for good.
import { expect, test } from 'vitest'
import { storedId } from '../../../../harness/history/stored-ids.ts'
import { judgeScenario } from '../../../../harness/systems/checks.ts'
import { viewOf, type Served, type Trouble } from '../served.ts'

const [gap, reads, outage] = ['no-read-outage', 'no-sporadic-read-errors', 'outage-within-limit']
const [write, writes, stall] = ['no-write-fails', 'no-sporadic-write-errors', 'write-stall-within-limit']
const checks = [gap, reads, outage, write, writes, stall]
const third = { from: 10, to: 40, share: 1 / 3 }

function judge(troubles: Trouble[], more: Served = {}) {
  const view = viewOf({
    scenario: 'any/loss-of-another-node',
    backends: 3,
    requests: troubles,
    writes: troubles.map(one => ({ ...one, refused: true })),
    ...more,
  })
  return checks.map(check => ({ ...judgeScenario(view, [storedId('check', check)])[0], check }))
}

test.each<[string, Trouble[], Served, failing: string[]]>([
  ['Kubernetes drops the lost pod', [third], {}, []],
  ['it does so too late', [third], { limits: { outageMs: 20_000 } }, [outage, stall]],
  ['it never does', [{ ...third, to: 60 }], { limits: { outageMs: 40_000 } }, [reads, outage, writes, stall]],
  ['for a while, no request succeeds', [third, { from: 20, to: 25 }], {}, [gap, reads, write, stall]],
  ['a healthy member fails too', [{ ...third, share: 0.6 }], {}, [gap, reads, write]],
  ['all members fail briefly', [{ from: 10, to: 11.4, error: 'refused' }], {}, [reads, write]],
  ['writes fail although they need only the primary', [third], { replicates: true }, [write, stall]],
  ['the Service leads only to the primary', [third], { backends: 1 }, [reads, write, stall]],
])('%s', (_, troubles, more, failing) => {
  const verdicts = judge(troubles, more).filter(({ verdict }) => verdict !== 'pass')
  expect(verdicts.map(({ check, verdict }) => [check, verdict])).toEqual(failing.map(check => [check, 'fail']))
})

test('a pass names the tolerance', () => {
  const tolerant = judge([third]).filter(({ tolerances }) => tolerances?.includes('lost-backend'))
  expect(tolerant.map(({ check }) => check)).toEqual([gap, write, stall])
})

test('a stall loses only the time of the writes that went to the lost pod', () => {
  const stallAfterPause = (seconds: number) => {
    const writes: Served['writes'] = [
      { from: 20, to: 20 + seconds, unsent: true },
      { from: 20, to: 21 + seconds, refused: true },
      { from: 10, to: 40, every: 4, refused: true },
    ]
    return judge([third], { limits: { writeStallMs: 1000 }, writes }).find(({ check }) => check === stall)?.verdict
  }
  expect([0.6, 1].map(stallAfterPause)).toEqual(['pass', 'unknown'])
})
