// A step's `prove`: on nodes whose state is a file each, on a console that answers in Chinese, and on an API.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { describe, expect, onTestFinished, test } from 'vitest'
import { redactRun } from '../../../../app/targets/redaction.ts'
import { readHistory } from '../../../../harness/history/history.ts'
import { context, stateHome } from '../../../doomed.ts'
import { temporaryFolder } from '../../../reports/literal.ts'
import { portOf } from '../../probes/listening.ts'
import { accessWith, consoleOf, startAppliance } from '../generic/appliances/appliance.ts'
import { lab } from './step-lab.ts'

const within = '1ms'

describe('on a shell', () => {
  function shell(options?: Parameters<typeof lab>[0]) {
    const made = lab(options)
    const file = `${made.path}.$HAYWIRE_NODE-$HAYWIRE_UNIQUE`
    const [add, undo] = [`${made.logs('add')}; touch ${file}`, `${made.logs('delete')}; rm ${file}`]
    return { ...made, file, add, proven: { undo, prove: `test -e ${file}`, within } }
  }

  test('a change is proven, undone, and proven to be gone', async () => {
    const { t, add, proven, heal, log, remaining, events } = shell()
    await t.run(`${add}; echo It already exists`, proven)
    expect([(await heal()).left, log(), remaining()]).toEqual([[], ['add', 'delete'], []])
    expect(events().at(-1)?.title).toMatch(/^Undone afterwards, as the proof shows: on n1/)
  })

  test.for([
    ['test $HAYWIRE_NODE = n2', 'n2 already shows the change, so nothing was done'],
    ['exit 127', 'exited 127, so nothing was done'],
    [{ command: 'exit 1', expect: 'monitor' }, 'is an error (if it means no, add `exitCode: any` to `prove`)'],
  ] as const)('if %j does not say no on each node, nothing runs', async ([prove, why]) => {
    const { t, add, proven, heal, log, remaining, ended } = shell()
    const result = await ended(t.run(add, { ...proven, prove, on: ['n1', 'n2'] }))
    expect(result).toMatch(/^unknown/)
    expect(result).toContain(why)
    expect([(await heal()).left, log(), remaining()]).toEqual([[], [], []])
  })

  test.for([
    ['login-token', false],
    ['serial', true],
  ] as const)('a value that is remembered as %s is shown: %s', async ([name, isShown]) => {
    const { t, events } = shell()
    await t.read('printf %s%s tulip 4711', { name, isShown: true })
    expect(JSON.stringify(events()).includes('tulip4711')).toBe(isShown)
  })

  test.for([
    (file: string) => ({ command: `cat ${file}`, absent: 'locked' }),
    (file: string) => `grep -q active ${file}`,
  ])('a proof of a state could hide a locked account, so nothing is done: %s', async proofOf => {
    const { t, path, heal, ended } = shell()
    const account = `${path}.account`
    writeFileSync(account, 'locked')
    const step = t.run(`echo active > ${account}`, { prove: proofOf(account), undo: `rm ${account}`, within })
    expect(await ended(step)).toMatch(/^unknown: .*which `undo` might delete. Make `prove` an exact read/)
    expect([(await heal()).left, readFileSync(account, 'utf8')]).toEqual([[], 'locked'])
  })

  const counted = { extract: '(.+)', count: 1 }
  test.for([
    ['cat FILE | grep active', { expect: 'monitor' }, 'unknown'],
    ['grep active FILE', { expect: 'monitor' }, 'unknown'],
    ['cat FILE | grep -v locked', counted, 'unknown'],
    ['cat FILE | grep -c active', { equals: '1', noneOf: '0' }, 'unknown'],
    ['cat FILE', { only: 'active', expect: 'monitor' }, 'unknown'],
    ['cat FILE', { extract: '(monitor) active', count: 1 }, 'unknown'],
    ['cat FILE | grep -w monitor', counted, 'pass'],
    ['grep monitor FILE', { expect: 'monitor' }, 'pass'],
  ] as const)('the filter in %s with %j may not hide a locked account', async ([command, keys, result]) => {
    const { t, path, heal, ended } = shell()
    const [users, before] = [`${path}.users`, `${result === 'pass' ? 'guest' : 'monitor'} locked\n`]
    writeFileSync(users, before)
    const prove = { command: command.replace('FILE', users), exitCode: 'any', ...keys } as const
    const step = t.run(`echo monitor active >> ${users}`, { prove, undo: `sed -i /monitor/d ${users}`, within })
    expect(await ended(step)).toMatch(result === 'pass' ? /^pass/ : /^unknown: .*finds nothing with its filter/)
    expect([(await heal()).left, readFileSync(users, 'utf8')]).toEqual([[], before])
  })

  test('if a text proof becomes ambiguous after the action, the undo runs', async () => {
    const { t, path, heal, ended, remaining } = shell()
    const users = `${path}.users`
    writeFileSync(users, '')
    const prove = { command: `cat ${users}`, expect: 'monitor' }
    const step = t.run(`echo monitor: locked >> ${users}`, { prove, undo: `sed -i /monitor/d ${users}`, within })
    expect(await ended(step)).toMatch(/^unknown: .*label/)
    expect([(await heal()).left, remaining(), readFileSync(users, 'utf8')]).toEqual([[], [], ''])
  })

  test('an effect may lag', async () => {
    const { t, path, heal } = shell()
    const lagging = `echo >> ${path}.reads; test $(wc -l < ${path}.reads) = 3`
    await t.run('true', { undo: 'true $HAYWIRE_UNIQUE', prove: lagging })
    expect([(await heal()).left, readFileSync(`${path}.reads`, 'utf8').length]).toEqual([[], 5])
  })

  test.for([
    ['exit 124', 'pass'],
    ['exit 3', 'fail: n1 shows the change, but the action exited 3'],
  ])('if the effect is there after `%s`, the undo runs', async ([end, result]) => {
    const { t, add, proven, heal, log, remaining, ended } = shell()
    expect((await ended(t.run(`${add}; ${end}`, proven))).slice(0, result.length)).toBe(result)
    expect([(await heal()).left, log(), remaining()]).toEqual([[], ['add', 'delete'], []])
  })

  test('a value that the action must answer still counts', async () => {
    const { t, add, proven, ended } = shell()
    const action = { command: `${add}; echo '{"copies":1}'`, json: '$.copies', equals: '2' }
    expect(await ended(t.run(action, proven))).toMatch(/^fail: n1 shows the change, but the action/)
  })

  test('an action without an effect fails, and is not undone: the proof may be about something else', async () => {
    const { t, proven, heal, log, remaining, ended } = shell()
    expect(await ended(t.run('echo Added', proven))).toBe('fail: n1 exited 1, after the action reported no error')
    expect([(await heal()).left, log(), remaining()]).toEqual([[], [], ['uncertain']])
  })

  test('an effect that comes after the step has failed is undone', async () => {
    const { t, add, proven, heal, log, remaining, ended } = shell()
    expect(await ended(t.run('true', proven))).toMatch(/^fail/)
    await t.run(add)
    expect([(await heal()).left, log(), remaining()]).toEqual([[], ['add', 'delete'], ['no-undo']])
  })

  test('if the action breaks its proof, the step is inconclusive, and the undo runs', async () => {
    const { t, add, file, proven, heal, log, ended } = shell()
    expect(await ended(t.run(add, { ...proven, prove: `test -e ${file} && exit 127` }))).toMatch(/^unknown/)
    expect([(await heal()).left, log()]).toEqual([[], ['add', 'delete']])
  })

  test('an undo without an effect is a remaining change', async () => {
    const { t, add, file, proven, heal, remaining } = shell()
    await t.run(add, { ...proven, undo: `echo Deleted ${file}` })
    expect((await heal()).left[0]).toContain('`undo` on n1 reported no error; `prove` on n1 still shows the change')
    expect(remaining()).toEqual(['not-undone'])
  })

  test('a proof that fails in a new way does not prove the undo', async () => {
    const { t, add, file, path, proven, heal } = shell()
    await t.run(add, {
      ...proven,
      prove: `test -e ${path}.broken && exit 2; test -e ${file}`,
      undo: `touch ${path}.broken ${file}`,
    })
    expect((await heal()).left[0]).toContain('exited 2, which is unlike its answer before the action')
  })

  test.for([
    [true, [], 0],
    [false, ['not-undone'], 1],
  ] as const)('a change that is gone is not undone again (healthy: %s)', async ([recovers, listed, left]) => {
    const { t, add, proven, heal, log, remaining } = shell({ recovers })
    await t.run(add, proven)
    await t.run(proven.undo)
    expect([(await heal()).left.length, log()]).toEqual([left, ['add', 'delete']])
    expect(remaining()).toEqual([...listed, 'no-undo'])
  })

  test('if the run is killed during the action, the guardian undoes what the proof shows', async () => {
    const { t, add, proven, heal, log, files, path } = shell()
    await t.run(`${add}; cp ${files.journal.path} ${path}.journal`, proven)
    writeFileSync(files.journal.path, readFileSync(`${path}.journal`))
    expect([(await heal()).left, log()]).toEqual([[], ['add', 'delete']])
  })

  test('the proof follows an undo to the new primary', async () => {
    const { t, logs, log, path, heal } = shell()
    const prove = `${logs('"$HAYWIRE_PRIMARY"')}; test -e ${path}.made`
    await t.run(`touch ${path}.made`, { prove, undo: { command: `rm ${path}.made # $HAYWIRE_UNIQUE`, on: 'primary' } })
    expect([(await heal()).left, log(), existsSync(`${path}.made`)]).toEqual([[], ['n1', 'n1', 'n2', 'n2'], false])
  })

  test('nothing is done if a remembered value would keep the undo from running', async () => {
    const { t, add, proven, log, remaining, ended } = shell()
    await t.read('echo nightly 2', { name: 'name' })
    expect(
      await ended(t.run(add, { ...proven, undo: 'snapctl delete $HAYWIRE_UNIQUE $HAYWIRE_VALUE_NAME' })),
    ).toContain('`undo` could not run')
    expect([log(), remaining()]).toEqual([[], []])
  })
})

describe('an exact proof', () => {
  const alarms = { field: 'Alarms', equals: 'off', noneOf: 'on' }
  const state = { cell: { row: 'test', column: 'State' }, equals: 'active' }
  const unlocked = { ...state, noneOf: 'locked' }
  const exists = { cell: { row: 'test', column: 'Name' }, count: 1 }
  const users = (...rows: string[]): string => ['Name   State', 'admin  active', ...rows].join('\n')
  const [active, locked] = [users('test   active'), users('test   locked')]

  /** A product that shows these outputs before the action, after it, and after the undo. */
  function product(keys: object, [before, done, undone]: readonly [string, string, string]) {
    const made = lab()
    const file = `${made.path}.shown`
    const show = (text: string): void => writeFileSync(file, `${text}\n`)
    show(before)
    writeFileSync(`${file}.done`, `${done}\n`)
    writeFileSync(`${file}.undone`, `${undone}\n`)
    const options = {
      prove: { command: `cat ${file}`, ...keys },
      undo: `${made.logs('undo')}; cp ${file}.undone ${file}`,
    }
    const act = (own = {}) => made.t.run(`cp ${file}.done ${file}`, { ...options, within, ...own })
    return { ...made, file, show, act }
  }

  test('what a later step has changed again is still undone', async () => {
    const { act, show, heal, log, remaining } = product(state, [users(), active, users()])
    await act()
    show(locked)
    expect([(await heal()).left, log(), remaining()]).toEqual([[], ['undo'], []])
  })

  test('an action with another effect fails, and is undone', async () => {
    const { act, ended, heal, log, remaining } = product(state, [users(), locked, users()])
    expect(await ended(act())).toMatch(/^fail/)
    expect([(await heal()).left, log(), remaining()]).toEqual([[], ['undo'], []])
  })

  test('an action without an effect is not undone', async () => {
    const { act, ended, heal, log, remaining } = product(unlocked, [locked, locked, users()])
    expect(await ended(act())).toMatch(/^fail/)
    expect([(await heal()).left, log(), remaining()]).toEqual([[], [], ['uncertain']])
  })

  test.for([
    [state, locked, 'showed State of test: locked, which `undo` might delete', '["locked"]'],
    [{ ...state, count: 1 }, locked, 'State of test: locked', '["locked"]'],
    [{ field: 'Level', number: 'at least 15' }, 'Level: 1', 'Level: 1', '["1"]'],
    [{ field: 'Password', equals: 'test' }, 'Password: tulip9931', 'Password', '[…]'],
  ] as const)('%j does not name what %j has, so nothing is done', async ([keys, before, found, edit]) => {
    const { act, ended, heal, log, file, remaining } = product(keys, [before, active, users()])
    const result = await ended(act())
    expect(result).toMatch(/^unknown/)
    expect(result).toContain(found)
    expect(result).toContain(`add \`noneOf: ${edit}\` to \`prove\`. Nothing was done`)
    expect([(await heal()).left, log(), remaining(), readFileSync(file, 'utf8')]).toEqual([[], [], [], `${before}\n`])
  })

  test('a proof of existence protects an account in any state', async () => {
    const { act, ended, heal, log } = product(exists, [locked, active, users()])
    expect(await ended(act())).toContain('already shows the change')
    expect([(await heal()).left, log()]).toEqual([[], []])
  })

  test.for([
    [
      alarms,
      ['Alarms: on', 'Alarms: off', 'Alarms: stuck'],
      'Alarms: stuck, but before the action it showed Alarms: on',
    ],
    [unlocked, [locked, active, users()], 'but before the action it showed State of test: locked'],
    [
      { json: '$[*]', equals: 'off', noneOf: 'on' },
      ['["on","on"]', '["off","off"]', '["on","off"]'],
      'but before the action',
    ],
    [{ json: '$[*]', count: 2 }, ['[1]', '[1,2]', '[1,2,3]'], '(3 in all), but before the action'],
  ] as const)('%j: after %j, the change remains', async ([keys, outputs, said]) => {
    const { act, heal, remaining } = product(keys, outputs)
    await act()
    expect((await heal()).left[0]).toContain(said)
    expect(remaining()).toEqual(['not-undone'])
  })

  test.for([
    [exists, [users(), active, users('other  active')]],
    [{ json: '$[*]', equals: 'off', noneOf: ['a', 'b'] }, ['["a","b"]', '["off","off"]', '["b","a"]']],
    [{ json: '$[*]', noneOf: ['test'] }, ['["a","test"]', '["a"]', '["a","b","test"]']],
    [{ json: '$[*]', count: 0 }, ['[1,2,3]', '[]', '[4]']],
    [{ expect: 'suspended', absent: 'active' }, ['Role: active', 'Role: suspended', 'Role: standby']],
  ] as const)('%j: after %j, the change is undone', async ([keys, outputs]) => {
    const { act, heal, log, remaining } = product(keys, outputs)
    await act()
    expect([(await heal()).left, log(), remaining()]).toEqual([[], ['undo'], []])
  })

  test('an undo may pass through another value', async () => {
    const { act, file, heal } = product(alarms, ['Alarms: on', 'Alarms: off', 'Alarms: starting'])
    const prove = { ...alarms, command: `cat ${file}; if grep -q starting ${file}; then echo Alarms: on > ${file}; fi` }
    await act({ prove, within: '30s' })
    expect([(await heal()).left, readFileSync(file, 'utf8')]).toEqual([[], 'Alarms: on\n'])
  })

  test('a secret is compared, but neither journalled nor shown', async () => {
    const outputs = ['Password: none', 'Password: test', 'Password: daisy4410'] as const
    const { act, heal, files } = product({ field: 'Password', equals: 'test', noneOf: 'none' }, outputs)
    await act()
    const { left } = await heal()
    expect(left[0]).toContain('but before the action')
    expect(left[0] + readFileSync(files.journal.path, 'utf8')).not.toContain('daisy')
  })

  test('a journal without the earlier reading takes any no', async () => {
    const { act, heal, files } = product(alarms, ['Alarms: on', 'Alarms: off', 'Alarms: stuck'])
    await act()
    const { path } = files.journal
    writeFileSync(path, readFileSync(path, 'utf8').replaceAll(/,?"baseline":\{[^}]*\}/g, ''))
    expect((await heal()).left).toEqual([])
  })
})

describe('on a console', () => {
  const done = '命令执行完成'

  async function gateway(users: string[], replies: Record<string, string> = {}, settings = {}, keys = {}) {
    const appliance = await startAppliance(line => {
      const [, verb, name = ''] = line.split(' ')
      if (line === 'user list') return replies[line] ?? users.map(user => `用户: ${user}`).join('\n')
      if (verb === 'add' && users.includes(name)) return `用户 ${name} 已存在，配置未修改。\n${done}。`
      if (verb === 'add') users.push(name)
      if (verb === 'delete') users.splice(users.indexOf(name), 1)
      return replies[line] ?? `${done}。`
    })
    const access = accessWith([consoleOf(appliance, settings), {}], keys)
    onTestFinished(() => access.close().then(appliance[Symbol.dispose]))
    return { ...lab({ access }), received: appliance.received }
  }

  const unmade = { clientCommand: 'echo []', json: '$[*]', count: 1 }
  const proven = {
    on: 'a',
    undo: 'user delete monitor',
    prove: { command: 'user list', only: 'monitor', expect: 'monitor' },
    within,
  }

  test.for([
    [['admin', 'monitor'], 'unknown: could not check: a already shows the change, so nothing was done'],
    [['admin'], 'pass: a showed "用户: monitor"'],
  ] as const)('the accounts %j are the same afterwards', async ([before, result]) => {
    const users = [...before]
    const { t, ended, heal } = await gateway(users)
    expect(await ended(t.run('user add monitor', proven))).toBe(result)
    expect([(await heal()).left, users]).toEqual([[], before])
  })

  test.for([
    [{ expect: 'monitor 启用' }, /^unknown.*`undo` would delete or overwrite.*Nothing was done$/],
    [{ expect: 'monitor', absent: 'root' }, /^unknown.*`undo` would delete or overwrite/],
  ] as const)('a text proof with %j, which does not say what is there, changes nothing', async ([keys, result]) => {
    const users = ['admin', 'root2']
    const { t, ended, heal, received } = await gateway(users)
    expect(await ended(t.run('user add monitor', { ...proven, prove: { command: 'user list', ...keys } }))).toMatch(
      result,
    )
    expect([(await heal()).left, received.filter(line => line !== 'user list')]).toEqual([[], []])
  })

  test.for(['Added\nAlarms that are already raised stay', 'Error: the peer did not answer', 'Job 12\n...55%...100%'])(
    'the message %j decides nothing',
    async message => {
      const users = ['admin']
      const { t, ended, heal } = await gateway(users, { 'user add monitor': message, 'user delete monitor': message })
      expect(await ended(t.run('user add monitor\nexit', proven))).toMatch(/^pass/)
      expect([(await heal()).left, users]).toEqual([[], ['admin']])
    },
  )

  test('a script stops at a message that may be a refusal, and then does not pass', async () => {
    const { t, ended, received } = await gateway(['admin'], { 'user add monitor': '权限不足' })
    expect(await ended(t.run('user add monitor\nsave', proven))).toMatch(/^unknown: .*shows the change, but .*权限不足/)
    expect(received).not.toContain('save')
  })

  test.for([
    ['do', 'user add Łukasz', { command: 'user delete monitor' }],
    ['undo', 'user add monitor', { command: 'user delete Łukasz' }],
    ['undo', 'user add monitor', { command: 'rename', answers: { Name: '$HAYWIRE_VALUE_OLD' } }],
    ['undo', { clientCommand: 'echo added' }, { command: 'user delete Łukasz', on: 'primary' }],
  ] as const)('nothing is changed if `%s` cannot be typed: %j, %j', async ([key, action, undo]) => {
    const onNodes = { isPrimary: { clientCommand: 'test $HAYWIRE_NODE = a' } }
    const { t, ended, heal, remaining, received } = await gateway([], {}, { encoding: 'latin1' }, { onNodes })
    await t.read({ clientCommand: 'echo Łukasz' }, { name: 'old' })
    const place = typeof action === 'string' && { on: 'a' }
    expect(await ended(t.run(action, { ...place, undo, prove: unmade }))).toContain(
      `nothing was done, because \`${key}\` cannot be typed on a`,
    )
    expect([(await heal()).left, remaining(), received]).toEqual([[], [], []])
  })

  test('nothing is changed if an answer of `undo` has a value with special characters', async () => {
    const { t, ended, received } = await gateway([])
    await t.read({ clientCommand: 'echo "Lab (old)"' }, { name: 'old' })
    const undo = { command: 'rename', answers: { Name: '$HAYWIRE_VALUE_OLD' } }
    expect(await ended(t.run('user add monitor', { on: 'a', undo, prove: unmade }))).toContain('`undo` could not run')
    expect(received).toEqual([])
  })

  test.for([
    ['nightly', 'backup delete $HAYWIRE_VALUE_V', ['backup delete nightly']],
    ['nightly 2', 'backup delete $HAYWIRE_VALUE_V', []],
    ['nightly 2', 'backup delete "old" $HAYWIRE_VALUE_V "now"', []],
    ['nightly 2', 'backup delete "$HAYWIRE_VALUE_V"', ['backup delete "nightly 2"']],
  ] as const)('with the name %j, the action %j types %j', async ([name, command, typed]) => {
    const { t, ended, received } = await gateway([])
    await t.read({ clientCommand: `echo ${name}` }, { name: 'v' })
    const result = await ended(t.run({ command, expect: done }, { on: 'a' }))
    expect(result).toMatch(typed.length > 0 ? /^pass/ : /^unknown: .*has a space.* Write "\$HAYWIRE_VALUE_V"/)
    expect(received).toEqual(typed)
  })

  test('an unknown error message does not prove the undo', async () => {
    const replies = {}
    const { t, heal } = await gateway(['admin'], replies)
    await t.run('user add monitor', proven)
    Object.assign(replies, { 'user list': '会话已过期' })
    expect((await heal()).left[0]).toContain('is unlike its answer before the action')
  })

  test('without a proof, a commit may print its progress', async () => {
    const { t, ended, received } = await gateway([], {
      commit: 'Job 12 is in progress\n...55%\nCommitted successfully',
    })
    expect(await ended(t.run({ command: 'commit\nexit', expect: 'Committed successfully' }, { on: 'a' }))).toMatch(
      /^pass/,
    )
    expect(received).toContain('exit')
  })

  test('an undo without a proof is refused', async () => {
    const { t, received } = await gateway(['monitor'])
    await expect(t.run('user add monitor', { ...proven, prove: undefined, within: undefined })).rejects.toThrow(
      '`undo` needs `prove`',
    )
    expect(received).toEqual([])
  })
})

describe('on an API', () => {
  async function api(statusOfMissing = 404) {
    const snapshots = new Set(['/nightly'])
    const server = createServer(({ method, url = '', headers }, answer) => {
      if (url === '/login') return answer.end('{"id":"abc123","next":"nightly#2"}')
      if (headers.authorization !== 'Bearer abc123') return answer.writeHead(401).end()
      if (method !== 'GET') snapshots[method === 'PUT' ? 'add' : 'delete'](url)
      return answer.writeHead(method !== 'GET' || snapshots.has(url) ? 200 : statusOfMissing).end('abc123')
    })
    const made = lab()
    const origin = `http://127.0.0.1:${await portOf(server)}`
    await made.t.read({ url: `${origin}/login`, json: '$.next' }, { name: 'name' })
    await made.t.read({ url: `${origin}/login`, json: '$.id' }, { name: 'id', isToken: true })
    const prove = { url: `${origin}/$HAYWIRE_VALUE_NAME`, headers: { Authorization: 'Bearer $HAYWIRE_VALUE_ID' } }
    const create = () =>
      made.t.run({ ...prove, method: 'PUT' }, { prove, undo: { ...prove, method: 'DELETE' }, within })
    return { ...made, snapshots, create }
  }

  test('a remembered name and token reach the action, the proof and the undo, and the token is masked', async () => {
    const { create, snapshots, heal, files } = await api()
    await create()
    expect([...snapshots]).toEqual(['/nightly', '/nightly%232'])
    expect([(await heal()).left, [...snapshots]]).toEqual([[], ['/nightly']])
    expect(JSON.stringify(readHistory(`${files.folder}/history.jsonl`))).not.toContain('abc123')
  })

  test('a token that an earlier step has shown is redacted from the folder', async () => {
    const { create, heal, files, access } = await api()
    await create()
    await heal()
    stateHome(temporaryFolder())
    redactRun({ contextPath: context(files.folder, access.target), harness: { pid: 1, startTime: '0' } })
    const kept = readdirSync(files.folder, { recursive: true, withFileTypes: true }).filter(one => one.isFile())
    const texts = kept.map(({ parentPath, name }) => readFileSync(`${parentPath}/${name}`, 'utf8'))
    expect(texts.filter(text => text.includes('abc123'))).toEqual([])
    expect(texts.filter(text => text.includes('{"id":"[redacted]"'))).toHaveLength(1)
  })

  test('an error of the server is not a no', async () => {
    const { create, snapshots, ended } = await api(503)
    expect(await ended(create())).toMatch(/^unknown: .*answered 503/)
    expect([...snapshots]).toEqual(['/nightly'])
  })
})
