// Builds the `Access` to a target's cluster. Connections are opened on first use.
import { createSocket } from 'node:dgram'
import { isIPv6 } from 'node:net'
import { AccessError, type Access, type Peripheral, type NetworkCard, type Power, type Shell } from '../access.ts'
import { bypassProxyFor } from '../host/proxies.ts'
import { note } from '../scenario/steps/notes.ts'
import {
  addressOf,
  deviceOf,
  hasConsole,
  powerOf,
  isIndirect,
  machinesOf,
  namesOf,
  type SshAccess,
  type SshNode,
  type Target,
  type TargetNode,
} from '../target/target.ts'
import { confirmedShell } from './confirmed-shell.ts'
import { commandPorts } from './ports.ts'
import { withAnyLoginShell } from './ssh/login-shell.ts'
import { notedShell } from './noted-shell.ts'
import { knockAt, knockAtPort } from './ssh/knock.ts'
import { openPower } from './power/index.ts'
import { completionsAtPrompt, promptShell, terminalShell } from './console/products.ts'
import { plainShell, rootShell } from './shell.ts'
import { SshConnection } from './ssh/connection.ts'
import { loginAnswersFrom } from './console/answers.ts'
import type { Transport } from './transport.ts'
import { Dialogue } from './console/dialogue.ts'
import { verbatimOnly } from './console/verbatim-only.ts'
import { nodeOf } from '../own-commands.ts'
import { textsIn } from './secrets.ts'

/** The port of the discard protocol (RFC 863). */
const discardPort = 9

export function openAccess<T extends Target>(
  target: T,
  {
    machines = {},
    answersEnd,
    unixLogin,
  }: {
    /** machines outside the cluster, by name */
    machines?: Record<string, Peripheral>
    /** if the product's console needs a terminal session: matches the last line of each answer */
    answersEnd?: RegExp | undefined
    /** a login without a `console` gives a Unix shell */
    unixLogin?: true | undefined
  } = {},
): Access<T> {
  bypassProxyFor(machinesOf(target).flatMap(hostsOf), textsIn(target))
  const connections = new Map<string, Transport>()
  const shells = new Map<string, Shell>()
  const powers = new Map<string, Power>()

  function known(name: string): TargetNode {
    const found = nodeOf(target, name)
    if (!found)
      throw new AccessError(
        'missing',
        `the target ${target.name} has no node ${name}; its nodes are: ` +
          target.nodes.map(({ name }) => name).join(', '),
      )
    return found
  }

  function node(name: string): SshNode {
    const found = known(name)
    if (!found.ssh) throw new AccessError('missing', `the target ${target.name} has no SSH login for ${name}`)
    return { ...found, ssh: found.ssh }
  }

  function connection(name: string, to: SshAccess): Transport {
    const key = `${name} ${to.user}@${to.host}:${to.port}`
    const kept =
      connections.get(key) ??
      new SshConnection(name, { ...to, answers: loginAnswersFrom(nodeOf(target, name)?.console.answers) })
    connections.set(key, kept)
    return kept
  }

  function shell(kind: string, name: string, make: () => Shell): Shell {
    const key = `${kind} ${name}`
    const kept = shells.get(key) ?? notedShell(guarded(make(), name), name)
    shells.set(key, kept)
    return kept
  }

  function guarded(opened: Shell, name: string): Shell {
    const { ssh, mayBeConsole } = nodeOf(target, name) ?? {}
    return ssh && mayBeConsole ? confirmedShell(opened, plainShell(connection(name, ssh)), name) : opened
  }

  function hangUp(name: string): void {
    for (const [key, kept] of connections) if (key.startsWith(`${name} `)) kept.close()
  }

  const access: Access<T> = {
    target,
    console(name) {
      const { ssh, console, unwrapped } = node(name)
      const { entry, prompt } = console
      return shell('console', name, () => {
        if (unixLogin && hasConsole({ console }))
          return verbatimOnly(new Dialogue(connection(name, ssh), console), name)
        if (unwrapped) return verbatimOnly(plainShell(connection(name, ssh)), name)
        if (answersEnd) return terminalShell(connection(name, ssh), answersEnd)
        if (entry !== undefined) return promptShell(connection(name, ssh), { entry, prompt })
        const plain = plainShell(connection(name, ssh))
        return unixLogin ? withAnyLoginShell(plain) : plain
      })
    },
    async completions(name, text, { entry, signal }) {
      const { ssh, console } = node(name)
      const offered = await completionsAtPrompt(
        connection(name, ssh),
        { entry: console.entry ?? entry, prompt: console.prompt, text },
        signal,
      )
      const title = `${text}<TAB> on ${name}`
      note(title, { title, text: () => offered.join('\n') })
      return offered
    },
    root(name) {
      const { root } = node(name)
      if (!root) throw new AccessError('missing', `the target ${target.name} has no root shell on ${name}`)
      return shell('root', name, () => rootShell(connection(name, root), root))
    },
    power(name) {
      const driver = powerOf(target, name)
      known(name)
      if (!driver) throw new AccessError('missing', `the target ${target.name} has no power driver`)
      const kept =
        powers.get(name) ??
        hangingUp(
          openPower(driver, name, options => access.knock(name, options)),
          () => hangUp(name),
        )
      powers.set(name, kept)
      return kept
    },
    ports(name) {
      const driver = target.network
      known(name)
      if (!driver)
        throw new AccessError('missing', `the target ${target.name} has no commands that cut networks (\`network\`)`)
      const ports = commandPorts(driver, name)
      // A partitioned node cannot close its connections, so close them here.
      return { ...ports, cut: (network, signal) => ports.cut(network, signal).finally(() => hangUp(name)) }
    },
    client() {
      const { client } = target
      return client && shell('client', 'the client', () => rootShell(connection('client', client.ssh), client.ssh))
    },
    machine(name) {
      const found = machines[name]
      if (!found) throw new AccessError('missing', `the target ${target.name} has no machine named ${name}`)
      return shell('machine', name, () =>
        found.login === 'root' ? rootShell(connection(name, found.ssh)) : plainShell(connection(name, found.ssh)),
      )
    },
    async sendPacket(address) {
      // The address of a pod, or one behind a jump host, may belong to another machine on this host's network.
      if (target.kubernetes) return
      const owner = target.nodes.find(({ addresses }) => Object.values(addresses).includes(address))
      if (!isIndirect(owner?.ssh?.openSsh)) await sendPacket(address)
    },
    knock(name, { withinMs, signal, address }) {
      if (known(name).ssh) return knockAt(node(name), address, { withinMs, signal })
      return knockAtPort(
        { host: address ?? addressOf(known(name)), port: deviceOf(target, name) ? 443 : portOnNodes(target) },
        { withinMs, signal },
      )
    },
    close() {
      for (const kept of connections.values()) kept.close()
      return Promise.resolve()
    },
  }
  return access
}

/**
 * Closes a node's SSH connections when it loses power or a network card. The node cannot close them, and the next
 * command would hang.
 */
function hangingUp(power: Power, hangUp: () => void): Power {
  const { reinstall, freezer, cards, disks, requireReturn, partlyOff, finishReboot, restarter } = power
  return {
    status: signal => power.status(signal),
    on: signal => power.on(signal),
    async off(signal) {
      await power.off(signal)
      hangUp()
    },
    ...(requireReturn === undefined ? {} : { requireReturn }),
    ...(partlyOff === undefined ? {} : { partlyOff }),
    ...(finishReboot === undefined ? {} : { finishReboot }),
    ...(restarter && { restarter: { ...restarter, stop: (...given) => restarter.stop(...given).finally(hangUp) } }),
    ...(freezer === undefined ? {} : { freezer }),
    ...(disks === undefined ? {} : { disks }),
    ...(cards === undefined
      ? {}
      : {
          cards: {
            ...cards,
            takeAway: (card: NetworkCard, signal: AbortSignal) => cards.takeAway(card, signal).finally(hangUp),
          },
        }),
    ...(reinstall === undefined ? {} : { reinstall: (signal: AbortSignal) => reinstall(signal).finally(hangUp) }),
  }
}

/** The port of the target's first URL that has NODE as its host, or else that of HTTPS. */
function portOnNodes(target: Target): number {
  const url = URL.parse(textsIn(target).find(text => /^(?:https?|tcp):\/\/NODE\b/.test(text)) ?? '')
  return Number(url?.port || (url?.protocol === 'http:' ? 80 : 443))
}

function sendPacket(address: string): Promise<void> {
  const socket = createSocket(isIPv6(address) ? 'udp6' : 'udp4')
  return new Promise((resolve, reject) => {
    socket.once('error', failed)
    socket.send('haywire', discardPort, address, error => (error ? failed(error) : socket.close(resolve)))

    function failed(error: Error): void {
      socket.close(() => reject(error))
    }
  })
}

function hostsOf(node: TargetNode): string[] {
  return [namesOf(node), node.ssh?.host ?? [], node.ssh?.openSsh?.hostName ?? []].flat()
}
