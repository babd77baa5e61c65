// A small program of ours that runs on a node for as long as a fault lasts.
import { quote } from '../access.ts'
import { python } from '../python.ts'

const fileOf = (lease: string): string => `/run/haywire-${lease}.py`
/** How `pgrep` and `pkill` know it; their own command lines have it, too, and begin otherwise. */
const called = (lease: string): string => quote(`^[^ ]*python[^ ]* ${fileOf(lease)}`)

/** Shell commands that start it. The file goes when the undo is disarmed. */
export function startProgram(lease: string, program: string, ...words: (string | number)[]): string {
  return `cat > ${fileOf(lease)} <<'EOF'
${program}EOF
setsid ${python} ${[fileOf(lease), ...words.map(word => quote(String(word)))].join(' ')} </dev/null >/dev/null 2>&1 &`
}

/** Shell commands that end it; nothing happens where it does not run. */
export function endProgram(lease: string): string {
  return `pkill -f ${called(lease)} || :`
}

/** Shell commands that print the number of its newest process; nothing where it does not run. */
export function findProgram(lease: string): string {
  return `pgrep -n -f ${called(lease)} || :`
}

/** For people. */
export function endProgramByHand(lease: string): string {
  return `pkill -f ${fileOf(lease)}`
}
