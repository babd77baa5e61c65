// `haywire target new --compose`: writes a target file from what the services of a compose file run and listen on.
import { dirname, relative } from 'node:path'
import { dockerAt } from '../../../harness/engine/attached/docker.ts'
import { accessTo } from '../../../harness/systems/index.ts'
import { pattern } from '../../../harness/target/keys/fields.ts'
import { attachedContainerOf, type Target, type TargetNode } from '../../../harness/target/target.ts'
import { chooseNodes, mayBeCluster, recognized } from '../../targets/compose/choose-nodes.ts'
import { withWitnesses } from '../../targets/compose/nodes.ts'
import { servicesOf } from '../../targets/compose/project.ts'
import { attach } from '../../targets/containers/attach.ts'
import { untilFormed } from '../../targets/containers/forming.ts'
import { withClients } from '../../targets/containers/clients.ts'
import { withDirectoriesAmong } from '../../targets/presets/data-directories.ts'
import { readTargetText } from '../../targets/target-file.ts'
import type { Answers } from './answers.ts'
import { askServices } from './ask-services.ts'
import { offerPreset, offerPresetOfMode, processesOn, softwareKeys } from './preset.ts'
import { setup } from '../../../harness/systems/generic/setup.ts'
import { askOutageLimit } from './outage-limit.ts'
import { askWorkload } from './workload.ts'
import { addWhatRuns, membersOf } from './what-runs.ts'
import { writeTested } from './write-tested.ts'
import { missingKeysOf, shortYaml } from './short-file.ts'
import { nodeNameOf } from '../../../harness/systems/generic/container-schema.ts'
import { isProxy } from '../../targets/compose/traits.ts'
import { witnessesAmong } from '../../targets/compose/witnesses.ts'

interface FromCompose {
  file: string
  /** the services that are the nodes; if empty, they are chosen or asked for */
  services: string[]
  name: string
  /** the target file to write */
  path: string
  /** the value of --workload */
  workload?: boolean | undefined
}

export async function newFromCompose(
  { file, services, name, path, workload }: FromCompose,
  answers: Answers,
  say: (line: string) => void,
): Promise<void> {
  const { signal } = new AbortController()
  const all = servicesOf(file)
  const runs = (marks: string): boolean =>
    services.length > 0
      ? recognized(all, marks).some(service => services.includes(service.name))
      : mayBeCluster(all, marks)
  const detailsOf = (marks: string): string[] =>
    recognized(all, marks)
      .filter(service => services.length === 0 || services.includes(service.name))
      .flatMap(({ command, environment, image }) => [command, ...Object.keys(environment), image])
  await offerPreset(answers, runs, say, detailsOf)
  const recognize = answers.effective('recognize')
  const marks = {
    node: pattern.safeParse(recognize).data,
    witness: pattern.safeParse(answers.effective('onWitnesses.recognize')).data,
  }
  const witnesses = witnessesAmong(all, marks)
  const eligible = all.filter(service => !witnesses.includes(service))
  const chosen = await askServices(services.length > 0 ? all : eligible, {
    named: services,
    recognize,
    asker: answers.asker,
    say,
  })
  const nodes = withWitnesses(chosen, witnesses)
  const proxies = all.filter(service => isProxy(service) && !chosen.includes(service)).map(service => service.name)
  say(`nodes: ${nodes.map(nodeNameOf).join(', ')}`)
  const head = { name, system: 'generic', compose: relative(dirname(path), file), nodes }
  const read = (text: string): Target => readTargetText(Buffer.from(text), path)
  const hadPreset = answers.get('extends') !== undefined
  const request = { allowed: workload, thing: 'record', head }
  if (hadPreset) await askWorkload(answers, request)
  const bare = { ...head, dataDirectories: answers.get('dataDirectories'), endpoints: { none: { command: ':' } } }
  const candidates = [answers.inherited.dataDirectories ?? []].flat().map(String)
  const confirm = answers.asker?.confirm.bind(answers.asker)
  const withDisks = withDirectoriesAmong(candidates, read(shortYaml(bare)), all)
  await using attached = await attach(withDisks, { say, signal, confirm })
  const access = accessTo(attached.target)
  await using _access = { [Symbol.asyncDispose]: () => access.close() }
  const project = { access, proxies, signal }
  const members = await membersOf(project)
  await offerPresetOfMode(answers, { processes: await processesOn(access, signal), offered: detailsOf }, say)
  const hasPreset = answers.get('extends') !== undefined
  if (hasPreset && !hadPreset) await askWorkload(answers, request)
  await askOutageLimit(answers, setup, say)
  const notes = await addWhatRuns(answers, members, project)

  const advice =
    answers.effective('onNodes.isPrimary') === undefined
      ? '# Add `onNodes.isPrimary`, a command that exits 0 only on the primary, or `activeActive: true`.\n'
      : ''
  const offer = attached.target.dataDirectories === undefined ? await offerDisks(attached.target) : ''
  const isEvident = hasPreset && services.length === 0 && 'nodes' in chooseNodes(eligible, marks.node)
  const { extends: _, ...own } = answers.content
  const place = { compose: head.compose, ...(!isEvident && { nodes }) }
  const keys = shortYaml({ name, ...softwareKeys(answers, head.system, path), ...place, ...own })
  const comments = notes.map(note => `# ${note}\n`).join('')
  const text = `# See docs/clusters/containers.md, and docs/reference/target-file.md for each key.\n${advice}${comments}${keys}${offer}`
  const target = await withClients({ ...read(text), nodes: attached.target.nodes, power: attached.target.power })
  say('\nTesting the new target file:')
  // A preset's health check waits for the whole cluster, which may have just started.
  const formed = await untilFormed(target, { withinMs: hasPreset ? 60_000 : 15_000, say, signal })
  const remarks = [
    ...notes.map(note => `note     ${note}`),
    ...missingKeysOf(answers),
    ...(offer ? ['add      `dataDirectories`, as the file suggests: without it, durability is not tested'] : []),
  ]
  await writeTested(formed, { path, text, notes: remarks }, say, answers.asker)
}

/** Suggests the first node's volumes. The key is commented out, because an empty disk would replace their data. */
async function offerDisks({ nodes: [node = {}] }: { nodes: Pick<TargetNode, 'container'>[] }): Promise<string> {
  const { socket = '', id = '' } = attachedContainerOf(node) ?? {}
  const { Mounts } = await dockerAt(socket).getContainer(id).inspect()
  const volumes = Mounts.filter(({ Type }) => Type === 'volume').map(({ Destination }) => Destination)
  return (
    '# To lose unsynced writes at a power loss, name the directories that hold the data (docs/reference/faults.md):\n' +
    `# dataDirectories: [${volumes.sort().join(', ') || '/data'}]\n`
  )
}
