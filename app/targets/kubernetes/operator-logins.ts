// Finds the application's login if an operator keeps it in a Secret that the members' pods do not use.
import { clientContainer } from '../../../harness/kubernetes/clients/in-pod.ts'
import { kubectl } from '../../../harness/host/kubectl.ts'
import type { Pod } from '../../../harness/kubernetes/objects.ts'
import { operators } from '../../../harness/kubernetes/operators.ts'
import { execWords } from '../../../harness/kubernetes/tools.ts'
import type { GenericTarget } from '../../../harness/systems/generic/target.ts'
import { kubernetesOf, type ClientPodSettings } from '../../../harness/target/target.ts'

/** Undefined if the target has a login of its own. */
export function operatorLogin({ onThisHost: { env = {} } }: GenericTarget, members: Pod[]): ClientPodSettings['login'] {
  if ('PGUSER' in env || 'PGPASSWORD' in env) return undefined
  for (const { label, secretOf, user } of operators) {
    const cluster = members[0]?.metadata.labels?.[label]
    if (cluster)
      return { secret: secretOf(cluster), keys: { PGUSER: user, PGPASSWORD: 'password', PGDATABASE: 'dbname' } }
  }
  return undefined
}

/** The nodes keep their peer authentication, but must look for test data in the client's database. */
export async function withClientsDatabase<T extends GenericTarget>(
  target: T,
  pod: string,
  { say, signal }: { say: (text: string) => void; signal: AbortSignal },
): Promise<T> {
  const access = kubernetesOf(target)
  const secret = access.clients?.login?.secret
  if (secret === undefined) return target
  const words = execWords({ pod, container: clientContainer }, ['sh', '-c', 'printf "%s\\n" "$PGUSER" "$PGDATABASE"'])
  const [user, database] = (await kubectl(access, words, { signal })).split('\n')
  say(
    user
      ? `clients log in as ${user}, from the Secret ${secret}`
      : `found no login in a Secret ${secret}. Set PGUSER and PGPASSWORD in \`clientCommands.env\`, as secret:NAME/KEY`,
  )
  const PGDATABASE = target.onThisHost.env?.PGDATABASE ?? database
  return PGDATABASE ? { ...target, onNodes: { ...target.onNodes, env: { PGDATABASE, ...target.onNodes.env } } } : target
}
