// The upgrade commands of the SSM twin, written as a user would. HA is stopped on a server while it is upgraded.
import type { OwnUpgrade } from '../../harness/target/target.ts'
import type { Lab } from '../twin.ts'
import { variants, nextVersions, type VariantName } from './variants.ts'

const conf = '/etc/ssm/cluster.conf'

export function upgradeOf({ demonstration }: Lab): OwnUpgrade {
  const { version } = variants[demonstration as VariantName]
  return { command: install(nextVersions[version]), back: install(version), version: `sed -n s/^VERSION=//p ${conf}` }
}

function install(version: string): string {
  return `onprem-console ha_cluster_stop && sed -i s/^VERSION=.*/VERSION=${version}/ ${conf} && onprem-console ha_cluster_start`
}
