// Runs Haywire's Python scripts on other machines by sending them over stdin, so that nothing has to be installed.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { quote } from '../access.ts'
import { clocksInNs, python } from '../python.ts'

export function scriptOnNode(name: string): string {
  return readFileSync(join(import.meta.dirname, 'on-node', name), 'utf8')
}

/** A shell command that reads `script` from stdin and runs it. Any further input goes to the script. */
export function runFromStdin(script: string, name: string, options: object): string {
  // Read exactly the script's length, unbuffered, as Python's buffer would swallow the input that follows.
  const reader = `import os
${clocksInNs}
code, left = b'', ${Buffer.byteLength(script)}
while left:
    part = os.read(0, left)
    if not part:
        raise SystemExit('the script was cut off')
    code, left = code + part, left - len(part)
exec(compile(code, '${name}', 'exec'))`
  return `exec ${python} -c ${quote(reader)} ${quote(JSON.stringify(options))}`
}

/** The script with its options built in, for options that the node's process list must not show. */
export function withOptions(script: string, options: object): string {
  const encoded = Buffer.from(JSON.stringify(options)).toString('base64')
  // Decoded as an argument would be, on Python 2 and 3.
  return `import base64, os, sys; sys.argv[1] = getattr(os, 'fsdecode', str)(base64.b64decode('${encoded}'))\n${script}`
}
