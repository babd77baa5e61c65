// The state of an SSM server that a scenario must leave unchanged: Pacemaker's configuration and the replication slots.
import { scryptSync } from 'node:crypto'
import type { ProductNodeState } from '../../probes/node-state.ts'
import type { SsmTarget } from './target.ts'

const slots = `(cd / && runuser -u postgres -- psql -XAtq -d postgres -c 'select slot_name from pg_replication_slots where not temporary' 2>/dev/null)`

export const nodeState: ProductNodeState<SsmTarget> = {
  // `.guard` exists briefly each time the guard tests whether its disk is writable, and stays longer if the power fails
  // at that moment.
  folders: {
    paths: ['/var/lib/postgresql/15', '/var/lib/ssm'],
    mayChange: ['behind', 'console', 'kept-aside', '.guard'],
  },
  sections: ({ capabilities }) => ({
    cib: 'cibadmin --query 2>/dev/null || CIB_file=/var/lib/pacemaker/cib/cib.xml cibadmin --query',
    ...(capabilities.sql ? { slots } : {}),
  }),
  read(lines, { capabilities }) {
    const cib = lines('cib').join('\n')
    if (!cib.includes('</cib>')) throw new Error("cibadmin did not print all of Pacemaker's configuration")
    return {
      constraints: constraintsOf(cib),
      maintenance: inMaintenance(cib),
      configuration: configurationOf(cib).map(withoutSecret),
      // Null without SQL access.
      slots: capabilities.sql ? lines('slots').sort() : null,
    }
  },
}

/** Each rule as one line of XML, by its id. */
function constraintsOf(cib: string): string[] {
  const [, inside = ''] = /<constraints>([\s\S]*?)<\/constraints>/.exec(cib) ?? []
  return inside
    .split(/^(?= {6}<(?!\/))/m)
    .map(part => part.replaceAll(/>\s+</g, '><').trim())
    .filter(part => part !== '')
    .sort()
}

/**
 * The configuration without the parts that change by themselves or are compared separately: the last failure cleanup,
 * maintenance mode, what ocf:heartbeat:pgsql records at each promotion, and empty attribute sets.
 */
function configurationOf(cib: string): string[] {
  return ['crm_config', 'resources', 'rsc_defaults', 'op_defaults']
    .flatMap(section => new RegExp(String.raw`<${section}>([\s\S]*?)</${section}>`).exec(cib)?.[1]?.split('\n') ?? [])
    .map(line => line.trim())
    .filter(
      line =>
        line !== '' &&
        !/name="(?:last-lrm-refresh|maintenance-mode|[^"]*_REPL_INFO)"|id="replication_info"|<meta_attributes [^>]*\/>/.test(
          line,
        ),
    )
    .sort()
}

/** Whether the cluster, a node or a resource is in maintenance, in standby mode or unmanaged. */
function inMaintenance(cib: string): boolean {
  const [configuration = ''] = cib.split('<status>')
  return [...configuration.matchAll(/<nvpair [^>]*>/g)].some(([pair]) =>
    /name="(maintenance-mode|maintenance|standby)" value="(true|on|yes|1)"|name="is-managed" value="(false|off|no|0)"/.test(
      pair,
    ),
  )
}

/** A fence device's password becomes a fingerprint that shows a change, and is too short to identify the password. */
function withoutSecret(line: string): string {
  return line.replace(
    /(name="[^"]*(?:passw|secret|community)[^"]*" value=")([^"]*)/i,
    (_, before: string, secret: string) =>
      `${before}…#${scryptSync(secret, before, 2, { cost: 1024 }).toString('hex')}`,
  )
}
