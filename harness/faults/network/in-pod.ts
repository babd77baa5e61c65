// Ties a network fault to one pod. Its rules and its undo timer outlive the member's container, and end with the pod.
import { AccessError } from '../../access.ts'
import type { FaultContext, FaultKind, Proof } from '../../fault.ts'
import { followAddresses } from '../../kubernetes/addresses.ts'
import { failedAs, kubectlJson } from '../../host/kubectl.ts'
import { membersOf } from '../../kubernetes/members.ts'
import type { Pod } from '../../kubernetes/objects.ts'
import { nodeOf } from '../../own-commands.ts'
import { addressOf, kubernetesOf, noAddress, type Target } from '../../target/target.ts'
import { uploadLimitMs } from '../../kubernetes/tools.ts'
import type { LastingKind } from './partition/ports.ts'
import type { Plan } from './partition/survey.ts'

interface PodIdentity {
  name: string
  uid: string
}

/** What `prepare` adds to a fault's parameters. */
interface Found {
  pod?: PodIdentity
  plan?: Plan
}

/** Makes the fault work on pods too. It stays the same on every other node. */
export function orInPod<P extends object>(kind: LastingKind<P>): LastingKind<P>
export function orInPod<P extends object>(kind: FaultKind<P>): FaultKind<P>
export function orInPod<P extends object>(kind: FaultKind<P>): FaultKind<P> {
  const inForce = kind.inForce?.bind(kind)
  const ofPod: FaultKind<P & Found> = {
    ...kind,
    usesPodNetwork: true,
    async prepare(parameters, node, context) {
      const pod = await enterPod(node, context)
      const prepared = (await kind.prepare?.(parameters, node, inNetworkOf(node, context))) ?? parameters
      return { ...prepared, ...(pod && { pod }) }
    },
    async inject(parameters, node, context) {
      const said = await unlessGone(parameters, node, context, inside => kind.inject(parameters, node, inside))
      if (said === gone) throw new Error(sayGone(node))
      return said
    },
    prove: (parameters, node, context) => kind.prove(parameters, node, inNetworkOf(node, context)),
    ...(inForce && {
      async inForce(parameters, node, context) {
        const proof = await unlessGone(parameters, node, context, inside => inForce(parameters, node, inside))
        if (proof === gone) return { proven: false, why: sayGone(node) }
        return (parameters.pod && movedPeer(parameters, context.access.target)) ?? proof
      },
    }),
    async heal(parameters, node, context) {
      const said = await unlessGone(parameters, node, context, inside => kind.heal(parameters, node, inside))
      return said === gone ? undefined : said
    },
    async proveHealed(parameters, node, context) {
      const proof = await unlessGone(parameters, node, context, inside => kind.proveHealed(parameters, node, inside))
      return proof === gone ? { proven: true, evidence: sayGone(node) } : proof
    },
    undo(parameters, ...rest) {
      const { pod } = parameters
      return kind.undo(parameters, ...rest) + (pod ? ` (deleting the pod ${pod.name} also ends it)` : '')
    },
  }
  return ofPod
}

/** The first command adds the sidecar and copies its tools, which may take longer than a command may. */
export async function startNetworkSidecar(
  node: string,
  { access, signal }: Pick<FaultContext, 'access' | 'signal'>,
): Promise<void> {
  await access.podNetwork?.(node)?.run(':', { signal, timeoutMs: uploadLimitMs })
}

/** Undefined if the node is no pod. */
async function enterPod(node: string, context: FaultContext): Promise<PodIdentity | undefined> {
  const { target } = context.access
  if (!nodeOf(target, node)?.pod) return undefined
  await followAddresses(target)
  const pod = await membersOf(target).podOf(node, context.signal)
  if (!pod) throw new Error(`${node} has no pod`)
  await startNetworkSidecar(node, context)
  return { name: pod.name, uid: pod.uid }
}

function inNetworkOf(node: string, context: FaultContext): FaultContext {
  const { access } = context
  const shell = access.podNetwork?.(node)
  if (!shell) return context
  return { ...context, access: { ...access, root: name => (name === node ? shell : access.root(name)) } }
}

const gone = Symbol('the pod is gone')

function sayGone(node: string): string {
  return `the pod of ${node} was deleted, which has ended the fault`
}

/** Never works in the pod's replacement. */
async function unlessGone<T>(
  { pod }: Found,
  node: string,
  context: FaultContext,
  work: (inside: FaultContext) => Promise<T>,
): Promise<T | typeof gone> {
  if (!pod) return work(context)
  try {
    const current = await membersOf(context.access.target).podOf(node, context.signal)
    if (current?.uid !== pod.uid) throw new AccessError('missing', `the pod ${pod.name} no longer matches the selector`)
    return await work(inNetworkOf(node, context))
  } catch (error) {
    if (await hasEnded(pod, context)) return gone
    throw error
  }
}

/** Asks for the pod by name, because one whose labels have changed still has its rules. */
async function hasEnded({ name, uid }: PodIdentity, { access, signal }: FaultContext): Promise<boolean> {
  try {
    const { metadata, status } = await kubectlJson<Pod>(kubernetesOf(access.target), ['get', `pod/${name}`], { signal })
    const isRunning = status.containerStatuses?.some(({ state }) => state?.running)
    return metadata.uid !== uid || (metadata.deletionTimestamp !== undefined && !isRunning) || status.phase === 'Failed'
  } catch (error) {
    if (failedAs(error, 'not-found')) return true
    throw error
  }
}

/** Rules name the addresses that the peers had. Adding a new one would come too late: packets have passed by then. */
function movedPeer({ plan }: Found, { nodes }: Target): Proof | undefined {
  if (!plan?.peers) return undefined
  const covered = [...plan.peers.addresses, noAddress]
  const peers = plan.links.flatMap(({ known }) => known?.peers.map(({ node }) => node) ?? [])
  const moved = nodes.find(node => peers.includes(node.name) && !covered.includes(addressOf(node)))
  return moved && { proven: false, why: `${moved.name} has the new address ${addressOf(moved)}, which no rule names` }
}
