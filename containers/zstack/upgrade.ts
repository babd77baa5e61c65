// The upgrade commands of the ZStack twin, written as a user would. They migrate the management VM away first, if
// possible, and then install another release of the HA suite.
import type { OwnUpgrade } from '../../harness/target/target.ts'
import type { Lab } from '../twin.ts'
import { nodesOf } from './nodes.ts'

/** The installer of the next release, on each node. */
export const suiteFile = '/root/ZStack-Enterprise-HA-Suite-2.x.bin'
const formerSuite = '/root/former-suite.bin'

export function upgradeOf(lab: Lab): OwnUpgrade {
  const another = `$(printf '%s\\n' ${nodesOf(lab).join(' ')} | grep -vxm1 $HAYWIRE_NODE)`
  const install = (suite: string): string =>
    [
      `if pgrep -f '[m]nvm[.]img'; then zsha migrate ${another} || true; fi`,
      'systemctl stop z consul',
      `${suite} install-here /etc/zstack/config.json`,
      'systemctl start z',
    ].join(' && ')
  return {
    command: `python3 -B /usr/lib/z/suite.py ${formerSuite} && ${install(suiteFile)}`,
    back: `${install(formerSuite)} && rm ${formerSuite}`,
    version: "zsha -v | sed -n 's/^App Version: //p'",
  }
}
