// The programs that Haywire's commands need in every root shell, and whose BusyBox versions are not enough.

/** By package: a command that succeeds if the node has what Haywire uses of it. */
const tests = {
  bash: 'bash --norc -c :',
  coreutils: "date +%N | grep -q '^[0-9]\\{9\\}$'",
  iproute2: 'ip -d -o link show lo',
  // Only link flaps need flock, and they look for it themselves.
  'util-linux': '! command -v flock || flock -s -w 1 /proc/self true',
}

const mark = 'lacks:'

/** Shell commands that print one line for each package that is missing. */
export const showMissingPackages = Object.entries(tests)
  .map(([name, test]) => `{ ${test}; } >/dev/null 2>&1 || echo ${mark}${name}`)
  .join('\n')

export function isMissingPackage(line: string): boolean {
  return line.startsWith(mark)
}

/** What to install, given the lines that a node printed; undefined if nothing is missing. */
export function packagesToInstall(lines: string[]): string | undefined {
  const missing = lines.filter(isMissingPackage).map(line => line.slice(mark.length))
  if (missing.length === 0) return undefined
  return `programs are missing, or are BusyBox's limited versions. Install these packages: ${missing.join(' ')}`
}
