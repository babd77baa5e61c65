// The management VM's root password is changed inside the VM. A node can reset it only if the configuration allows it.
import { scenario } from 'haywire'
import {
  importConfig,
  currentConfiguration,
  diskGrowth,
  expectDone,
  expectFirstPassword,
  expectRefused,
  hostLate,
  parseReset,
  plannedGap,
  viewsAgree,
  vmPassword,
} from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: "Management VM's root password changed: a node can reset it only if the configuration allows it",
    needs: ['workload', 'root-shell', 'vm-login', 'vm-key-login'],
    uses: ['recorder'],
    disruption: 'procedure',
    checks: [
      'no-split-brain',
      'no-maintenance-outage',
      'no-data-loss',
      'one-configuration',
      'every-fault-proven-and-healed',
      'no-leaked-state',
      'console-as-documented',
    ],
    limits: { plannedGapMs: plannedGap, viewsAgreeMs: viewsAgree, diskGrowthMb: diskGrowth, hostLateMs: hostLate },
    covers: ['ZST-45', 'ZST-46', 'ZST-47'],
    timeout: '6min',
  },
  async t => {
    const { zstack, cluster } = t
    const primary = await zstack.primary()
    const [node] = zstack.othersThan(primary)

    const present = await currentConfiguration(zstack, node)

    await using changed = await cluster.inject(vmPassword(primary))
    await expectFirstPassword(zstack, node, { accepted: false, rows: ['ZST-45'] })
    // If the configuration already allows the reset, the command would really reset the password.
    if (!present.AllowResetRootPassword) {
      await expectRefused(zstack, node, 'zsha reset-MNVM-password', { rows: ['ZST-47'] })
      await expectFirstPassword(zstack, node, { accepted: false, rows: ['ZST-47'] })
    }

    await using allowed = await cluster.inject(importConfig(node, { AllowResetRootPassword: true }))
    await expectDone(zstack, node, 'zsha reset-MNVM-password', {
      parse: parseReset,
      promised: { domain: /^[0-9a-f-]{36}$/ },
      rows: ['ZST-46'],
    })
    await expectFirstPassword(zstack, node, { accepted: true, rows: ['ZST-46'] })

    t.stage('heal')
    await allowed.heal()
    await changed.heal()
  },
)
