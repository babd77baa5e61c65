// Checks kernel features by reading the kernel's configuration, or by trying them in a temporary network namespace.
import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { release } from 'node:os'
import { promisify } from 'node:util'
import { gunzipSync } from 'node:zlib'
import { findProgram, searchPath } from '../../../harness/host/programs.ts'
import { readIfThere } from '../../../harness/host/read-file.ts'
import type { PrerequisiteStatus, Prerequisite } from './need.ts'

const run = promisify(execFile)
const attemptLimitMs = 5_000
/** The bit of CAP_NET_RAW in a capability mask, from capability.h. */
const capNetRaw = 13n

const otherKernel = { advice: "use a kernel with this feature, such as Debian's" }

const asModule = 'available as a module, loaded on first use'

export const kernelNeeds: Prerequisite[] = [
  {
    name: 'kernel: nftables',
    check: () => feature('NF_TABLES', 'nft', ['nft', 'add', 'table', 'inet', 'haywire_probe']),
  },
  // `isolate` attaches its rules to the network interfaces.
  {
    name: 'kernel: nftables at network cards',
    without: "Haywire cannot isolate a node silently, or freeze a twin's node",
    check: () =>
      feature('NETFILTER_EGRESS', 'nft', [
        'nft',
        'add table netdev haywire_probe; ' +
          'add chain netdev haywire_probe out { type filter hook egress device "lo" priority -500; }; ' +
          'add rule netdev haywire_probe out counter fwd to "lo"',
      ]),
  },
  { name: 'kernel: raw sockets', check: rawSockets },
  {
    name: 'kernel: netem',
    without: 'a helper program on the node adds latency and packet loss instead, which uses some of its CPU',
    check: () => feature('NET_SCH_NETEM', 'tc', ['tc', 'qdisc', 'add', 'dev', 'lo', 'root', 'netem', 'delay', '1ms']),
  },
  {
    name: 'kernel: bonding',
    without: 'Haywire cannot break a bond of two network interfaces',
    check: () => feature('BONDING', 'ip', ['ip', 'link', 'add', 'haywire0', 'type', 'bond']),
  },
  {
    name: 'kernel: loop devices',
    without: "Haywire cannot fill a twin's disk or make it read-only",
    check: loopDevices,
  },
  { name: 'kernel: tun', without: 'twins cannot run a virtual machine', check: tun },
]

/** Tries the feature, unless it is a module: trying it would load the module. */
async function feature(option: string, program: string, command: string[]): Promise<PrerequisiteStatus> {
  const configured = kernelOption(kernelConfiguration(), option)
  if (configured === 'm') return { state: 'found', what: asModule }
  if (configured === 'n')
    return { state: 'missing', what: `this kernel (${release()}) was built without it`, fix: otherKernel }
  const untested = (why: string): PrerequisiteStatus =>
    configured === 'y' ? { state: 'found', what: 'built in' } : { state: 'unknown', what: `cannot be tested ${why}` }
  const lacking = [program, 'unshare'].find(name => !findProgram(name))
  if (lacking) return untested(`without ${lacking}`)
  try {
    await inThrowAwayNamespace(command)
    return { state: 'found', what: 'tested, works' }
  } catch (error) {
    // Ubuntu restricts user namespaces, and so do containers. That says nothing about the feature.
    if (/^unshare:|Operation not permitted|Permission denied/.test(said(error)))
      return untested(`by this process (${said(error)})`)
    return { state: 'missing', what: `the test failed: ${said(error)}`, fix: otherKernel }
  }
}

function said(error: unknown): string {
  return ((error as { stderr?: string }).stderr ?? String(error)).trim().split('\n')[0] ?? ''
}

async function inThrowAwayNamespace(command: string[]): Promise<void> {
  const isolation = process.getuid?.() === 0 ? ['--net'] : ['--user', '--map-root-user', '--net']
  await run('unshare', [...isolation, '--', ...command], {
    timeout: attemptLimitMs,
    env: { ...process.env, PATH: searchPath(), LC_ALL: 'C' },
  })
}

async function rawSockets(): Promise<PrerequisiteStatus> {
  const mask = /^CapBnd:\s*([0-9a-f]+)$/m.exec(readFileSync('/proc/self/status', 'utf8'))?.[1]
  if (mask === undefined) return { state: 'unknown', what: 'the kernel does not report capabilities' }
  return (BigInt(`0x${mask}`) >> capNetRaw) & 1n
    ? { state: 'found', what: 'CAP_NET_RAW can be given to a container' }
    : {
        state: 'missing',
        what: 'CAP_NET_RAW has been dropped on this machine',
        fix: { advice: 'use a machine or outer container that has the NET_RAW capability' },
      }
}

/** The kernel only has to provide the device. A container creates its own device file. */
async function tun(): Promise<PrerequisiteStatus> {
  if (/^\s*\d+ tun$/m.test(readIfThere('/proc/misc') ?? '')) return { state: 'found', what: 'available' }
  if (kernelOption(kernelConfiguration(), 'TUN') === 'm') return { state: 'found', what: asModule }
  return { state: 'missing', what: `this kernel (${release()}) does not provide it`, fix: otherKernel }
}

/** Asks for a free loop device, which also proves that the kernel supports them. */
async function loopDevices(): Promise<PrerequisiteStatus> {
  const configured = kernelOption(kernelConfiguration(), 'BLK_DEV_LOOP')
  if (configured === 'm') return { state: 'found', what: asModule }
  if (configured === 'n')
    return { state: 'missing', what: `this kernel (${release()}) was built without them`, fix: otherKernel }
  if (process.getuid?.() !== 0) return { state: 'unknown', what: 'only root can test this' }
  try {
    const { stdout } = await run('losetup', ['--find'], {
      timeout: attemptLimitMs,
      env: { ...process.env, PATH: searchPath() },
    })
    return { state: 'found', what: `tested: ${stdout.trim()} is free` }
  } catch (error) {
    return {
      state: 'missing',
      what: `no loop device is free: ${said(error)}`,
      fix: { advice: 'use a machine or outer container with access to /dev/loop-control and /dev/loop*' },
    }
  }
}

/** Returns undefined if the kernel's configuration cannot be read. */
export function kernelOption(configuration: string, option: string): 'y' | 'm' | 'n' | undefined {
  if (configuration === '') return undefined
  const value = new RegExp(`^CONFIG_${option}=([ym])$`, 'm').exec(configuration)?.[1]
  return value === 'y' || value === 'm' ? value : 'n'
}

function kernelConfiguration(): string {
  try {
    return gunzipSync(readFileSync('/proc/config.gz')).toString()
  } catch {
    return readIfThere(`/boot/config-${release()}`) ?? ''
  }
}
