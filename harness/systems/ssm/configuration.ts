// Reads the static part of Pacemaker's configuration through a root shell.
import { firstAnswer, type Configuration } from '../contract/configuration.ts'
import { nodeState } from './node-state.ts'
import type { SsmTarget } from './target.ts'

const limitMs = 15_000

export const configuration: Configuration<SsmTarget> = {
  read(access, signal) {
    const { target } = access
    if (target.nodes.some(({ root }) => root === undefined)) return undefined
    // Replication slots come and go with the roles.
    const withoutSlots = { ...target, capabilities: { ...target.capabilities, sql: false } }
    const { cib = '' } = nodeState.sections(withoutSlots)
    return firstAnswer(
      target,
      async node => {
        const { code, stdout, stderr } = await access.root(node).run(cib, { signal, timeoutMs: limitMs })
        if (code !== 0) throw new Error(`cannot read the cluster configuration on ${node}: ${stderr.trim()}`)
        const { constraints, configuration, maintenance } = nodeState.read(() => stdout.split('\n'), withoutSlots)
        return [...(constraints as string[]), ...(configuration as string[]), ...(maintenance ? [inMaintenance] : [])]
      },
      signal,
    )
  },
  undo({ came, went }) {
    const constraints = came.flatMap(line => /^<rsc_\w+ [^>]*?\bid="([^"]+)"/.exec(line)?.[1] ?? [])
    const others = came.length + went.length - constraints.length - (came.includes(inMaintenance) ? 1 : 0)
    return [
      ...constraints.map(id => `pcs constraint remove ${id}`),
      ...(came.includes(inMaintenance)
        ? ['pcs property set maintenance-mode=false; pcs node unmaintenance --all']
        : []),
      ...(others > 0 ? ['pcs cluster edit'] : []),
    ]
  },
}

const inMaintenance = 'maintenance'
