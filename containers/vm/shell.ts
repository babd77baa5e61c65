// Runs commands in a lab's virtual machine over SSH, because the container engine cannot see inside it.
import { $ } from 'zx/core'
import { quote } from '../../harness/access.ts'
import { loginFile } from '../twin-lab.ts'
import type { Lab } from '../twin.ts'

/** A machine that is still booting drops packets, and an emulated one may need seconds for the handshake. */
const connectTimeoutS = 15

/** If the machine cannot be reached, the code is 255 and the output says why. */
export async function executeInVm(
  lab: Lab,
  node: string,
  command: string[],
  input?: Buffer,
): Promise<{ code: number; output: string }> {
  const options = ['-F', loginFile(lab), '-o', 'BatchMode=yes', '-o', `ConnectTimeout=${connectTimeoutS}`]
  const run = $({ nothrow: true, quiet: true, signal: lab.signal, input: input ?? Buffer.alloc(0) })
  const ssh = run`ssh ${options} root@${lab.address(node)} ${command.map(quote).join(' ')}`
  // If the connection is refused, ssh exits before it reads its input. Its exit code reports that.
  ssh.stdin.on('error', () => undefined)
  const { exitCode, stdall } = await ssh
  lab.signal.throwIfAborted()
  return { code: exitCode ?? 255, output: stdall }
}
