// Both SSH clients reach a console whose login asks questions, or whose connection carries only one session.
import { describe, expect, test } from 'vitest'
import { accessWith, password, passwordRef } from '../../systems/generic/appliances/appliance.ts'
import { startOpenSshLab, type OpenSshLab } from '../ssh/openssh-lab.ts'

const console = { greeting: 'fw> ', answer: () => 'Done\nfw> ' }
const terms = 'Do you accept these terms? (yes/no) :'
const typing = { verbatim: true, newSession: true } as const

describe.for(['built-in', 'OpenSSH'])('%s', client => {
  const accessTo = ({ node }: OpenSshLab) =>
    accessWith([
      {
        ssh: { ...(client === 'OpenSSH' ? { host: 'node' } : node.to), password: passwordRef },
        console: { prompt: 'fw>', answers: { 'do you accept': 'yes' } },
      },
    ])

  test('a question of the login is answered', async () => {
    await using lab = await startOpenSshLab({
      console,
      takes: ['keyboard-interactive'],
      asksAtLogin: [terms, 'Password:'],
    })
    await using access = accessTo(lab)
    expect((await access.console('a').run('go', typing)).stdout).toBe('Done\n')
    expect(lab.node.typed).toEqual([`${terms} yes`, `Password: ${password}`, 'go'])
  })

  test('a second question of the login is not', async () => {
    const asksAtLogin = [terms, 'Do you accept a reset? (yes/no)']
    await using lab = await startOpenSshLab({ console, takes: ['keyboard-interactive'], asksAtLogin })
    await using access = accessTo(lab)
    await expect(access.console('a').run('go', typing)).rejects.toThrow('Do you accept a reset?')
    expect(lab.node.typed).toEqual([`${terms} yes`])
  })

  test('each session gets its own connection if it must, and no command is typed twice', async () => {
    await using lab = await startOpenSshLab({ console, takes: ['password'], password, mostSessions: 1 })
    await using access = accessTo(lab)
    for (const command of ['one', 'bye', 'three']) await access.console('a').run(command, typing)
    expect([lab.node.typed, lab.node.logins()]).toEqual([['one', 'bye', 'three'], 3])
  })
})
