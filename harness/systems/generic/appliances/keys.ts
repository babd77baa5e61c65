// The keys that say what a generic node's login leads to, if it has one.
import { z } from 'zod'
import { selectivePattern, shellCommand } from '../../../target/keys/fields.ts'
import { answers } from '../../../target/keys/source.ts'
import { ssh } from '../../../target/schema/ssh.ts'
import { hasConsole, hasShell, shellPrompt, type TargetNode } from '../../../target/target.ts'

export const loginKeys = {
  ssh: ssh.optional().describe('The login, if there is one: a host as you give it to `ssh`, or its keys.'),
  console: z
    .strictObject({
      entry: shellCommand.optional().describe('The command that opens the console, if the login gives a shell.'),
      prompt: z.string().trim().min(1).default(shellPrompt).describe("What the console's prompt ends with."),
      answers: answers.optional().describe('What to type at a question after the login, or after any command.'),
      errors: selectivePattern
        .optional()
        .describe('A regular expression for the lines by which it rejects a command, besides the usual ones.'),
    })
    // The space tells a console with this prompt from a node without one.
    .overwrite(given => (hasConsole({ console: given }) ? given : { ...given, prompt: `${shellPrompt} ` }))
    .default({ prompt: shellPrompt })
    .meta({ variableDefault: true, description: "The product's console, into which commands are typed as written." }),
  unwrapped: z
    .boolean()
    .optional()
    .describe('`true` to send commands as written, if the login is no Unix shell, as on Windows.'),
}

/** A Unix login as root is also a root shell. Any other login cannot be asked for the node's address. */
export function withImpliedAccess(node: TargetNode): TargetNode {
  if (!node.ssh) return node
  // The files that `lab up` of earlier releases wrote have the default prompt.
  if (node.root && node.console.prompt.trim() === shellPrompt)
    return { ...node, console: { ...node.console, prompt: shellPrompt } }
  if (hasShell(node)) return !node.root && node.ssh.user === 'root' ? { ...node, root: node.ssh } : node
  const { discoverAddress, ...known } = node
  return discoverAddress ? { ...known, addresses: { public: node.ssh.openSsh?.hostName ?? node.ssh.host } } : node
}
