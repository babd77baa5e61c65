// The style sheet and the script of report.html, each joined into one text so that the page can embed it.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'

export const style = ['style.css', 'page/investigation.css', 'page/test-plan.css'].map(read).join('\n')

/** A module comes after those that it imports. */
const modules = [
  'data',
  'drawing',
  'client-lanes',
  'scenario-lanes',
  'readout',
  'legend',
  'timeline',
  'log-view',
  'main',
]

/** An inline script cannot import files. The modules share one scope instead, so their top-level names must differ. */
export const script = modules
  .map(name => read(`page/${name}.js`).replaceAll(/^(?:import [^']+'[^']+'$|export )/gm, ''))
  .join('\n')

/** Browsers normalize line ends before they compare an inline text with its hash. */
function read(path: string): string {
  return readFileSync(join(import.meta.dirname, path), 'utf8').replaceAll('\r\n', '\n')
}
