// Machines in memory that can be fenced and rebooted, with a power watch on them.
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import { AccessError, type Shell } from '../../../harness/access.ts'
import type { Fault, FaultKind } from '../../../harness/fault.ts'
import { powerOffKind } from '../../../harness/faults/node/power-off.ts'
import { readHistory } from '../../../harness/history/history.ts'
import { Leases } from '../../../harness/leases/lease.ts'
import { PowerWatch } from '../../../harness/leases/power-watch.ts'
import type { Target } from '../../../harness/target/target.ts'
import { MemoryCluster, memoryTarget } from '../../memory-cluster.ts'
import { runFiles } from '../../run-files.ts'
import { until } from '../../until-end.ts'

/** Nodes that boot at once, and lose their rules when they do. */
export class Machines extends MemoryCluster {
  readonly rules = new Set<string>()
  readonly #boots = new Map<string, number>()
  statusCalls = 0
  /** the nodes on which the command `start-cluster` has run, and its exit code */
  readonly started: string[] = []
  startCode = 0

  boot(node: string): void {
    this.power_[node] = 'on'
    this.rules.delete(node)
    this.#boots.set(node, (this.#boots.get(node) ?? 0) + 1)
  }

  reach(node: string): void {
    if (this.power_[node] === 'off') throw new AccessError('unreachable', `${node} cannot be reached`)
  }

  /** Resolves when the watch has looked at both nodes again. */
  async lookedAt(): Promise<void> {
    const calls = this.statusCalls
    await until(() => this.statusCalls >= calls + 2)
  }

  override root(node: string): Shell {
    const run = async (command: string) => {
      this.reach(node)
      if (command.includes('start-cluster')) {
        this.started.push(node)
        return { code: this.startCode, stdout: 'its output', stderr: '', tookMs: 1 }
      }
      const boots = this.#boots.get(node) ?? 0
      return { code: 0, stdout: `boot ${'0'.repeat(36)} ${boots * 100} ${boots}.00\n`, stderr: '', tookMs: 1 }
    }
    return { ...this.console(node), run }
  }

  override power(node: string): ReturnType<MemoryCluster['power']> {
    const power = super.power(node)
    return {
      ...power,
      status: signal => {
        this.statusCalls += 1
        return power.status(signal)
      },
      on: async signal => {
        if (this.power_[node] === 'on') return
        await power.on(signal)
        this.boot(node)
      },
    }
  }
}

export async function watched(target: Target = { ...memoryTarget, power: { driver: 'engine' } }) {
  const access = new Machines({ target })
  const files = runFiles()
  const has = async (node: string, wanted: boolean) => {
    access.reach(node)
    return access.rules.has(node) === wanted
      ? { proven: true as const, evidence: 'seen' }
      : { proven: false as const, why: 'the rule is not as expected' }
  }
  const rule: FaultKind = {
    name: 'rule',
    what: 'A rule in memory.',
    effect: () => 'cut-off',
    needs: [],
    inject: async (_, node) => void access.rules.add(node),
    prove: (_, node) => has(node, true),
    inForce: (_, node) => has(node, true),
    heal: async (_, node) => void access.rules.delete(node),
    proveHealed: (_, node) => has(node, false),
    undo: () => 'delete it',
  }
  const parts = { access, ...files, kinds: { rule, 'power-off': powerOffKind as FaultKind } }
  const power = new PowerWatch({ ...parts, silentMs: 0 })
  onTestFinished(() => power[Symbol.dispose]())
  await power.start()
  const told = (): string[] =>
    readHistory(join(files.folder, 'history.jsonl')).flatMap(event => (event.type === 'power' ? event.detail : []))
  return { ...parts, parts, power, told, leases: new Leases({ ...parts, power }) }
}

export const cut = (node: string): Fault => ({ kind: 'rule', node, parameters: {}, title: `cut ${node}` })
