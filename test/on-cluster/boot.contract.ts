// A node with systemd boots on cgroup v2, whichever version this host has. A node that dies shows its own output.
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { clusterIn } from '../../app/targets/cluster-folder.ts'
import { labDir } from '../../app/targets/twins.ts'
import { downTwin, ensureTwinImage, upTwin } from '../../containers/twin-up.ts'
import { firstVariant } from '../../containers/twin.ts'
import { openEngine } from '../../harness/engine/open.ts'
import { dockerContainers } from '../../harness/engine/power.ts'
import { identityOf } from '../../harness/host/process-identity.ts'
import { untilEnd } from '../until-end.ts'

const say = () => undefined
const engine = await openEngine(say)
const plain = clusterIn(join(import.meta.dirname, 'plain'))!
const image = await ensureTwinImage(engine, plain, say)
const name = `boot-${process.pid}`

/** Boots the nodes with the read-only cgroup2 mount that an engine gives them on a current host. */
function bootOnCgroup2(boot?: string[]) {
  const mounts = `set -e; cd /sys/fs; umount --lazy cgroup
mount -t cgroup2 cgroup2 cgroup; mount -o remount,bind,ro cgroup; exec "$@"`
  const lab = { name, dir: labDir(name), say, image, defects: [], owner: identityOf(process.pid), signal: untilEnd() }
  onTestFinished(async () => void (await downTwin(engine, lab)))
  const node: typeof plain.node = (...which) => {
    const usual = plain.node(...which)
    const command = ['unshare', '--cgroup', 'sh', '-c', mounts, '-', ...(boot ?? usual.needs.command ?? [])]
    return { ...usual, needs: { ...usual.needs, command } }
  }
  return upTwin(engine, { ...plain, node }, { ...lab, demonstration: firstVariant(plain), wanted: new Set() })
}

test('systemd starts its services on cgroup v2', async () => {
  await bootOnCgroup2()
  const events = ['head', '-1', '/sys/fs/cgroup/system.slice/web.service/cgroup.events']
  const { output } = await dockerContainers(engine.socket).execute(`${name}-node-1`, events)
  expect(output.trim()).toBe('populated 1')
})

test('a systemd that cannot write to its cgroups is quoted', async () => {
  await expect(bootOnCgroup2(['/sbin/init'])).rejects.toThrow(
    /node-\d exited with code 255\. Its last output:\n.*Read-only file system/s,
  )
})
