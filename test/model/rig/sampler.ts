// Takes a model node's status samples at the pace of on-node/sampler.py, from its start to the node's next power loss.
import { cpuShare, leastTimeoutMs, paceFor, type StatusProbe } from '../../../harness/systems/generic/sampler/pace.ts'
import type { Request } from '../../../harness/systems/generic/sampler/session.ts'
import { timedOut } from '../../../harness/text/no-answer.ts'
import { cpuMsOf, runCommandIn, withinLimit, type Call, type Exit } from './commands.ts'

const hurry = { factor: 4, forMs: 5000, afterSilenceMs: 1500 }
const mostCreditMs = 1000
const frozenPollMs = 200

interface Probe {
  name: StatusProbe
  commands: string[]
  began: number
  tookMs: number
  isWanted: boolean
  isBusy?: boolean
  isConfirming?: boolean
  answer?: string
}

export class Sampler {
  readonly id: string
  /** the lines that Haywire has not collected */
  readonly kept: string[] = []
  readonly #call: Call
  readonly #boot: number
  readonly #role: Probe
  readonly #others: Probe[]
  #count = 0
  #timeoutMs = leastTimeoutMs
  #creditMs = mostCreditMs / 2
  #credited: number
  #heard: number
  #hurried: number
  #timer: NodeJS.Timeout | undefined

  /** `script` is what Haywire sends to start sampler.py. */
  constructor(call: Call, script: string) {
    const options = JSON.parse(atob(/b64decode\('(.*?)'\)/.exec(script)?.[1] ?? '')) as {
      probes: Record<StatusProbe, { commands: string[] }>
    }
    const probe = (name: StatusProbe): Probe => ({ ...options.probes[name], name, began: 0, tookMs: 0, isWanted: true })
    this.#call = call
    this.#boot = call.world.cluster.boot(call.node).count
    this.id = `${call.node}-${this.#boot}`
    this.#role = probe('flight')
    this.#others = (['word', 'upstream'] as const).filter(name => name in options.probes).map(probe)
    this.#credited = this.#heard = this.#hurried = this.#now
    this.#schedule()
  }

  get isAlive(): boolean {
    const { world, node } = this.#call
    return !world.cluster.has(node, 'off') && world.cluster.boot(node).count === this.#boot
  }

  obey(request: Request): void {
    this.#heard = this.#now
    this.#timeoutMs = request.timeoutMs
    if (request.hurry) this.#hurried = this.#now
    if (request.sample && this.#creditMs > -mostCreditMs / 2)
      for (const probe of [this.#role, ...this.#others]) probe.isWanted = true
    if (request.hurry || request.sample) this.#schedule()
  }

  get #now(): number {
    return this.#call.world.clock.now()
  }

  #schedule(): void {
    if (this.#role.isBusy) return
    const isWanted = [this.#role, ...this.#others].some(probe => probe.isWanted && !probe.isBusy)
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => this.#round(), isWanted ? 0 : this.#dueIn(this.#role))
  }

  #dueIn(probe: Probe): number {
    return probe.began + this.#periodOf(probe) - this.#now
  }

  #periodOf({ name, commands, tookMs }: Probe): number {
    const isUrgent = this.#now < this.#hurried + hurry.forMs || this.#now > this.#heard + hurry.afterSilenceMs
    const factor = isUrgent && this.#creditMs > 0 ? hurry.factor : 1
    return paceFor(name, { cpuMs: (commands.length * cpuMsOf(this.#call.world)) / factor, tookMs }).everyMs
  }

  /** The role sets the rhythm, and the other probes start with it. */
  #round(): void {
    this.#role.isBusy = true
    this.#whenRunning(() => {
      const began = String(process.hrtime.bigint())
      const soonMs = this.#periodOf(this.#role) / 2
      const due = this.#others.filter(probe => !probe.isBusy && (probe.isWanted || this.#dueIn(probe) <= soonMs))
      const roles = this.#run(this.#role)
      this.#keep(this.#role, began, roles)
      for (const probe of due) this.#keep(probe, began, [...(probe.name === 'word' ? roles : []), ...this.#run(probe)])
    })
  }

  #whenRunning(work: () => void): void {
    if (!this.isAlive) return
    if (this.#call.world.cluster.isUp(this.#call.node)) work()
    else setTimeout(() => this.#whenRunning(work), frozenPollMs)
  }

  #run(probe: Probe): Exit[] {
    const exits = probe.commands.map(command => withinLimit(runCommandIn(command, this.#call), this.#timeoutMs))
    const earnedMs = Math.min(mostCreditMs, this.#creditMs + (this.#now - this.#credited) * cpuShare)
    this.#creditMs = Math.max(-mostCreditMs, earnedMs - exits.length * cpuMsOf(this.#call.world))
    this.#credited = probe.began = this.#now
    probe.tookMs = longestOf(exits)
    probe.isBusy = true
    probe.isWanted = false
    if (exits.some(({ code }) => code === timedOut)) return exits
    // A changed answer is confirmed at once.
    const answer = exits.map(({ code, stdout }) => `${code} ${stdout}`).join()
    if (answer !== probe.answer) this.#hurried = this.#now
    probe.isWanted = probe.isConfirming = answer !== probe.answer && !probe.isConfirming
    probe.answer = answer
    return exits
  }

  #keep(probe: Probe, began: string, exits: Exit[]): void {
    const results = exits.map(({ code, stdout }) => ({ code, stdout, stderr: '' }))
    const keep = (): void => {
      const tookMs = Math.round(this.#now - probe.began)
      this.#count += 1
      this.kept.push(
        JSON.stringify({ sampler: this.id, count: this.#count, probe: probe.name, began, tookMs, results }),
      )
      probe.isBusy = false
      this.#schedule()
    }
    setTimeout(() => this.#whenRunning(keep), longestOf(exits))
  }
}

function longestOf(exits: Exit[]): number {
  return Math.max(0, ...exits.map(({ tookMs }) => tookMs))
}
