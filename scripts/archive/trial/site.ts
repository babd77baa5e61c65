// The customer's site, inside the simulator's lab: a bare host with an ordinary user, a power strip and a proxy.
import { once } from 'node:events'
import { cp, mkdir, readFile, rm, writeFile } from 'node:fs/promises'
import { createServer, type Server } from 'node:http'
import { basename, join } from 'node:path'
import { parseDocument } from 'yaml'
import { $ } from 'zx/core'
import { startRecordingProxy } from '../../../test/recording-proxy.ts'

export interface Site extends Disposable {
  /** the user's home folder, as this process sees it */
  home: string
  /** The words that run a shell command there, as the user. */
  asUser(command: string): string[]
  /** what has reached the proxy that the user's variables name */
  proxied: string[]
}

const userHome = '/home/engineer'
const powerStrip = { host: '203.0.113.1', port: 8080 }

/** The home folder starts with the archive, its checksum and `site.yaml`. The mounts end with the lab. */
export async function openSite(host: string, archive: string): Promise<Site> {
  const lab = process.env.LAB
  if (lab === undefined) throw new Error('this runs only in a lab: use scripts/try-archive.ts')
  const home = join(host, userHome)
  await rm(home, { recursive: true, force: true })
  await mkdir(home)
  for (const file of [archive, `${archive}.sha256`, join(lab, 'ssm.pem')]) await cp(file, join(home, basename(file)))
  await writeFile(join(home, 'site.yaml'), await targetWithoutRoot(lab))
  await $`chown -R 4242:100 ${home}`
  await $({ cwd: host })`mount -t proc proc proc; mount -t sysfs -o ro sys sys; mount --rbind /dev dev`
  await $({ cwd: host })`mount -t tmpfs -o noexec tmp tmp`

  const strip = await startPowerStrip()
  const proxy = await startRecordingProxy()
  const variables = [
    ...Object.entries({ HOME: userHome, PATH: `${userHome}/.local/bin:/usr/bin:/bin`, LANG: 'C.UTF-8', ...proxy.env }),
    ...Object.entries(process.env).filter(([name]) => /^(?:SSM_|CISCO_|TERM$)/.test(name)),
  ].map(entry => entry.join('='))
  const enter = ['chroot', '--userspec=4242:100', '--groups=100', host, 'env', '-i', `--chdir=${userHome}`]
  return {
    home,
    asUser: command => [...enter, ...variables, 'bash', '-ec', command],
    proxied: proxy.requests,
    [Symbol.dispose]() {
      strip.close().closeAllConnections()
      proxy[Symbol.dispose]()
    },
  }
}

/** The lab's own commands need root, so the user switches the power over HTTP. */
async function targetWithoutRoot(lab: string): Promise<string> {
  const target = parseDocument(await readFile(join(lab, 'target.yaml'), 'utf8'))
  target.delete('network')
  target.setIn(['gui', 'ca'], `file:${userHome}/ssm.pem`)
  for (const action of ['status', 'on', 'off'])
    target.setIn(['power', action], `curl -fsS http://${powerStrip.host}:${powerStrip.port}/${action}/$HAYWIRE_NODE`)
  return target.toString()
}

/** Its page is in Chinese, which a bare host has no font for. */
async function startPowerStrip(): Promise<Server> {
  const server = createServer(({ url = '' }, response) => {
    const words = /^\/(status|on|off)\/((?:primary|secondary)-node)$/.exec(url)?.slice(1)
    if (!words) response.setHeader('content-type', 'text/html; charset=utf-8').end('<h1>机柜电源</h1><p>输入电压：正常')
    else
      void $`test/stand-ins/lab ${words}`
        .nothrow()
        .then(({ ok, stdall }) => response.writeHead(ok ? 200 : 500).end(stdall))
  })
  await once(server.listen(powerStrip), 'listening')
  return server
}
