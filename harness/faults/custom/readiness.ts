// Finds out, without changing anything, whether a user's fault could be injected, proven and undone.
import { quote } from '../../access.ts'
import { nodeOf, requireAnswer, shellOn } from '../../own-commands.ts'
import { expectsText, goesToConsole, goesToShell } from '../../source.ts'
import { hasRootShell, type Target } from '../../target/target.ts'
import { withoutSecrets } from '../../text/secrets-in-text.ts'
import {
  anyPeer,
  isOnVictim,
  machineFor,
  nothing,
  peersOf,
  withPeer,
  type Aimed,
  type CustomFault,
  type FaultStep,
} from './parameters.ts'
import { observe, runAsRoot, whyUndoIsUnsafe } from './run.ts'

/** What the target file alone rules out. */
export function whyImpossible(fault: CustomFault, node: string, target: Target): string | undefined {
  if (fault.effect === 'off' && isOnVictim(fault.commands.prove, fault, node))
    return `its proof runs on ${node}, which is down then; give \`prove\` another machine, such as \`on: peer\``
  for (const [field, step] of Object.entries(fault.commands)) {
    if (typeof step === 'string' || step.command === undefined) continue
    const name = machineFor(step, { peer: peersOf(node, target)[0], ...fault }, node)
    const machine = nodeOf(target, name)
    if (!machine) return `the target ${target.name} has no ${name === anyPeer ? 'second node' : `machine ${name}`}`
    if (!machine.ssh && !machine.pod && !hasRootShell(machine)) return `${name} has no \`ssh\` for its command`
    if (field.startsWith('prove') && goesToConsole(step, target, machine) && !expectsText(step))
      return `the console of ${name} has no exit codes, so \`${field}\` needs \`expect\`, or an error would be a proof`
  }
  return undefined
}

/** Why the fault could not be injected and proven on this node, if so. */
export async function whyNotReady(
  written: CustomFault,
  node: string,
  context: Aimed['context'],
): Promise<string | undefined> {
  const impossible = whyImpossible(written, node, context.access.target)
  if (impossible !== undefined) return impossible
  const fault = await withPeer({ fault: written, node, context })
  const aimed = { fault, node, context }
  for (const [field, step] of Object.entries(fault.commands)) {
    const why = await whyNotRunnable(field, step, aimed)
    if (why !== undefined) return `${why} (defined in ${fault.module})`
  }
  const [holds, hold] =
    typeof fault.commands.prove === 'string' ? ['exits 0', 'exit 0'] : ['holds', 'show a healthy state']
  if ((await observe('prove', aimed)).satisfied)
    return `\`prove\` already ${holds} on ${node}, so it cannot show that the fault took effect`
  const { undo = nothing, proveUndone } = fault.commands
  if (proveUndone === undefined)
    return undo === nothing
      ? undefined
      : '`undo` could delete what was there before. Add `proveUndone`, which succeeds only while nothing is to be undone'
  const { satisfied, observed } = await observe('proveUndone', aimed)
  return satisfied
    ? whyUndoIsUnsafe(aimed)
    : `${observed}. It must ${hold} before the fault, or it cannot prove the undo`
}

/** A syntax error or a refused login must not come to light only at the undo. */
async function whyNotRunnable(field: string, step: FaultStep, aimed: Aimed): Promise<string | undefined> {
  const parse = (command: string): string => `printf '%s\\n' ${quote(command)} | sh -n`
  if (typeof step === 'string') {
    const { satisfied, observed } = await runAsRoot(field, parse(step), aimed)
    return satisfied ? undefined : observed
  }
  const { access, signal } = aimed.context
  const machine = nodeOf(access.target, machineFor(step, aimed.fault, aimed.node))
  if (!machine || step.command === undefined) return undefined
  if (!goesToShell(step, access.target, machine)) {
    if (machine.name !== aimed.node) await requireAnswer(access, machine.name, signal)
    return access.whyUntypable?.(field === 'inject' ? 'do' : field, step, machine.name)
  }
  const { timeoutMs } = aimed.fault
  const { code, stderr } = await shellOn(access, machine.name).run(parse(step.command), { signal, timeoutMs })
  return code === 0 ? undefined : `\`${field}\` has a syntax error: ${withoutSecrets(stderr.trim())}`
}
