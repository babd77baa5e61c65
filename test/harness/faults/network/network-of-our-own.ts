// Two nodes and a harness, each a network namespace of this host: a public network that the harness routes, and a
// heartbeat between the nodes, both with IPv4 and IPv6. All of it is gone when we are, however we end.
import { execFile, execFileSync, spawn, type ChildProcess } from 'node:child_process'
import type { Shell } from '../../../../harness/access.ts'
import { searchPath } from '../../../../harness/host/programs.ts'
import type { NetworkDriver, Target } from '../../../../harness/target/target.ts'
import { missingPrograms } from '../../../../scripts/test-programs.ts'
import { MemoryCluster, memoryTarget } from '../../../memory-cluster.ts'

const env = { ...process.env, PATH: searchPath() }
/** Longer than any test; what holds a namespace ends by itself. In s. */
const lifeS = 600

const names = ['primary-node', 'secondary-node', 'harness'] as const
type Name = (typeof names)[number]

const addresses = {
  'primary-node': { public: '10.10.1.5', public6: '3fff:1::5', heartbeat: '192.168.1.4', heartbeat6: 'fd00::4' },
  'secondary-node': { public: '10.10.2.5', public6: '3fff:2::5', heartbeat: '192.168.1.5', heartbeat6: 'fd00::5' },
}

export class NetworkOfOurOwn {
  readonly #holders: Record<Name, ChildProcess>

  /** A network, or why there can be none here. */
  static make(needs: string[]): NetworkOfOurOwn | string {
    const missing = missingPrograms(['ping', 'ip', ...needs])
    if (missing) return missing
    const network = new NetworkOfOurOwn()
    try {
      for (const name of names) network.#now(name, 'until [ "$(cat /proc/$0/comm)" = sleep ]; do sleep 0.01; done')
      network.#connect()
      return network
    } catch (error) {
      network.end()
      return `there can be no network namespaces here: ${(error as Error).message.trim().split('\n').at(-1) ?? ''}`
    }
  }

  private constructor() {
    const hold = (): ChildProcess => {
      // What /sys says of network cards is of the namespace in which it was mounted.
      const holder = spawn(
        'unshare',
        ['--net', '--mount', 'sh', '-c', `mount -t sysfs sysfs /sys && exec sleep ${lifeS}`],
        { env, stdio: 'ignore' },
      )
      holder.on('error', () => undefined)
      holder.unref()
      return holder
    }
    this.#holders = { 'primary-node': hold(), 'secondary-node': hold(), harness: hold() }
  }

  /** `reachedBy`: the network by which the harness comes in. Without a root shell its ports can be cut, as by a switch. */
  access({
    reachedBy = 'public',
    root = true,
    ...capabilities
  }: Partial<Target['capabilities']> & { reachedBy?: 'public' | 'public6'; root?: boolean }): MemoryCluster {
    const target = {
      ...memoryTarget,
      nodes: memoryTarget.nodes.map(({ root: login, ...node }) => ({
        ...node,
        addresses: addresses[node.name as keyof typeof addresses],
        ...(root ? { root: login } : {}),
      })),
      ...(root ? {} : { network: this.#ports }),
      capabilities: { ...memoryTarget.capabilities, ...capabilities },
    }
    const shells = new Map(names.map(name => [name as string, this.#shell(name, reachedBy)]))
    const shell = (name: string): Shell => shells.get(name) ?? this.#shell('harness', reachedBy)
    return new (class extends MemoryCluster {
      override root(name: string): Shell {
        return root ? shell(name) : super.root(name)
      }

      override async sendPacket(address: string): Promise<void> {
        await shell('harness').run(`bash --norc -c 'echo haywire > /dev/udp/${address}/9'`)
      }

      /** Nobody listens there, and whoever is there says so at once. */
      override async knock(_name: string, { address }: { address?: string }): ReturnType<MemoryCluster['knock']> {
        const { stderr } = await shell('harness').run(`timeout 0.5 bash --norc -c 'echo > /dev/tcp/${address}/22'`)
        return stderr.includes('refused') ? 'refuses' : 'silent'
      }
    })({ target })
  }

  /** The other end of each node's public network card. */
  get #ports(): NetworkDriver {
    const there = `nsenter --net --target ${this.#holders.harness.pid} ip link`
    const port = '$(echo $HAYWIRE_NODE | cut -c1-5)'
    return {
      driver: 'commands',
      status: `if ${there} show ${port} | grep -q ',UP'; then echo up; else echo cut; fi`,
      cut: `${there} set ${port} down`,
      mend: `${there} set ${port} up`,
    }
  }

  end(): void {
    for (const holder of Object.values(this.#holders)) holder.kill('SIGKILL')
  }

  #connect(): void {
    const pid = (name: Name): string => String(this.#holders[name].pid)
    // Duplicate address detection would keep the router from forwarding IPv6 for two seconds.
    this.#now('harness', 'echo 0 > /proc/sys/net/ipv6/conf/default/accept_dad')
    // A switch has no addresses to lose with a port.
    const settings = ['ipv4/ip_forward', 'ipv6/conf/all/forwarding', 'ipv6/conf/all/keep_addr_on_down']
    this.#now('harness', `for setting in ${settings.join(' ')}; do echo 1 > /proc/sys/net/$setting; done`)
    this.#now('primary-node', `ip link add eth1 type veth peer name eth1 netns ${pid('secondary-node')}`)
    for (const name of ['primary-node', 'secondary-node'] as const) {
      const { public: own, public6, heartbeat, heartbeat6 } = addresses[name]
      const [gate, gate6] = [own.replace(/5$/, '1'), public6.replace(/5$/, '1')]
      this.#now(name, `ip link add eth0 type veth peer name ${name.slice(0, 5)} netns ${pid('harness')}`)
      this.#now(
        'harness',
        `ip address add ${gate}/24 dev ${name.slice(0, 5)}; ip address add ${gate6}/64 dev ${name.slice(0, 5)} nodad; ip link set ${name.slice(0, 5)} up`,
      )
      this.#now(
        name,
        `set -e
ip link set lo up
ip address add ${own}/24 dev eth0; ip address add ${public6}/64 dev eth0 nodad; ip link set eth0 up
ip address add ${heartbeat}/24 dev eth1; ip address add ${heartbeat6}/64 dev eth1 nodad; ip link set eth1 up
ip route add default via ${gate}; ip route add default via ${gate6}`,
      )
    }
  }

  #now(name: Name, command: string): void {
    execFileSync('nsenter', this.#inside(name, command), { env, stdio: 'pipe', timeout: 5000 })
  }

  #shell(name: Name, reachedBy: 'public' | 'public6'): Shell {
    const own = name === 'harness' ? '' : addresses[name][reachedBy]
    const session = { SSH_CONNECTION: `${own.replace(/5$/, '1')} 50000 ${own} 22` }
    return {
      run: (command, { signal, timeoutMs } = {}) =>
        new Promise(resolve => {
          const started = performance.now()
          execFile(
            'nsenter',
            this.#inside(name, command),
            { env: { ...env, ...session }, signal, timeout: timeoutMs },
            (error, stdout, stderr) => {
              const code = error ? Number(error.code ?? -1) : 0
              resolve({ code, stdout, stderr, tookMs: performance.now() - started })
            },
          )
        }),
      stream: () => Promise.reject(new Error('no streams')),
    }
  }

  #inside(name: Name, command: string): string[] {
    const pid = String(this.#holders[name].pid)
    return ['--net', '--mount', '--target', pid, 'sh', '-c', command, pid]
  }
}
