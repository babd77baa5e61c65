// The message ids of texts that belong to something with an id of its own, such as a scenario or a check.
import type { Message } from '../../harness/message.ts'
import type { Glossary, GlossaryCheck } from '../glossary.ts'

export function scenarioTitle({ id, title }: { id: string; title: string }): Message {
  return { id: `scenario.${id}`, text: title }
}

export function glossaryMessages({ faults, rows, systems }: Glossary): Message[] {
  return [
    ...Object.entries(faults).map(([name, text]) => ({ id: `fault-kind.${name}`, text })),
    ...Object.entries(rows).map(([id, { statement }]) => ({ id: `requirement.${id}`, text: statement })),
    ...checkMessages(systems, 'check', check => check.statement),
    ...checkMessages(systems, 'check-title', check => check.title),
    ...Object.entries(systems).flatMap(([system, { legend, allWrites }]) => [
      ...Object.entries(legend).map(([style, text]) => ({ id: `legend.${system}.${style}`, text })),
      ...allWrites.map(({ thing }) => ({ id: `things.${thing}`, text: `${thing}s` })),
    ]),
  ]
}

/** `PREFIX.NAME`, or `PREFIX.NAME.SYSTEM` if the systems word the check differently. */
function checkMessages(
  systems: Glossary['systems'],
  prefix: string,
  textOf: (check: GlossaryCheck) => string | undefined,
): Message[] {
  const all = Object.entries(systems).flatMap(([system, { checks }]) =>
    checks.flatMap(check => {
      const text = textOf(check)
      return text ? [{ system, name: check.name, text }] : []
    }),
  )
  return all.map(({ system, name, text }) => {
    const differs = all.some(other => other.name === name && other.text !== text)
    return { id: differs ? `${prefix}.${name}.${system}` : `${prefix}.${name}`, text }
  })
}
