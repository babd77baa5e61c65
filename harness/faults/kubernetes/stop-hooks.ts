// Finds the preStop hooks that could keep a pod terminating long after the run. A deletion cannot be taken back.
import { failedAs, kubectl, type KubectlAccess } from '../../host/kubectl.ts'
import { gracePeriodOf, type Pod, type PodContainer } from '../../kubernetes/objects.ts'
import { execWords } from '../../kubernetes/tools.ts'
import { sayMs } from '../../time/duration.ts'

/** The longest time that Haywire waits for a pod to terminate. */
export const longestGraceS = 3600

/** The RabbitMQ operator's hook waits for a week while a queue needs the pod. The question fails if it would. */
const quorumHook = {
  word: 'await_online_quorum_plus_one',
  question: ['rabbitmq-queues', '--quiet', 'check_if_node_is_quorum_critical'],
}

/** The containers whose hook may run for longer than Haywire waits. */
export function withLongHooks(pod: Pod): PodContainer[] {
  return gracePeriodOf(pod) > longestGraceS ? pod.spec.containers.filter(({ lifecycle }) => lifecycle?.preStop) : []
}

/** Rejects with the reason if the pod has such a hook, unless its software says that the hook would not wait. */
export async function requirePromptStop(pod: Pod, access: KubectlAccess, signal: AbortSignal): Promise<void> {
  const { name } = pod.metadata
  const risk = `the preStop hook of ${name} could keep it terminating for ${sayMs(gracePeriodOf(pod) * 1000)}`
  for (const { name: container, lifecycle } of withLongHooks(pod)) {
    if (!lifecycle?.preStop?.exec?.command.some(word => word.includes(quorumHook.word)))
      throw new Error(`${risk}. Lower its terminationGracePeriodSeconds to ${longestGraceS}`)
    await kubectl(access, execWords({ pod: name, container }, quorumHook.question), { signal }).catch(
      (cause: unknown) => {
        if (!failedAs(cause, 'other')) throw cause
        throw new Error(`${risk}, because \`${quorumHook.question.join(' ')}\` fails there (${cause.message})`, {
          cause,
        })
      },
    )
  }
}
