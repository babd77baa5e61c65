// The engine's API for the containers of a user, and the labels of what Haywire adds beside them.
import { randomBytes } from 'node:crypto'
import type Docker from 'dockerode'
import type { ContainerAccess } from '../../target/target.ts'
import { dockerClient } from '../client.ts'

/** Marks every container that Haywire adds. Its value is the id of the attachment. */
export const attachmentLabel = 'io.haywire.attachment'

export function dockerAt(socketPath: string): Docker {
  return dockerClient({ socketPath })
}

/** A handler that turns these HTTP statuses of the engine into undefined: 304 already so, 404 gone, 409 conflict. */
export function ignoring(...statuses: number[]): (error: unknown) => undefined {
  return error => {
    if (!statuses.includes((error as { statusCode?: number }).statusCode ?? 0)) throw error
    return undefined
  }
}

/** The settings that all of Haywire's helper containers share. */
export function helperOptions(
  { image, attachment }: Pick<ContainerAccess, 'image' | 'attachment'>,
  role: string,
): Docker.ContainerCreateOptions {
  const name = `haywire-${role}-${randomBytes(4).toString('hex')}`
  return { name, Image: image, Labels: { 'io.haywire': role, [attachmentLabel]: attachment } }
}
