// How a node's network devices are stacked: which of them carry our SSH session, and which lead out of the node.

interface Device {
  name: string
  /** as `ip -d link` calls it: `bridge`, `vlan`, `veth`; empty for a physical card */
  kind: string
  mac?: string
  /** the device that a VLAN or macvlan is on */
  parent?: string
  /** the bridge or bond that it belongs to */
  master?: string
  /** for a veth whose other end is in another network namespace: the id of that namespace */
  peerNamespace?: string
  /** It wraps its packets in others, which leave by a device that the kernel chooses for each of them. */
  tunnel: boolean
}

/** Shell commands whose output `Topology` reads. */
export const showTopology = `ip -d -o link | sed 's/^/link /'
{ ip -o route show table all; ip -6 -o route show table all; } 2>/dev/null | grep ' via ' | sed 's/^/gateway /'`

const tunnelKinds = ['vxlan', 'geneve', 'gretap', 'ip6gretap', 'erspan', 'tun']
const tunnelLinkTypes = ['none', 'ipip', 'gre', 'gre6', 'sit', 'tunnel6', 'ppp']

export class Topology {
  readonly #devices: Device[]
  readonly #withGateway: Set<string>
  /** The devices that our session passes, from the one that it is routed to down to the cards. */
  readonly sessionPath: Device[]

  /** `sessionDevices`: the device that routes our session, and the one that has its address. */
  constructor(text: string, sessionDevices: string[]) {
    this.#devices = [...text.matchAll(/^link \d+: ([^:@\s]+)(?:@(\S+))?: (.*)$/gm)].map(
      ([, name = '', parent, details = '']) => parseDevice(name, parent, details),
    )
    this.#withGateway = new Set(
      (text.match(/^gateway .*$/gm) ?? []).flatMap(route =>
        [...route.matchAll(/ dev (\S+)/g)].map(([, device = '']) => device),
      ),
    )
    this.sessionPath = sessionDevices.flatMap(name => this.#downFrom(name))
  }

  /** Whether rules on this device, or on its ports if it is a bridge, see our session. */
  carriesSession(name: string): boolean {
    const seen = [name, ...this.#portsOf(name).map(port => port.name)]
    return this.sessionPath.some(device => seen.includes(device.name))
  }

  /**
   * The ports by which a bridge leads out of the node, as opposed to those of its containers and virtual machines. A
   * node that is itself a container leaves by veths, which end in the same namespace as the one of our session.
   */
  uplinksOf(bridge: string): string[] {
    return this.#portsOf(bridge)
      .filter(port => this.#leadsOut(port))
      .map(({ name }) => name)
  }

  /** Whether it is an Ethernet device that leads out of the node, and that no other device uses. */
  isLoneCard(name: string): boolean {
    const device = this.#named(name)
    if (!device?.mac || device.master || this.#devices.some(({ parent }) => parent === name)) return false
    return device.peerNamespace ? this.#leadsOut(device) : ['', 'bond', 'vlan'].includes(device.kind)
  }

  /** The devices that an incoming packet passes before this one. */
  below(name: string): string[] {
    return this.#downFrom(name)
      .slice(1)
      .map(device => device.name)
  }

  isTunnelled(name: string): boolean {
    return this.#downFrom(name).some(({ tunnel }) => tunnel)
  }

  /** The MAC addresses of the device and of those below it: a bond may send with that of any member. */
  macsOf(name: string): string[] {
    return this.#downFrom(name).flatMap(({ mac }) => mac ?? [])
  }

  hasMac(mac: string): boolean {
    return this.#devices.some(device => device.mac === mac)
  }

  /** A bridge such as docker0 or virbr0, which only connects the node to its own guests. No pulled cable touches it. */
  isInternalBridge(name: string): boolean {
    return (
      this.#named(name)?.kind === 'bridge' &&
      this.uplinksOf(name).length === 0 &&
      !this.#withGateway.has(name) &&
      !this.carriesSession(name)
    )
  }

  /** A veth to one of the node's own containers or pods, which comes and goes with that guest. */
  leadsToGuest(name: string): boolean {
    const device = this.#named(name)
    if (!device?.peerNamespace || this.sessionPath.length === 0) return false
    return !this.#leadsOut(device) && !this.#withGateway.has(name) && !this.carriesSession(name)
  }

  /** The bond that this device is or lies on, and the device itself if it is a bridge. */
  bondUnder(name: string): { device: string; bridge?: string } | undefined {
    const bond = this.#downFrom(name).find(({ kind }) => kind === 'bond')
    if (!bond) return undefined
    return { device: bond.name, ...(this.#named(name)?.kind === 'bridge' && { bridge: name }) }
  }

  #leadsOut({ kind, peerNamespace }: Device): boolean {
    const outside = this.sessionPath.some(({ kind }) => kind === '')
      ? []
      : this.sessionPath.flatMap(({ peerNamespace }) => peerNamespace ?? [])
    return kind !== 'tun' && (!peerNamespace || outside.includes(peerNamespace))
  }

  #named(name: string): Device | undefined {
    return this.#devices.find(device => device.name === name)
  }

  #portsOf(name: string): Device[] {
    return this.#named(name)?.kind === 'bridge' ? this.#devices.filter(({ master }) => master === name) : []
  }

  #downFrom(name: string): Device[] {
    const device = this.#named(name)
    if (!device) return []
    // The taps of a bridge lead to virtual machines.
    const members = this.#devices.filter(({ master, kind }) => master === name && kind !== 'tun')
    const below = [...(device.parent === undefined ? [] : [device.parent]), ...members.map(member => member.name)]
    return [device, ...below.flatMap(lower => this.#downFrom(lower))]
  }
}

/** `ip -o` joins the lines of a device with backslashes: flags, link type, kind. */
function parseDevice(name: string, parent: string | undefined, details: string): Device {
  const [flags = '', link = '', third = ''] = details.split('\\').map(line => line.trim())
  const [word = ''] = third.split(' ')
  const kind = ['altname', 'alias', 'vf'].includes(word) || word.endsWith('_slave') ? '' : word
  const master = / master (\S+)/.exec(flags)?.[1]
  const namespace = / link-netns(?:id)? (\S+)/.exec(link)?.[1]
  const mac = /^link\/ether ((?!00(?::00){5})[0-9a-f:]{17})/.exec(link)?.[1]
  return {
    name,
    kind,
    ...(mac === undefined ? {} : { mac }),
    // After the @, a veth names its other end, and a device whose parent is in another namespace names a number.
    ...(parent === undefined || kind === 'veth' || namespace !== undefined ? {} : { parent }),
    ...(master === undefined ? {} : { master }),
    ...(kind === 'veth' && namespace !== undefined ? { peerNamespace: namespace } : {}),
    tunnel: tunnelKinds.includes(kind) || tunnelLinkTypes.includes(/^link\/(\S+)/.exec(link)?.[1] ?? ''),
  }
}
