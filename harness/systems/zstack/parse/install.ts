// Parses the output of `zsha install` and `zsha uninstall`: the nodes that were changed, or why the command refused.
import { ConsoleTranscript } from '../../transcripts/console-transcript.ts'

/** `nodes` holds the nodes' addresses, in the order of the configuration. */
export type ZshaInstall = { nodes: string[] } | { refused: string }

const error = /^(?:错误|error) ?[:：] ?(\S.*)$/

/** Parses `zsha install`. Throws NotUnderstood if the output is unexpected or truncated. */
export function parseInstall(transcript: string): ZshaInstall {
  const reader = new ConsoleTranscript(
    transcript,
    'zsha install',
    /^(?:config file check pass|(?:错误|error) ?[:：].*)$/,
  )
  const refused = refusal(reader)
  if (refused) return refused
  reader.expectText('config file check pass')
  const before = refusal(reader)
  if (before) return before
  reader.expectText('All nodes connect success.')
  const nodes: string[] = []
  for (let node = address(reader, /^check environment for (\S+)$/); node;) {
    const lacking = refusal(reader) ?? environment(reader)
    if (lacking) return lacking
    nodes.push(node)
    node = address(reader, /^check environment for (\S+)$/)
  }
  const each = (pattern: RegExp, what: string): void => {
    for (const node of nodes)
      if (reader.expect(pattern, `${what} ${node}`)[1] !== node) reader.reject(`expected ${node} next`)
  }
  each(/^Stop Service consul&z for: (\S+)$/, 'Stop Service consul&z for:')
  for (const node of nodes)
    for (const file of ['zsha', 'config.json'])
      if (reader.expect(new RegExp(`^Send \\S+/${file} to (\\S+)$`), `Send ${file} to ${node}`)[1] !== node)
        reader.reject(`expected ${node} next`)
  reader.match(/^Not Ceph Type, skip generate ceph auth\.$/)
  for (const node of nodes) {
    reader.expectText(`Install for: ${node}`)
    reader.expectText('config file check pass')
    const lacking = environment(reader)
    if (lacking) return lacking
    for (const line of ['Install bash auto-completion', 'Set iptables finished.', 'Install to Current Node Finished.'])
      reader.expectText(line)
  }
  reader.expectText('Upsert configuration to consul kv finished.')
  reader.expectText('Install to All Nodes Finished.')
  reader.match(/^Now, You can monitor /)
  reader.match(/^More commands are shown in /)
  reader.expectEnd()
  return { nodes }
}

/** Reads the installer's checks of one node: a file or folder, and the link of each bridge. */
function environment(reader: ConsoleTranscript): { refused: string } | undefined {
  reader.expect(/^File \S.* exists$/, 'File … exists')
  while (reader.match(/^Settings for \S+:$/)) {
    const [, link] = reader.expect(/^Link detected: (yes|no)$/, 'Link detected: …')
    if (link === 'no') return refusal(reader) ?? reader.refuse('an error')
  }
  return undefined
}

function address(reader: ConsoleTranscript, pattern: RegExp): string | undefined {
  return reader.match(pattern)?.[1]
}

function refusal(reader: ConsoleTranscript): { refused: string } | undefined {
  const [, why] = reader.match(error) ?? []
  if (why === undefined) return undefined
  const more: string[] = []
  while (reader.next) more.push(reader.take('more of the error'))
  return { refused: [why, ...more].join(' ') }
}

/** Parses `zsha uninstall`. `nodes` lists the nodes that the suite was removed from, and is empty after a warning. */
export function parseUninstall(transcript: string): { nodes: string[] } {
  const reader = new ConsoleTranscript(transcript, 'zsha uninstall', /^(?:WARNING: .*|start clean)$/)
  if (reader.match(/^WARNING: this will \*DESTROY\* /)) {
    reader.expect(
      /^If you are \*ABSOLUTELY CERTAIN\* .*--yes-i-really-really-mean-it\.$/,
      'the option that it asks for',
    )
    reader.expectEnd()
    return { nodes: [] }
  }
  reader.expectText('start clean')
  reader.expectText('start shutdown cluster')
  const stopped = doneFor(reader)
  reader.expectText('shutdown cluster finished')
  const nodes = doneFor(reader)
  reader.expectText('clean finished')
  reader.expectEnd()
  if (stopped.toSorted().join() !== nodes.toSorted().join())
    reader.reject(`it was stopped on ${stopped.join(', ')} and removed from ${nodes.join(', ') || 'no node'}`)
  return { nodes }
}

function doneFor(reader: ConsoleTranscript): string[] {
  const nodes: string[] = []
  for (let node = address(reader, /^Do for (\S+)$/); node; node = address(reader, /^Do for (\S+)$/)) nodes.push(node)
  return nodes
}
