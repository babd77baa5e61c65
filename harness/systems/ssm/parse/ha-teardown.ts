// Parses the output of `ha_teardown`: whether it was confirmed, and what it removed and created.
import { ConsoleTranscript } from '../../transcripts/console-transcript.ts'
import { readWrapped } from '../../transcripts/wrapped.ts'

export interface HaTeardown {
  /** The answer was `yes`, and every step completed. */
  destroyed: boolean
  /** The systemd links of the disabled services, as printed. */
  removed: string[]
  /** The systemd links of the enabled services. */
  created: string[]
}

const warning = [
  'WARNING: You are about to destroy the HA cluster configuration',
  'and convert this service node into stand-alone mode without a cluster.',
  'This script operates on the local service node and will not',
  'affect the remote service node.',
]

/**
 * Accepts the output of either server; one of them also lists a tunnel service that has not stopped yet. Throws
 * NotUnderstood, also if the teardown failed or was interrupted.
 */
export function parseHaTeardown(transcript: string): HaTeardown {
  return readWrapped(transcript, parse)
}

function parse(transcript: string): HaTeardown {
  const reader = new ConsoleTranscript(
    transcript,
    'ha_teardown',
    /^(?:WARNING: .*|Destroy HA cluster .*|Adjusting firewall\.\.\.|Error: .*|HA is not enabled\.)$/,
  )
  for (const line of warning) reader.expectText(line)
  // The question is followed by the echoed answer or, without echo, by the first line of output.
  const [, rest = ''] = reader.expect(
    /^Destroy HA cluster and convert to stand-alone\? Enter 'yes' to continue: ?(.*)$/,
    'the question',
  )
  if (!reader.next && rest !== 'Adjusting firewall...') {
    // Output always follows `yes`, so a transcript that ends there or in mid-word was truncated.
    const begun = rest !== '' && ['yes', 'Adjusting firewall...'].some(full => full.startsWith(rest))
    if (rest === 'yes' || (begun && !/[\n\r]$/.test(transcript))) reader.refuse('Adjusting firewall...')
    return { destroyed: false, removed: [], created: [] }
  }
  if (!['', 'yes', 'Adjusting firewall...'].includes(rest))
    reader.reject(`the answer ${JSON.stringify(rest)} was taken for yes`)
  if (rest !== 'Adjusting firewall...') reader.expectText('Adjusting firewall...')
  while (reader.match(/^(?:success|The interface is under control of NetworkManager, setting zone to default\.)$/));
  reader.expect(/^Destroying HA [Cc]luster\.\.\.$/, 'Destroying HA cluster...')
  for (const line of [
    'Stopping Cluster (pacemaker)...',
    'Stopping Cluster (corosync)...',
    'Shutting down pacemaker/corosync services...',
    'Killing any remaining services...',
    'Removing all cluster configuration files...',
    'Disabling HA services...',
  ])
    reader.expectText(line)
  const removed = [...links(reader)]
  reader.expect(/^Stopping SS[HM] tunnel\.\.\.$/, 'Stopping SSH tunnel...')
  while (reader.match(/^\S+\.service loaded activating auto-restart /));
  removed.push(...links(reader))
  reader.expectText('Cleaning up...')
  // The network of the product's own containers.
  reader.match(/^[a-z]+_default$/)
  reader.expect(/^Enabling SSMS? stand-alone mode\.\.\.$/, 'Enabling SSMS stand-alone mode...')
  const created = [...createdLinks(reader)]
  reader.expectText('Deleting SSH tunnel user...')
  reader.expect(
    /^HA cluster has been destroyed\. SSMS? is now in stand-alone mode\.$/,
    'HA cluster has been destroyed.',
  )
  reader.expectEnd()
  return { destroyed: true, removed, created }
}

function* links(reader: ConsoleTranscript): Generator<string> {
  for (let link = removedLink(reader); link !== undefined; link = removedLink(reader)) yield link
}

/** Accepts both the old and the current systemd wording. */
function removedLink(reader: ConsoleTranscript): string | undefined {
  return reader.match(/^Removed (?:symlink )?["']?(\/[^"']*?)["']?\.$/)?.[1]
}

function* createdLinks(reader: ConsoleTranscript): Generator<string> {
  for (let link = createdLink(reader); link !== undefined; link = createdLink(reader)) yield link
}

function createdLink(reader: ConsoleTranscript): string | undefined {
  return reader.match(/^Created symlink (?:from )?'?([^\s']+)'? (?:to|→) \S+\.$/)?.[1]
}
