// Scenarios import `haywire`, which has to be the source and not the last build. Vitest evaluates a setup file again for
// each test file, so the hook is only imported here: that way a process registers it once.
import '../app/catalogue/import-hook.ts'
import { afterEach, beforeEach } from 'vitest'
import { deletePasswordTrials, forgetPasswordTrials } from '../harness/access/password-trial.ts'

// No test may depend on the SSH configuration of whoever runs it.
process.env.HAYWIRE_SSH_CONFIG = '/dev/null'
// Nor may a test post to their webhook.
delete process.env.HAYWIRE_WEBHOOK
// Nor may a password that one test had rejected be held back in the next.
beforeEach(forgetPasswordTrials)
afterEach(deletePasswordTrials)
