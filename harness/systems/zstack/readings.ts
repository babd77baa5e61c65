// The table of all that Haywire reads from a ZStack cluster: consoles, services, API lists and pages.
import type { MayDiffer } from '../../history/history.ts'
import type { Reading } from '../contract/reading.ts'
import { dateHeader, readDateHeader } from '../shared/service-clock.ts'
import { loggedIn } from './access/api.ts'
import { endpointsOf } from './endpoints.ts'
import { configurationRead } from './facts/configuration.ts'
import { statusRead } from './facts/status.ts'
import { versionRead } from './facts/version.ts'
import type { ZstackTarget } from './target.ts'
import { words } from './labels.ts'
import type { Found } from './readings/results.ts'
import { pages } from './readings/pages.ts'
import { readStatus, readConfiguration, readLogs, readService, readMounts, readVersion } from './readings/nodes.ts'
import { readSettings, readLists, readVms } from './readings/api.ts'

export { configurationRead }
/** What a scenario needs if it has to find Consul's systemd unit. */
export const consulUnitRead = 'consul-unit'
/** What a scenario needs if it has to find the process of the HA daemon. */
export const daemonRead = 'daemon-z'
/** What a scenario needs if it has to find the process of the host agent. */
export const agentRead = 'hosts-agent'
/**
 * Identifies the agent through which the platform manages a host: a Python process with `kvmagent` in its arguments.
 */
export const hostsAgent = { names: ['python3|python|python2|python2.7'], argument: 'kvmagent' }

export function readings(target: ZstackTarget): Reading<ZstackTarget>[] {
  return [
    ...target.nodes.flatMap(({ name: node, root }): Reading<ZstackTarget>[] => [
      {
        name: statusRead,
        called: 'zsha status',
        source: words.runningOn.source,
        sameDuringLoss: /Running On|IP$/,
        node,
        read: found => readStatus(node, found),
      },
      {
        name: configurationRead,
        called: 'zsha status-conf',
        source: words.configuration.source,
        sameDuringLoss: true,
        node,
        read: found => readConfiguration(node, found),
      },
      {
        name: versionRead,
        called: 'zsha -v',
        source: 'ZStack, high availability of the management VM on shared file systems, 3.3',
        factless: true,
        node,
        read: found => readVersion(node, found),
      },
      ...(root
        ? [
            {
              name: 'ha-logs',
              called: 'the logs of the HA suite',
              source: words.haLogs.source,
              node,
              read: (found: Found) => readLogs(node, found),
            },
            {
              name: consulUnitRead,
              called: 'consul as a systemd service',
              source: words.haLogs.source,
              node,
              read: (found: Found) => readService({ names: ['consul'] }, ['unit'], node, found),
            },
            {
              name: daemonRead,
              called: 'the daemon z',
              source: words.haLogs.source,
              node,
              read: (found: Found) => readService({ names: ['z'] }, ['unit', 'process'], node, found),
            },
            {
              name: agentRead,
              called: 'the host agent',
              source: 'zstackio/zstack-utility, kvmagent/zstack-kvmagent',
              node,
              read: (found: Found) => readService(hostsAgent, ['process'], node, found),
            },
            {
              name: 'shared-folders',
              called: 'mounted network file systems',
              source: 'ZStack, high availability of the management VM on shared file systems, 1.2.5',
              sameDuringLoss: true as const,
              node,
              read: (found: Found) => readMounts(node, found),
            },
          ]
        : []),
    ]),
    {
      name: 'platform-settings',
      called: "the platform's global settings",
      source: 'zstackio/zstack 3.0.0, sdk/…/QueryGlobalConfigAction.java',
      sameDuringLoss: true,
      read: found => loggedIn(found, api => readSettings(api, found)),
    },
    {
      name: 'platform-lists',
      called: "the platform's hosts, storages, networks and images",
      source: 'zstackio/zstack 3.0.0, sdk/…/Query…Action.java',
      sameDuringLoss: /^names of /,
      read: found => loggedIn(found, api => readLists(api, found)),
    },
    { name: 'date-header', ...dateHeader, read: found => readDateHeader(endpointsOf(found.target)) },
    ...(target.businessVms === undefined
      ? []
      : [
          {
            name: 'business-vms-by-api',
            called: 'business VMs and their HA levels',
            source: 'zstackio/zstack 3.0.0, sdk/…/QueryVmInstanceAction.java',
            sameDuringLoss: /^HA levels$/,
            read: (found: Found) => loggedIn(found, api => readVms(api, found)),
          },
        ]),
    ...pages(target),
  ]
}

export const mayDiffer: MayDiffer[] = [
  {
    fact: '^zsha-status: MN-VM Running On',
    alike: true,
    why: 'the management VM fails over, and never fails back automatically',
  },
]
