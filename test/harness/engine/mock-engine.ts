// A mock container engine on a socket in a temporary folder. It gives the configured answers, and runs nothing.
import { mkdtempSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import { release, tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'

export interface Asked {
  method: string
  path: string
  query: URLSearchParams
}

/** `json` is one object, or for a call that reports its progress the objects one after the other. */
export interface Answer {
  status?: number
  json?: unknown
  progress?: unknown[]
}

/** Gone when the test has finished. Returns its socket. */
export async function mockEngine(answer: (asked: Asked) => Answer): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-test-'))
  const socket = join(folder, 'docker.sock')
  const server = createServer((request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? '', 'http://engine')
    const {
      status = 200,
      json,
      progress,
    } = answer({
      method: request.method ?? '',
      path: pathname,
      query: searchParams,
    })
    const lines = progress ?? (json === undefined ? [] : [json])
    request
      .resume()
      .on('end', () =>
        response
          .writeHead(status, { 'content-type': 'application/json', connection: 'close' })
          .end(lines.map(line => `${JSON.stringify(line)}\n`).join('')),
      )
  })
  await new Promise<void>(resolve => server.listen(socket, resolve))
  onTestFinished(async () => {
    await new Promise(resolve => server.close(resolve))
    rmSync(folder, { recursive: true })
  })
  return socket
}

/** What a Docker on this very host says of itself. */
export const docker = {
  OperatingSystem: 'Debian GNU/Linux 12 (bookworm)',
  OSType: 'linux',
  KernelVersion: release(),
  ServerVersion: '28.5.2',
  SecurityOptions: ['name=apparmor', 'name=seccomp,profile=builtin', 'name=cgroupns'],
  DockerRootDir: '/var/lib/docker',
  Driver: 'overlay2',
  DriverStatus: [['Backing Filesystem', 'extfs']],
}

/** What a Podman does that root has started. */
export const podman = {
  ...docker,
  OperatingSystem: 'fedora',
  ServerVersion: '5.4.2',
  SecurityOptions: ['name=seccomp,profile=default', 'name=selinux'],
  DockerRootDir: '/var/lib/containers/storage',
  BuildahVersion: '1.39.4',
  Rootless: false,
}
