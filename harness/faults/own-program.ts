// Runs a small helper program on a node for as long as a fault lasts.
import { quote } from '../access.ts'
import type { FaultContext, Proof } from '../fault.ts'
import { python } from '../python.ts'
import { eventually, type PollResult } from '../time/eventually.ts'
import { whetherArmed } from './armed-undo.ts'
import { asRoot, goneWithPower, proofOf, unlessOff } from './on-node.ts'

/** A busy node takes a while to end the program and free its resources. */
const goneWithin = '20s'

const fileOf = (lease: string): string => `/run/haywire-${lease}.py`

/** Shell commands that start the program. Disarming the undo deletes its file. */
export function startProgram(lease: string, program: string, ...words: (string | number)[]): string {
  return `cat > ${fileOf(lease)} <<'EOF'
${program}EOF
setsid ${python} ${[fileOf(lease), ...words.map(word => quote(String(word)))].join(' ')} </dev/null >/dev/null 2>&1 &`
}

/** Shell commands that end the program, if it is running. */
export function endProgram(lease: string): string {
  return forEachProcess(lease, 'kill $pid 2>/dev/null || [ ! -e /proc/$pid ] || exit 1')
}

/** Shell commands that print the PID of its newest process, or nothing if it is not running. */
export function findProcessScript(lease: string): string {
  // The start time is field 22 of the file, and field 20 after the name.
  const keepNewest = `read -r stat 2>/dev/null < /proc/$pid/stat || continue
  set -- \${stat##*) }
  if [ \${20} -gt $started ] || { [ \${20} = $started ] && [ $pid -gt $newest ]; }; then newest=$pid started=\${20}; fi`
  return `newest=0 started=0\n${forEachProcess(lease, keepNewest)}\n[ $newest = 0 ] || echo $newest`
}

/** Waits until neither the program nor its undo is left on the node. */
export async function proveProgramEnded(node: string, evidence: string, context: FaultContext): Promise<Proof> {
  const observe = async (): Promise<PollResult<string>> => {
    const left = (
      await asRoot(node, `${findProcessScript(context.lease)}\n${whetherArmed(context.lease)}`, context)
    ).trim()
    return { value: left, satisfied: left === '', observed: left === '' ? evidence : `still there: ${left}` }
  }
  const waiting = { within: goneWithin, every: '100ms', signal: context.signal } as const
  const proof = await unlessOff(node, context, () => proofOf(eventually(evidence, observe, waiting)))
  return proof === 'off' ? goneWithPower : proof
}

/** The command that ends the program by hand. */
export function endProgramByHand(lease: string): string {
  return `pkill -f ${fileOf(lease)}`
}

/** Reads /proc, because minimal systems have no pgrep or pkill. Exits the shell with 1 if it cannot look. */
function forEachProcess(lease: string, commands: string): string {
  return `for tool in grep tr; do command -v $tool >/dev/null || { echo "there is no $tool" >&2; exit 1; }; done
for file in $(grep -lsF ${fileOf(lease)} /proc/[0-9]*/cmdline); do
  tr '\\0\\n' '  ' 2>/dev/null < $file | grep -q ${quote(`^[^ ]*python[^ ]* ${fileOf(lease)}`)} || continue
  pid=\${file#/proc/}; pid=\${pid%/*}
  ${commands}
done`
}
