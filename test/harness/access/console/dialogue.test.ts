// A console gets no key that was not meant for it, and only a command's own output is judged.
import { beforeEach, describe, expect, test } from 'vitest'
import { simulateTime } from '../../../until-end.ts'
import { password, passwordRef } from '../../systems/generic/appliances/appliance.ts'
import { runSource } from '../../../../harness/source.ts'
import { withSources } from '../../../../harness/sources/with-sources.ts'
import { backspace, deviceWith, key, line, type Behaviour, type Step } from './device.ts'

beforeEach(simulateTime)

const log = 'Mar  3 10:15:02: %HA-5-ROLE: the peer is Active\n'
const showing = (steps: Step[], more: Partial<Behaviour> = {}) => deviceWith({ commands: { go: steps }, ...more })
const go = { command: 'go' }

describe('questions', () => {
  const [sure, erases] = ['Are you sure? [y/N] ', 'Newer data is ERASED. Are you sure? [y/N] ']
  const y = `y${backspace}`

  test.for<[string, Step[], string, string, Behaviour['console']?]>([
    ['with the same words', [sure, line, erases, line], 'y', `${y}y\r`],
    ['that is identical', [sure, line, 'It erases data.\n', sure, line], 'y', `${y}y\r`],
    ['that the target answers too', [sure, line, erases, line], 'y', `${y}y\r`, { answers: { sure: 'y' } }],
    ['after one key', [sure, key, 'y', 1000, '\nStop traffic? [y/N]', key], 'y', 'y'],
    ['after one key of a word', [sure, key, '\nStop traffic? [y/N]', key], 'yes', 'y'],
    ['long after [confirm]', ['Are you sure? [confirm]', key, 9000, '\nStop traffic [confirm]', key], 'y', 'y'],
    ['long after a key without an echo', [sure, key, 9000, '\nErase the peer? [confirm]', key], 'y', 'y'],
    ['long after a key with an echo', [sure, key, 'y', 9000, '\nErase the peer too? [Y/n]', line], 'y', y],
    ['long after a line was cleared', [sure, key, 'y', 9000, '\b \b', 9000, 'Erase the peer? [Y/n]', line], 'y', y],
    ['long after a declared key', [sure, key, 'y', 9000, '\nStop traffic?', key], 'y', 'y', { singleKey: true }],
    ['like a pager', [sure, line, 'It reboots.\nPress any key to continue (Q to quit)', key], 'y', `${y}y\r`],
    ['like a prompt', [sure, line, 'fw erase y/n>', line], 'y', `${y}y\r`],
  ])('a second question %s is not confirmed', async ([, steps, answer, typed, console]) => {
    const device = showing(steps, { console })
    const source = { command: 'go\nnext', answers: { 'Are you sure?': answer } }
    await expect(device.read(source, true)).rejects.toMatchObject({ kind: 'question' })
    expect(device.typed).toBe(`go\r${typed}`)
  })

  test('a console that neither echoes nor reacts is told how to get Enter', async () => {
    await expect(showing([sure, key, key]).read({ ...go, answers: { sure: 'y' } })).rejects.toThrow('singleKey: false')
  })

  test('an answer counts once in a whole script', async () => {
    const device = showing([sure, line])
    await expect(device.read({ command: 'go\ngo', answers: { sure: 'y' } })).rejects.toThrow('An answer counts once')
    expect(device.typed).toBe(`go\r${y}y\rgo\r`)
  })

  test('each question gets its own answer, and neither is output', async () => {
    const device = showing([sure, `\n${log}`, line, erases, line, 'Done\n'])
    const { text } = await device.read({ ...go, answers: { 'Are you sure?': 'y', ERASED: 'yes' } })
    expect([text, device.typed]).toEqual(['Done', `go\r${y}y\r${y}yes\r`])
  })

  test('a password does not become the new one', async () => {
    const device = showing(['New password: ', line])
    await expect(device.read({ ...go, answers: { Password: { secret: passwordRef } } })).rejects.toThrow('asks "New')
    expect(device.typed).not.toContain(password)
  })
})

test.for(['System is busy, try again later', '% No port 99', 'Error: no such port', `${log.repeat(5)}Invalid input`])(
  'a script stops at %j, and does not pass',
  async message => {
    const device = showing([`${message}\n`])
    expect((await device.read({ command: 'go\nshutdown', exitCode: 'any' }, true)).answer).not.toBe(true)
    expect(device.typed).toBe('go\r')
  },
)

test.for(['go', 'go\nshutdown'])('an error with a timestamp is not taken for silence: %j', async command => {
  const device = showing(['2026-03-03 10:15:02 ERROR no such port\n'])
  expect([(await device.read({ command }, true)).answer, device.typed]).toEqual([null, 'go\r'])
})

test('of a rejected command, only the line that rejects it is quoted', async () => {
  const { problem } = await showing(['% Invalid input\nKennwort: tulip\n']).read({ ...go, expect: ['idle'] })
  expect(problem).toBe('rejected the command: "% Invalid input"')
})

describe('a script', () => {
  const limit = 'Maximum number of subinterfaces (8) reached'
  const after = async (message: string, keys: object = {}, last = 'Done\n', isAction = true) => {
    const device = deviceWith({ commands: { 'interface p9': [`${message}\n`], shutdown: [last] } })
    const result = await device.read({ command: 'interface p9\nshutdown', expect: ['Done'], ...keys }, isAction)
    return { ...result, wentOn: device.typed.includes('shutdown') }
  }

  test.for<[string, object?]>([
    [limit],
    [`${limit}\nDone`],
    [limit, { expect: ['subinterfaces'] }],
    [limit, { exitCode: 'any' }],
    [`%IFMGR-3-LIMIT: ${limit}`],
    ['p9 belongs to a bundle', { expect: ['p9'] }],
    ['Port 99 does not exist'],
    ['Commit failed.'],
    ['No interface created'],
    ['Done, but on p1'],
    ['接口数量已达上限'],
    ['Entering configuration mode\nThe configuration has been changed but not committed'],
  ])('stops at %j with %j', async ([message, keys]) => {
    const problem = expect.stringContaining('is harmless, add a pattern for it to `ignore`')
    expect(await after(message, keys)).toMatchObject({ answer: null, wentOn: false, problem })
  })

  test.for<[string, object?]>([
    ['Enter configuration commands, one per line.  End with CNTL/Z.'],
    ['Building configuration...\n[OK]'],
    ['warning: uncommitted changes will be discarded on exit\nEntering configuration mode\n[edit]'],
    ['node0:\nconfiguration check succeeds\ncommit complete'],
    ['Enter system view, return user view with Ctrl+Z.'],
    ["new entry 'p9' added"],
    ['OK\n*r Result (status=OK):\n    ID: 1\n*r/end'],
    [`${log}%LINK-3-UPDOWN: Interface p9, changed state to up`],
    ['3 changed, 0 failed', { ignore: [' 0 failed'] }],
    ['Editing port 9', { expect: ['Editing port', 'Done'] }],
  ])('goes on after %j with %j', async ([message, keys]) => {
    expect(await after(message, keys)).toMatchObject({ answer: true, wentOn: true })
  })

  test('does not pass on the confirmation of an earlier line', async () => {
    expect([(await after('Done', {}, `${limit}\n`)).answer, (await after('Done', {}, '')).answer]).toEqual([null, true])
  })

  test('stops at a message that follows the prompt', async () => {
    const device = showing([{ prompt: `fw# \n${limit}\n` }])
    expect([(await device.read({ command: 'go\nshutdown' }, true)).answer, device.typed]).toEqual([null, 'go\r'])
  })

  test.for<[string, string, string, boolean]>([
    ['start', 'ha enable', 'Joining the pair', true],
    ['undo', 'ha enable', 'Joining the pair', true],
    ['stop', 'ha disable', 'Leaving the pair', false],
    ['start', 'ha enable', 'The join has failed', false],
    ['undo', 'interface p9', limit, false],
  ])('as `%s`, with %j answered by %j, goes on: %s', async ([called, line, message, wentOn]) => {
    const device = deviceWith({ commands: { [line]: [`${message}\n`], commit: ['Done\n'] } })
    const access = withSources(device.access)
    const options = { access, called, node: access.target.nodes[0], signal: new AbortController().signal }
    const [result] = await Promise.allSettled([runSource({ command: `${line}\ncommit`, expect: ['Done'] }, options)])
    expect([result.status === 'fulfilled', device.typed.includes('commit')]).toEqual([wentOn, wentOn])
  })

  test('that only reads stops if its context is in doubt', async () => {
    expect(await after(limit, {}, 'Done\n', false)).toMatchObject({ answer: null, wentOn: false })
  })

  test('may show anything, and leaves no context to the next command', async () => {
    const device = deviceWith({ commands: { 'context b': [], 'show ha': ['Role: Active\n'], go: ['Done\n'] } })
    const { answer } = await device.read({ command: 'context b\nshow ha\ngo', expect: ['Done'] }, true)
    await device.read(go)
    expect([answer, device.sessions]).toEqual([true, 2])
  })
})

describe('the echo', () => {
  const source = { command: 'sh sync | match Synchronized', expect: ['Synchronized'] }

  test.for([
    'show sync | match Synchronized\n',
    'show sync | ma\ntch Synchronized\n',
    'show sync | match \nSynchronized\n',
    '$nc | match Synchronized\n',
    'display ha state | include "Synchronized"\n',
    'sh sync | match Synchronized\nfw# show sync | match Synchronized\n',
    `sh sy\n${log}fw# sh sync | match Synchronized\n`,
    '\nfw# sh sync | match Synchronized\n',
    '',
  ])('%j is not judged', async echo => {
    const answerTo = async (output: string) =>
      (await deviceWith({ echo: () => echo, commands: { [source.command]: [output] } }).read(source)).answer
    expect(await answerTo('')).not.toBe(true)
    expect(await answerTo('HA\nState: Synchronized\n')).toBe(true)
  })

  test('without one, the first line is output', async () => {
    expect((await showing(['FAILED\nHA\n'], { echo: () => '' }).read({ ...go, absent: ['FAILED'] })).answer).toBe(false)
  })
})

describe('prompts', () => {
  test.for<[string, string, Behaviour['console']?]>([
    ['<fw-a>', '[fw-a]'],
    ['HRP_M<fw>', 'HRP_S[~fw-GigabitEthernet0/0/1]'],
    ['fw> ', 'fw (global) # '],
    ['active@fw> ', 'standby@fw> '],
    ['fw> ', '(standby) fw> '],
    ['fw> ', 'standby-fw> '],
    ['\n{active:a}\nadmin@fw> ', '\n{standby:a}[edit]\nadmin@fw# '],
    ['[fw active]\n> ', '[fw standby]\n> '],
    ['fw> ', `fw> \n${log}`],
    ['fw> ', `fw> ${log}`],
    ['fw> ', `fw> \n${log}fw> `],
    ['fw> ', 'fw> \n*** the role has changed ***\n'],
    ['primary> ', 'secondary: ', { promptPattern: 'primary>|secondary:' }],
  ])('%j may become %j', async ([prompt, next, console]) => {
    const commands = { mode: [{ prompt: next }], go: ['Seats: 50\n'] }
    const device = deviceWith({ prompt, commands, console: { prompt: '>', ...console } })
    expect(await device.read({ command: 'mode\ngo', expect: ['Seats: 50'] })).toEqual({
      answer: true,
      text: 'Seats: 50',
    })
  })

  test.for(['fw 50%', 'fw ####', 'fw ->', 'fw [OK]', '#', 'fw port #'])(
    'a pause after %j ends nothing',
    async start => {
      expect((await showing([start, 1000, ' FAILED\n']).read(go)).text).toBe(`${start} FAILED`)
    },
  )

  test('a console without one is woken, and its closing line is not judged', async () => {
    const commands = { '': ['OK\n\n'], go: ['Fan\nOK\n', 100, 'Active\n\nOK\n\n'], bad: ['No\n\nERROR\n\n'] }
    const device = deviceWith({ greeting: ['Welcome\n'], prompt: '', commands, console: { prompt: 'OK' } })
    expect((await device.read(go)).text).toBe('Fan\nOK\nActive')
    expect((await device.read({ command: 'bad\ngo' })).answer).not.toBe(true)
    expect([device.typed, device.sessions]).toEqual(['\rgo\rbad\r', 1])
  })

  test('a timeout shows the screen and what was awaited', async () => {
    await expect(showing(['one\n', { prompt: 'other> ' }]).read(go)).rejects.toThrow(
      'fw: "go" did not finish within 30 s. Haywire waited for the prompt "fw#", ' +
        'and the console last showed "go", "one", "other>"',
    )
  })
})

test.for([
  '\u001B[7m---(less 40%)---\u001B[m',
  'Press any key to continue (Q to quit)',
  '  ---- More ----',
  '<--- More --->',
  '--More-- or (q)uit',
  '-- MORE --, next page: Space, next line: Enter, quit: Control-C',
  '[weiter]',
])('the pager %j is turned', async pager => {
  const device = showing(['first\n', pager, key, '\r\u001B[Klast\n'], { console: { pager: 'weiter' } })
  expect([(await device.read(go)).text, device.typed]).toEqual(['first\nlast', 'go\r '])
})

const long = Array.from({ length: 400 }, (_, index) => `${index}\t${'故 x'.repeat(index % 200)}.`).join('\n')

test.for([
  ['rewritten', 'State: OK\n\u001B[A\u001B[KState: FAILED\n', 'State: FAILED'],
  ['cleared', 'FAILED\n\u001B[H\u001B[2Jrest\n', 'FAILED\nrest'],
  ['on a screen of its own', '\u001B[?1049hFAILED\n\u001B[?1049l', 'FAILED'],
  ['longer and wider than the screen', `${long}\n`, long],
])('output that is %s is read as a person saw it', async ([, printed = '', text]) => {
  expect((await showing([printed]).read(go)).text).toBe(text)
})

test('a log message is judged only if the command reads a log', async () => {
  const device = deviceWith({ commands: { go: ['HA\n', log], 'show logging': [log] } })
  const sources = [
    { ...go, expect: ['HA'] },
    { ...go, expect: ['Active'] },
    { ...go, expect: ['HA'], absent: ['Active'] },
    { ...go, expect: ['Active'], exitCode: 'any' as const },
    { command: 'show logging', expect: ['Active'] },
  ]
  const results = await Promise.all(sources.map(source => device.read(source)))
  expect(results.map(({ answer }) => answer)).toEqual([true, null, null, true, true])
})

test.each(['latin1', 'ISO-8859-1', 'ISO_8859-9'])('a console in %s may send 8-bit control codes', async encoding => {
  const commands = { go: [Buffer.from('\x9B32mactiv\xE9\x9B0m\n', 'latin1')] }
  expect((await deviceWith({ commands, console: { encoding } }).read(go)).text).toBe('activé')
})

test.each([0x90, 0x98, 0x9d, 0x9e, 0x9f])('the byte %i of another encoding hides no text', async byte => {
  const printed = ['HA ok\nport1 ', Buffer.from([0xc3, byte]), ' down\nport2 \x1B[32mup\x1B[0m\n']
  const device = deviceWith({ commands: { go: printed }, console: { encoding: 'latin1' } })
  expect(await device.read({ ...go, expect: ['HA ok'], absent: ['down'] })).toMatchObject({
    answer: false,
    text: 'HA ok\nport1 Ã\uFFFD down\nport2 up',
  })
})

test('no line of a script is typed if the encoding lacks one of its characters', async () => {
  const device = deviceWith({ commands: { shutdown: [] }, console: { encoding: 'euc-jp' } })
  await expect(device.read({ command: 'shutdown\ndescription 한\nno shutdown' }, true)).rejects.toThrow(
    `fw: nothing was typed, because the console's encoding euc-jp lacks "한"`,
  )
  expect(device.typed).toBe('')
})

test('nor if it lacks one of an answer, unless the console could not ask that question', async () => {
  const device = deviceWith({ commands: { rename: [] }, console: { encoding: 'latin1' } })
  await expect(device.read({ command: 'rename', answers: { Name: 'Łódź' } }, true)).rejects.toThrow('lacks "Ł"')
  expect(device.typed).toBe('')
  await device.read({ command: 'rename', answers: { 继续: '是' } }, true)
  expect(device.typed).toContain('rename')
})

test('`encoding` applies to what is read and typed', async () => {
  const fault = '\xB9\xCA\xD5\xCF'
  const printed = ['HA ', ...Array.from(fault, byte => [Buffer.from(byte, 'latin1'), 1]).flat(), '\n']
  const behaviour = { echo: () => '\n', commands: { go: printed, [`find ${fault}`]: printed } }
  expect((await deviceWith(behaviour).read(go)).text).toContain('\uFFFD')
  const device = deviceWith({ ...behaviour, console: { encoding: 'gbk' } })
  expect((await device.read({ command: 'find 故障' })).text).toBe('HA 故障')
  expect((await device.read({ ...go, expect: ['HA'], absent: ['故障'] })).answer).toBe(false)
})
