// Files that a peer makes for somebody who looks into a failure.
import { gunzipSync } from 'node:zlib'
import type { ClusterNode } from '../../cluster.ts'
import { message } from '../../message.ts'
import type { ExpectOptions } from '../expectations.ts'
import type { Expressway } from './expectations.ts'
import { loggingPage } from './faults/diagnostic-logging.ts'
import type { FileToSend } from './pages.ts'

const snapshotPage = ['Maintenance', 'Diagnostics', 'System snapshot']
/** How a file of tcpdump's begins, in either order of bytes, and where the length of its first packet stands. */
const dumpBegins = ['d4c3b2a1', 'a1b2c3d4', '4d3cb2a1', 'a1b23c4d']
const firstLengthAt = 32
/** As the document shows them: a time, a host, and names with their values. */
const logLine = /^\d{4}-\d\d-\d\dT\S+ \S+ .*="/m

/** The peer's own archive of the last logging has lines and packets. */
export async function expectLogsOf(expressway: Expressway, node: ClusterNode, options: ExpectOptions): Promise<void> {
  const { story, timeouts } = expressway
  const pages = expressway.pagesOf(node)
  await story.step(message('step.collect-diagnostic-log', 'collect the diagnostic log of {node}', { node }), () =>
    pages.administer(loggingPage, [{ press: 'Collect log' }], story.signal),
  )
  await story.expect(message('step.diagnostic-log', 'the diagnostic log of {node}', { node }), {
    check: 'gui-as-documented',
    expected: 'lines of a log, and packets',
    within: timeouts.whole,
    every: '1s',
    ...options,
    look: async signal => {
      const { name, content } = await downloaded(expressway, node, loggingPage, 'Download log', signal)
      const archive = unpacked(content)
      const missing = [
        ...(logLine.test(archive.toString('latin1')) ? [] : ['no line of a log']),
        ...(hasPackets(archive) ? [] : ['no packets']),
      ]
      return { value: name, satisfied: missing.length === 0, observed: missing.join(', ') || 'both' }
    },
  })
}

/** What the vendor wants to see first. */
export async function expectSnapshot(expressway: Expressway, node: ClusterNode, options: ExpectOptions): Promise<void> {
  const { story, timeouts } = expressway
  await story.step(message('step.create-status-snapshot', 'create a status snapshot of {node}', { node }), () =>
    expressway.pagesOf(node).administer(snapshotPage, [{ press: 'Create status snapshot' }], story.signal),
  )
  await story.expect(message('step.snapshot', 'the snapshot of {node}', { node }), {
    check: 'gui-as-documented',
    expected: 'a file with something in it',
    within: timeouts.whole,
    every: '1s',
    ...options,
    look: async signal => {
      const { name, content } = await downloaded(expressway, node, snapshotPage, 'Download snapshot', signal)
      return { value: name, satisfied: content.length > 0, observed: `${content.length} bytes` }
    },
  })
}

/** It is made in the background, and then offered. */
async function downloaded(
  expressway: Expressway,
  node: ClusterNode,
  page: string[],
  button: string,
  signal: AbortSignal,
): Promise<FileToSend> {
  const pages = expressway.pagesOf(node)
  if (!(await pages.offers(page, button, signal))) throw new Error(`the page has no ${button} yet`)
  return pages.download(page, [], button, signal)
}

function hasPackets(archive: Buffer): boolean {
  return dumpBegins.some(begin => {
    const start = archive.indexOf(begin, 0, 'hex')
    return start >= 0 && archive.length >= start + firstLengthAt + 4 && archive.readUInt32LE(start + firstLengthAt) > 0
  })
}

/** The files of an archive, one behind the other. */
function unpacked(content: FileToSend['content']): Buffer {
  const archive = Buffer.from(content)
  return archive.readUInt16BE(0) === 0x1f8b ? gunzipSync(archive) : archive
}
