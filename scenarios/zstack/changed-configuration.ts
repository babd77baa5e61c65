// A configuration that is imported reaches all nodes at once, and the management VM when it is switched off from inside.
import { message } from 'haywire'
import {
  configured,
  currentConfiguration,
  expectConfiguration,
  expectExported,
  expectFirstPassword,
  expectNameServer,
  haltVm,
  importAnew,
  vmPassword,
  withNameServer,
  zstackScenario,
} from 'haywire/zstack'

export default zstackScenario(
  'zstack/changed-configuration',
  {
    title:
      'An imported configuration is on all nodes, and takes effect when the management VM is switched off from inside',
    covers: ['ZST-41', 'ZST-45'],
    checks: ['one-configuration'],
    limit: '8min',
    needs: ['root-shell', 'vm-login'],
  },
  async zstack => {
    const { cluster, story, patience } = zstack
    const holder = await zstack.holder()
    const present = await currentConfiguration(zstack, holder)
    const changed = withNameServer(present)

    story.stage('steady')
    await expectNameServer(zstack, { asked: false, rows: ['ZST-41'] })
    story.stage('fault')
    // The memory can be changed, too. It is set back before the VM starts anew: a host may have no more to give.
    await using noted = await cluster.inject(configured(holder, {}))
    for (const memory of [Number(present.MemorySizeInGB) + 1, present.MemorySizeInGB])
      await importAnew(zstack, holder, { ...present, MemorySizeInGB: memory }, { rows: ['ZST-41'] })
    await noted.heal()
    await using imported = await cluster.inject(configured(holder, changed))
    story.stage('observe')
    await expectConfiguration(zstack, { ...present, ...changed }, { within: patience.shown, rows: ['ZST-41'] })
    await expectExported(zstack, holder, { ...present, ...changed }, { rows: ['ZST-41'] })
    // Importing alone touches no running VM.
    await expectNameServer(zstack, { asked: false, rows: ['ZST-41'] })

    story.stage('fault')
    // Where the password itself is the way in, it has to stay.
    const { ssh } = cluster.target.managementVm
    await using secret = ssh?.password === undefined ? await cluster.inject(vmPassword(holder)) : undefined
    await using halted = await cluster.inject(haltVm(holder))
    story.stage('observe')
    await expectNameServer(zstack, { asked: true, rows: ['ZST-41'] })
    // What was changed inside is in its image.
    if (secret) await expectFirstPassword(zstack, holder, { accepted: false, rows: ['ZST-45'] })
    await zstack.expectAcknowledged(
      message(
        'step.zones-acknowledged-by-vm-with-its-new-configuration',
        'zones are acknowledged by the VM with its new configuration',
      ),
      { rows: ['ZST-41'] },
    )
    await zstack.expectWhole(holder, { within: patience.rejoined, rows: ['ZST-41'] })

    story.stage('heal')
    await halted.heal()
    await secret?.heal()
    await imported.heal()
    await using haltedAgain = await cluster.inject(haltVm(holder))
    story.stage('settle')
    await expectNameServer(zstack, { asked: false, rows: ['ZST-41'] })
    await haltedAgain.heal()
    await zstack.expectHostsConnected({ within: patience.hosts })
  },
)
