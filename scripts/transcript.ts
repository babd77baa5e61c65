// Compares the output that a page of the manual shows with a command's real output.

/** Returns the parts of the shown lines that were not printed. Times, nodes' numbers and `…` stand for any. */
export function linesNotIn(printed: string, shown: string[]): string[] {
  const output = generalized(printed)
  return shown.flatMap(line => line.split('…')).filter(part => !output.includes(generalized(part)))
}

function generalized(text: string): string {
  return text
    .replaceAll(/[\d.]+ (?:ms|s|min)\b/g, 'TIME')
    .replaceAll(/-\d\b/g, '-N')
    .replaceAll(/\s+/g, ' ')
    .trim()
}
