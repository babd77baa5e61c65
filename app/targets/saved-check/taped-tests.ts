// Decides which tests of a target a replay runs again, and what becomes of those that lack an answer.
import { duringTest, NotRecorded, taped } from '../../../harness/tape.ts'
import { count } from '../../../reports/say.ts'
import { ExitError, exitCodes } from '../../exit.ts'

interface Outcome {
  works?: boolean
  notRecorded?: true
}

/** These judge what the cluster shows. Of the others, which take times or run a workload's code, the result is saved. */
const repeated = /^(?:console|pages|health|versionCommand|onNodes\.replicatesFrom|(?:endpoints|checks|inSync)\..*)$/s

const ofAccess = ['nodes', 'power', 'client']
const ofCommands = ['nodes', 'doors', 'onNodes', 'onWitnesses', 'onThisHost', 'services', 'bounds']

/** `what` is the test's key, and `name` also has its node. */
export function tapedTest<Subject extends { what: string }, Finding>(
  subject: Subject,
  name: string,
  test: () => Promise<Finding>,
): Promise<Finding | (Subject & { works: false; notRecorded: true; told: string })> {
  const { what } = subject
  const [section = ''] = what.split('.')
  const dependsOn = ['root', 'power', 'client'].includes(what) ? ofAccess : [...ofCommands, section]
  const question = { at: 'Haywire', ask: `the test ${name}`, dependsOn }
  return duringTest(name, repeated.test(what) ? test : () => taped(() => question, test)).catch((error: unknown) => {
    if (!(error instanceof NotRecorded)) throw error
    return { ...subject, works: false, notRecorded: true, told: error.message }
  })
}

/** Throws ExitError 4 if a replay lacks an answer, unless a test fails on the answers that it has. */
export function requireRecorded(findings: Outcome[], readings: Outcome[]): void {
  const missing = [...findings, ...readings].filter(({ notRecorded }) => notRecorded).length
  if (missing === 0 || findings.some(({ works, notRecorded }) => !works && !notRecorded)) return
  throw new ExitError(
    exitCodes.inconclusive,
    `INCONCLUSIVE: the saved check lacks answers for ${count(missing, 'line')}. Save a new one on the cluster.`,
  )
}
