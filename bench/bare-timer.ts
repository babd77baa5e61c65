// A bare timer at the probes' priority, as a baseline for their lateness. `bare-timer.ts PERIOD_MS` prints each tick's
// delay in ms as JSON when its standard input closes.
import { setPriority } from 'node:os'

const periodMs = Number(process.argv[2])
const lateMs: number[] = []
let asked = performance.now()
setPriority(-10)
const timer = setInterval(() => {
  const t = performance.now()
  lateMs.push(Math.max(0, t - asked - periodMs))
  asked = t
}, periodMs)
process.stdin.resume().once('end', () => {
  clearInterval(timer)
  process.stdout.write(JSON.stringify(lateMs))
})
