// Reads the command line of `npm run presets`.
import { parseArgs } from 'node:util'
import { messageOf } from '../../harness/text/error-text.ts'
import { caseNames, partsOf, readCase, versions, type Case } from './cases.ts'

export interface Request {
  cases: Case[]
  /** empty for all parts */
  parts: string[]
  /** replaces the case's own image on the servers */
  image: string | undefined
}

const options = { version: { type: 'string', default: 'newest' }, image: { type: 'string' } } as const

export function requestFrom(args: string[]): Request | { mistake: string } {
  let typed
  try {
    typed = parseArgs({ args, options, allowPositionals: true })
  } catch (error) {
    return { mistake: messageOf(error) }
  }
  const [name, ...parts] = typed.positionals
  const { image, version: wanted } = typed.values
  const version = versions.find(known => known === wanted)
  if (version === undefined) return { mistake: `The versions are: ${versions.join(', ')}` }
  if (image === '' || (image !== undefined && name === undefined))
    return { mistake: '--image needs a case and a name, as in: postgres --image postgres:18' }
  if (name === undefined) return { cases: caseNames().map(each => readCase(each, version)), parts, image }

  if (!caseNames().includes(name)) return { mistake: `The cases are: ${caseNames().join(', ')}` }
  const one = readCase(name, version)
  if (parts.some(part => !partsOf(one).includes(part)))
    return { mistake: `The parts of ${name} are: ${partsOf(one).join(', ')}` }
  if (image !== undefined && one.needsOwnImage !== undefined)
    return { mistake: `${name} takes no --image: ${one.needsOwnImage}` }
  return { cases: [one], parts, image }
}
