// After an upgrade in the wrong order, the primary, which has no alarm, sends its system key to all peers.
import { message, scenario } from 'haywire'
import { upgradeInWrongOrder, wrongOrderOptions } from 'haywire/expressway'

export default scenario(
  {
    system: 'expressway',
    title: 'xCommand ForceSystemKeyUpdate on a peer without the alarm: the other peers’ system key is repaired',
    disruption: 'procedure',
    ...wrongOrderOptions,
    covers: ['EXP-59', 'EXP-65'],
  },
  async t => {
    await upgradeInWrongOrder(t.expressway, {
      row: 'EXP-65',
      remedy: ({ console, story }, primary) =>
        story.step(
          message('step.xcommand', 'xCommand {command} on {node}', { command: 'ForceSystemKeyUpdate', node: primary }),
          () => console.enter(primary, 'xCommand ForceSystemKeyUpdate', story.signal),
        ),
    })
  },
)
