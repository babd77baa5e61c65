// Powers and freezes a user's container like a twin's node, but with the tools of its sidecar.
import { quote, type Power, type Shell } from '../../access.ts'
import { dockerContainers, type Containers } from '../../engine/power.ts'
import { identityOf } from '../../host/process-identity.ts'
import type { ContainerAccess } from '../../target/target.ts'
import { eventually } from '../../time/eventually.ts'
import { enginePower, unmute } from '../power/engine.ts'
import { holdAddresses, startAtOwnAddresses } from '../../engine/attached/addresses.ts'
import { containerDisks, remountDisks, shutDownDisks } from '../../engine/attached/disks.ts'
import { ignoring } from '../../engine/attached/docker.ts'
import { sidecarOf } from '../../engine/attached/sidecar.ts'
import { dockerRestarter } from '../../engine/restarter.ts'
import { containerControl } from '../../engine/attached/control.ts'

/** The engine registers an exit within a second, unless the host is very busy. */
const registeredWithin = '60s'
/** Short, because it delays the thaw. */
const unmuteLimitMs = 2000

/** `shell` is a root shell in the node's sidecar. */
export function containerPower(node: ContainerAccess, shell: Shell): Power {
  const plain = dockerContainers(node.socket)
  const sidecar = sidecarOf(node)
  const containers: Containers = {
    ...plain,
    async state(id) {
      const state = await plain.state(id)
      const { State } = await sidecar.inspect()
      return { ...state, frozen: state.frozen || State.Paused }
    },
    async execute(_id, command) {
      const { code, stdout, stderr } = await shell.run(command.map(quote).join(' '))
      return { code: code ?? -1, output: stdout + stderr }
    },
    async kill(id) {
      const killed = plain.kill(id)
      await Promise.all([killed, holdAddresses(node, killed)])
    },
    async start() {
      await remountDisks(node)
      await startAtOwnAddresses(node)
    },
    // A restart policy may start the container at any moment, and the engine would then wait for its next exit.
    async stopped(id) {
      const observe = async (): Promise<{ value: undefined; satisfied: boolean; observed: string }> => {
        const { running, pid } = await plain.state(id)
        return { value: undefined, satisfied: !running || identityOf(pid) !== undefined, observed: 'it has not' }
      }
      await eventually('the engine has registered the exit', observe, {
        within: registeredWithin,
        signal: new AbortController().signal,
      })
    },
    // The flight recorder must stand still with the node.
    async freeze(id) {
      await plain.freeze(id)
      await plain.freeze(sidecar.id)
    },
    async thaw(id) {
      if ((await plain.state(id)).frozen) await plain.thaw(id)
      await thawSidecar()
    },
  }
  async function thawSidecar(): Promise<void> {
    if ((await sidecar.inspect()).State.Paused) await sidecar.unpause().catch(ignoring(409))
  }
  const { status, requireReturn, off, on, freezer } = enginePower(containers, node.id)
  return {
    status,
    requireReturn,
    async off(signal) {
      await off(signal)
      await shutDownDisks(node)
    },
    on,
    freezer: {
      ...freezer,
      // A resumed node sends at once, such as a gratuitous ARP, so its network returns first. That needs an open
      // session. Without one, it returns just after the thaw.
      async thaw(signal) {
        await thawSidecar()
          .then(() => shell.run(unmute, { signal, timeoutMs: unmuteLimitMs }))
          .catch(() => undefined)
        await freezer.thaw(signal)
      },
    },
    disks: containerDisks(node),
    restarter: { ...dockerRestarter(node.socket, node.id), stop: (...given) => containerControl(node).stop(...given) },
  }
}
