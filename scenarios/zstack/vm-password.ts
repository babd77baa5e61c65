// The management VM's root password is changed inside the VM. A node can reset it only if the configuration allows it.
import {
  configured,
  currentConfiguration,
  diskGrowth,
  expectFirstPassword,
  expectRefused,
  expectSaid,
  hostLate,
  parseReset,
  plainScenario,
  plannedGap,
  viewsAgree,
  vmPassword,
} from 'haywire/zstack'

export default plainScenario(
  'zstack/vm-password',
  {
    title: "Management VM's root password changed: a node can reset it only if the configuration allows it",
    covers: ['ZST-45', 'ZST-46', 'ZST-47'],
    checks: [
      'one-management-vm-at-a-time',
      'planned-work-interrupts-nobody',
      'no-acknowledged-zone-lost',
      'one-configuration',
      'every-fault-proven-and-healed',
      'nothing-left-behind',
      'console-as-documented',
    ],
    limits: { plannedGapMs: plannedGap, viewsAgreeMs: viewsAgree, diskGrowthMb: diskGrowth, hostLateMs: hostLate },
    limit: '6min',
    needs: ['workload', 'root-shell', 'vm-login', 'vm-key-login'],
    uses: ['recorder'],
  },
  async zstack => {
    const { cluster, story } = zstack
    const primary = await zstack.primary()
    const [node] = zstack.othersThan(primary)

    const present = await currentConfiguration(zstack, node)

    story.stage('fault')
    await using changed = await cluster.inject(vmPassword(primary))
    story.stage('observe')
    await expectFirstPassword(zstack, node, { accepted: false, rows: ['ZST-45'] })
    // If the configuration already allows the reset, the command would really reset the password.
    if (present.AllowResetRootPassword !== true) {
      await expectRefused(zstack, node, 'zsha reset-MNVM-password', { rows: ['ZST-47'] })
      await expectFirstPassword(zstack, node, { accepted: false, rows: ['ZST-47'] })
    }

    story.stage('fault')
    await using allowed = await cluster.inject(configured(node, { AllowResetRootPassword: true }))
    story.stage('observe')
    await expectSaid(zstack, node, 'zsha reset-MNVM-password', {
      parse: parseReset,
      promised: { domain: /^[0-9a-f-]{36}$/ },
      rows: ['ZST-46'],
    })
    await expectFirstPassword(zstack, node, { accepted: true, rows: ['ZST-46'] })

    story.stage('heal')
    await allowed.heal()
    await changed.heal()
  },
)
