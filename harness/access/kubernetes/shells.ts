// The shells in the members' pods and their output, each opened on first use.
import { AccessError, type Access, type Shell } from '../../access.ts'
import { KubectlError } from '../../host/kubectl.ts'
import { PodOutput } from '../../kubernetes/output.ts'
import type { SidecarRole } from '../../kubernetes/sidecar-spec.ts'
import { deviceOf } from '../../target/target.ts'
import { notedShell } from '../noted-shell.ts'
import { rootShell } from '../shell.ts'
import { podTransport } from './transport.ts'

/** Devices keep their own shells. */
export function withPodShells<A extends Access>(access: A): A {
  const { target } = access
  const opened: { close(): void }[] = []
  const shells = new Map<string, Shell>()
  const outputs = new Map<string, PodOutput>()
  const shellIn = (node: string, role: SidecarRole): Shell => {
    const kept = shells.get(`${role} ${node}`)
    if (kept) return kept
    const transport = podTransport(target, node, role)
    const shell = notedShell(rootShell(transport), node)
    opened.push(transport)
    shells.set(`${role} ${node}`, shell)
    return shell
  }
  const replaced: Partial<Access> = {
    console: node => (deviceOf(target, node) ? access.console(node) : shellIn(node, 'member')),
    root: node => (deviceOf(target, node) ? access.root(node) : shellIn(node, 'member')),
    podNetwork: node => (deviceOf(target, node) ? undefined : shellIn(node, 'network')),
    podOutput(node) {
      const output = outputs.get(node) ?? new PodOutput(target, node)
      outputs.set(node, output)
      return output
    },
    // A pod has no port that is always open, so a command answers for it.
    async knock(node, options) {
      if (deviceOf(target, node)) return access.knock(node, options)
      try {
        await shellIn(node, 'member').run(':', { signal: options.signal, timeoutMs: options.withinMs })
        return 'accepts'
      } catch (error) {
        if (!(error instanceof AccessError) || error instanceof KubectlError) throw error
        return error.kind === 'timeout' ? 'silent' : 'refuses'
      }
    },
    close() {
      for (const each of [...opened, ...outputs.values()]) each.close()
      return access.close()
    },
  }
  return { ...access, ...replaced }
}
