// A zsha command is judged by its exit code and its effect. The commands run in a real shell, with a zsha of our own.
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import * as steps from '../../../../../harness/api/zstack.ts'
import { Zstack } from '../../../../../harness/systems/zstack/expectations/expectations.ts'
import { stepsOf } from '../../../../steps-of.ts'

const folder = mkdtempSync(join(tmpdir(), 'haywire-zsha-'))
afterAll(() => rmSync(folder, { recursive: true }))

const nodes = [1, 2, 3].map(n => ({
  name: `nfs-${n}`,
  addresses: { storage: `10.0.0.${n}` },
  toString: () => `nfs-${n}`,
}))
const [node, other] = nodes
const rows = []

/** `zsha` is the body of a shell function, and `more` defines others. Returns the steps, and the commands sent. */
async function outcomes(zsha, step, more = '') {
  const sent = []
  const run = async (command, { stdin } = {}) => {
    sent.push(command)
    const script = `zsha() { ${zsha}\n}\n${more}\n${command}`
    const { status, stdout, stderr } = spawnSync('sh', ['-c', script], { input: stdin, encoding: 'utf8' })
    return { code: status, stdout, stderr }
  }
  const stream = async (command, { onLine }) => {
    const { code, stdout } = await run(command)
    stdout.trim().split('\n').forEach(onLine)
    return { ended: Promise.resolve({ code }) }
  }
  const target = { nodes, twin: true, bounds: {} }
  const inject = async () => ({ said: (await run('zsha migrate')).stdout, heal: async () => {} })
  const access = { target, console: () => ({ run, stream }) }
  const cluster = { nodes, target, access, inject, node: name => nodes.find(one => one.name === name) }
  const found = await stepsOf(story => {
    const zstack = new Zstack({ cluster, story })
    return step(Object.assign(zstack, { timeouts: { shown: '1s', moved: '1s' } }))
  })
  return { steps: found.map(line => line.replace(/:[^]*/, '')), sent }
}

const status = (runsOn, state = 'running') =>
  `[ "$1" != status ] || { printf '%s\\n' '>>>MN-VM Running On' '${runsOn} : ${state}' '>>>ZStack HA Services Running On' '10.0.0.2 nfs-2'; return; }`

const [file, elsewhere] = [join(folder, 'sample.json'), join(folder, 'other.json')]
const written = zstack => {
  for (const path of [file, elsewhere]) {
    writeFileSync(path, '{"CPU":4}')
    utimesSync(path, 0, 0)
  }
  return steps.expectWritten(zstack, node, 'zsha config-sample', { path: file, rows })
}
const accepted = zstack => steps.expectAccepted(zstack, node, { CPU: 4 }, { rows })
const help = zstack => steps.expectHelp(zstack, node, { rows })
const warns = zstack => steps.expectUninstallWarns(zstack, node, { rows })
const uninstall = zstack => steps.uninstall(zstack, node, { rows })
const stop = zstack => steps.expectStopped(zstack, node, { rows })
const vm = join(folder, 'vm')
const seesVm = `pgrep() { [ -e ${vm} ]; }`
const stopRunning = zstack => {
  writeFileSync(vm, '')
  return stop(zstack)
}
const move = zstack => steps.moveVm(zstack, node, { to: other, by: 'address', rows })
const moveOnly = zstack => move(zstack).catch(() => undefined)
const begin = zstack => steps.beginToMove(zstack, node, other)
const refused = zstack =>
  steps.expectMigrationRefused(zstack, node, { target: async () => 'nfs-1', called: 'itself', words: /active/, rows })
const manualsHelp = readFileSync(join(import.meta.dirname, '../../../../stand-ins/zstack/zsha-help.txt'), 'utf8')

test.for([
  ['a file is written, in other words', `echo '{"CPU":8}' > ${file}; echo Saved.`, written, ['pass']],
  ['a file is written elsewhere', `echo '{"CPU":8}' > ${elsewhere}; echo "Saved ${elsewhere}."`, written, ['pass']],
  ['a file is only said to be written', `echo output config json file to ${file}`, written, ['fail']],
  ['an empty file is written', `: > ${file}`, written, ['fail']],
  ['a configuration is accepted in other words', 'echo Valid.', accepted, ['pass']],
  ['a good configuration is refused', 'echo config file check pass; return 1', accepted, ['fail']],
  ['an error comes with exit code 0', 'echo check failed', accepted, ['unknown']],
  ['the help has another order', `sort -r <<'END'\n${manualsHelp}END`, help, ['pass']],
  ['the help has other commands', 'echo status, demote', help, ['not checked']],
  ['there is no help', ':', help, ['fail']],
  ['an uninstallation warns in other words', 'echo Add --force; return 1', warns, ['pass']],
  ['an uninstallation does not warn', ':', warns, ['fail']],
  ['an uninstallation does not ask', 'echo clean finished', warns, ['fail'], 'command() { return 1; }'],
  ['an uninstallation has other words', 'echo Removed.', uninstall, ['not checked']],
  ['an uninstallation fails', 'echo Removed.; return 1', uninstall, ['fail']],
  ['the VM stops, in other words', `rm ${vm}; echo Bye`, stopRunning, ['pass', 'pass', 'pass', 'pass'], seesVm],
  ['the VM has another name', 'echo Bye', stop, ['pass', 'not checked', 'not checked', 'not checked'], seesVm],
  [
    'the VM stops with an error',
    `rm ${vm}; echo stop failed`,
    stopRunning,
    ['unknown', 'pass', 'pass', 'pass'],
    seesVm,
  ],
  ['the VM is only said to stop', 'echo shutdown cluster finished', stop, ['pass', 'fail'], 'pgrep() { echo 7; }'],
  ['the VM moves, in other words', `${status('10.0.0.2')}; echo Moved.`, move, ['not checked', 'pass']],
  ['the VM is only said to move', `${status('10.0.0.1')}; echo Moved.`, move, ['not checked', 'fail']],
  ['the VM moves despite an error', `${status('10.0.0.2')}; echo 'error: job aborted'`, moveOnly, ['unknown', 'pass']],
  ['the VM moves despite a reworded error', `${status('10.0.0.2')}; echo Move failed.`, moveOnly, ['unknown', 'pass']],
  [
    'a migration is refused in other words',
    `${status('10.0.0.1')}; echo No; return 1`,
    refused,
    ['pass', 'not checked', 'pass'],
  ],
  ['a refused migration moves the VM', `${status('10.0.0.2')}; echo active; return 1`, refused, ['pass', 'fail']],
  ['a migration starts after a banner', `${status('10.0.0.1')}; echo Hi; echo '10.0.0.1 -> 10.0.0.2'`, begin, ['pass']],
  ['a migration does not start', `${status('10.0.0.1')}; echo 10.0.0.2 is busy; return 1`, begin, ['fail']],
])('%s', async ([, zsha, step, expected, more]) => {
  expect((await outcomes(zsha, step, more)).steps).toEqual(expected)
})

test("the manual's installation is understood", async () => {
  const transcript = join(import.meta.dirname, '../parse/transcripts/install.txt')
  const Node = readFileSync(transcript, 'utf8').match(/(?<=Install for: )\S+/g)
  const install = zstack => {
    zstack.cluster.target.suite = { file: 'zsha', password: `file:${transcript}` }
    return steps.install(zstack, node, { configuration: { Node }, rows })
  }
  expect((await outcomes(`cat ${transcript}`, install)).steps).toEqual(['pass'])
})

const unreadableStatus = zstack => zstack.expectStatus(node, { runsOn: ['nfs-1'] })

test.for([
  ['uninstall', uninstall],
  ['stop', stop],
  ['import-config', zstack => steps.reimport(zstack, node, { CPU: 4 }, { rows })],
  ['migrate', begin],
])('zsha %s is not run after a status that was unreadable', async ([, step]) => {
  const { sent } = await outcomes(status('10.0.0.1', 'active'), zstack =>
    unreadableStatus(zstack).then(() => step(zstack)),
  )
  expect(new Set(sent)).toEqual(new Set(['zsha status']))
})

test.for([
  ["the VM's new node", zstack => zstack.expectMovedFrom(node)],
  ['the end of a migration', move],
  ['the configuration', zstack => steps.currentConfiguration(zstack, node)],
])('a scenario does not go on with a guess at %s', async ([, step]) => {
  let wentOn = false
  const zsha = `${status('10.0.0.2', 'active')}; echo '{"cpu":4}'`
  const found = await outcomes(zsha, zstack => step(zstack).then(() => (wentOn = true)))
  expect({ last: found.steps.at(-1), wentOn }).toEqual({ last: 'unknown', wentOn: false })
})
