// The keys that say what a generic node's login leads to, if it has one.
import iconv from 'iconv-lite'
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
      prompt: z
        .string()
        .trim()
        .min(1)
        .default(shellPrompt)
        .describe("What the console's prompt ends with. If it has none, the line that ends each answer, such as `OK`."),
      promptPattern: selectivePattern
        .optional()
        .describe('A regular expression for the whole prompt, if it changes completely with the mode or the role.'),
      pager: z.string().trim().min(1).optional().describe("A text of the pager's prompt, besides the usual ones."),
      singleKey: z
        .boolean()
        .optional()
        .describe('`true` if questions take one key, `false` if they need Enter. Default: found out at each question.'),
      encoding: z
        .string()
        .refine((name): boolean => iconv.encodingExists(name), 'must be an encoding, such as gbk, shift_jis or latin1')
        .optional()
        .describe('The character encoding, such as `gbk`. Default: UTF-8.'),
      answers: answers.optional().describe('What to type at a question of the login, or after any command.'),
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
