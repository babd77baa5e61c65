// What `target new` asks about witnesses, sites, several services and active-active clusters.
import type { Dialogue, SetupTopic } from '../../contract/setup.ts'
import { listed } from '../../../target/keys/fields.ts'

/** An endpoint with NODE can be tried only once the witnesses are known. */
const beforeEndpoints = 'endpoints.service.url'
const beforePrimary = 'onNodes.isPrimary'

export const topics: SetupTopic[] = [
  { name: 'witnesses', about: 'nodes that vote, but never serve', before: beforeEndpoints, ask: askWitnesses },
  { name: 'sites', about: 'groups of nodes that can be lost together', before: beforeEndpoints, ask: askSites },
  { name: 'services', about: 'several services, each with its own primary', before: beforePrimary, ask: askServices },
  {
    name: 'active-active',
    about: 'all nodes serve at once; a node that accepts writes counts as primary',
    before: beforePrimary,
    ask: dialogue => Promise.resolve(dialogue.set('activeActive', true)),
  },
]

async function askWitnesses(dialogue: Dialogue): Promise<void> {
  for (const [key, name] of nodesIn(dialogue))
    if (dialogue.get(`${key}.role`) === undefined && (await dialogue.confirm(`Is ${name} a witness?`)))
      dialogue.set(`${key}.role`, 'witness')
  if (nodesIn(dialogue).some(([key]) => dialogue.get(`${key}.role`) !== undefined))
    await dialogue.ask('onWitnesses.healthCheck', 'Command that exits 0 on a healthy witness (optional)')
}

async function askSites(dialogue: Dialogue): Promise<void> {
  for (const [key, name] of nodesIn(dialogue))
    if (dialogue.get(`${key}.site`) === undefined) await dialogue.ask(`${key}.site`, `Site of ${name}`)
}

async function askServices(dialogue: Dialogue): Promise<void> {
  const [usual] = Object.keys(dialogue.get('endpoints') ?? {})
  for (const name of listed(await dialogue.text('Names of the services'))) {
    await dialogue.ask(`services.${name}.isPrimary`, `Node command that exits 0 on the primary of ${name}`)
    const endpoint = await dialogue.text(`Endpoint of ${name}: a URL, or the name of an earlier endpoint`, usual)
    const isNew = endpoint.includes('://')
    if (isNew) dialogue.set(`endpoints.${name}`, { url: endpoint })
    dialogue.set(`services.${name}.endpoints`, isNew ? [name] : listed(endpoint))
  }
}

/** Each node's key and name. */
function nodesIn(dialogue: Dialogue): [key: string, name: string][] {
  return (dialogue.get('nodes') as { name: string }[]).map(({ name }, index) => [`nodes.${index}`, name])
}
