// Deploys examples/kubernetes/ on the lab, and removes them again.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseDocument } from 'yaml'
import { containerOf, loadImage, workers, type KubernetesLab } from '../../containers/kubernetes/lab.ts'
import { quiet, shown } from '../stages.ts'

export interface Example {
  /** the name of its folder, image and StatefulSet */
  software: string
  imageFolder: string
  /** a text of its manifest, and what replaces it */
  defect?: [string, string]
}

const etcd: Example = { software: 'etcd', imageFolder: 'examples/compose' }
const patroni: Example = { software: 'patroni', imageFolder: 'examples/kubernetes/patroni' }

export const examples = {
  etcd,
  'etcd-dead-pod': { ...etcd, defect: ['spec: { selector:', 'spec: { publishNotReadyAddresses: true, selector:'] },
  patroni,
  'patroni-async': { ...patroni, defect: ["SYNCHRONOUS_MODE, value: 'true'", "SYNCHRONOUS_MODE, value: 'false'"] },
} satisfies Record<string, Example>

export function manifestOf({ software, defect }: Example): string {
  const text = readFileSync(`examples/kubernetes/${software}/manifest.yaml`, 'utf8')
  return defect ? text.replace(...defect) : text
}

/**
 * Returns the path of a target that is named after the namespace, and may also drain the workers and cut their power.
 * Returns undefined if the cluster did not form.
 */
export async function deploy(lab: KubernetesLab, example: Example, namespace: string): Promise<string | undefined> {
  const { software, imageFolder } = example
  await loadImage(lab, `localhost/${software}:example`, imageFolder)
  const manifest = join(lab.dir, `manifest-${namespace}.yaml`)
  const head = `apiVersion: v1\nkind: Namespace\nmetadata: { name: ${JSON.stringify(namespace)} }\n---\n`
  writeFileSync(manifest, head + manifestOf(example))
  const kubectl = kubectlIn(lab, namespace)
  if (!(await quiet(`${namespace}: deploy`)`${kubectl} apply --filename ${manifest}`).ok) return undefined
  if ((await quiet(`${namespace}: start`)`${kubectl} rollout status statefulset ${software} --timeout=5m`).ok)
    return writeTarget(lab, example, namespace)
  await shown(`${namespace}: events`)`${kubectl} get pods,events`
  await shown(`${namespace}: logs`)`${kubectl} logs --prefix --selector ${`app=${software}`}`
  return undefined
}

export async function undeploy(lab: KubernetesLab, namespace: string): Promise<void> {
  await quiet(`${namespace}: remove`)`${kubectlIn(lab, namespace)} delete namespace ${namespace} --timeout=2m`
}

function kubectlIn({ dir }: KubernetesLab, namespace: string): string[] {
  return ['kubectl', `--kubeconfig=${join(dir, 'kubeconfig')}`, `--namespace=${namespace}`]
}

function writeTarget(lab: KubernetesLab, { software }: Example, namespace: string): string {
  const target = parseDocument(readFileSync(`examples/kubernetes/${software}/target.yaml`, 'utf8'))
  const containers = Object.fromEntries(workers.map(worker => [worker, containerOf(lab, worker)]))
  target.set('name', namespace)
  target.setIn(['kubernetes', 'namespace'], namespace)
  target.setIn(['kubernetes', 'workers'], workers)
  target.set('power', { driver: 'engine', socket: lab.engine.socket, containers })
  const file = join(lab.dir, `target-${namespace}.yaml`)
  writeFileSync(file, target.toString({ lineWidth: 0 }))
  return file
}
