// Temporarily changes the root password in the management VM.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultKind } from '../../../fault.ts'
import { message } from '../../../message.ts'
import type { ZstackTarget } from '../target.ts'
import { inVm } from '../access/vm-login.ts'
import { changedPassword, restoredByHand, type ChangedPassword } from './changed-password.ts'

/** Changes the root password in the management VM until the fault is healed. */
export function vmPassword(runsOn: NodeLike): Fault<ChangedPassword> {
  return {
    kind: 'vm-password',
    node: nameOf(runsOn),
    parameters: {},
    title: message('fault.passwd-root-in-management-vm', 'passwd root in the management VM'),
  }
}

export const vmPasswordKind: FaultKind<ChangedPassword> = {
  name: 'vm-password',
  what: "Changes the management VM's root password (passwd). Healing restores the original, even if it was changed again in the meantime.",
  effect: () => 'unharmed',
  needs: ['vm-login'],
  step: { make: node => vmPassword(node) },
  ...changedPassword({
    where: () => 'in the management VM',
    enter: (command, _node, context, given) => inVm(command, context, given),
    change: password => ({ command: 'passwd --stdin root', given: `${password}\n` }),
    // Write in place, so that a symlink stays a symlink.
    restore: `others=$(grep -v '^root:' /etc/shadow) || [ $? = 1 ] || exit 1
{ printf '%s\\n' "$line"; [ -z "$others" ] || printf '%s\\n' "$others"; } > /etc/shadow`,
    byKey(_node, { access }) {
      const { ssh } = (access.target as ZstackTarget).managementVm
      return Boolean(ssh?.privateKey ?? ssh?.agent)
    },
  }),
  undo: (_parameters, node, lease) => `as root in the management VM, which ran on ${node}: ${restoredByHand(lease)}`,
}
