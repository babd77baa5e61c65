// Actions and assertions for the certificate that SSM presents to products, and its host name.
import { NoPage } from '../../../../access/browser/tab.ts'
import { say, shows, type Partially } from '../../../../scenario/steps/matching.ts'
import { message } from '../../../../message.ts'
import type { ExpectOptions } from '../../../shared/expectations.ts'
import { pageTitle } from '../../../../scenario/titles.ts'
import { readSecurityPage, security, setHostCommonName, type SecurityPage } from '../../access/pages/security.ts'
import { check, LicensingShown } from './shown.ts'

export class Certificates extends LicensingShown {
  async setHostCommonName(name: string): Promise<void> {
    await this.parts.story.step(message('step.set-host-common-name', 'set Host Common Name to {name}', { name }), () =>
      this.parts.gui.on(security, (reader, signal) => setHostCommonName(reader, name, signal), this.parts.story.signal),
    )
  }

  /** Expects the form to reject this name with a matching error. */
  async expectCommonNameRefused(name: string, complaint: RegExp, wait: ExpectOptions = {}): Promise<void> {
    await this.parts.story.expect(
      message('step.host-common-name-refused', 'Host Common Name {name} is refused', { name }),
      {
        check,
        expected: String(complaint),
        ...wait,
        look: async signal => {
          const said = await this.parts.gui
            .on(security, (reader, signal) => setHostCommonName(reader, name, signal), signal)
            .then(
              () => 'accepted',
              (error: Error) => {
                if (error instanceof NoPage) return error.message
                throw error
              },
            )
          return { value: said, satisfied: complaint.test(said), observed: said }
        },
      },
    )
  }

  async expectCertificate(expected: Partially<SecurityPage>, wait: ExpectOptions = {}): Promise<void> {
    await this.expectPage(
      pageTitle('Security, Certificates'),
      security,
      readSecurityPage,
      page => shows(page, expected),
      say(expected),
      wait,
    )
  }
}
