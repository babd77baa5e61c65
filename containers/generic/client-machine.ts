// A lab's client machine has the cluster's programs, so that client commands need nothing installed on this host.
import { staysRunning } from '../../harness/systems/generic/repeated-client.ts'
import { quote } from '../../harness/access.ts'
import { systemdNeeds } from '../systemd.ts'
import { loginFile } from '../twin-lab.ts'
import type { Lab, LabFile, SmallMachine } from '../twin.ts'
import { bootFile } from './boot.ts'
import { clients } from './networks.ts'

export function clientsMachine(files: LabFile[]): SmallMachine {
  const [shell, option] = systemdNeeds.command
  return {
    name: clients,
    network: 'public',
    command: [shell, option, `${bootFile.path}; mkdir -p /run/sshd; exec /usr/sbin/sshd -D -e`],
    files,
    planted: true,
    ready: 'Server listening',
  }
}

/** sshd closes a command's input when its client dies, and also after the command has exited. */
const killIfRunning = 'kill -0 $$ && kill -KILL 0'

/** Each starts a watcher and leaves the login shell to the command, with its `$$`, traps and exit code. */
const watchers = {
  withInput: `exec < <(exec 2>/dev/null; cat; ${killIfRunning}); `,
  withoutInput: `exec 3<&0 </dev/null; ({ read -r _ <&3; ${killIfRunning}; } >/dev/null 2>&1 &); exec 3<&-; `,
}

/** A command for this host that runs `command` there with these variables. Killing it also kills `command`. */
export function onClientMachine(
  lab: Pick<Lab, 'dir' | 'address'>,
  command: string,
  { variables, readsInput = false }: { variables: string[]; readsInput?: boolean },
): string {
  // SSH passes only the variables that begin with HAYWIRE_.
  const sent = variables.map((name, index) => `HAYWIRE_ENV_${index}="$${name}" `).join('')
  const received = variables.map((name, index) => `export ${name}="$HAYWIRE_ENV_${index}"; `).join('')
  const ssh = (watcher: string): string =>
    `${sent}ssh -F ${quote(loginFile(lab))} root@${lab.address(clients)} ${quote(watcher + received + command)}`
  const withInput = ssh(watchers.withInput)
  if (readsInput) return withInput
  // ssh holds the write end of its own input, so that input closes only when ssh dies.
  const withoutInput = `: | ${ssh(watchers.withoutInput)} <>/dev/stdin`
  return staysRunning(command) ? `if [ -n "$HAYWIRE_DONE" ]; then ${withInput}; else ${withoutInput}; fi` : withoutInput
}
