// Reads the cluster's peer list and primary, as the console commands that would set them.
import { firstAnswer, type Configuration } from '../contract/configuration.ts'
import { ExpresswayConsole } from './access/console.ts'

export const configuration: Configuration = {
  read: (access, signal) =>
    firstAnswer(
      access.target,
      async node =>
        (await new ExpresswayConsole(access).settings(node, 'Alternates', signal)).map(
          ({ path, value }) => `xConfiguration ${path.join(' ')}: "${value}"`,
        ),
      signal,
    ),
  undo: ({ went }) => went,
}
