// Turns the pods that a selector matches into nodes, or refuses them if a fault could hit anything but one cluster.
import {
  controllerOf,
  hasGeneratedName,
  mayBeMember,
  whyUnsafe,
  workloadOf,
} from '../../../harness/kubernetes/membership.ts'
import { gracePeriodOf, type Pod, type PodContainer } from '../../../harness/kubernetes/objects.ts'
import { shellPrompt, type KubernetesAccess, type TargetNode } from '../../../harness/target/target.ts'
import { ExitError, exitCodes } from '../../exit.ts'

/** Each member costs several kubectl processes, and a selector that matches more is most likely too wide. */
const mostMembers = 15

/** The texts that may name a container's software, the most specific first. */
const evidence: ((container: PodContainer) => string[])[] = [
  ({ command = [] }) => command.slice(0, 1),
  ({ name }) => [name],
  ({ env = [] }) => env.map(({ name }) => name),
  ({ image }) => [image],
]

/** These are often named after the software that they serve. */
const companion = /exporter|metrics|reloader|backup/i

/** Throws ExitError 2 if the target file must be corrected, or 3 if the pods are missing or unsafe. */
export function chooseMembers(matched: Pod[], access: KubernetesAccess, recognize?: string): TargetNode[] {
  const { selector, namespace, context } = access
  const pods = matched
    .filter(mayBeMember)
    .sort((a, b) => a.metadata.name.localeCompare(b.metadata.name, 'en', { numeric: true }))
  if (pods.length === 0)
    throw new ExitError(
      exitCodes.unfit,
      `the selector ${selector} matches ${matched.length > 0 ? 'only Jobs and ended pods' : 'no pod'} in the ` +
        `namespace ${namespace}. \`kubectl --context ${context} -n ${namespace} get pods --show-labels\` lists them.`,
    )
  const tooWide = (what: string): ExitError =>
    new ExitError(exitCodes.usage, `the selector ${selector} matches ${what}. Narrow it to the members of one cluster.`)
  if (pods.length > mostMembers) throw tooWide(`${pods.length} pods, and the limit is ${mostMembers}`)
  if (!belongTogether(pods)) throw tooWide(`unrelated workloads: ${[...new Set(pods.map(workloadOf))].join(', ')}`)
  const unsafe = pods.map(whyUnsafe).find(Boolean)
  if (unsafe) throw new ExitError(exitCodes.unfit, `${unsafe}. Test the workers as machines, over SSH.`)
  return pods.map(pod => nodeOf(pod, containerOf(pod, access.container, recognize)))
}

/** The pod's containers that run the software, by the most specific evidence that marks any. */
export function recognizedIn({ spec }: Pod, recognize: string): PodContainer[] {
  const pattern = new RegExp(recognize, 'i')
  const servers = spec.containers.filter(({ name }) => !companion.test(name))
  const marked = evidence.map(textsOf => servers.filter(each => textsOf(each).some(text => pattern.test(text))))
  return marked.find(group => group.length > 0) ?? []
}

/**
 * Some charts and operators give each member, or the primary, a workload of its own. Two workloads with several pods
 * each are two clusters, unless their labels say otherwise.
 */
function belongTogether(pods: Pod[]): boolean {
  const workloads = [...Map.groupBy(pods, workloadOf).values()]
  if (workloads.length === 1) return true
  const instances = new Set(pods.map(({ metadata }) => metadata.labels?.['app.kubernetes.io/instance']))
  if (instances.size > 1 || new Set(pods.map(softwareOf)).size > 1) return false
  return !instances.has(undefined) || workloads.filter(({ length }) => length > 1).length <= 1
}

/** One image may have several roles, so the containers' names count too. Versions may differ. */
function softwareOf(pod: Pod): string {
  const containers = pod.spec.containers.map(({ name, image }) => [
    name.replaceAll(/\d/g, ''),
    image.replace(/[:@][^/]*$/, ''),
  ])
  return JSON.stringify([controllerOf(pod)?.kind, containers])
}

function containerOf(pod: Pod, named: string | undefined, recognize: string | undefined): string {
  const names = pod.spec.containers.map(({ name }) => name)
  const marked = recognize === undefined ? [] : recognizedIn(pod, recognize).map(({ name }) => name)
  const only = (among: string[]): string | undefined => (among.length === 1 ? among[0] : undefined)
  const usual = pod.metadata.annotations?.['kubectl.kubernetes.io/default-container']
  const chosen = named ?? only(marked) ?? only(names) ?? usual
  if (chosen !== undefined && names.includes(chosen)) return chosen
  throw new ExitError(
    exitCodes.usage,
    `the pod ${pod.metadata.name} has ${named === undefined ? 'several containers' : `no container ${named}`}. ` +
      `Set \`kubernetes.container\` to one of: ${names.join(', ')}`,
  )
}

function nodeOf(pod: Pod, container: string): TargetNode {
  const { metadata, spec, status } = pod
  return {
    name: metadata.name,
    addresses: { public: status.podIP ?? '' },
    console: { prompt: shellPrompt },
    pod: {
      name: metadata.name,
      container,
      worker: spec.nodeName ?? '',
      ...(hasGeneratedName(pod) && { replacedBy: workloadOf(pod) }),
      ...(spec.containers.some(({ lifecycle }) => lifecycle?.preStop) && { stopHookS: gracePeriodOf(pod) }),
    },
  }
}
