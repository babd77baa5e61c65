// Finds the NetworkPolicies that stand between the client pod and the members.
import type { KubernetesAccess } from '../../target/target.ts'
import { kubectlJson } from '../../host/kubectl.ts'
import type { List, Metadata, Pod } from '../objects.ts'

interface NetworkPolicy {
  metadata: Metadata
  spec: { podSelector?: LabelSelector; policyTypes?: string[] }
}

interface LabelSelector {
  matchLabels?: Record<string, string>
  matchExpressions?: { key: string; operator: 'In' | 'NotIn' | 'Exists' | 'DoesNotExist'; values?: string[] }[]
}

/** The names of those that limit what reaches a member, or what leaves a pod without the user's labels. */
export async function policiesBefore(members: Pod[], access: KubernetesAccess, signal: AbortSignal): Promise<string[]> {
  const { items } = await kubectlJson<List<NetworkPolicy>>(access, ['get', 'networkpolicies'], { signal })
  return items
    .filter(
      ({ spec: { podSelector = {}, policyTypes = [] } }) =>
        (policyTypes.includes('Egress') && selects(podSelector)) ||
        (policyTypes.includes('Ingress') && members.some(({ metadata }) => selects(podSelector, metadata.labels))),
    )
    .map(({ metadata }) => metadata.name)
}

function selects({ matchLabels = {}, matchExpressions = [] }: LabelSelector, labels: Metadata['labels'] = {}): boolean {
  return (
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every(({ key, operator, values = [] }) => {
      const isIn = values.some(value => value === labels[key])
      return { In: isIn, NotIn: !isIn, Exists: key in labels, DoesNotExist: !(key in labels) }[operator]
    })
  )
}
