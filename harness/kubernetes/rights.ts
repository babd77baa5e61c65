// Asks the API server what the user may do, by access reviews and dry runs, which change nothing.
import type { KubernetesAbility, KubernetesAccess } from '../target/target.ts'
import { failedAs, kubectl } from '../host/kubectl.ts'
import type { MemberPod } from './members.ts'
import { sidecarSpec } from './sidecar-spec.ts'

interface Right {
  verb: string
  resource: string
  /** not only in the target's namespace */
  clusterWide?: true
}

type Lacks = NonNullable<KubernetesAccess['lacks']>

const on = (resource: string, ...verbs: string[]): Right[] => verbs.map(verb => ({ verb, resource }))

/** `examples/kubernetes/role.yaml` grants them. Every run creates and deletes a client pod. */
export const rightsFor: Record<Exclude<KubernetesAbility, 'delete'> | 'run', Right[]> = {
  run: [
    ...on('namespaces', 'get'),
    ...on('pods', 'get', 'list', 'watch', 'create', 'delete'),
    ...on('pods/exec', 'create'),
    ...on('pods/log', 'get'),
  ],
  sidecar: on('pods/ephemeralcontainers', 'get', 'patch'),
  evict: on('pods/eviction', 'create'),
  drain: [...on('nodes', 'get', 'patch'), ...on('pods', 'list'), ...on('pods/eviction', 'create')].map(right => ({
    ...right,
    clusterWide: true,
  })),
}

/** What cannot be done to this member's pod, each with the reason. Rejects if no run is possible. */
export async function lacksOn(access: KubernetesAccess, pod: MemberPod, signal?: AbortSignal): Promise<Lacks> {
  const denied = await deniedAmong(Object.values(rightsFor).flat(), access, signal)
  const reasons = Object.entries(rightsFor).flatMap(([ability, rights]) => {
    const lacking = rights.filter(right => denied.has(right))
    return lacking.length === 0 ? [] : [[ability, sayDenied(lacking, access)]]
  })
  const { run, ...lacks } = Object.fromEntries(reasons) as Lacks & { run?: string }
  if (run !== undefined) throw new Error(`${run}. examples/kubernetes/role.yaml has the rights that Haywire needs`)
  for (const [ability, words] of dryRunsOn(pod, access)) {
    const why = lacks[ability] ?? (await refusalOf(words, access, signal))
    if (why !== undefined) lacks[ability] = why
  }
  return lacks
}

function dryRunsOn(pod: MemberPod, { image }: KubernetesAccess): [KubernetesAbility, string[]][] {
  // The variables and the readiness probe may have passwords, which must stay off the command line.
  const sidecar = { ...sidecarSpec(pod, { name: 'haywire-trial', role: 'member', image }), env: [], command: ['sh'] }
  const patch = JSON.stringify({ spec: { ephemeralContainers: [sidecar] } })
  return [
    ['sidecar', ['patch', `pod/${pod.name}`, '--subresource=ephemeralcontainers', `--patch=${patch}`]],
    ['delete', ['delete', `pod/${pod.name}`, '--wait=false']],
  ]
}

/** Why admission control, such as Pod Security, would refuse the request, if so. */
async function refusalOf(
  words: string[],
  access: KubernetesAccess,
  signal: AbortSignal | undefined,
): Promise<string | undefined> {
  try {
    await kubectl(access, [...words, '--dry-run=server'], { signal })
    return undefined
  } catch (error) {
    if (failedAs(error, 'forbidden')) return error.message.replace(/^.*? is forbidden: /, '')
    if (failedAs(error, 'other') && /invalid subresource value|unknown flag: --subresource/.test(error.message))
      return 'sidecars need kubectl 1.32 or newer'
    // Some webhooks take no dry runs. The real request will tell.
    if (failedAs(error, 'other')) return undefined
    throw error
  }
}

/** One call asks for all. A ClusterRole may name the workers that it is for. */
async function deniedAmong(rights: Right[], access: KubernetesAccess, signal?: AbortSignal): Promise<Set<Right>> {
  const { namespace, workers = [] } = access
  const asked = rights.flatMap(right =>
    (right.resource === 'nodes' && workers.length > 0 ? workers : ['']).map(name => ({ right, name })),
  )
  const items = asked.map(({ right, name }) => {
    const [resource, subresource] = right.resource.split('/')
    const resourceAttributes = {
      verb: right.verb,
      resource,
      subresource,
      name,
      ...(!right.clusterWide && { namespace }),
    }
    return { apiVersion: 'authorization.k8s.io/v1', kind: 'SelfSubjectAccessReview', spec: { resourceAttributes } }
  })
  const words = ['create', '--validate=false', '--filename=-', '--output=jsonpath={.status.allowed} ']
  const input = JSON.stringify({ apiVersion: 'v1', kind: 'List', items })
  const answers = (await kubectl(access, words, { input, signal })).split(' ')
  return new Set(asked.filter((_, index) => answers[index] !== 'true').map(({ right }) => right))
}

function sayDenied(rights: Right[], { context, namespace }: KubernetesAccess): string {
  const actions = rights.map(({ verb, resource }) => `${verb} ${resource}`).join(', ')
  const where = rights.some(({ clusterWide }) => clusterWide) ? 'cluster-wide' : `in the namespace ${namespace}`
  return `the context ${context} may not ${actions} ${where}`
}
