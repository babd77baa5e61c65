// Assertions about the diagnostic logs and snapshots that a peer creates for troubleshooting.
import { gunzipSync } from 'node:zlib'
import type { ClusterNode } from '../../../cluster.ts'
import { message } from '../../../message.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import type { Expressway } from './expectations.ts'
import { loggingPage } from '../faults/diagnostic-logging.ts'
import type { FileToSend } from '../access/pages.ts'
import { Unreadable } from '../../../unreadable.ts'

const snapshotPage = ['Maintenance', 'Diagnostics', 'System snapshot']
/** The magic numbers of a pcap file in both byte orders, and the offset of its first packet's length. */
const dumpBegins = ['d4c3b2a1', 'a1b2c3d4', '4d3cb2a1', 'a1b23c4d']
const firstLengthAt = 32
/** A log line as Cisco's document shows it: a time, a host, and NAME="VALUE" pairs. */
const logLine = /^\d{4}-\d\d-\d\dT\S+ \S+ .*="/m

/** Downloads a peer's latest diagnostic log, and expects log lines and captured packets in it. */
export async function expectLogsOf(expressway: Expressway, node: ClusterNode, options: ExpectOptions): Promise<void> {
  const { story, timeouts } = expressway
  const pages = expressway.pagesOf(node)
  await story.step(message('step.collect-diagnostic-log', 'collect the diagnostic log of {node}', { node }), () =>
    pages.administer(loggingPage, [{ press: 'Collect log' }], story.signal),
  )
  await story.expect(message('step.diagnostic-log', 'the diagnostic log of {node}', { node }), {
    check: 'gui-as-documented',
    expected: 'log lines and captured packets',
    within: timeouts.healthy,
    every: '1s',
    ...options,
    look: async signal => {
      const { name, content } = await downloaded(expressway, node, loggingPage, 'Download log', signal)
      const archive = unpacked(content)
      const missing = [
        ...(logLine.test(archive.toString('latin1')) ? [] : ['no log lines']),
        ...(hasPackets(archive) ? [] : ['no packets']),
      ]
      return { value: name, satisfied: missing.length === 0, observed: missing.join(', ') || 'both' }
    },
  })
}

/** Creates and downloads a status snapshot, which Cisco's support asks for first, and expects it not to be empty. */
export async function expectSnapshot(expressway: Expressway, node: ClusterNode, options: ExpectOptions): Promise<void> {
  const { story, timeouts } = expressway
  await story.step(message('step.create-status-snapshot', 'create a status snapshot of {node}', { node }), () =>
    expressway.pagesOf(node).administer(snapshotPage, [{ press: 'Create status snapshot' }], story.signal),
  )
  await story.expect(message('step.snapshot', 'the snapshot of {node}', { node }), {
    check: 'gui-as-documented',
    expected: 'a file that is not empty',
    within: timeouts.healthy,
    every: '1s',
    ...options,
    look: async signal => {
      const { name, content } = await downloaded(expressway, node, snapshotPage, 'Download snapshot', signal)
      return { value: name, satisfied: content.length > 0, observed: `${content.length} bytes` }
    },
  })
}

/** The peer creates the file in the background, and shows the button once it is ready. */
async function downloaded(
  expressway: Expressway,
  node: ClusterNode,
  page: string[],
  button: string,
  signal: AbortSignal,
): Promise<FileToSend> {
  const pages = expressway.pagesOf(node)
  if (await pages.offers(page, button, signal)) return pages.download(page, [], button, signal)
  const why = `the page has no button ${button} yet`
  // Only a twin is known to use the documented label.
  throw expressway.cluster.target.twin
    ? new Error(why)
    : new Unreadable(`${why}. If it has another name, set \`labels\`.`)
}

function hasPackets(archive: Buffer): boolean {
  return dumpBegins.some(begin => {
    const start = archive.indexOf(begin, 0, 'hex')
    return start >= 0 && archive.length >= start + firstLengthAt + 4 && archive.readUInt32LE(start + firstLengthAt) > 0
  })
}

/** The archive's files, concatenated. */
function unpacked(content: FileToSend['content']): Buffer {
  const archive = Buffer.from(content)
  return archive.readUInt16BE(0) === 0x1f8b ? gunzipSync(archive) : archive
}
