// Builds a substitute for node:26-trixie-slim without a registry, from the base image and this machine's Node and npm.
import { cpSync, mkdirSync, mkdtempDisposableSync, realpathSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { getCACertificates } from 'node:tls'
import { $ } from 'zx/core'
import { ensureBase } from '../../harness/engine/base.ts'
import type { Engine } from '../../harness/engine/engine.ts'
import { findProgram } from '../../harness/host/programs.ts'

const dockerfile = `ARG BASE
FROM \${BASE}
COPY files/ /
ARG REGISTRY
ENV NODE_EXTRA_CA_CERTS=/etc/npm-ca.pem npm_config_registry=\${REGISTRY}
RUN find /etc/apt -type f -path '*sources*' -exec sed -i s/bookworm/trixie/g {} + \\
 && echo force-unsafe-io > /etc/dpkg/dpkg.cfg.d/unsafe-io \\
 && apt-get update && apt-get install --yes --no-install-recommends libatomic1 \\
 && ln -s ../lib/npm/bin/npm-cli.js /usr/local/bin/npm
`

/** Resolves with its tag. It uses the same npm registry and certificates as this machine. */
export async function ensureNodeImage(engine: Engine, say: (line: string) => void): Promise<string> {
  const tag = `haywire/test-node:${process.version}`
  if (await engine.hasImage(tag)) return tag
  using folder = mkdtempDisposableSync(join(tmpdir(), 'haywire-test-'))
  const files = join(folder.path, 'files')
  cpSync(process.execPath, join(files, 'usr/local/bin/node'))
  cpSync(join(realpathSync(findProgram('npm') ?? 'npm'), '../..'), join(files, 'usr/local/lib/npm'), {
    recursive: true,
  })
  mkdirSync(join(files, 'etc'))
  writeFileSync(join(files, 'etc/npm-ca.pem'), getCACertificates().join('\n'))
  writeFileSync(join(folder.path, 'Dockerfile'), dockerfile)
  const args = { BASE: (await ensureBase(engine, say)).tag, REGISTRY: (await $`npm config get registry`).stdout.trim() }
  await engine.buildImage(tag, folder.path, { args, content: process.version, say })
  return tag
}
