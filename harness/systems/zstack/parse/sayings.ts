// Parses the output of the `zsha` commands that print only a few lines.
import { ConsoleTranscript } from '../../transcripts/console-transcript.ts'

/** Parses `zsha export-config` or `zsha config-sample`, and returns the file that was written. */
export function parseWritten(transcript: string): { file: string } {
  const reader = new ConsoleTranscript(transcript, 'zsha', /^output config json file to /)
  const [, file = ''] = reader.expect(/^output config json file to (\/\S.*\.json)$/, 'output config json file to …')
  reader.expectEnd()
  return { file }
}

/** Parses `zsha check-config`. */
export function parseCheck(transcript: string): { passed: true } | { refused: string } {
  const reader = new ConsoleTranscript(transcript, 'zsha', /^(?:config file check pass|(?:错误|error) ?[:：].*)$/)
  const [, refused] = reader.match(/^(?:错误|error) ?[:：] ?(\S.*)$/) ?? []
  if (refused === undefined) reader.expectText('config file check pass')
  reader.expectEnd()
  return refused === undefined ? { passed: true } : { refused }
}

/** Parses `zsha -v`. */
export function parseVersion(transcript: string): { version: string; built: string; branch: string; commit: string } {
  const reader = new ConsoleTranscript(transcript, 'zsha -v', /^App Version: /)
  const field = (name: string, value: string): string =>
    reader.expect(new RegExp(`^${name}: (${value})$`), `${name}: …`)[1] ?? ''
  const said = {
    version: field('App Version', String.raw`\d+(?:\.\d+)+`),
    built: field('Build Date', String.raw`\S.*`),
    branch: field('Branch Name', String.raw`\S.*`),
    commit: field('Commit ID', '[0-9a-f]{7,40}'),
  }
  reader.expectEnd()
  // A short commit id without a line ending may have been truncated.
  if (said.commit.length < 40 && transcript.endsWith(said.commit))
    reader.reject(`the transcript ends in the commit ${said.commit}`)
  return said
}

/** Parses `zsha reset-MNVM-password`, and returns the management VM's node and libvirt domain. */
export function parseReset(transcript: string): { node: string; domain: string } {
  const reader = new ConsoleTranscript(transcript, 'zsha reset-MNVM-password', /^Reset MNVM root password on /)
  const [, node = ''] = reader.expect(/^Reset MNVM root password on (\S+)$/, 'Reset MNVM root password on …')
  const [, domain = ''] = reader.expect(
    /^Password set successfully for root in ([0-9a-f-]{36})$/,
    'Password set successfully for root in …',
  )
  reader.expectEnd()
  return { node, domain }
}
