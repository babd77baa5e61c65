// Finds out why a twin did not form, before its containers are removed.
import { globSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { dockerClient } from '../harness/engine/client.ts'
import { labels, type Engine } from '../harness/engine/engine.ts'
import { exitOf } from '../harness/engine/output.ts'
import { dockerContainers } from '../harness/engine/power.ts'
import { messageOf } from '../harness/text/error-text.ts'
import { DidNotForm } from './twin.ts'

/** The exit codes of a node that was fenced: it has rebooted itself, powered itself off, or lost power. */
const fencedCodes = [129, 130, 137]

/** Throws `DidNotForm` if a machine has died, as waiting for it would be in vain. */
export async function requireNoneDead(engine: Engine, lab: string): Promise<void> {
  for (const { name } of (await engine.containers({ [labels.lab]: lab })).filter(({ running }) => !running)) {
    const { running, exitCode = 0 } = await dockerContainers(engine.socket).state(name)
    if (!running && !fencedCodes.includes(exitCode)) throw new DidNotForm(didNotBoot(lab))
  }
}

/** Returns an error that has the output of the machines that died, or else the same error. */
export async function explainBootFailure(engine: Engine, lab: string, cause: unknown): Promise<unknown> {
  const docker = dockerClient({ socketPath: engine.socket })
  const machines = await engine.containers({ [labels.lab]: lab })
  const findings: string[] = []
  for (const { name } of machines.toSorted((a, b) => a.name.localeCompare(b.name))) {
    const exit = await exitOf(docker.getContainer(name))
    if (exit !== undefined) findings.push(`${name.slice(lab.length + 1)} ${exit}`)
  }
  const alive = machines.find(({ running }) => running)
  // That machine may be the next to die, which must not hide the output of the others.
  if (alive && cause instanceof DidNotForm)
    findings.push(...(await confinedPrograms(engine, alive.name).catch(() => [])))
  if (findings.length === 0) return cause
  // Status 409 says only that a container is not running.
  const isBare = (cause as { statusCode?: number }).statusCode === 409
  const heading = isBare ? didNotBoot(lab) : messageOf(cause)
  return new DidNotForm([heading, ...findings].join('\n'), { cause })
}

function didNotBoot(lab: string): string {
  return `the test cluster ${lab} did not boot`
}

/** A node has no AppArmor profile of its own, so those of the host attach to its programs by their paths. */
async function confinedPrograms({ socket }: Engine, container: string): Promise<string[]> {
  const list = ['sh', '-c', 'for path; do [ ! -x "$path" ] || echo "$path"; done', '-', ...enforcedPaths()]
  const { output } = await dockerContainers(socket).execute(container, list)
  return (output.match(/^\/\S+/gm) ?? []).map(
    path =>
      `This host's AppArmor profile for ${path} also applies in the nodes. If the cluster needs that program, ` +
      `install it at another path in the image.`,
  )
}

function enforcedPaths(): string[] {
  const read = (file: string): string => readFileSync(file, 'utf8').trim()
  return globSync('/sys/kernel/security/apparmor/policy/profiles/*/attach')
    .filter(file => read(join(dirname(file), 'mode')) === 'enforce')
    .map(read)
}
