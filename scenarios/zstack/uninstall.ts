// `zsha uninstall` removes the HA suite from all nodes, but only with its long option. The management VM's image stays.
import { scenario } from 'haywire'
import {
  currentConfiguration,
  expectImage,
  expectNoSuite,
  expectStopped,
  expectUninstallWarns,
  hostLate,
  uninstall,
} from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: "HA suite uninstalled: removed from all nodes only when confirmed, and the management VM's image stays",
    uses: ['recorder'],
    disruption: 'procedure',
    checks: ['no-split-brain', 'business-vms-run-once', 'console-as-documented'],
    limits: { hostLateMs: hostLate },
    covers: ['ZST-48', 'ZST-49'],
    timeout: '6min',
    destroys: 'for good',
  },
  async t => {
    const { zstack, cluster } = t
    const primary = await zstack.primary()
    const configuration = await currentConfiguration(zstack, primary)

    t.stage('observe')
    await expectUninstallWarns(zstack, primary, { rows: ['ZST-48'] })
    await zstack.expectHealthy(primary, { rows: ['ZST-48'] })
    await expectStopped(zstack, primary, { rows: ['ZST-49'] })
    await uninstall(zstack, primary, { rows: ['ZST-49'] })
    for (const node of cluster.nodes) await expectNoSuite(zstack, node, ['ZST-49'])
    await expectImage(zstack, configuration, { rows: ['ZST-49'] })
  },
)
