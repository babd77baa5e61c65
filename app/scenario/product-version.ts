// Collects the versions that the product under test reports, for the acceptance report.
import { dataNodesOf } from '../../harness/target/target.ts'
import type { Session } from './session.ts'
import { versionOn } from '../../harness/source.ts'

const limitMs = 10_000

/**
 * Adds what `versionCommand` prints on each node, and what the first readings showed. It asks once in a run. A node
 * that does not answer fails nothing: the report then has no version from it.
 */
export async function noteProductVersions(
  {
    context: { target },
    access,
    readInPeace = [],
    productVersions,
  }: Pick<Session, 'context' | 'access' | 'readInPeace' | 'productVersions'>,
  signal: AbortSignal,
): Promise<void> {
  if (productVersions.size > 0) return
  const { versionCommand } = target
  const printed =
    versionCommand === undefined
      ? []
      : await Promise.all(
          dataNodesOf(target.nodes).map(({ name }) =>
            versionOn(name, versionCommand, { access, signal, limitMs }).catch(() => ''),
          ),
        )
  for (const version of [...readInPeace.map(({ version }) => version), ...printed])
    if (version) productVersions.add(version.replaceAll(/\s+/g, ' '))
}
