// Faults that need no shell on their victim: by a command on this host, or by a person.
import { existsSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { defineFault } from '../../../../../harness/custom/define-fault.ts'
import { needsPerson } from '../../../../../harness/fault.ts'
import { customKind, type CustomFault } from '../../../../../harness/faults/custom.ts'
import { readHistory } from '../../../../../harness/history/history.ts'
import { outlineOf } from '../../../../../harness/history/outline.ts'
import { healRun, tasksForPerson } from '../../../../../harness/leases/heal.ts'
import { leftOpen } from '../../../../../harness/leases/journal.ts'
import { Leases } from '../../../../../harness/leases/lease.ts'
import { attend } from '../../../../../harness/person.ts'
import { targetFault } from '../../../../../harness/systems/generic/operations/faults.ts'
import { accessTo, faultKinds } from '../../../../../harness/systems/index.ts'
import { aborted } from '../../../../../harness/time/deadline.ts'
import { remainingChangesIn } from '../../../../../reports/verdict/remaining-changes.ts'
import { runFiles } from '../../../../run-files.ts'
import { until } from '../../../../until-end.ts'
import { faultContract } from '../../../faults/contract.ts'
import { targetWith } from '../endpoint-target.ts'
import { observe } from '../../../../../harness/faults/custom/run.ts'

const tasks = 'do: { manual: Pull cable 3 of $HAYWIRE_NODE }, undo: { manual: Plug cable 3 into $HAYWIRE_NODE }'
const power = 'status: grep -q up link && echo on || echo off, on: echo up > link, off: exit 1'

/** The file `link` stands for a switch port. */
function lab(keys = tasks) {
  const files = runFiles()
  const link = (state: 'up' | 'down'): void => writeFileSync(join(files.folder, 'link'), state)
  link('up')
  const target = targetWith(
    'web: "http://127.0.0.1/"',
    `clientCommands: { workingDirectory: ${files.folder} }`,
    `power: { driver: commands, ${power}, workingDirectory: ${files.folder} }`,
    `faults: { cable: { ${keys}, prove: { clientCommand: cat link, expect: down, absent: up } } }`,
  )
  const parts = { ...files, access: accessTo(target), kinds: faultKinds }
  return { ...parts, parts, target, link, leases: new Leases(parts), fault: targetFault('cable', 'n1', { target }) }
}

/** For a proof that is expected to fail. */
const impatientKinds = {
  custom: {
    ...customKind,
    prove: (parameters, ...rest) => customKind.prove({ ...parameters, timeoutMs: 1 }, ...rest),
    heal: (parameters, ...rest) => customKind.heal({ ...parameters, timeoutMs: 1 }, ...rest),
  } satisfies typeof customKind,
}

faultContract({
  title: 'from the test host',
  kind: customKind,
  async open() {
    const { access, folder } = lab()
    const path = `${folder}/$HAYWIRE_NODE`
    const commands = {
      inject: { clientCommand: `touch ${path}` },
      prove: { clientCommand: `ls ${folder}`, expect: 'n1' },
      undo: { clientCommand: `rm ${path}` },
      proveUndone: { clientCommand: `test ! -e ${path}` },
    }
    const fault = defineFault({ name: 'mark', description: 'A file.', commands, timeout: '10min' })('n1')
    return { access, fault, inForce: async () => existsSync(join(folder, 'n1')) }
  },
})

test('a fault by hand begins and ends when that is measured, without an answer', async () => {
  const { leases, fault, link, faults, target } = lab()
  const asked: string[] = []
  using _ = attend(({ text }, signal) => {
    link(asked.push(text) === 1 ? 'down' : 'up')
    return aborted(signal)
  })
  expect(needsPerson(fault, faultKinds, target)).toBe(true)
  await (await leases.inject(fault)).heal()
  expect(asked).toEqual(['Pull cable 3 of n1', 'Plug cable 3 into n1'])
  expect(faults()[1]).toMatchObject({ phase: 'proven', notBefore: expect.any(Number) })
})

test('the wrong cable proves nothing, and must be plugged back in too', async () => {
  const { parts, fault } = lab()
  const asked: string[] = []
  using _ = attend(async ({ text }) => ({ by: `person ${asked.push(text)}`, via: 'terminal' }))
  await expect(new Leases({ ...parts, kinds: impatientKinds }).inject(fault)).rejects.toThrow('not proven')
  expect(asked).toEqual(['Pull cable 3 of n1', 'Plug cable 3 into n1'])
})

test('after a crash, heal says what to plug in, and keeps the lease until it is proven gone', async () => {
  const { parts, leases, fault, link, journal, target, folder } = lab()
  {
    using _ = attend((_task, signal) => (link('down'), aborted(signal)))
    await leases.inject(fault)
  }
  expect(tasksForPerson(journal, faultKinds, target)).toEqual(['to end "cable on n1": Plug cable 3 into n1'])
  const { left } = await healRun({ ...parts, kinds: impatientKinds, by: 'heal' })
  expect(left).toEqual([expect.stringMatching(/by hand: Plug cable 3 into n1$/)])
  expect(leftOpen(journal.read())).toEqual(['cable on n1'])

  // A proof that fails does not show "down" either.
  rmSync(join(folder, 'link'))
  const context = { access: parts.access, signal: new AbortController().signal }
  expect(
    (await observe('proveUndone', { fault: fault.parameters as CustomFault, node: 'n1', context })).value,
  ).toBeNull()

  link('up')
  expect((await healRun({ ...parts, by: 'heal' })).left).toEqual([])
  expect(leftOpen(journal.read())).toEqual([])
})

test('the guardian keeps the lease of a person who may still be on the way to the cable', async () => {
  const { parts, leases, fault, journal } = lab()
  let isAsked = false
  {
    using _ = attend((_task, signal) => ((isAsked = true), aborted(signal)))
    leases.inject(fault).catch(() => undefined)
    await until(() => isAsked)
  }
  expect((await healRun({ ...parts, by: 'guardian' })).left).toEqual([expect.stringContaining('may still be doing it')])
  expect(leftOpen(journal.read())).toEqual(['cable on n1'])
  await leases.healAll()
})

test('a fault that no proof has shown is listed instead of undone', async () => {
  const { parts, fault, folder } = lab("do: { clientCommand: 'true' }, undo: { clientCommand: rm link }")
  await expect(new Leases({ ...parts, kinds: impatientKinds }).inject(fault)).rejects.toThrow('not proven')
  expect(existsSync(join(folder, 'link'))).toBe(true)
  expect(remainingChangesIn(outlineOf(readHistory(join(folder, 'history.jsonl'))))).toMatchObject([
    { what: 'cable', node: 'n1', why: 'uncertain', undo: 'for n1: on the test host: rm link' },
  ])
})

test('a node that a fault has left powered off is powered on at the heal', async () => {
  const { leases, fault, phases } = lab('do: { clientCommand: echo down > link }, effect: down, mayEndByItself: true')
  await (await leases.inject(fault)).heal()
  expect(phases().at(-1)).toBe('proven-healed cable')
})

test.for([
  ['do: { manual: Pull, command: a }, undo: a', 'does not apply to `manual`'],
  ['do: a, undo: a, proveUndone: { manual: Look }', 'proveUndone'],
  ['do: { command: a, on: n2 }, undo: a', 'must be one of n1, peer'],
  ['do: { clientCommand: a, on: n1 }, undo: a', 'applies only to a `command`'],
  ['do: a, undo: a, victim: n2', 'must be one of n1'],
  ['do: a, undo: a, timeout: 5', 'must be a time with its unit'],
])('%s is refused', ([keys, message]) => {
  expect(() => lab(keys)).toThrow(message)
})
