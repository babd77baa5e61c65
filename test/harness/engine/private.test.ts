import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { daemonArguments, daemonSettings, removeNamespaces } from '../../../harness/engine/private.ts'

test('Haywire’s own engine leaves the host unchanged, and uses only its folder', () => {
  expect(daemonArguments('/state/engine')).toMatchInlineSnapshot(`
    [
      "--config-file",
      "/state/engine/daemon.json",
      "--data-root",
      "/state/engine/data",
      "--exec-root",
      "/state/engine/exec",
      "--host",
      "unix:///state/engine/docker.sock",
      "--pidfile",
      "/state/engine/pid",
      "--iptables=false",
      "--ip6tables=false",
      "--ip-forward=false",
      "--ip-masq=false",
      "--bridge=none",
      "--userland-proxy=false",
      "--exec-opt",
      "native.cgroupdriver=cgroupfs",
      "--cgroup-parent",
      "/haywire",
      "--containerd-namespace",
      "haywire",
      "--containerd-plugins-namespace",
      "haywire-plugins",
    ]
  `)
})

test('its images are in its folder, also where Docker would give them to the containerd of the host', () => {
  expect(daemonSettings).toEqual({ features: { 'containerd-snapshotter': false } })
})

test.each([
  ['is left empty by its end', 'exit 0', []],
  [
    'another engine of ours still uses',
    `echo 'ctr: unable to delete haywire: namespace "haywire" must be empty, but it still has containers' >&2; exit 1`,
    [
      'left in the containerd of this host: ctr: unable to delete haywire: namespace "haywire" must be empty, but it still has containers',
    ],
  ],
])('of the containerd of the host it gives back what %s', (_, end, left) => {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-test-'))
  onTestFinished(() => {
    vi.unstubAllEnvs()
    rmSync(folder, { recursive: true })
  })
  const [program, socket, asked] = ['ctr', 'containerd.sock', 'asked'].map(name => join(folder, name)) as [
    string,
    string,
    string,
  ]
  writeFileSync(program, `#!/bin/sh\necho "$*" > ${asked}\n${end}\n`)
  chmodSync(program, 0o755)
  writeFileSync(socket, '')
  vi.stubEnv('PATH', folder)
  expect(removeNamespaces(socket)).toEqual(left)
  expect(readFileSync(asked, 'utf8')).toBe(`--address ${socket} namespaces remove haywire haywire-plugins\n`)
})
