// A compose file that Haywire starts harms no existing data, and its nodes behave like machines on any network.
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { attach, type AttachOptions } from '../../app/targets/containers/attach.ts'
import { readTargetFile } from '../../app/targets/target-file.ts'
import { untilAddressesHeld } from '../../harness/engine/attached/addresses.ts'
import { attachmentLabel, dockerAt } from '../../harness/engine/attached/docker.ts'
import { isolate, isolateKind } from '../../harness/faults/network/isolate.ts'
import { runAsClient } from '../../harness/systems/generic/client-command.ts'
import type { GenericTarget } from '../../harness/systems/generic/target.ts'
import { accessTo } from '../../harness/systems/index.ts'
import { attachedContainerOf } from '../../harness/target/target.ts'
import { inject, output } from '../harness/faults/sandbox.ts'
import { untilEnd } from '../until-end.ts'

const image = '${HAYWIRE_BASE_IMAGE}'
const idle = { image, command: ['sleep', '600'], stop_signal: 'SIGKILL' }

function newFolder() {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-test-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

function start(
  name: string,
  compose: { services: object; networks?: object; volumes?: object },
  confirm?: AttachOptions['confirm'],
  keys: object = { nodes: Object.keys(compose.services).map(service => ({ service })) },
) {
  const folder = newFolder()
  const target = { name, system: 'described', compose: 'c.yml', ...keys, endpoints: { none: { command: 'true' } } }
  writeFileSync(join(folder, 'c.yml'), JSON.stringify(compose))
  writeFileSync(join(folder, 'target.yaml'), JSON.stringify(target))
  return attach(readTargetFile(join(folder, 'target.yaml')), { say: () => undefined, signal: untilEnd(), confirm })
}

test('existing data is used only with consent, by one server, which is stopped gracefully', async () => {
  const data = newFolder()
  mkdirSync(join(data, 'tables'))
  const server = 'trap "echo stopped >> /data/log; exit" TERM; echo started >> /data/log; sleep 600 & wait'
  const compose = { services: { db: { image, command: ['sh', '-c', server], volumes: [`${data}:/data`] } } }
  const byVolume = {
    services: { db: { ...compose.services.db, volumes: ['old:/data'] } },
    volumes: { old: { driver_opts: { type: 'none', o: 'bind', device: data } } },
  }

  await expect(start('declined', compose, async () => false)).rejects.toThrow('c.yml was not started')
  expect(existsSync(join(data, 'log'))).toBe(false)
  {
    await using _first = await start('first-server', compose, async () => true)
    await expect(start('second-server', byVolume)).rejects.toThrow(`uses ${data}, and a second server`)
  }
  expect(readFileSync(join(data, 'log'), 'utf8')).toBe('started\nstopped\n')
})

test('without `nodes`, each replica is a node, and jobs and inactive profiles are not', async () => {
  const services = {
    primary: { ...idle, command: ['perl', '-e', 'sleep'], working_dir: '/usr/share', environment: { DB_PORT: '1' } },
    standby: { extends: { service: 'primary' }, deploy: { replicas: 2 } },
    spare: { extends: { service: 'primary' }, profiles: ['more'] },
    init: { image, command: ['true'] },
  }
  await using attached = await start('chosen', { services }, undefined, { recognize: '^DB_' })
  const access = accessTo(attached.target)
  onTestFinished(() => access.close())
  expect(attached.target.nodes.map(({ name }) => name)).toEqual(['primary', 'standby-1', 'standby-2'])
  expect((await output(access.root('standby-2'), 'in-container pwd')).trim()).toBe('/usr/share')
})

test('on an internal network, a node can be partitioned, and is silent once it is off', async () => {
  await using attached = await start('internal', {
    services: { node: idle, peer: idle },
    networks: { default: { internal: true } },
  })
  const access = accessTo(attached.target)
  onTestFinished(() => access.close())
  const onPeer = (command: string) => output(access.root('peer'), command)
  await (await inject(access, isolateKind, isolate('node'))).heal()

  const ping = `ping -i 0.01 ${attached.target.nodes[0]?.addresses.public}`
  await onPeer(`${ping} -c 1 -w 10 && { setsid ${ping} > /run/pings 2>&1 & }`)
  await access.power('node').off(untilEnd())
  await access.power('node').on(untilEnd())
  await onPeer(`${ping} -c 5 -w 20; pkill -INT -x ping`)
  const replies = [...(await onPeer('cat /run/pings')).matchAll(/icmp_seq=(\d+) ttl/g)].map(([, seq]) => Number(seq))
  const silences = replies.filter((seq, index) => seq > (replies[index - 1] ?? seq) + 1)
  expect(silences).toHaveLength(1)
})

test('a node that loses power cannot tell its peer over a second network that the first is down', async () => {
  const onBoth = { ...idle, networks: ['a', 'b'] }
  await using attached = await start('two-links', {
    services: { node: onBoth, peer: onBoth },
    networks: { a: {}, b: {} },
  })
  const access = accessTo(attached.target)
  onTestFinished(() => access.close())
  const count = 'table ip heard { chain input { type filter hook input priority 0; udp dport 9 counter; }; }'
  const heard = async () => /packets (\d+)/.exec(await output(access.root('peer'), 'nft list table ip heard'))?.[1]
  await output(access.root('peer'), `nft '${count}'`)
  const tell = Object.values(attached.target.nodes[1]!.addresses)
    .map(address => `echo > /dev/udp/${address}/9`)
    .join('; ')
  const untilDown = 'while read -r flags < /sys/class/net/eth0/flags && ((flags & 1)); do :; done'
  await output(access.root('node'), `setsid bash -c '${tell}; ${untilDown}; ${tell}' > /dev/null 2>&1 &`)
  await expect.poll(heard, { timeout: 60_000 }).toBe('2')

  await access.power('node').off(untilEnd())
  expect(await heard()).toBe('2')
})

test('no placeholder is left if Haywire detaches right after a power-off', async () => {
  const attached = await start('detached', { services: { node: idle } })
  const access = accessTo(attached.target)
  await access.power('node').off(untilEnd())
  await access.close()
  await attached[Symbol.asyncDispose]()

  await untilAddressesHeld()
  const { socket, attachment } = attachedContainerOf(attached.target.nodes[0]!)!
  const filters = { label: [`${attachmentLabel}=${attachment}`] }
  expect(await dockerAt(socket).listContainers({ all: true, filters })).toEqual([])
})

test("client commands run in a node's image while that node is off, and end at their timeout", async () => {
  const node = { ...idle, user: 'nobody', read_only: true, environment: { OWN: 'own' }, volumes: ['data:/data'] }
  await using attached = await start('clients', { services: { node, peer: idle }, volumes: { data: {} } }, undefined, {
    nodes: [{ service: 'node' }, { service: 'peer' }],
    clientCommands: { inImage: true, env: { GIVEN: "it's\ngiven" } },
  })
  const access = accessTo(attached.target)
  onTestFinished(() => access.close())
  const run = (command: string, limitMs = 30_000) => runAsClient(attached.target as GenericTarget, command, { limitMs })

  await access.power('node').off(untilEnd())
  expect(await run('echo "$OWN $GIVEN"; in-container id -un; getent hosts node | cut -d" " -f1; exit 7')).toMatchObject(
    {
      code: 7,
      printed: `own it's\ngiven\nnobody\n${attached.target.nodes[0]?.addresses.public}`,
    },
  )
  expect((await run('touch /data/file')).printed).toContain('Read-only file system')
  expect(await run('in-container sleep 600; :', 1000)).toMatchObject({ code: null, cutShort: 'timeout' })
  await expect.poll(async () => (await run('pgrep -cx sleep')).printed, { timeout: 30_000 }).toBe('0')
  await access.power('node').on(untilEnd())
})
