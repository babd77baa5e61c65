// A password is planted in every place of a generic cluster's target file. No output has one, and the run still heals.
import { execFile } from 'node:child_process'
import { createPrivateKey } from 'node:crypto'
import { globSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { readdir, readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { unzipSync } from 'fflate'
import ssh2 from 'ssh2'
import { describe, expect, onTestFinished, test } from 'vitest'
import { projectRoot } from '../../app/project.ts'
import { findBrowser } from '../../harness/access/browser/browser.ts'
import type { SshAccess } from '../../harness/target/target.ts'
import { startSshServer } from '../harness/access/ssh/ssh-server.ts'
import { noSandbox, sandbox, type Sandbox } from '../harness/faults/sandbox.ts'
import { portOf } from '../harness/probes/listening.ts'
import { certificate, key } from '../harness/probes/misbehaving-server.ts'
import { temporaryFolder } from '../reports/literal.ts'
import { untilEnd } from '../until-end.ts'

/** A `referred` password must appear nowhere. A `written` one is in a command, and so on that command's own line. */
const planted = /(?:referred|written)-4711-\w+/g
const referred = ['SSH', 'KEY', 'TLS', 'SUDO', 'BMC', 'BMC2', 'NODE', 'LOGIN', 'HEADER', 'BODY', 'FORM', 'PGPASSWORD']
const variables = Object.fromEntries(referred.map(name => [name, `referred-4711-${name}`]))

const scenario = `import { scenario } from 'haywire'
import { targetFault } from 'haywire/faults'
export default scenario({ title: 'Stuck', needs: ['target-faults', 'root-shell'], disruption: { failure: 'degraded' } }, async t => {
  await using fault = await t.cluster.inject(targetFault('stuck', await t.primary(), t.cluster))
  await t.expectServed(t.cluster.nodes)
  await fault.heal()
  await t.expectHealthy()
})`

/** It fails without `onNodes.env`, prints every password that it has, and saves the node's process list. */
const careless = (place: string): string =>
  `export DB_PASSWORD=written-4711-${place}; echo "\${A:?} \${B:?} $DB_PASSWORD"; cat /proc/[0-9]*/cmdline >>/run/ps 2>&- || :`

/** For a command whose output Haywire reads. */
const aside = (place: string, command: string): string =>
  `DB_PASSWORD=written-4711-${place}; echo $DB_PASSWORD $PGPASSWORD $SSH $KEY $A >&2; ${command}`

function targetAt(logins: Record<string, SshAccess>, url: string): object {
  const login = { user: 'admin', password: 'env:LOGIN' }
  return {
    name: 'lab',
    system: 'described',
    nodes: Object.entries(logins).map(([name, ssh]) => ({
      name,
      addresses: { public: ssh.host },
      ssh,
      root: { sudoPassword: 'env:SUDO' },
    })),
    capabilities: { recorder: true },
    limits: { outage: '60s' },
    endpoints: {
      web: {
        url: url.replace('//', '//admin:written-4711-url@'),
        login,
        headers: { 'X-Token': 'env:HEADER' },
        body: 'env:BODY',
      },
      cli: { command: 'echo $PGPASSWORD redis://:written-4711-endpoint@db' },
    },
    versionCommand: careless('version'),
    power: { driver: 'commands', status: 'echo on # ipmitool -P written-4711-power', on: ':', off: ':' },
    upgrade: { command: careless('upgrade'), rollback: { local: aside('rollback', ':') }, version: careless('old') },
    clocks: { web: { set: careless('set'), unset: careless('unset'), show: aside('show', 'date +%s') } },
    workload: { prefix: 'hw', perSecond: 2, cleanUp: 'remove' },
    clientCommands: {
      setup: aside('setup', 'touch records'),
      write: aside('write', 'echo $HAYWIRE_NAME >>records'),
      read: aside('read', 'touch records; cat records'),
      remove: aside('remove', 'sed -i "/^$HAYWIRE_PREFIX/d" records'),
    },
    onNodes: {
      // The password in C is also the name of the node, and of a file that the undo removes.
      env: { A: 'env:NODE', B: 'file:~/password', C: 'env:WEAK', D: 'env:COPIED' },
      isPrimary: `${careless('isPrimary')}; test -e /run/primary`,
      ...Object.fromEntries(['healthCheck', 'stop', 'start', 'afterBoot'].map(key => [key, careless(key)])),
    },
    faults: {
      stuck: {
        do: `${careless('do')}; : written-4711-copy; touch /run/vagrant`,
        prove: `${careless('prove')}; test -e /run/vagrant`,
        undo: `${careless('undo')}; test -e /run/repaired; rm -f /run/vagrant; echo $DB_PASSWORD >/run/undone`,
        proveUndone: 'test ! -e /run/vagrant',
      },
    },
    inSync: { settings: { command: `${careless('sync')}; cat /run/redis.conf` } },
    checks: {
      cli: { command: careless('check') },
      client: { clientCommand: 'echo $PGPASSWORD $SSH $KEY $SUDO $HAYWIRE_WEBHOOK' },
      api: { url, login },
      gui: { page: `${url}form`, loginSteps: [{ fill: 'Password', with: 'env:FORM', enter: true }], expect: 'Hello' },
    },
  }
}

/** The places that the run's target has no room for. The BMCs fail, and repeat their passwords. */
function otherPlacesAt(url: string): object {
  const clientCertificate = { certificate: 'file:~/tls.crt', privateKey: 'file:~/tls.key', passphrase: 'env:TLS' }
  const failing = (...keys: string[]) => Object.fromEntries(keys.map(name => [name, aside(name, 'false')]))
  const bmcs = { vagrant: { url, system: '1' }, standby: { url, system: '2', password: 'env:BMC2' } }
  return {
    endpoints: { web: { url: url.replace('http', 'https'), clientCertificate } },
    power: { driver: 'redfish', username: 'admin', password: 'env:BMC', bmcs },
    network: { driver: 'commands', ...failing('status', 'disconnect', 'reconnect') },
    clientCommands: failing('write', 'read', 'readContent', 'remove', 'logIn', 'useLogin', 'logOut'),
  }
}

describe.skipIf(noSandbox || !findBrowser())(`no output has a password${noSandbox}`, { timeout: 300_000 }, () => {
  test('of a check that fails', async () => {
    const { haywire, expectNoLeak } = await startLab()
    expect(await haywire('target check other.yaml', 3)).toContain('admin:[redacted] [redacted]')
    await expectNoLeak()
  })

  test.each(['target check lab.yaml --json', 'run stuck.ts --target lab.yaml --plan'])('of %s', async words => {
    const { haywire, expectNoLeak } = await startLab()
    await haywire(words, 0)
    await expectNoLeak()
  })

  test.each([
    ['lab.yaml', 0],
    ['other.yaml', 3],
  ])('of a saved check of %s, which still gives the same results', async (file, code) => {
    const { home, haywire, expectNoLeak } = await startLab()
    mkdirSync(join(home, 'out'))
    const results = (printed: string): string[] => printed.match(/^(?:works|FAILS|reads|DIFFERS|NOT)[^:]*/gm) ?? []
    const live = results(await haywire(`target check ${file} --save out/check.json`, code))
    const replayed = results(await haywire('target check --from out/check.json', code))
    expect(replayed.map(line => line.replaceAll('[redacted]', 'vagrant')).toSorted()).toEqual(live.toSorted())
    await expectNoLeak()
  })

  test('of a run, its report and its healing', async () => {
    const { home, node, posts, haywire, commandLines, expectNoLeak } = await startLab()
    await haywire('run stuck.ts --target lab.yaml --yes lab --out out/run --json', 5)
    await haywire('acceptance-report out/run --out out/acceptance', 0)
    await haywire('heal --json', 5)
    expect(await node.sh('stat -c %a /run/haywire-*.env; sh /run/haywire-*.undo || :')).toBe(
      ['600', ...['prove', 'undo'].map(key => `referred-4711-NODE referred-4711-file written-4711-${key}`)].join('\n'),
    )
    await node.sh('touch /run/repaired')
    await haywire('heal', 0)
    expect(await node.sh('cat /run/undone; ls /run/vagrant /run/haywire-* 2>&- || :')).toBe('written-4711-undo')
    expect(globSync('state/haywire/unhealed/*', { cwd: home })).toEqual([])

    const history = readFileSync(join(home, 'out/run/history.jsonl'), 'utf8')
    expect(history + globSync('out/run/**', { cwd: home }).join()).not.toContain('vagrant')
    expect(posts.join()).toContain('heal.failed')
    expect(history).toMatch(/"probe":"flight".*"holds":true/)
    expect(await commandLines()).toContain('sampler.py')
    await expectNoLeak()
  })
})

/** Each command is a process of its own, because main.ts redacts the console. */
async function startLab() {
  const home = temporaryFolder()
  const [node, standby] = [await startNode('127.0.0.2'), await startNode('127.0.0.3')]
  await node.sh('touch /run/primary')
  const posts: string[] = []
  const url = await startSite(posts)
  writeFileSync(join(home, 'password'), '\uFEFFreferred-4711-file\r\n', 'utf16le')
  writeKeys(home)
  const target = targetAt(
    {
      vagrant: { ...node.ssh, password: 'env:SSH' },
      standby: { ...standby.ssh, password: undefined, privateKey: 'file:~/id', passphrase: 'env:KEY' },
    },
    url,
  )
  writeFileSync(join(home, 'lab.yaml'), JSON.stringify(target))
  writeFileSync(join(home, 'other.yaml'), JSON.stringify({ ...target, ...otherPlacesAt(url) }))
  writeFileSync(join(home, 'stuck.ts'), scenario)
  const env = {
    ...process.env,
    ...variables,
    COPIED: 'written-4711-copy',
    WEAK: 'vagrant',
    HOME: home,
    NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE ?? join(home, 'compiled'),
    // Allure's page is slow to generate, and only encodes allure-results/, which is searched.
    JAVA_HOME: join(home, 'no-java'),
    // `heal` would otherwise search this host's container engine for abandoned twins.
    DOCKER_HOST: `unix://${home}/none.sock`,
    XDG_STATE_HOME: join(home, 'state'),
    HAYWIRE_WEBHOOK: `${url}hook/referred-4711-hook`,
  }
  const signal = untilEnd()
  const outputs = new Map<string, string>()
  const haywire = async (words: string, exitCode: number): Promise<string> => {
    const { code, printed } = await new Promise<{ code: unknown; printed: string }>(resolve => {
      execFile(
        process.execPath,
        [join(projectRoot, 'app/cli/main.ts'), ...words.split(' ')],
        { cwd: home, env, signal, killSignal: 'SIGKILL' },
        (error, stdout, stderr) => resolve({ code: error?.code ?? 0, printed: stderr + stdout }),
      )
    })
    expect(code, printed).toBe(exitCode)
    outputs.set(words, printed)
    for (const path of globSync('out/**', { cwd: home }))
      outputs.set(`${path} after ${words}`, contentOf(join(home, path)))
    return printed
  }
  const onThisHost = watchCommandLines()
  const commandLines = async (): Promise<string> =>
    `${[...onThisHost].join()} ${await node.sh("touch /run/ps; tr '\\0' '\\n' </run/ps | sort -u")}`
  const expectNoLeak = async (): Promise<void> => {
    expect(await commandLines()).not.toMatch(/referred-4711|"holds"/)
    outputs.set('the webhook', posts.join())
    expect(
      [...outputs].flatMap(([name, output]) => [...new Set(output.match(planted))].map(found => `${found} in ${name}`)),
    ).toEqual([])
  }
  return { home, node, posts, haywire, commandLines, expectNoLeak }
}

function writeKeys(home: string): void {
  const ssh = ssh2.utils.generateKeyPairSync('ecdsa', {
    bits: 256,
    passphrase: 'referred-4711-KEY',
    cipher: 'aes256-ctr',
    rounds: 1,
  })
  writeFileSync(join(home, 'id'), ssh.private, { mode: 0o600 })
  writeFileSync(join(home, 'tls.crt'), certificate)
  const encrypted = { type: 'pkcs8', format: 'pem', cipher: 'aes-256-cbc', passphrase: variables.TLS } as const
  writeFileSync(join(home, 'tls.key'), createPrivateKey(key).export(encrypted))
}

/** Its sudo asks for a password, and drops the environment. */
async function startNode(host: string): Promise<Sandbox & { ssh: SshAccess }> {
  const node = await sandbox()
  await node.sh(`mount -t tmpfs lib /var/lib; echo requirepass referred-4711-redis >/run/redis.conf
printf '%s\\n' '#!/bin/sh' 'printf %s "$3" >&2; read -r _; shift 3; exec env -i PATH="$PATH" "$@"' >/run/bin/sudo
chmod +x /run/bin/sudo`)
  const server = await startSshServer({
    host,
    password: variables.SSH,
    takes: ['password', 'publickey'],
    launcher: node.launcher,
    rcFile: 'PATH=/run/bin:$PATH',
  })
  onTestFinished(async () => server[Symbol.asyncDispose]())
  return { ...node, ssh: server.to }
}

/** A site that repeats whatever it is sent, and a webhook. */
async function startSite(posts: string[]): Promise<string> {
  const site = createServer((request, response) => {
    void text(request).then(
      body => {
        if (request.url?.startsWith('/hook')) posts.push(body)
        const login = atob(request.headers.authorization?.slice(6) ?? '')
        if (request.url?.startsWith('/redfish'))
          return response.writeHead(500).end(JSON.stringify({ error: { message: `${login} ${variables.TLS}` } }))
        return response
          .setHeader('content-type', 'text/html')
          .end(
            request.url === '/form' && body === ''
              ? '<form method=post><label>Password <input type=password name=p></label></form>'
              : `Hello ${body} ${String(request.headers['x-token'])} ${login}`,
          )
      },
      () => response.destroy(),
    )
  })
  return `http://127.0.0.1:${await portOf(site)}/`
}

/** Collects the command lines with a planted password until the test ends. */
function watchCommandLines(): Set<string> {
  const seen = new Set<string>()
  // A busy host has hundreds of older processes, and none of them is the test's.
  let older = new Set(readdirSync('/proc'))
  // Reading the command line of a busy process can block, and this process also runs the SSH servers.
  const look = async (): Promise<void> => {
    const pids = new Set((await readdir('/proc')).filter(Number))
    older = older.intersection(pids)
    for (const pid of pids.difference(older))
      for (const found of (await readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '')).match(planted) ?? [])
        seen.add(found)
    timer.refresh()
  }
  const timer = setTimeout(() => void look(), 1000)
  onTestFinished(() => clearTimeout(timer))
  return seen
}

function contentOf(path: string): string {
  if (!statSync(path).isFile()) return ''
  const bytes = readFileSync(path)
  return String(path.endsWith('.docx') ? Buffer.concat(Object.values(unzipSync(bytes))) : bytes)
}
