// `haywire target new --context`: writes a target file from the pods' specs. It adds nothing to the cluster.
import { resolve } from 'node:path'
import { writeWhole } from '../../../harness/host/write-whole.ts'
import { mayBeMember } from '../../../harness/kubernetes/membership.ts'
import type { Pod } from '../../../harness/kubernetes/objects.ts'
import { kubernetesSchema } from '../../../harness/systems/generic/pod-schema.ts'
import { pattern } from '../../../harness/target/keys/fields.ts'
import type { KubernetesAccess } from '../../../harness/target/target.ts'
import { footprintOf } from '../../catalogue/preview/footprint.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { chooseMembers, recognizedIn } from '../../targets/kubernetes/choose-members.ts'
import { matchedPods } from '../../targets/kubernetes/nodes.ts'
import { surveyed } from '../../targets/kubernetes/survey.ts'
import { schemaComment } from '../../targets/schema-comment.ts'
import { readTargetText } from '../../targets/target-file.ts'
import type { Answers } from './answers.ts'
import { offerPreset, softwareKeys } from './preset.ts'
import { missingKeysOf, shortYaml } from './short-file.ts'
import { setup } from '../../../harness/systems/generic/setup.ts'
import { askOutageLimit } from './outage-limit.ts'
import { askWorkload } from './workload.ts'
import { haywireCommand } from '../../../harness/host/installation.ts'

const questions = {
  context: 'Context in your kubeconfig',
  namespace: 'Namespace of the pods',
  selector: 'Labels of the pods (app=db)',
}

export type KubernetesOptions = Partial<Record<keyof typeof questions, string>>

export async function newFromKubernetes(
  { name, path, workload, ...flags }: KubernetesOptions & { name: string; path: string; workload?: boolean },
  answers: Answers,
  say: (line: string) => void,
): Promise<void> {
  const kubernetes = await askPlace(flags, answers)
  const matched = matchedPods(kubernetes)
  const pods = matched.filter(mayBeMember)
  const detailsOf = (marks: string): string[] =>
    pods
      .flatMap(pod => recognizedIn(pod, marks))
      .flatMap(({ command = [], args = [], env = [], image }) => [
        [...command, ...args].join(' '),
        ...env.map(variable => variable.name),
        image,
      ])
  await offerPreset(answers, marks => detailsOf(marks).length > 0, say, detailsOf)
  const [node] = chooseMembers(matched, kubernetes, pattern.safeParse(answers.effective('recognize')).data)
  if (answers.effective('endpoints') === undefined) {
    const usual = declaredEndpoint(pods[0], node?.pod?.container)
    answers.set('endpoints.main', await answers.text('URL that clients use', '--set endpoints.main=URL', usual))
    answers.requireAll()
  }
  await askOutageLimit(answers, setup, say)
  await askWorkload(answers, { allowed: workload, thing: 'record', head: { name, system: 'generic' } })

  const { extends: _preset, kubernetes: _place, ...own } = answers.content
  const keys = shortYaml({ name, ...softwareKeys(answers, 'generic', path), kubernetes, ...own })
  const text = `# See docs/clusters/kubernetes.md, and docs/reference/target-file.md for each key.\n${keys}`
  for (const line of footprintOf(await surveyed(readTargetText(Buffer.from(text), path)))) say(line)
  writeWhole(path, schemaComment(path) + text)
  say(`\nwritten  ${resolve(path)}`)
  for (const line of missingKeysOf(answers)) say(line)
  say(
    `then     ${haywireCommand()} target check ${path} --yes ${name}\n         ${haywireCommand()} run --target ${path} --plan`,
  )
}

/** No answer has a default, least of all the current context. */
async function askPlace(flags: KubernetesOptions, answers: Answers): Promise<KubernetesAccess> {
  for (const [key, question] of Object.entries(questions)) {
    const given = flags[key as keyof KubernetesOptions] ?? answers.get(`kubernetes.${key}`)
    answers.set(`kubernetes.${key}`, given ?? (await answers.text(question, `--${key}`)))
  }
  answers.requireAll()
  const { data, error } = kubernetesSchema.safeParse(answers.get('kubernetes'))
  if (!error) return data as KubernetesAccess
  const mistakes = error.issues.map(({ path, message }) => `${['kubernetes', ...path].join('.')}: ${message}`)
  throw new ExitError(exitCodes.usage, mistakes.join('\n'))
}

function declaredEndpoint(pod: Pod | undefined, container: string | undefined): string | undefined {
  const { ports = [] } = pod?.spec.containers.find(({ name }) => name === container) ?? {}
  const port = ports.find(({ protocol = 'TCP' }) => protocol === 'TCP')
  return port && `tcp://NODE:${port.containerPort}`
}
