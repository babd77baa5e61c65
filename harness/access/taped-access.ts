// Puts the shells and consoles of an `Access` on the tape of a saved check.
import type { Access, CommandOptions, Shell } from '../access.ts'
import { isReplaying, missing, taped } from '../tape.ts'
import { notedShell } from './noted-shell.ts'

export function tapedAccess(access: Access): Access {
  return {
    ...access,
    console: node => tapedShell(`the console of ${node}`, node, () => access.console(node)),
    root: node => tapedShell(`the root shell of ${node}`, node, () => access.root(node)),
    machine: name => tapedShell(`the machine ${name}`, name, () => access.machine(name)),
    client() {
      const shell = access.client()
      return shell && tapedShell('the client', 'the client', () => shell)
    },
    knock: (node, options) =>
      taped(
        () => ({ at: options.address ?? node, ask: 'a connection' }),
        () => access.knock(node, options),
      ),
  }
}

function tapedShell(at: string, machine: string, open: () => Shell): Shell {
  return isReplaying() ? notedShell(onTape(at, unopened), machine) : onTape(at, open())
}

function onTape(at: string, shell: Shell): Shell {
  return {
    run: (command, options = {}) =>
      taped(
        () => ({
          at,
          ask: withInput(command, options),
          called: options.evidence?.name,
          dependsOn: options.userEnv ? ['nodes', 'onNodes.env'] : ['nodes'],
        }),
        () => shell.run(command, options),
      ),
    stream: (command, options) => shell.stream(command, options),
  }
}

const refuse = (): Promise<never> => Promise.reject(missing('output of a command that keeps running'))
const unopened: Shell = { run: refuse, stream: refuse }

function withInput(command: string, { stdin, answer, answers = [] }: CommandOptions): string {
  const typed = [...(answer ? [answer] : []), ...answers].map(({ question, text }) => `at "${question}": ${text}`)
  return [command, ...typed, ...(stdin === undefined ? [] : [`input: ${stdin}`])].join('\n')
}
