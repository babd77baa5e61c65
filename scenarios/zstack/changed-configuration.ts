// An imported configuration reaches all nodes at once, and the management VM once it is halted from inside.
import { message, scenario } from 'haywire'
import {
  importConfig,
  currentConfiguration,
  expectConfiguration,
  expectExported,
  expectFirstPassword,
  expectNameServer,
  haltVm,
  reimport,
  vmPassword,
  withNameServer,
} from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title:
      'Configuration imported: all nodes have it, and it takes effect when the management VM is halted from inside',
    needs: ['root-shell', 'vm-login'],
    disruption: { failure: 'graceful-stop' },
    checks: ['one-configuration'],
    exemptions: [
      {
        checks: ['no-sporadic-read-errors', 'no-sporadic-write-errors', 'console-answers-in-time', 'service-responds'],
        during: 'fault',
        why: message('exemption.vm-stopped', 'the scenario stops the management VM on purpose'),
      },
    ],
    covers: ['ZST-41', 'ZST-45'],
    timeout: '8min',
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const primary = await zstack.primary()
    const present = await currentConfiguration(zstack, primary)
    const changed = withNameServer(present)

    t.stage('steady')
    await expectNameServer(zstack, { asked: false, rows: ['ZST-41'] })
    t.stage('fault')
    // Change the memory size too, but restore it before the VM restarts: the host may have no memory to spare.
    await using noted = await cluster.inject(importConfig(primary, {}))
    for (const memory of [Number(present.MemorySizeInGB) + 1, present.MemorySizeInGB])
      await reimport(zstack, primary, { ...present, MemorySizeInGB: memory }, { rows: ['ZST-41'] })
    await noted.heal()
    await using imported = await cluster.inject(importConfig(primary, changed))
    t.stage('observe')
    await expectConfiguration(zstack, { ...present, ...changed }, { within: timeouts.shown, rows: ['ZST-41'] })
    await expectExported(zstack, primary, { ...present, ...changed }, { rows: ['ZST-41'] })
    // An import does not affect the running VM.
    await expectNameServer(zstack, { asked: false, rows: ['ZST-41'] })

    t.stage('fault')
    // If Haywire logs in to the VM with the password, it must not change that password.
    const { ssh } = cluster.target.managementVm
    await using secret = ssh?.password === undefined ? await cluster.inject(vmPassword(primary)) : undefined
    await using halted = await cluster.inject(haltVm(primary))
    t.stage('observe')
    await expectNameServer(zstack, { asked: true, rows: ['ZST-41'] })
    // A password changed inside the VM is stored in its image, so it survives the restart.
    if (secret) await expectFirstPassword(zstack, primary, { accepted: false, rows: ['ZST-45'] })
    await zstack.expectAcknowledged(
      message(
        'step.zones-acknowledged-by-vm-with-its-new-configuration',
        'the VM accepts new zones with its new configuration',
      ),
      { rows: ['ZST-41'] },
    )
    await zstack.expectHealthy(primary, { within: timeouts.rejoined, rows: ['ZST-41'] })

    t.stage('heal')
    await halted.heal()
    await secret?.heal()
    await imported.heal()
    await using haltedAgain = await cluster.inject(haltVm(primary))
    t.stage('settle')
    await expectNameServer(zstack, { asked: false, rows: ['ZST-41'] })
    await haltedAgain.heal()
    await zstack.expectHostsConnected({ within: timeouts.hosts })
  },
)
