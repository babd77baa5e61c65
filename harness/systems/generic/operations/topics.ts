// What `target new` asks about a switchover and other faults that are the user's own commands.
import { faultEffects } from '../../../faults/custom.ts'
import type { Dialogue, SetupTopic } from '../../contract/setup.ts'
import { switchoverName } from './faults.ts'

export const topics: SetupTopic[] = [
  { name: switchoverName, about: 'a planned move of the primary role', ask: askSwitchover },
  { name: 'faults', about: 'faults of your own, such as maintenance mode', ask: askFaults },
]

async function askSwitchover(dialogue: Dialogue): Promise<void> {
  await dialogue.ask(
    `faults.${switchoverName}.do`,
    'Command on the primary that hands its role to the node $HAYWIRE_CANDIDATE (not run now)',
  )
}

async function askFaults(dialogue: Dialogue): Promise<void> {
  let name = await dialogue.text('Name of the first fault', 'maintenance-mode')
  for (; name !== ''; name = await dialogue.text('Name of another fault (Enter if there is none)')) {
    const ask = (key: string, question: string): Promise<boolean> => dialogue.ask(`faults.${name}.${key}`, question)
    await ask('do', 'Command on the primary that causes it (not run now)')
    await ask('prove', 'Command that exits 0 while it is in effect')
    await ask('undo', 'Command that removes it (not run now)')
    await ask('proveUndone', 'Command that exits 0 once it is removed (optional)')
    await ask('effect', `Its effect on the node: ${Object.keys(faultEffects).join(', ')} (optional)`)
  }
}
