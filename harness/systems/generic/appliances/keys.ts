// The keys that say what a generic node's login leads to, if it has one.
import { z } from 'zod'
import { selectivePattern, shellCommand } from '../../../target/keys/fields.ts'
import { answers } from '../../../target/keys/source.ts'
import { ssh } from '../../../target/schema/ssh.ts'
import { hasConsole, shellPrompt } from '../../../target/target.ts'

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
