import { expect, test } from 'vitest'
import { imageFolder, type StoreInfo } from '../../../harness/engine/image-folder.ts'

const DockerRootDir = '/var/lib/docker'
const DriverStatus: StoreInfo['DriverStatus'] = [['driver-type', 'io.containerd.snapshotter.v1']]
const unset = 'version = 3\n[plugins."io.containerd.cri"]\n  root = "/elsewhere"\n'

test.each<[string, StoreInfo, string | undefined, string]>([
  [
    'of Docker itself',
    { DockerRootDir, DriverStatus: [['Backing Filesystem', 'extfs']] },
    'root = "/data"',
    DockerRootDir,
  ],
  ['of the containerd of the host', { DockerRootDir, DriverStatus }, undefined, '/var/lib/containerd'],
  ['of one whose settings do not speak of it', { DockerRootDir, DriverStatus }, unset, '/var/lib/containerd'],
  [
    'of one that was given another',
    { DockerRootDir, DriverStatus, Containerd: { Address: '/run/containerd/containerd.sock' } },
    `version = 3\nroot = '/data/containerd'\n`,
    '/data/containerd',
  ],
  [
    'of a containerd that Docker has started',
    { DockerRootDir, DriverStatus, Containerd: { Address: '/var/run/docker/containerd/containerd.sock' } },
    `root = '/data/containerd'\n`,
    DockerRootDir,
  ],
])('images are in the folder %s', (_, info, settings, folder) => {
  expect(imageFolder(info, path => (path === '/etc/containerd/config.toml' ? settings : undefined))).toBe(folder)
})
