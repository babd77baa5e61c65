// The exemptions that several SSM scenarios share.
import { message } from '../../message.ts'
import type { ExemptChecks } from '../../scenario/exemption.ts'

/** For a scenario that tears the cluster down: two writable databases are then no split brain. */
export const standAloneServers: ExemptChecks = {
  checks: ['no-split-brain'],
  during: 'scenario',
  why: message('exemption.stand-alone', 'after a teardown, each server is stand-alone and has a writable database'),
}
