// Keeps a plan from repeating a script for each node and each scenario.

/** The scripts that were printed in full, by their text without addresses. */
export type ShownScripts = Map<string, { script: string; place: string }>

const address = /\b\d+(?:\.\d+){3}\b/g
const addressList = new RegExp(`${address.source}(?:, ${address.source})*`, 'g')

/** The whole command the first time, and then its first line. `place` names the scenario. */
export function shownOnce(command: string, place: string, scripts: ShownScripts): string {
  // The same script may run on another node.
  const script = command.replace(/^[^\n:]*: /, '')
  const shape = script.replaceAll(addressList, 'ADDRESSES')
  const first = scripts.get(shape)
  if (!first) {
    scripts.set(shape, { script, place })
    return command
  }
  const where = first.place === place ? 'above' : `in ${first.place}`
  const but = first.script === script ? '' : `, but with ${[...new Set(script.match(address))].join(', ')}`
  return command.replace(/\n.*/s, () => ` … (as ${where}${but})`)
}
