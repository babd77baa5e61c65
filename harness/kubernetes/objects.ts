// The parts of Kubernetes' objects that Haywire reads.

/** Everything that Haywire creates has this label, with the attachment's id as its value. */
export const attachmentLabel = 'io.haywire.attachment'

export interface Metadata {
  name: string
  uid: string
  namespace?: string
  resourceVersion?: string
  generateName?: string
  creationTimestamp?: string
  deletionTimestamp?: string
  labels?: Record<string, string>
  annotations?: Record<string, string>
  ownerReferences?: { kind: string; name: string; uid: string; controller?: boolean }[]
}

export interface List<Item> {
  metadata?: { resourceVersion?: string }
  items: Item[]
}

export interface Pod {
  metadata: Metadata
  spec: {
    nodeName?: string
    hostname?: string
    subdomain?: string
    volumes?: Volume[]
    hostAliases?: object[]
    dnsConfig?: object
    enableServiceLinks?: boolean
    nodeSelector?: Record<string, string>
    tolerations?: object[]
    hostNetwork?: boolean
    hostPID?: boolean
    shareProcessNamespace?: boolean
    terminationGracePeriodSeconds?: number
    imagePullSecrets?: { name: string }[]
    securityContext?: SecurityContext
    resources?: PodContainer['resources']
    containers: PodContainer[]
    ephemeralContainers?: (PodContainer & { targetContainerName?: string })[]
  }
  status: {
    phase?: 'Pending' | 'Running' | 'Succeeded' | 'Failed' | 'Unknown'
    podIP?: string
    hostIP?: string
    conditions?: { type: string; status: string; reason?: string; message?: string }[]
    initContainerStatuses?: ContainerStatus[]
    containerStatuses?: ContainerStatus[]
    ephemeralContainerStatuses?: ContainerStatus[]
  }
}

export interface PodContainer {
  name: string
  image: string
  imagePullPolicy?: string
  command?: string[]
  args?: string[]
  env?: { name: string; value?: string; valueFrom?: { resourceFieldRef?: object; secretKeyRef?: object } }[]
  envFrom?: object[]
  workingDir?: string
  lifecycle?: { preStop?: { exec?: { command: string[] } } }
  volumeMounts?: { name: string; mountPath: string; readOnly?: boolean }[]
  resources?: { requests?: Record<string, string>; limits?: Record<string, string> }
  readinessProbe?: KubeletProbe
  livenessProbe?: KubeletProbe
  startupProbe?: KubeletProbe
  ports?: { name?: string; containerPort: number; protocol?: string }[]
  securityContext?: SecurityContext
}

interface KubeletProbe {
  exec?: { command: string[] }
  httpGet?: {
    scheme?: string
    host?: string
    port: number | string
    path?: string
    httpHeaders?: { name: string; value: string }[]
  }
  tcpSocket?: { port: number | string }
  grpc?: { port: number }
}

export interface Volume {
  name: string
  emptyDir?: object
  ephemeral?: object
  persistentVolumeClaim?: { claimName: string }
  hostPath?: { path: string }
  secret?: object
  configMap?: object
  projected?: { sources?: { secret?: object; configMap?: object }[] }
}

export interface SecurityContext {
  fsGroup?: number
  readOnlyRootFilesystem?: boolean
  runAsUser?: number
  runAsGroup?: number
  runAsNonRoot?: boolean
  privileged?: boolean
  seLinuxOptions?: object
  appArmorProfile?: object
  capabilities?: { add?: string[]; drop?: string[] }
}

export interface ContainerStatus {
  name: string
  containerID?: string
  ready: boolean
  restartCount: number
  state?: ContainerState
  lastState?: ContainerState
}

export interface ContainerState {
  running?: { startedAt?: string }
  waiting?: { reason?: string; message?: string }
  terminated?: { exitCode: number; reason?: string; message?: string; finishedAt?: string }
}

export interface Service {
  metadata: Metadata
  spec: {
    type?: string
    clusterIP?: string
    clusterIPs?: string[]
    selector?: Record<string, string>
    ports?: { name?: string; port: number; targetPort?: number | string; protocol?: string }[]
  }
}

/** For a pod or a worker. */
export function isReady({ status }: { status: Pick<Pod['status'], 'conditions'> }): boolean {
  return status.conditions?.some(each => each.type === 'Ready' && each.status === 'True') ?? false
}

export function hasEnded({ status: { phase } }: Pod): boolean {
  return phase === 'Succeeded' || phase === 'Failed'
}

/** In seconds. */
export function gracePeriodOf({ spec }: Pod): number {
  return spec.terminationGracePeriodSeconds ?? 30
}
