// A lab's client machine has the cluster's programs, so that client commands need nothing installed on this host.
import { quote } from '../../harness/access.ts'
import { endingWithInput } from '../../harness/access/ends-with-input.ts'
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

/** The command for this host that runs `command` there with these variables. Killing the first kills the second. */
export function onClientMachine(
  lab: Pick<Lab, 'dir' | 'address'>,
  command: string,
  { variables, readsInput = false }: { variables: string[]; readsInput?: boolean },
): string {
  // SSH passes only the variables that begin with HAYWIRE_.
  const sent = variables.map((name, index) => `HAYWIRE_ENV_${index}="$${name}" `).join('')
  const received = variables.map((name, index) => `export ${name}="$HAYWIRE_ENV_${index}"; `).join('')
  const script = received + endingWithInput(`( ${command}\n)`, { readsInput })
  const ssh = `${sent}ssh -F ${quote(loginFile(lab))} root@${lab.address(clients)} ${quote(script)}`
  // A pipe that ssh has also opened for writing gives it an input that lasts as long as it does.
  return readsInput ? ssh : `: | ${ssh} <>/dev/stdin`
}
