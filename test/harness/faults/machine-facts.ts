// What a machine with a kernel of its own answers to the guard of the kernel faults.

export const firstBoot = '11111111-2222-3333-4444-555555555555'

/** What the guard's survey prints on a virtual machine. */
export const machineFacts = {
  boot: firstBoot,
  version: 'Linux version 6.1.0-41-amd64',
  pid: 'pid:[4026531836]',
  user: 'user:[4026531837]',
  net: 'net:[4026531840]',
  'first-net': 'net:[4026531840]',
  root: '65024:2',
  'first-root': '65024:2',
}

export function surveyOf(facts: Record<string, string>): string {
  return Object.entries({ ...machineFacts, ...facts })
    .map(([name, value]) => `${name} ${value}\n`)
    .join('')
}
