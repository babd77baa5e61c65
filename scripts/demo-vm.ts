// `npm run demo:vm`: sets everything up, boots the DRBD pair as virtual machines, and fails it over by a power-off and
// by a kernel crash.
import { script } from './stages.ts'
import { codeOf, run, setUp } from './steps.ts'

// Each rerun takes minutes, so allow only one for an overloaded host.
const failovers = ['any/primary-power-loss', 'any/kernel-crash', '--target', 'drbd', '--rerun', '1']

await script(async () => ({
  code: (await setUp('drbd')) || codeOf(await run('power-off and kernel crash', failovers)),
}))
