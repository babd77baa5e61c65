// Help texts that several commands share.

export const buildHelp = 'label of the build under test, shown in reports and comparisons'
export const rerunHelp = 'rerun scenarios that were inconclusive because this host was overloaded, up to n times'
export const strictHelp = 'exit 4 if a check or scenario was left out; for release gates'
export const yesHelp = 'confirm a real cluster by its name; without this, Haywire does not touch it'

/** Formats example command lines, each given without the leading `haywire`. */
export function examples(...commands: string[]): string {
  return ['\nExamples:', ...commands.map(command => `  haywire ${command}`)].join('\n')
}
