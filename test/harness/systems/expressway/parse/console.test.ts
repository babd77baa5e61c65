// xStatus nests its blocks, xConfiguration names whole paths; both say where they end.
import { describe, expect, test } from 'vitest'
import { parseXConfiguration } from '../../../../../harness/systems/expressway/parse/xconfiguration.ts'
import { parseXStatus } from '../../../../../harness/systems/expressway/parse/xstatus.ts'

const alternates = `xstatus Alternates
*s Alternates: /
    Peer 1:
        Status: "Active"
        Address: "10.15.13.15"
        Port: 1719
        LastStatusChange: "2020-08-12 19:41:07"
    Peer 2:
        Status: "Failed"
        Cause: "No response from gatekeeper"
        Address: "10.15.13.16"
*s/end
OK
`
const configuration = `xconfiguration Alternates
*c xConfiguration Alternates Cluster Name: "expc-cluster.apolo.local"
*c xConfiguration Alternates ConfigurationPrimary: 1
*c xConfiguration Alternates Peer 1 Address: "expc01.apolo.local"
*c xConfiguration Alternates Peer 2 Address: ""
*c/end
OK
`

describe('xStatus', () => {
  test('is read as it is nested', () => {
    expect(parseXStatus(alternates)).toEqual({
      Alternates: {
        'Peer 1': {
          Status: 'Active',
          Address: '10.15.13.15',
          Port: '1719',
          LastStatusChange: '2020-08-12 19:41:07',
        },
        'Peer 2': { Status: 'Failed', Cause: 'No response from gatekeeper', Address: '10.15.13.16' },
      },
    })
  })

  test('of several blocks, in a session with other commands', () => {
    const session = `TANDBERG Video Communication Server X14.3.1

OK
${configuration}xstatus
*s SystemUnit: /
  Product: "TANDBERG VCS"
  Software:
    Version: "X14.3.1"
  Options: /
*s/end
*s Warnings: /
*s/end

OK
`
    expect(parseXStatus(session)).toEqual({
      SystemUnit: { Product: 'TANDBERG VCS', Software: { Version: 'X14.3.1' }, Options: {} },
      Warnings: {},
    })
  })

  test.each([
    ['cut off', alternates.slice(0, alternates.indexOf('*s/end')), 'line 11: the transcript ends before *s/end'],
    [
      'cut off in a value',
      alternates.slice(0, alternates.indexOf('.15.13.15')),
      'line 5: a value is not closed: "\\"10"',
    ],
    ["another command's", configuration, 'line 1: expected a line like `*s Alternates: /`: there is none'],
    [
      'without its indentation',
      alternates.replace(/^ +/gm, ''),
      'line 3: "Peer 1:" is in no block, by its indentation',
    ],
    ['given twice', alternates + alternates, 'line 15: "Alternates" comes twice in its block'],
    ["a room system's", '*s Standby State: Off\n** end\n', 'line 2: "** end" is in no block, by its indentation'],
  ])('%s is refused', (_, transcript, message) => {
    expect(() => parseXStatus(transcript)).toThrow(`not understood: ${message}`)
  })
})

describe('xConfiguration', () => {
  test('is read as paths in words', () => {
    expect(parseXConfiguration(alternates + configuration)).toEqual([
      { path: ['Alternates', 'Cluster', 'Name'], value: 'expc-cluster.apolo.local' },
      { path: ['Alternates', 'ConfigurationPrimary'], value: '1' },
      { path: ['Alternates', 'Peer', '1', 'Address'], value: 'expc01.apolo.local' },
      { path: ['Alternates', 'Peer', '2', 'Address'], value: '' },
    ])
  })

  test.each([
    ['cut off', configuration.slice(0, configuration.indexOf('*c/end')), 'line 5: the transcript ends before *c/end'],
    [
      'cut off in a value',
      configuration.slice(0, configuration.indexOf('luster.apolo')),
      'line 2: a value is not closed: "\\"expc-c"',
    ],
    [
      "another command's",
      alternates,
      'line 1: expected a line like `*c xConfiguration H323 Mode: "On"`: there is none',
    ],
  ])('%s is refused', (_, transcript, message) => {
    expect(() => parseXConfiguration(transcript)).toThrow(`not understood: ${message}`)
  })
})
