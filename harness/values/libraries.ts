// Loads the libraries of this folder on first use, because most of Haywire's processes never need them.
import { createRequire } from 'node:module'
import type * as Fontoxpath from 'fontoxpath'
import type * as Htmlparser from 'htmlparser2'
import type * as JsonP3 from 'json-p3'
import type * as Slimdom from 'slimdom'
import type * as Yaml from 'yaml'
import type * as StringWidth from 'string-width'
import type * as Csv from 'csv-parse/sync'

interface Libraries {
  'csv-parse/sync': typeof Csv
  fontoxpath: typeof Fontoxpath
  htmlparser2: typeof Htmlparser
  'json-p3': typeof JsonP3
  slimdom: typeof Slimdom
  'string-width': typeof StringWidth
  yaml: typeof Yaml
}

export const library: <Name extends keyof Libraries>(name: Name) => Libraries[Name] = createRequire(import.meta.url)
