// What of an SSM cluster has to be on each server as it was: pacemaker's configuration, and what the database keeps.
import type { ProductNodeState } from '../../probes/node-state.ts'
import type { SsmTarget } from './target.ts'

const slots = `(cd / && runuser -u postgres -- psql -XAtq -d postgres -c 'select slot_name from pg_replication_slots where not temporary' 2>/dev/null)`

export const nodeState: ProductNodeState<SsmTarget> = {
  // `.guard` is there for a moment, each time that a guard tries whether its disk takes writes, and longer where that
  // was when the power went.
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
    return {
      constraints: constraintsOf(cib),
      maintenance: inMaintenance(cib),
      configuration: configurationOf(cib),
      // null where nobody may read the database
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
 * Without what changes by itself, or is looked at apart: when failures were forgotten last, maintenance, what
 * ocf:heartbeat:pgsql notes at each promotion, and groups of attributes without any.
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

/** The cluster, a node of it or a resource of it is kept from acting. */
function inMaintenance(cib: string): boolean {
  const [configuration = ''] = cib.split('<status>')
  return [...configuration.matchAll(/<nvpair [^>]*>/g)].some(([pair]) =>
    /name="(maintenance-mode|maintenance|standby)" value="(true|on|yes|1)"|name="is-managed" value="(false|off|no|0)"/.test(
      pair,
    ),
  )
}
