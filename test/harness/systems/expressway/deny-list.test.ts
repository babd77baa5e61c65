// Haywire removes its own entries from a peer's deny list, and no others.
import { expect, test } from 'vitest'
import { ExpresswayConsole } from '../../../../harness/systems/expressway/access/console.ts'
import { Administrators } from '../../../../harness/systems/expressway/workload/administrators.ts'
import { allow, deniedOn } from '../../../../harness/systems/expressway/access/settings.ts'

const node = 'expc01'

/** A peer's console with this list, which is renumbered after each deletion unless its numbers are `fixed`. */
function peer(names, { fixed = false, onDelete = () => {}, refuses = () => false } = {}) {
  const list = names.map((name, index) => ({ id: index + 1, name }))
  const commands = []
  const shown = only =>
    list
      .filter(({ id }) => only === undefined || id === Number(only))
      .map(({ id, name }) => `*c xConfiguration Registration DenyList ${id} Pattern String: "${name}"\n`)
      .join('')
  const answer = command => {
    if (refuses(command, list)) return '\nERROR: No such element\n\n'
    const [, number] = /DenyListDelete DenyListId: (\d+)$/.exec(command) ?? []
    if (number !== undefined) {
      const at = list.findIndex(({ id }) => id === Number(number))
      if (at < 0) return '\nERROR: There is no such entry\n\n'
      list.splice(at, 1)
      if (!fixed) list.forEach((entry, index) => (entry.id = index + 1))
      onDelete(list)
      return '\nOK\n\n'
    }
    if (command.endsWith('Alternates'))
      return '\n*c xConfiguration Alternates ConfigurationPrimary: 1\n*c xConfiguration Alternates Peer 1 Address: "10.15.13.15"\n*c/end\n\nOK\n\n'
    const [, only] = /DenyList (\d+)$/.exec(command) ?? []
    return `\n${/DenyList/.test(command) ? '' : '*c xConfiguration Registration RestrictionPolicy Mode: "None"\n'}${shown(only)}*c/end\n\nOK\n\n`
  }
  const access = {
    console: () => ({
      async run(command) {
        commands.push(command)
        return { code: null, stdout: answer(command), stderr: '', tookMs: 1 }
      },
    }),
  }
  return { console: new ExpresswayConsole(access), access, commands, names: () => list.map(({ name }) => name) }
}

const ours = name => name.startsWith('hw-')

test.each([false, true])('other entries are kept, with fixed numbers: %s', async fixed => {
  const { console, names } = peer(['sales', 'hw-1', 'hw-2', 'support', 'hw-3', 'guests'], { fixed })
  expect(await allow(console, node, ours)).toEqual({ found: 3, left: 0 })
  expect(names()).toEqual(['sales', 'support', 'guests'])
})

test('no other entry is lost if an administrator deletes one meanwhile', async () => {
  let busy = true
  const { console, names } = peer(['sales', 'hw-1', 'support', 'guests', 'hw-2', 'hw-3'], {
    onDelete(list) {
      if (!busy) return
      busy = false
      list.shift()
      list.forEach((entry, index) => (entry.id = index + 1))
    },
  })
  expect(await allow(console, node, ours)).toEqual({ found: 3, left: 0 })
  expect(names()).toEqual(['support', 'guests'])
})

test('the full list is read if the console cannot show a single entry', async () => {
  const { console, names } = peer(['hw-1', 'sales', 'hw-2'], { refuses: command => /DenyList \d+$/.test(command) })
  expect(await allow(console, node, ours)).toEqual({ found: 2, left: 0 })
  expect(names()).toEqual(['sales'])
})

test('removal stops after a round in which the list does not get shorter', async () => {
  const { console, commands } = peer(['hw-1', 'hw-2'])
  const keeps = {
    settings: (...asked) => console.settings(...asked),
    enter: async (_, command) => void commands.push(command),
  }
  expect(await allow(keeps, node, ours)).toEqual({ found: 2, left: 2 })
  expect(commands.filter(command => command.includes('Delete'))).toHaveLength(2)
})

test('a list that the console rejects as unknown counts as empty', async () => {
  const { console } = peer([], { refuses: command => command.endsWith('DenyList') })
  expect(await deniedOn(console, node)).toEqual([])
})

const target = { nodes: [{ name: node, addresses: { public: '10.15.13.15' } }], web: {}, bounds: {} }

test('half of the free entries are left to administrators', async () => {
  const { access } = peer(Array.from({ length: 500 }, (_, index) => `guest-${index}`))
  const administrators = new Administrators(target, access)
  await administrators.logIn(new AbortController().signal)
  expect(administrators.room).toBe(1000)
})

test('the workload refuses a list that is nearly full', async () => {
  const { access } = peer(Array.from({ length: 2400 }, (_, index) => `guest-${index}`))
  await expect(new Administrators(target, access).logIn(new AbortController().signal)).rejects.toThrow(
    'the registration deny list of expc01 has 2400 of at most 2500 entries, too many to run a workload. Delete some entries.',
  )
})
