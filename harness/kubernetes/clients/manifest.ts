// Describes the client pod: a member's image, variables and settings, without its data, labels, token or rights.
import type { ClientPodSettings, KubernetesAccess } from '../../target/target.ts'
import type { MemberPod } from '../members.ts'
import { attachmentLabel, type Pod, type PodContainer, type SecurityContext, type Volume } from '../objects.ts'
import { clientContainer, clientFolder, copyToolsCommand, idleCommand } from './in-pod.ts'

/** Its value counts the client pods of an attachment. */
export const clientLabel = 'io.haywire.client'

export interface ClientPlan {
  member: Pick<MemberPod, 'object' | 'container'>
  number: number
  /** workers that it must not run on */
  avoided: readonly string[]
  /** for a namespace that refuses the usual pod: it never runs as root, and has low limits */
  modest?: boolean
}

export interface PodManifest {
  apiVersion: 'v1'
  kind: 'Pod'
  metadata: { name: string; labels: Record<string, string>; annotations?: Record<string, string> | undefined }
  spec: object
}

/** For an abandoned pod that never starts, or that the proxy of a service mesh keeps running. */
const longestLifeS = 7 * 24 * 3600
const nobody = 65_534
const modestSize = { cpu: '500m', memory: '256Mi' }
const scratchMounts = [
  { name: 'haywire', mountPath: clientFolder },
  { name: 'haywire-tmp', mountPath: '/tmp' },
]

export function podManifest(access: KubernetesAccess, { member, number, avoided, modest }: ClientPlan): PodManifest {
  const { attachment = '', clients, clientPod = {}, workers = [] } = access
  const { spec } = member.object
  const model = spec.containers.find(({ name }) => name === member.container)
  if (!model) throw new Error(`${member.object.metadata.name} has no container ${member.container}`)
  // A pod that only relays connections needs none of the member's secrets.
  const {
    volumes = [],
    volumeMounts = [],
    ...variables
  } = clients?.runsCommands ? settingsOf(spec, model, clients.login) : {}
  const container = {
    name: clientContainer,
    image: clients?.image ?? model.image,
    imagePullPolicy: 'IfNotPresent',
    command: idleCommand,
    workingDir: '/tmp',
    ...variables,
    volumeMounts: [...scratchMounts, ...volumeMounts],
    resources: modest ? { requests: modestSize, limits: modestSize } : usualResources(model),
    securityContext: {
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'] },
      readOnlyRootFilesystem: model.securityContext?.readOnlyRootFilesystem,
    },
  }
  const user = userOf(spec, model, modest)
  const { imagePullPolicy, resources, securityContext } = container
  const tools = { name: 'tools', image: access.image, command: copyToolsCommand, volumeMounts: scratchMounts }
  const copiesTools = tools.image !== undefined && tools.image !== container.image
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: `haywire-client-${attachment}-${number}`,
      labels: { ...clientPod.labels, [attachmentLabel]: attachment, [clientLabel]: String(number) },
      annotations: clientPod.annotations,
    },
    spec: {
      // Haywire's image runs as root, which the pod may forbid without naming a user.
      ...(copiesTools && {
        initContainers: [
          {
            ...tools,
            imagePullPolicy,
            resources,
            securityContext: { ...securityContext, runAsUser: user.runAsUser ?? nobody },
          },
        ],
      }),
      containers: [container],
      volumes: [...scratchMounts.map(({ name }) => ({ name, emptyDir: {} })), ...volumes],
      restartPolicy: 'Never',
      terminationGracePeriodSeconds: 1,
      serviceAccountName: clientPod.serviceAccountName,
      automountServiceAccountToken: false,
      securityContext: { ...user, seccompProfile: { type: 'RuntimeDefault' } },
      affinity: { nodeAffinity: awayFrom(avoided, workers) },
      hostAliases: [...(spec.hostAliases ?? []), ...(clients?.hostAliases ?? [])],
      dnsConfig: spec.dnsConfig,
      enableServiceLinks: spec.enableServiceLinks,
      imagePullSecrets: spec.imagePullSecrets,
      nodeSelector: spec.nodeSelector,
      tolerations: spec.tolerations,
    },
  }
}

/** Kubernetes deletes the Job and its pod once that has ended. The delay leaves time to read why it did not start. */
export function jobManifest({ metadata, spec }: PodManifest): object {
  const template = { metadata: { labels: metadata.labels, annotations: metadata.annotations }, spec }
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata,
    spec: { backoffLimit: 0, activeDeadlineSeconds: longestLifeS, ttlSecondsAfterFinished: 5, template },
  }
}

/**
 * A quota rejects a pod that does not state all of these. A busy worker divides its CPU by the requests, so 100m would
 * get 50 times as much as a member that requests none.
 */
function usualResources(member: PodContainer): PodContainer['resources'] {
  return {
    requests: { cpu: member.resources?.requests?.cpu === undefined ? '1m' : '100m', memory: '128Mi' },
    limits: { cpu: '2', memory: '1Gi' },
  }
}

function settingsOf(
  spec: Pod['spec'],
  { env = [], envFrom, volumeMounts = [] }: PodContainer,
  login: ClientPodSettings['login'],
): Pick<PodContainer, 'env' | 'envFrom' | 'volumeMounts'> & { volumes?: Volume[] } {
  const volumes = (spec.volumes ?? []).flatMap(onlySettings)
  const mounts = volumeMounts
    .filter(({ mountPath }) => !/^\/tmp\/?$|\/secrets\/kubernetes\.io\/serviceaccount/.test(mountPath))
    .filter(mount => volumes.some(({ name }) => name === mount.name))
  return {
    // A reference to resources may name a container that this pod lacks.
    env: [...loginVariables(login), ...env.filter(({ valueFrom }) => !valueFrom?.resourceFieldRef)],
    envFrom,
    volumeMounts: mounts.map(mount => ({ ...mount, readOnly: true })),
    volumes: volumes.filter(volume => mounts.some(({ name }) => name === volume.name)),
  }
}

/** The kubelet reads the Secret, so the user needs no right to it. */
function loginVariables(login: ClientPodSettings['login']): NonNullable<PodContainer['env']> {
  return Object.entries(login?.keys ?? {}).map(([name, key]) => ({
    name,
    valueFrom: { secretKeyRef: { name: login?.secret, key, optional: true } },
  }))
}

function onlySettings(volume: Volume): Volume[] {
  if (volume.secret ?? volume.configMap) return [volume]
  const sources = volume.projected?.sources?.filter(({ secret, configMap }) => secret ?? configMap) ?? []
  return sources.length > 0 ? [{ ...volume, projected: { ...volume.projected, sources } }] : []
}

/** The member's user can read the member's certificates, and the namespace has admitted it. */
function userOf(spec: Pod['spec'], model: PodContainer, modest = false): SecurityContext {
  const { runAsUser, runAsGroup, runAsNonRoot, fsGroup } = { ...spec.securityContext, ...model.securityContext }
  if (runAsNonRoot || runAsUser) return { runAsUser, runAsGroup, fsGroup, runAsNonRoot: true }
  return modest ? { runAsUser: nobody, fsGroup: nobody, runAsNonRoot: true } : { runAsUser, runAsGroup, fsGroup }
}

/** On a worker that no fault may hit, the pod never has to move. */
function awayFrom(avoided: readonly string[], mayBeHit: string[]): object {
  const noneOf = (workers: readonly string[]): object => ({
    matchFields: workers.map(name => ({ key: 'metadata.name', operator: 'NotIn', values: [name] })),
  })
  return {
    ...(avoided.length > 0 && {
      requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [noneOf(avoided)] },
    }),
    ...(mayBeHit.length > 0 && {
      preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, preference: noneOf(mayBeHit) }],
    }),
  }
}
