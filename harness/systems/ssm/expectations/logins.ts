// Assertions about who can log in to the GUI.
import type { Cookies } from '../../../access/browser/tab.ts'
import { message } from '../../../message.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import { readsGui } from '../target.ts'
import type { SsmParts } from './parts.ts'

export async function logInAndOut(ssm: SsmParts): Promise<Cookies> {
  if (!readsGui(ssm.cluster.target)) return []
  return ssm.story.step(message('step.person-logs-in-and-out', 'a user logs in and out'), () =>
    ssm.gui.logInAndOut(ssm.story.signal),
  )
}

export async function expectLoggedOut(ssm: SsmParts, cookies: Cookies): Promise<void> {
  await ssm.story.expect(message('step.session-that-was-ended', 'a logged-out session is rejected'), {
    check: 'gui-as-documented',
    needs: ['ha-page'],
    expected: message('reason.no-page-with-its-cookies-but', 'its cookies lead only to the login page'),
    look: async signal => {
      const asked = await ssm.gui.asksToLogIn(cookies, signal)
      return { value: asked, satisfied: asked, observed: asked ? 'the login page' : 'the workspace' }
    },
  })
}

export async function expectNoStrangers(ssm: SsmParts): Promise<void> {
  await ssm.story.expect(message('step.log-in-by-name-that-nobody', 'an unknown user cannot log in'), {
    check: 'gui-as-documented',
    needs: ['ha-page'],
    expected: 'the login page again',
    within: ssm.timeouts.view,
    look: async signal => {
      const isIn = await ssm.gui.letsStrangersIn(signal)
      return { value: isIn, satisfied: !isIn, observed: isIn ? 'the workspace' : 'the login page' }
    },
  })
}

export async function expectLogIn(ssm: SsmParts, wait: ExpectOptions = {}): Promise<void> {
  await ssm.story.expect(message('step.person-logs-in-at-vip', 'a user logs in at the VIP'), {
    check: 'gui-as-documented',
    needs: ['ha-page'],
    expected: message(
      'reason.admin-workspace-with-its-tile-high',
      'the login page, then the admin workspace with the High Availability Status tile',
    ),
    ...wait,
    look: async signal => {
      const { title, tiles } = await ssm.gui.logInAnew(signal)
      // The tile must be there even when the cluster is degraded, which is when operators need it.
      return {
        value: title,
        satisfied: tiles.includes('High Availability Status'),
        observed: `${title}: ${tiles.join(', ') || 'no tiles'}`,
      }
    },
  })
}
