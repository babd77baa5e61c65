// The compose project of a case. It outlives Haywire's run, so that the independent client can read its records back.
import { dirname, join } from 'node:path'
import type { ChildProcess } from 'node:child_process'
import { $ } from 'zx/core'
import { composeLabels, startProject } from '../../harness/engine/attached/compose.ts'
import { interrupted, say } from '../stages.ts'
import type { Case } from './cases.ts'
import { docker } from './docker.ts'
import type { Images } from './images.ts'

export class Deployment implements AsyncDisposable {
  readonly #case: Case
  readonly #images: Images
  readonly #project: string
  readonly #ofProject: string
  readonly #toolLabel: string
  /** the compose file that is running */
  #file: string | undefined
  #compose: ChildProcess | undefined

  constructor(one: Case, images: Images) {
    this.#case = one
    this.#images = images
    this.#project = `haywire-contract-${one.name}`
    this.#ofProject = `--filter=label=${composeLabels.project}=${this.#project}`
    this.#toolLabel = `io.haywire.contract=${one.name}`
  }

  /** Starts this compose file, unless it runs already. Also removes what a killed run has left. */
  async ensure(file: string): Promise<void> {
    if (this.#file === file) return
    await this.#remove()
    say(`\nstarting ${file}`)
    await startProject(file, {
      project: this.#project,
      environment: { CONTRACT_IMAGE: this.#images.server },
      spawned: child => (this.#compose = child),
      signal: interrupted,
    })
    this.#file = file
  }

  /** The next part gets a new cluster. */
  markDamaged(): void {
    this.#file = undefined
  }

  async containerOf(service: string): Promise<string> {
    const ofService = `--filter=label=${composeLabels.service}=${service}`
    const [id] = await docker('ps', '--quiet', '--no-trunc', this.#ofProject, ofService)
    if (id === undefined) throw new Error(`the service ${service} is not running`)
    return id
  }

  async network(): Promise<string> {
    const [name, ...others] = await docker('network', 'ls', '--format={{.Name}}', this.#ofProject)
    if (name === undefined || others.length > 0) throw new Error('the project must have exactly one network')
    return name
  }

  /** The arguments of `docker run` or `docker create` for a program of the client's image, run in the case's folder. */
  tool(program: string): string[] {
    const { name, folder } = this.#case
    const inFolder = [`--volume=${dirname(folder)}:/cases:ro`, `--workdir=/cases/${name}`]
    return [`--label=${this.#toolLabel}`, ...inFolder, `--entrypoint=${program}`, this.#images.client]
  }

  async saveLogs(folder: string): Promise<void> {
    for (const name of await docker('ps', '--all', '--format={{.Names}}', this.#ofProject))
      await $({ nothrow: true })`docker logs --timestamps ${name} >${join(folder, `${name}.log`)} 2>&1`
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#compose) await this.#remove()
  }

  async #remove(): Promise<void> {
    // Compose must not create a container after they have been listed.
    const compose = this.#compose
    if (compose?.exitCode === null && compose.signalCode === null)
      await new Promise(ended => compose.once('exit', ended))
    for (const filter of [`--filter=label=${this.#toolLabel}`, this.#ofProject]) {
      const containers = await docker('ps', '--all', '--quiet', filter)
      if (containers.length > 0) await docker('rm', '--force', '--volumes', ...containers)
    }
    for (const kind of ['network', 'volume'])
      for (const id of await docker(kind, 'ls', '--quiet', this.#ofProject)) await docker(kind, 'rm', id)
  }
}
