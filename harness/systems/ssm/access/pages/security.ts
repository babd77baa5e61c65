// The Certificates tab of the Security window: the configured Host Common Name, and the name in the certificate that
// products see.
import type { PageReader } from '../../../../access/browser/page-reader.ts'
import type { Seen } from '../../../../access/browser/page-query.ts'
import { send } from './form.ts'

export interface SecurityPage {
  hostCommonName: string
  /** `--` before the first synchronization */
  certificateCommonName: string
  /** Whether the page asks for a synchronization, which is needed to issue a certificate for the configured name. */
  synchronizationAsked: boolean
}

export const security = ['Security']

export function readSecurityPage(seen: Seen): SecurityPage | undefined {
  const field = seen.field('Host Common Name')
  const { certificateCommonName } = seen.values({ certificateCommonName: 'Common Name', issued: /Issued/ })
  if (!field || certificateCommonName === undefined) return undefined
  return {
    hostCommonName: field.text,
    certificateCommonName,
    synchronizationAsked: seen.phrases.some(({ text }) => text.startsWith('Synchronize the local accounts')),
  }
}

export async function setHostCommonName(reader: PageReader, name: string, signal: AbortSignal): Promise<void> {
  await reader.fill('Host Common Name', name, signal)
  await send(reader, 'Save', signal)
}
