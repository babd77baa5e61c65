// The keys that differ in a target file whose nodes are pods.
import { z } from 'zod'
import { name } from '../../target/keys/fields.ts'
import { sidecarCapabilities } from './container-schema.ts'

/** Whether a target file's content asks for this schema. */
export function namesPods(content: unknown): boolean {
  return 'kubernetes' in Object(content)
}

const text = (form: RegExp, error: string): z.ZodString => z.string({ error }).regex(form, { error, abort: true })

/** A selector with only `!=`, `notin` or `!KEY` would match the pods of every other application. */
const requiresLabel = /(?:^|,)(?![^(]*\))\s*[\w./-]+\s*(?:=|\sin\s*\(|,|$)/

export const kubernetesSchema = z.strictObject({
  context: text(/^\S.*$/, 'must name a context of your kubeconfig; Haywire never uses the current one').describe(
    'The context in your kubeconfig. Haywire never uses the current one.',
  ),
  namespace: text(/^[a-z\d](?:[a-z\d-]*[a-z\d])?$/, 'must be the name of a namespace').describe(
    'The namespace of the pods.',
  ),
  selector: text(requiresLabel, 'must be written as for `kubectl -l` and require a label, such as `app=db`').describe(
    'The labels of the pods that are the nodes, as for `kubectl get pods -l`.',
  ),
  container: name
    .optional()
    .describe('The container that runs the software. Default: the one that `recognize` marks, or the default one.'),
  image: text(/^\w\S*$/, 'must be the name of an image')
    .optional()
    .describe("The image of Haywire's sidecars and client pod. It needs `sh`. Default: that of the members."),
  workers: z
    .array(name)
    .optional()
    .describe('The workers that Haywire may drain or power off, with everything that runs on them.'),
  workersMayBeReplaced: z
    .boolean()
    .optional()
    .describe('Allows a power loss of workers in a node group, which may destroy them and their local volumes.'),
  clientPod: z
    .strictObject({
      labels: z.record(z.string(), z.string()).optional().describe('Its additional labels.'),
      annotations: z.record(z.string(), z.string()).optional().describe('Its annotations.'),
      serviceAccountName: name.optional().describe('Its service account, whose token is not mounted.'),
    })
    .optional()
    .describe('What your policies or service mesh require of the pod from which probes and clients connect.'),
})

const notForPods = z.never('is not supported for pods').optional()

export const podKeys = {
  kubernetes: kubernetesSchema.describe('The pods that are the nodes.'),
  // The reader fills them in.
  nodes: z.array(z.unknown()).describe('Leave this out: the nodes are the pods that the selector matches.'),
  client: notForPods,
  network: notForPods,
  databaseDisk: notForPods,
  dataDirectories: notForPods,
  capabilities: sidecarCapabilities,
}
