// A node behind a jump host, both on loopback, with an SSH configuration in which `ssh node` works.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import ssh2 from 'ssh2'
import { vi } from 'vitest'
import { ssh } from '../../../../harness/target/schema/ssh.ts'
import type { SshAccess } from '../../../../harness/target/target.ts'
import { startSshServer, type TestServer } from './ssh-server.ts'

export interface OpenSshLab extends AsyncDisposable {
  gate: TestServer
  node: TestServer
  folder: string
  /** by `HOST:PORT` as the jump host is asked for it, the port on loopback; any other destination is silent */
  behind: Map<string, number>
  /** the login that a target file's `ssh` key gives */
  login(written?: unknown): SshAccess
}

const { private: userKey } = ssh2.utils.generateKeyPairSync('ecdsa', { bits: 256 })

export async function startOpenSshLab({
  config = '',
  known = ['gate', 'node'],
  ...ofNode
}: { config?: string; known?: ('gate' | 'node')[] } & Parameters<typeof startSshServer>[0] = {}): Promise<OpenSshLab> {
  const node = await startSshServer({ takes: ['publickey'], ...ofNode })
  const behind = new Map([['node.lab.invalid:22', node.to.port]])
  const gate = await startSshServer({ takes: ['publickey'], forwards: (host, port) => behind.get(`${host}:${port}`) })
  const folder = mkdtempSync(join(tmpdir(), 'haywire-test-ssh-'))
  const names = { gate: `[127.0.0.1]:${gate.to.port}`, node: 'node.lab.invalid' }
  writeFileSync(join(folder, 'id'), userKey, { mode: 0o600 })
  writeFileSync(join(folder, 'known_hosts'), known.map(host => `${names[host]} ${node.to.hostKey}\n`).join(''))
  writeFileSync(
    join(folder, 'config'),
    `${config}
Host gate
  HostName 127.0.0.1
  Port ${gate.to.port}
Host node
  HostName node.lab.invalid
  ProxyJump gate
Host *
  User root
  IdentityAgent none
  IdentityFile ${folder}/id
  UserKnownHostsFile ${folder}/known_hosts
  GlobalKnownHostsFile /dev/null
`,
  )
  vi.stubEnv('HAYWIRE_SSH_CONFIG', join(folder, 'config'))
  return {
    gate,
    node,
    folder,
    behind,
    login: (written = 'node') => ssh.parse(written),
    async [Symbol.asyncDispose]() {
      await Promise.all([gate[Symbol.asyncDispose](), node[Symbol.asyncDispose]()])
      rmSync(folder, { recursive: true })
    },
  }
}
