// Uses a little CPU time once a second, and reports the time spent waiting for the CPU as a multiple of the time used.
import { parentPort } from 'node:worker_threads'

/** Long enough to be preempted several times on a busy host. */
const trialMs = 10
const periodMs = 1000

setInterval(() => {
  const began = performance.now()
  const before = process.threadCpuUsage()
  let usedMs = 0
  while (usedMs < trialMs) {
    const { user, system } = process.threadCpuUsage(before)
    usedMs = (user + system) / 1000
  }
  parentPort?.postMessage(Math.max(0, performance.now() - began - usedMs) / usedMs)
}, periodMs)
