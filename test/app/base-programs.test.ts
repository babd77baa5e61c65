// A node is asked what it can do: BusyBox is told apart by its behaviour, and nft by the rules that the kernel accepts.
import { describe, expect, test } from 'vitest'
import { inspectAsRoot, lackingOnNode, withPrograms } from '../../app/targets/inspect-as-root.ts'
import { missingPrograms } from '../../scripts/test-programs.ts'
import { noSandbox, sandbox } from '../harness/faults/sandbox.ts'
import { memoryTarget } from '../memory-cluster.ts'
import { untilEnd } from '../until-end.ts'

const missing = missingPrograms(['busybox', 'nft', 'iptables'])
const skipped = missing ? ` (skipped: ${missing})` : noSandbox
const capabilities = { nft: true, iptables: true, recorder: false, sql: false }

/** What is found on a node whose shell has run these commands first. */
async function foundAfter(setUp: string): Promise<string[]> {
  const root = (await sandbox()).access.root('primary-node')
  return inspectAsRoot({ ...root, run: command => root.run(`${setUp}\n${command}`) }, untilEnd())
}

describe.skipIf(skipped)(`a node${skipped}`, () => {
  test('with only BusyBox is told what to install', async () => {
    const found = await foundAfter('busybox --install -s /run/bin; PATH=/run/bin')
    expect(lackingOnNode({ capabilities }, found)).toMatch(/Install these packages: bash (coreutils )?iproute2/)
  })

  test('with a backported egress hook can use nft, whatever its version', async () => {
    const found = await foundAfter('uname() { echo 5.14.0-284.el9; }')
    expect(found).toContain('nft')
    expect(lackingOnNode({ capabilities }, found)).toBeUndefined()
  })

  test('without the egress hook is partitioned by iptables, and keeps nft for DNS faults', async () => {
    const found = await foundAfter('nft() { sed s/egress/unknown/ | command nft "$@"; }')
    expect(lackingOnNode({ capabilities }, found)).toBeUndefined()
    expect(lackingOnNode({ capabilities: { ...capabilities, iptables: false } }, found)).toContain('egress hook')
    expect(withPrograms({ ...memoryTarget, capabilities }, found)).toMatchObject({
      basicNft: true,
      capabilities: { nft: false, iptables: true },
    })
  })
})
