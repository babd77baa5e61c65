// Finds the folder in which an engine stores its images. Docker 29 stores them in containerd's folder.

/** The relevant fields of the response to `GET /info`. */
export interface StoreInfo {
  DockerRootDir: string
  DriverStatus?: [string, string][] | null
  /** since Docker 27 */
  Containerd?: { Address?: string }
}

/** The socket of the host-wide containerd. If there is none, Docker starts a containerd in its own folder. */
export const hostContainerd = '/run/containerd/containerd.sock'

export function imageFolder(
  { DockerRootDir, DriverStatus, Containerd }: StoreInfo,
  readFile: (path: string) => string | undefined,
): string {
  const inContainerd = (DriverStatus ?? []).some(([, value]) => value === 'io.containerd.snapshotter.v1')
  if (!inContainerd || (Containerd?.Address ?? hostContainerd) !== hostContainerd) return DockerRootDir
  const [settings = ''] = (readFile('/etc/containerd/config.toml') ?? '').split(/^\s*\[/m)
  return /^\s*root\s*=\s*(["'])(.+)\1/m.exec(settings)?.[2] ?? '/var/lib/containerd'
}
