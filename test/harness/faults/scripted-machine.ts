// A machine whose root shell runs nothing: it records each command, and answers from a script. A test of a fault that
// changes a kernel must never use a real shell, because a sandbox shares this host's kernel.
import { AccessError, type Shell } from '../../../harness/access.ts'
import type { Target } from '../../../harness/target/target.ts'
import { MemoryCluster, memoryTarget } from '../../memory-cluster.ts'
import { firstBoot, surveyOf } from './machine-facts.ts'

export const machineTarget: Target = { ...memoryTarget, twin: false }

export class ScriptedMachine extends MemoryCluster {
  readonly commands: string[] = []
  readonly crashed = new Set<string>()
  /** the output of the commands that contain each key; any other command prints nothing */
  readonly answers: Record<string, string> = {}
  facts: Record<string, string> = {}
  knocks = 0
  readonly #rebooted = new Set<string>()

  constructor(target = machineTarget) {
    super({ target })
  }

  reboot(node: string): void {
    this.#rebooted.add(node)
    this.crashed.delete(node)
  }

  override root(node: string): Shell {
    return {
      run: async command => {
        if ((await this.knock(node)) === 'silent') throw new AccessError('unreachable', `${node} cannot be reached`)
        this.commands.push(command)
        if (command.includes('echo c >')) this.crashed.add(node)
        const boot = this.#rebooted.has(node) ? firstBoot.replace('1', 'f') : firstBoot
        const answers = {
          'first-root': surveyOf({ boot, ...this.facts }),
          'read -r id': `boot ${boot} 0 0.00\n`,
          ...this.answers,
        }
        const [, stdout = ''] = Object.entries(answers).find(([key]) => command.includes(key)) ?? []
        return { code: 0, stdout, stderr: '', tookMs: 1 }
      },
      stream: () => Promise.reject(new Error('no streams')),
    }
  }

  override power(node: string): ReturnType<MemoryCluster['power']> {
    const power = super.power(node)
    return {
      ...power,
      on: async signal => {
        if (this.power_[node] === 'on') return
        await power.on(signal)
        this.reboot(node)
      },
    }
  }

  override async knock(node: string): ReturnType<MemoryCluster['knock']> {
    this.knocks += 1
    return this.crashed.has(node) ? 'silent' : super.knock(node)
  }
}
