// The parser knows every key and limit that the reference of the target file lists.
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { z } from 'zod'
import { renamedKeysAt } from '../../app/input/renamed.ts'
import { fenceDevicesSchema } from '../../app/targets/fence-devices.ts'
import { targetAliases } from '../../app/targets/target-file.ts'
import { twinOfSchema } from '../../app/targets/twin-of.ts'
import { vmSchema } from '../../app/targets/vm-settings.ts'
import {
  containerTargetSchema,
  genericTargetSchema,
  podTargetSchema,
} from '../../harness/systems/generic/target-schema.ts'
import { systems } from '../../harness/systems/index.ts'
import { source } from '../../harness/target/keys/source.ts'

const all = Object.values(systems)
const schemas: Record<string, z.ZodType[]> = {
  'every system': all.map(({ targetSchema }) => targetSchema),
  'a generic cluster': [genericTargetSchema],
  'a source': [source],
  containers: [containerTargetSchema],
  Kubernetes: [podTargetSchema],
  'a cluster folder': [z.strictObject({ fenceDevices: fenceDevicesSchema, twinOf: twinOfSchema, vm: vmSchema })],
  ...Object.fromEntries(
    all.filter(({ name }) => name !== 'described').map(one => [`\`${one.name}\``, [one.targetSchema]]),
  ),
}

const sections = readFileSync('docs/reference/target-file.md', 'utf8').split(/^## /m)

test('the page has a section for each kind of file, and no other', () => {
  expect(sections.flatMap(text => /^Keys for (.*)/.exec(text)?.[1] ?? [])).toEqual(Object.keys(schemas))
})

test.for(Object.keys(schemas))('the keys for %s are accepted', title => {
  const keys = keysIn(`Keys for ${title}`)
  expect(keys.length).toBeGreaterThan(5)
  for (const schema of schemas[title]) expect(keys.filter(key => !isKnown(key, schema))).toEqual([])
})

test('the limits are accepted', () => {
  const keys = keysIn('Limits').map(key => `limits.${key}`)
  expect(keys).toContain('limits.outage')
  expect(keys.filter(key => !isKnown(key, genericTargetSchema))).toEqual([])
})

test.for([
  'vip',
  'capabilities.nft.iptables',
  'onNodes.env.NAME.isPrimary',
  'onNodes.stop.steps[].press-any',
  'power.uri (ipmi)',
  'limits.outrage',
])('%s would be noticed', key => expect(isKnown(key, genericTargetSchema)).toBe(false))

/** The keys in a section's tables, with those that a `*` stands for. A power driver follows in brackets. */
function keysIn(heading: string, prefix = ''): string[] {
  const text = sections.find(section => section.startsWith(`${heading}\n`)) ?? ''
  return [...text.matchAll(/^\| `(.+?)`( \(.+?\))? \| (.*)/gm)].flatMap(([, key, driver = '', meaning]) => {
    if (!key.startsWith(prefix)) return []
    if (!key.endsWith('*')) return key + driver
    const [, path, title] = /^The keys of `(?!nodes\[]\.ssh)(.+?)`(?: for (.+))?\./.exec(meaning) ?? []
    if (path)
      return keysIn(title ? `Keys for ${title}` : heading, `${path}.`).map(one =>
        key.replace('*', one.slice(path.length + 1)),
      )
    const ofLogin = sections.join('').match(/(?<=^\| `nodes\[]\.ssh\.)\w+/gm)
    return (meaning.includes('nodes[].ssh') ? ofLogin : keysIn('Keys for a source'))
      .filter(one => !meaning.includes(`\`${/\w+/.exec(one)}\``))
      .map(one => key.replace('*', one))
  })
}

/** Gives the key a value that nothing accepts. If the parser knows the key, it objects to that value. */
function isKnown(documented: string, schema: z.ZodType): boolean {
  const [key, driver] = documented.split(/ \(|\)/)
  const path: string[] = []
  for (const part of key.replaceAll('[]', '.0').replaceAll('NAME', 'one').split('.'))
    path.push(renamedKeysAt(path, targetAliases).find(({ name }) => name === part)?.old ?? part)
  const content = path.reduceRight((inner, part) => (part === '0' ? [inner] : { [part]: inner }), Number.NaN)
  if (driver) content.power = { driver, ...content.power }
  return wrongValues(schema.safeParse(content).error.issues).some(wrong => `${wrong}.`.startsWith(`${path.join('.')}.`))
}

function wrongValues(issues: z.core.$ZodIssue[], above: PropertyKey[] = []): string[] {
  return issues.flatMap(issue => {
    const path = [...above, ...issue.path]
    if (issue.code === 'invalid_key') return []
    return [path.join('.'), ...(issue.code === 'invalid_union' ? wrongValues(issue.errors.flat(), path) : [])]
  })
}
