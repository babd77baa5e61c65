// The files from which kubectl reads its contexts.
import { statSync } from 'node:fs'
import { homedir } from 'node:os'
import { delimiter, join, resolve } from 'node:path'
import type { KubernetesAccess } from '../target/target.ts'

/** The KUBECONFIG of this shell, with absolute paths. */
export function ownKubeconfig(): string {
  const files = (process.env.KUBECONFIG || join(homedir(), '.kube', 'config')).split(delimiter).filter(Boolean)
  return files.map(file => resolve(file)).join(delimiter)
}

/** Changes whenever a file of the kubeconfig does. */
export function kubeconfigStamp({ kubeconfig = ownKubeconfig() }: Pick<KubernetesAccess, 'kubeconfig'>): string {
  return kubeconfig
    .split(delimiter)
    .map(file => `${file} ${statSync(file, { throwIfNoEntry: false })?.ctimeMs}`)
    .join()
}
