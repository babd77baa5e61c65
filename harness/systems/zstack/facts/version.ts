// The fact in `zsha -v`: the version of the HA suite.
import { Unreadable } from '../../../unreadable.ts'
import type { Fact } from '../../contract/fact.ts'

export const versionRead = 'zsha-version'

export const versionFact: Fact<string> = {
  name: `${versionRead}.number`,
  called: 'the version of the HA suite',
  example: 'field: App Version',
  builtIn(printed) {
    const [only, ...others] = new Set(printed.match(/(?<=^\s*App\s+Version\W+v?)\d+(?:\.\d+)+/gim))
    if (only === undefined || others.length > 0) throw new Unreadable('it does not have exactly one "App Version"')
    return only
  },
  of: ([value = '']) => value,
}
