// The API Toolkit window, which creates credentials for REST clients.
import type { PageReader } from '../../../../access/browser/page-reader.ts'
import { send } from './form.ts'
import type { ApiClient } from '../rest.ts'

export const apiToolkit = ['API Toolkit']

/** The secret is shown only once. */
export async function createApiClient(reader: PageReader, signal: AbortSignal): Promise<ApiClient> {
  await send(reader, 'Create Client Credentials', signal)
  return reader.until(
    'the credentials',
    seen => {
      const { id, secret } = seen.values({ id: 'Client ID', secret: 'Client Secret' })
      return id && secret ? { id, secret } : undefined
    },
    signal,
  )
}
