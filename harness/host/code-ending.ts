// What Haywire's own code files end in: .ts in a checkout, .js in an installed package. Code that starts a process or a
// thread by a file's path needs it.
import { extname } from 'node:path'

export const codeEnding = extname(import.meta.filename)
