// Faults that an owner's own commands do or undo keep the contract of all faults: here on this very host.
import { execFileSync } from 'node:child_process'
import { copyFileSync, existsSync, mkdtempSync, readFileSync, readlinkSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll } from 'vitest'
import { killService, killServiceKind } from '../../../../../harness/systems/generic/faults/kill-service.ts'
import { stopNode, stopNodeKind } from '../../../../../harness/systems/generic/faults/stop-node.ts'
import { faultContract } from '../../../faults/contract.ts'
import { localShell } from '../../../../local-shell.ts'
import { MemoryCluster, memoryTarget } from '../../../../memory-cluster.ts'
import { changeOf, inSyncChangeKind } from '../../../../../harness/systems/generic/inspections/change.ts'

const folder = mkdtempSync(join(tmpdir(), 'haywire-described-'))
const stopped = join(folder, 'stopped')
const service = join(folder, 'hw-own-service')
const pids = join(folder, 'pids')
copyFileSync(execFileSync('sh', ['-c', 'command -v sleep'], { encoding: 'utf8' }).trim(), service)
const start = `pidof ${service} || { ${service} 600 & echo $! >>${pids}; }; until pidof ${service}; do sleep 0.01; done`

const running = (): number[] =>
  (existsSync(pids) ? readFileSync(pids, 'utf8').trim().split('\n') : []).map(Number).filter(pid => {
    try {
      return readlinkSync(`/proc/${pid}/exe`) === service
    } catch {
      return false
    }
  })
afterAll(() => {
  for (const pid of running()) process.kill(pid, 'SIGKILL')
  rmSync(folder, { recursive: true })
})

const target = { ...memoryTarget, onNodes: { holds: `test ! -e ${stopped}` } }
const access = new MemoryCluster({ root: localShell, target })

faultContract({
  title: 'by commands that make a file and remove it',
  kind: stopNodeKind,
  open: async () => ({
    access,
    fault: stopNode('primary-node', { stop: `touch ${stopped}`, start: `rm -f ${stopped}` }),
    inForce: async () => existsSync(stopped),
  }),
})
faultContract({
  title: 'a process that a command ends, and one starts again',
  kind: stopNodeKind,
  async open() {
    await localShell.run(`(${start}) >/dev/null 2>&1`)
    const held = { ...memoryTarget, onNodes: { holds: `pidof ${service}` } }
    return {
      access: new MemoryCluster({ root: localShell, target: held }),
      fault: stopNode('primary-node', {
        stop: `kill $(pidof ${service}); while pidof ${service}; do sleep 0.01; done`,
        start,
        services: ['hw-own-service', 'not-there'],
      }),
      inForce: async () => running().length === 0,
    }
  },
})
faultContract({
  title: 'a process that a command starts again',
  kind: killServiceKind,
  async open() {
    await localShell.run(`(${start}) >/dev/null 2>&1`)
    return {
      access,
      fault: killService('primary-node', 'hw-own-service', start),
      inForce: async () => running().length === 0,
    }
  },
})
faultContract({
  title: 'a program by its path',
  kind: killServiceKind,
  async open() {
    await localShell.run(`(${start}) >/dev/null 2>&1`)
    return { access, fault: killService('primary-node', service, start), inForce: async () => running().length === 0 }
  },
})
faultContract({
  title: 'a file that stands for a licence',
  kind: inSyncChangeKind,
  open: async () => ({
    access,
    fault: changeOf('licence', { do: `touch ${folder}/licence`, undo: `rm -f ${folder}/licence` }, 'primary-node'),
    inForce: async () => existsSync(join(folder, 'licence')),
  }),
})
