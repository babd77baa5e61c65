// After an upgrade in the wrong order, the primary, which has no alarm, sends its system key to all peers.
import { message } from 'haywire'
import { wrongOrder } from 'haywire/expressway'

export default wrongOrder('expressway/system-key-update', {
  title: 'xCommand ForceSystemKeyUpdate on a peer without the alarm: the other peers’ system key is repaired',
  row: 'EXP-65',
  remedy: ({ console, story }, primary) =>
    story.step(
      message('step.xcommand', 'xCommand {command} on {node}', { command: 'ForceSystemKeyUpdate', node: primary }),
      () => console.enter(primary, 'xCommand ForceSystemKeyUpdate', story.signal),
    ),
})
