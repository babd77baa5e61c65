// Reads the hosts of an Ansible inventory as nodes of a target file. Ansible's own program does the parsing, so every
// format, plugin and `group_vars` folder works.
import { execFile } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { promisify } from 'node:util'
import { z } from 'zod'
import { hopOfCommand } from '../../harness/access/ssh/openssh/host.ts'
import { decoded } from '../../harness/text/saved-text.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { fileOf } from '../../harness/access/secrets.ts'

export interface InventoryHost {
  name: string
  /** the keys of `ssh`; the target file's schema still has to validate them */
  ssh: { host: string; user?: string; port?: number; privateKey?: string; jump?: string; config?: string }
  /** whether the inventory has these passwords, which are never copied */
  passwords: { login: boolean; sudo: boolean }
  /** the SSH options that a target file has no key for */
  ignored: string
}

const variables = z.record(z.string(), z.unknown())
const listing = z
  .object({ _meta: z.object({ hostvars: z.record(z.string(), variables) }) })
  .catchall(z.object({ hosts: z.array(z.string()).optional(), children: z.array(z.string()).optional() }))

type Listing = z.output<typeof listing>

/** `path` is an inventory, or the saved output of `ansible-inventory --list`. Throws ExitError 2. */
export async function readInventory(path: string, group = 'all'): Promise<InventoryHost[]> {
  if (!existsSync(path)) throw unusable(`the inventory ${path} does not exist`)
  const all = savedListing(path) ?? (await listed(path))
  const names = [...new Set(hostsIn(group, all))]
  if (names.length === 0) {
    const groups = Object.keys(all).filter(name => hostsIn(name, all).length > 0)
    throw unusable(`${path} has no hosts in the group ${group}; groups with hosts: ${groups.join(', ') || 'none'}`)
  }
  return names.map(name => hostOf(name, all._meta.hostvars[name] ?? {}))
}

function savedListing(path: string): Listing | undefined {
  try {
    return listingIn(decoded(readFileSync(path))[0])
  } catch {
    return undefined
  }
}

async function listed(path: string): Promise<Listing> {
  const running = promisify(execFile)('ansible-inventory', [`--inventory=${resolve(path)}`, '--list'], {
    env: { ...process.env, ANSIBLE_INVENTORY_UNPARSED_FAILED: 'true' },
    maxBuffer: 256 * 1024 * 1024,
  })
  const { stdout } = await running.catch(({ code, stderr }: { code?: string | number; stderr: string }) => {
    throw unusable(
      code === 'ENOENT'
        ? 'ansible-inventory is not installed (Debian: ansible-core). ' +
            `Install it, or pass a file with the output of \`ansible-inventory -i ${path} --list\``
        : `Ansible cannot read ${path}:\n${stderr.trim()}`,
    )
  })
  return listingIn(stdout)
}

/** Ansible wraps each text that a plugin has fetched, even a host's name, as `{ "__ansible_unsafe": TEXT }`. */
function listingIn(json: string): Listing {
  return listing.parse(
    JSON.parse(json, (_key, value: { __ansible_unsafe?: unknown } | null) => value?.__ansible_unsafe ?? value),
  )
}

function hostsIn(group: string, all: Listing, above: string[] = []): string[] {
  if (above.includes(group)) return []
  const { hosts = [], children = [] } = all[group] ?? {}
  return [...hosts, ...children.flatMap(child => hostsIn(child, all, [...above, group]))]
}

function hostOf(name: string, own: Record<string, unknown>): InventoryHost {
  const has = (...keys: string[]): boolean => keys.some(key => `ansible_${key}` in own)
  const text = (...keys: string[]): string | undefined => {
    const key = keys.map(one => `ansible_${one}`).find(one => own[one] !== undefined && own[one] !== null)
    if (key === undefined) return undefined
    const value = resolved(own[key], { inventory_hostname: name, ...own })
    if (typeof value === 'number' || (typeof value === 'string' && !/\{[{%]/.test(value))) return String(value)
    throw unusable(
      `${key} of ${name} is a template or is encrypted, and only a playbook can evaluate it. ` +
        'Save the output of `ansible-inventory --list` as a .json file, put the value in, and pass that file',
    )
  }
  const connection = text('connection') ?? 'ssh'
  if (!/(?:^|\.)(?:ssh|smart|paramiko(?:_ssh)?)$/.test(connection))
    throw unusable(`${name} is reached by ${JSON.stringify(connection)}, not by SSH; choose other hosts with --group`)
  const [user, port] = [text('ssh_user', 'user'), text('ssh_port', 'port')]
  const key = text('ssh_private_key_file', 'private_key_file')
  const { ignored, ...route } = routeIn([text('ssh_args'), text('ssh_common_args'), text('ssh_extra_args')].join(' '))
  return {
    name,
    ssh: {
      host: text('ssh_host', 'host') ?? name,
      ...(user && { user }),
      ...(port && { port: Number(port) }),
      ...(key && { privateKey: `file:${absolute(key)}` }),
      ...route,
    },
    passwords: {
      login: has('password', 'ssh_pass', 'ssh_password'),
      sudo: has('become_password', 'become_pass', 'sudo_pass'),
    },
    ignored,
  }
}

/** Fills in each `{{ NAME }}` that is a plain variable of the host. The depth ends circular references. */
function resolved(value: unknown, variables: Record<string, unknown>, depth = 3): unknown {
  if (typeof value !== 'string' || depth === 0) return value
  return value.replaceAll(/\{\{\s*(\w+)\s*\}\}/g, (template, name: string) => {
    const found = resolved(variables[name], variables, depth - 1)
    return typeof found === 'string' || typeof found === 'number' ? String(found) : template
  })
}

/** Takes the jump host and the configuration file from options of `ssh`. No option is passed on. */
function routeIn(options: string): { jump?: string; config?: string; ignored: string } {
  const route: { jump?: string; config?: string } = {}
  const word = String.raw`(?:"[^"]*"|'[^']*'|[^\s"'])+`
  const rest = options.replaceAll(new RegExp(`-([JFo])\\s*(${word})`, 'g'), (option, flag: string, quoted: string) => {
    const value = quoted.replaceAll(/"([^"]*)"|'([^']*)'/g, '$1$2')
    if (flag === 'F') {
      route.config ??= absolute(value)
      return ''
    }
    const [, key = '', setting = ''] = /^(\w+)[=\s]\s*(.*)$/.exec(flag === 'J' ? `ProxyJump=${value}` : value) ?? []
    const jump = /^ProxyJump$/i.test(key) ? setting : /^ProxyCommand$/i.test(key) && hopOfCommand(setting)
    // Without it, the node's address might lead to another machine.
    if (jump === undefined)
      throw unusable(`${option} names no plain jump host. Move it to ~/.ssh/config, which Haywire reads`)
    if (jump === false) return option
    route.jump ??= jump
    return ''
  })
  return { ...route, ignored: rest.replaceAll(/\s+/g, ' ').trim() }
}

function absolute(path: string): string {
  return resolve(fileOf(path))
}

function unusable(message: string): ExitError {
  return new ExitError(exitCodes.usage, message)
}
