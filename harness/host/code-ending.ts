// The extension of Haywire's own code files, for starting a process or thread by path: .ts in a checkout, and .js in an
// installed package.
import { extname } from 'node:path'

export const codeEnding = extname(import.meta.filename)
