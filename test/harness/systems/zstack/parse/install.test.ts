// Parses the manual's transcripts of `zsha` commands, complete and truncated.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parsers } from '../../../../../harness/systems/zstack/parse/index.ts'

const installed = readFileSync(join(import.meta.dirname, 'transcripts/install.txt'), 'utf8')
const nodes = ['172.20.13.239', '172.20.14.215', '172.20.14.251']
const warning = `WARNING: this will *DESTROY* ZStack Management Node VM.
If you are *ABSOLUTELY CERTAIN* that is what you want, followed by --yes-i-really-really-mean-it.`
const each = nodes.map(node => `Do for ${node}`).join('\n')
const removed = `start clean\nstart shutdown cluster\n${each}\nshutdown cluster finished\n${each}\nclean finished\n`
const version = `App Version: 1.5.6.0
Build Date: Fri Jul 28 10:37:49 GMT-8 2017
Branch Name: (detached)
Commit ID: c7dc57a012f5bae01eafaea7455bf5784007c172`

function read(command: string, transcript: string): unknown {
  try {
    return parsers[command]?.(transcript)
  } catch (error) {
    return (error as Error).message
  }
}

test.each([
  ['install', installed, { nodes }],
  [
    'install',
    'config file check pass\nerror: 10.0.0.2: Permission denied\n',
    { refused: '10.0.0.2: Permission denied' },
  ],
  ['uninstall', `# zsha uninstall\n${warning}\n`, { nodes: [] }],
  ['uninstall', removed, { nodes }],
  ['check-config', '# zsha check-config /tmp/a\r\nconfig file check pass\r\n', { passed: true }],
  ['check-config', 'error: config file check failed: CPU is 3', { refused: 'config file check failed: CPU is 3' }],
  ['export-config', 'output config json file to /tmp/current.config.json', { file: '/tmp/current.config.json' }],
  [
    'reset-MNVM-password',
    'Reset MNVM root password on 10.0.0.2\nPassword set successfully for root in 173de36b-4a5d-458e-a5e3-9a99584551ef',
    { node: '10.0.0.2', domain: '173de36b-4a5d-458e-a5e3-9a99584551ef' },
  ],
  [
    'version',
    version,
    {
      version: '1.5.6.0',
      built: 'Fri Jul 28 10:37:49 GMT-8 2017',
      branch: '(detached)',
      commit: 'c7dc57a012f5bae01eafaea7455bf5784007c172',
    },
  ],
])('%s', (command, transcript, said) => {
  expect(read(command, transcript)).toEqual(said)
})

test.each([
  [
    'install',
    installed.slice(0, installed.indexOf('Install for: 172.20.14.251')),
    'the transcript ends before Install for: 172.20.14.251',
  ],
  [
    'install',
    installed.replace('Send /tmp/zstack-ha-installer/zsha to 172.20.14.215\n', ''),
    'not "Send /tmp/zstack-ha-installer/config.json to 172.20.14.215"',
  ],
  ['uninstall', removed.replace(/Do for 172.20.14.251\nclean/, 'clean'), 'removed from 172.20.13.239, 172.20.14.215'],
  ['uninstall', warning.slice(0, 56), 'the transcript ends before the option that it asks for'],
  ['version', version.slice(0, 60), 'the transcript ends before Branch Name: …'],
  ['version', version.slice(0, -20), 'line 4: the transcript ends in the commit c7dc57a012f5bae01eaf'],
])('%s that was cut off', (command, transcript, message) => {
  expect(read(command, transcript)).toContain(message)
})
