// kdump's folder is found in each distribution's configuration, and a crash is refused if the dump may not fit there.
import { describe, expect, test } from 'vitest'
import { inspectKdump, sayNewDumps } from '../../../../harness/faults/node/kdump.ts'
import type { NodeAccess } from '../../../../harness/faults/on-node.ts'
import { untilEnd } from '../../../until-end.ts'
import { noSandbox, sandbox, type Sandbox } from '../sandbox.ts'

const node = 'primary-node'

/** A node whose kernel uses 8 MiB, and that has 4 MiB for /var. Only files say that kdump is armed. */
async function configured(file: string, text: string): Promise<NodeAccess & Pick<Sandbox, 'sh'>> {
  const { access, sh } = await sandbox()
  await sh(`set -e; cp "$(command -v awk)" /run/bin/awk
for folder in /sys/kernel /var /etc; do mount -t tmpfs -o size=4m none $folder; done
printf 'MemTotal: 10240 kB\\nCached: 2048 kB\\n' > /run/meminfo; mount --bind /run/meminfo /proc/meminfo
echo 1 > /sys/kernel/kexec_crash_loaded; mkdir /etc/default /etc/sysconfig; echo '${text}' > /etc/${file}`)
  return { access, sh, signal: untilEnd() }
}

describe.skipIf(noSandbox)(`kdump${noSandbox}`, () => {
  test.each([
    ['kdump.conf', '#path /other', '/var/crash'],
    ['kdump.conf', 'path /var/red-hat', '/var/red-hat'],
    ['default/kdump-tools', 'KDUMP_COREDIR="/var/debian"', '/var/debian'],
    ['sysconfig/kdump', 'KDUMP_SAVEDIR="file:///var/suse"', '/var/suse'],
  ])('has too little room, with %s: %s', async (file, text, folder) => {
    await expect(inspectKdump(node, await configured(file, text))).rejects.toThrow(
      `kdump may write 8 MiB to ${folder} of ${node}, where only 4 MiB are free`,
    )
  })

  test.each([
    ['kdump.conf', 'nfs store:/dumps'],
    ['sysconfig/kdump', 'KDUMP_SAVEDIR="ssh://store/dumps"'],
  ])('needs no room, with %s: %s', async (file, text) => {
    expect(await inspectKdump(node, await configured(file, text))).toEqual({ earlier: [] })
  })

  test('is ignored unless it is armed', async () => {
    const context = await configured('kdump.conf', '')
    await context.sh('echo 0 > /sys/kernel/kexec_crash_loaded')
    expect(await inspectKdump(node, context)).toBeUndefined()
  })

  test('only a new dump is named', async () => {
    const context = await configured('kdump.conf', 'path /run/crash')
    await context.sh('mkdir -p /run/crash/1 /run/crash/2; touch /run/crash/1/vmcore')
    const kdump = await inspectKdump(node, context)
    await context.sh('cd /run/crash/2; touch vmcore-dmesg.txt; head -c 1M /dev/zero > vmcore')
    expect(await sayNewDumps(kdump!, node, context)).toBe(
      'kdump wrote /run/crash/2/vmcore (1 MiB), which Haywire does not delete',
    )
  })
})
