// The least that an endpoint probe must do, as a baseline for its lateness: connect at each multiple of a period, at
// the probes' priority. `bare-probe.ts PERIOD_MS HOST PORT` prints each tick's delay in ms as JSON when its standard
// input closes.
import { connect } from 'node:net'
import { setPriority } from 'node:os'

/** The same as the probe's. Importing it would load Haywire into the baseline. */
const connectMs = 900

const [period, host, port] = process.argv.slice(2)
const periodMs = Number(period)
const lateMs: number[] = []
setPriority(-10)

let due = performance.now() + periodMs
let timer = setTimeout(tick, periodMs)
process.stdin.resume().once('end', () => {
  clearTimeout(timer)
  process.stdout.write(JSON.stringify(lateMs))
})

function tick(): void {
  const late = Math.max(0, performance.now() - due)
  lateMs.push(late)
  due += (Math.floor(late / periodMs) + 1) * periodMs
  timer = setTimeout(tick, due - performance.now())
  const socket = connect({ host, port: Number(port), timeout: connectMs }, () => socket.resetAndDestroy())
  socket.on('timeout', () => socket.destroy()).on('error', () => undefined)
}
