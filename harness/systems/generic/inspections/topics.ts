// What `target new` asks about `inSync` and `checks`.
import type { Dialogue, SetupTopic } from '../../contract/setup.ts'
import { listed } from '../../../target/keys/fields.ts'
import { moments, type PageStep } from '../../../sources/keys.ts'

export const topics: SetupTopic[] = [
  {
    name: 'in-sync',
    about: 'licences or configuration that must be equal on all nodes',
    ask: dialogue => forEachEntry(dialogue, { key: 'inSync', usual: 'licence' }, askItem),
  },
  {
    name: 'checks',
    about: 'what a command or a web page must show',
    ask: dialogue => forEachEntry(dialogue, { key: 'checks', usual: 'status' }, askCheck),
  },
]

async function forEachEntry(
  dialogue: Dialogue,
  { key, usual }: { key: string; usual: string },
  askRest: (dialogue: Dialogue, entry: string) => Promise<void>,
): Promise<void> {
  let name = await dialogue.text('Name of the first one', usual)
  for (; name !== ''; name = await dialogue.text('Name of another one (Enter if there is none)')) {
    await askSource(dialogue, `${key}.${name}`)
    await askRest(dialogue, `${key}.${name}`)
  }
}

async function askSource(dialogue: Dialogue, entry: string): Promise<void> {
  const source = await dialogue.text('Command or URL that shows it; NODE as the host means each node')
  const [kind, other, question] = /^https?:\/\//.test(source)
    ? ['url', 'page', 'Does it need a browser?']
    : ['clientCommand', 'command', 'Does it run on the nodes? Otherwise it runs here']
  const key = (await dialogue.confirm(question)) ? other : kind
  dialogue.set(`${entry}.${key}`, source)
  if (key === 'page') await askPage(dialogue, entry)
  await dialogue.ask(`${entry}.expect`, 'Text that it must show (optional)')
}

async function askPage(dialogue: Dialogue, entry: string): Promise<void> {
  const user = await dialogue.text('User name, if the page has a login form')
  if (user !== '')
    dialogue.set(`${entry}.loginSteps`, [
      { fill: await dialogue.text('Label of the field for the user name', 'Username'), with: user },
      {
        fill: await dialogue.text('Label of the field for the password', 'Password'),
        with: await dialogue.secret(`Password of ${user}`, `${entry}.password`),
      },
      { click: await dialogue.text('Text of the button', 'Log in') },
    ] satisfies PageStep[])
  const clicks = await dialogue.text('Texts to click then, as in Cluster > Nodes (optional)')
  const steps = clicks.split('>').map((text): PageStep => ({ click: text.trim() }))
  if (clicks !== '') dialogue.set(`${entry}.steps`, steps)
  await dialogue.ask(`${entry}.module`, 'File with a Playwright function, for a complex page (optional)')
}

async function askItem(dialogue: Dialogue, entry: string): Promise<void> {
  await dialogue.ask(`${entry}.only`, 'Pattern for the lines to compare (optional)')
  await dialogue.ask(`${entry}.ignore`, 'Pattern for lines that may differ (optional)')
  if (await dialogue.confirm('Is it confidential? Then only digests are shown'))
    dialogue.set(`${entry}.confidential`, true)
}

async function askCheck(dialogue: Dialogue, entry: string): Promise<void> {
  await dialogue.ask(`${entry}.absent`, 'Text that it must not show (optional)')
  await dialogue.ask(`${entry}.primary`, 'Pattern whose group names the primary, such as Leader: (\\S+) (optional)')
  await dialogue.ask(`${entry}.on`, 'To check it only on some nodes: primary or standbys (optional)')
  const when = listed(await dialogue.text(`When it must hold: ${moments.join(', ')} (optional)`))
  if (when.length > 0) dialogue.set(`${entry}.when`, when)
}
