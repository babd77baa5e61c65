// After an upgrade in the wrong order the primary, which has no alarm, gives its system key to all.
import { message } from 'haywire'
import { wrongOrder } from 'haywire/expressway'

export default wrongOrder('expressway/system-key-update', {
  title: 'xCommand ForceSystemKeyUpdate on a peer without the alarm repairs the system key of those that have it',
  row: 'EXP-65',
  remedy: ({ console, story }, primary) =>
    story.step(
      message('step.xcommand', 'xCommand {command} on {node}', { command: 'ForceSystemKeyUpdate', node: primary }),
      () => console.enter(primary, 'xCommand ForceSystemKeyUpdate', story.signal),
    ),
})
