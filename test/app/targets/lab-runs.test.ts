// A lab is not removed under a live run, and its removal closes the journals of its own dead runs, and no others.
import { cpSync, mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { labCommand } from '../../../app/cli/lab.ts'
import { originalsOf, redactRun } from '../../../app/targets/redaction.ts'
import { closeJournals, runsOnLab } from '../../../app/targets/lab-runs.ts'
import { labDir } from '../../../app/targets/twins.ts'
import { makeKeys } from '../../../containers/twin-lab.ts'
import { identityOf, type ProcessIdentity } from '../../../harness/host/process-identity.ts'
import { registeredRuns, registerRun } from '../../../harness/host/run-registry.ts'
import { stateDir } from '../../../harness/host/state.ts'
import { Journal, openLeases } from '../../../harness/leases/journal.ts'
import { powerOff } from '../../../harness/faults/node/power-off.ts'
import { context, stateHome } from '../../doomed.ts'
import { memoryTarget } from '../../memory-cluster.ts'
import { temporaryFolder } from '../../reports/literal.ts'

const lab = 'lab-of-this-test'
const dead = { pid: process.pid, startTime: 'of another process with this number' }

/** The lab's folder in a state directory of this test; returns its host key. */
function labUp(): string {
  stateHome(temporaryFolder())
  return makeKeys(labDir(lab)).hostKey
}

/** A registered run with one open fault, on a cluster that has the lab's name and this host key. */
function runOn(run: string, hostKey: string | undefined, harness: ProcessIdentity): Journal {
  const folder = join(temporaryFolder(), run)
  mkdirSync(folder)
  const nodes = memoryTarget.nodes.map(node => ({ ...node, ssh: { ...node.ssh, hostKey } }))
  const contextPath = context(folder, { ...memoryTarget, name: lab, twin: false, nodes })
  const journal = new Journal(join(folder, 'journal.jsonl'))
  const deadline = { deadlineNs: '0', deadlineUtc: '2026-01-01T00:00:00Z' }
  const fault = powerOff('primary-node')
  journal.append({ type: 'lease', id: '1', phase: 'requested', by: 'harness', owner: harness, fault, ...deadline })
  journal.append({ type: 'lease', id: '1', phase: 'injecting', by: 'harness', parameters: {} })
  registerRun({ run, target: lab, contextPath, journalPath: journal.path, harness })
  return journal
}

test('lab down is refused while a run uses the lab', async () => {
  runOn('tonight', labUp(), identityOf(process.pid)!)
  await expect(labCommand().parseAsync(['down', lab], { from: 'user' })).rejects.toMatchObject({
    code: 3,
    message: `the lab ${lab} is in use by the run tonight (process ${process.pid}). Wait for it, or stop it with \`haywire stop\`.`,
  })
})

test('a run on nodes without a host key does not belong to a lab that does not exist', () => {
  labUp()
  runOn('elsewhere', undefined, dead)
  expect(runsOnLab('no-such-lab')).toEqual([])
})

test('the journal of a crashed run is closed; that of a real cluster with the same name stays open', async () => {
  const journals = [runOn('on-lab', labUp(), dead), runOn('on-real', 'ssh-ed25519 AAAA', dead)]
  const said: string[] = []
  await closeJournals(runsOnLab(lab), line => said.push(line))
  expect(said).toEqual(['on-lab: its journal is closed; its faults are gone with the lab'])
  expect(journals.map(journal => openLeases(journal.read()).length)).toEqual([0, 1])
  expect(registeredRuns().map(({ run }) => run)).toEqual(['on-real'])
})

test('a run is closed from its originals, which are then deleted', async () => {
  // A part of the host key, by which the run is recognized.
  vi.stubEnv('DB_PASSWORD', 'ssh-ed25519')
  const journal = runOn('redacted', labUp(), dead)
  const [run] = registeredRuns()
  cpSync(dirname(journal.path), originalsOf(run), { recursive: true })
  redactRun(run)
  expect(readFileSync(run.contextPath, 'utf8')).not.toContain('ssh-ed25519')
  await closeJournals(runsOnLab(lab), () => undefined)
  expect(openLeases(journal.read())).toEqual([])
  expect(readdirSync(join(stateDir(), 'unhealed'))).toEqual([])
})

test('the folder of a run that has no originals is masked only once it is healed', async () => {
  vi.stubEnv('DB_PASSWORD', 'ssh-ed25519')
  runOn('earlier-release', labUp(), dead)
  const [run] = registeredRuns()
  redactRun(run)
  expect(readFileSync(run.contextPath, 'utf8')).toContain('ssh-ed25519')
  await closeJournals(runsOnLab(lab), () => undefined)
  expect(readFileSync(run.contextPath, 'utf8')).not.toContain('ssh-ed25519')
})

test.for(['', '.', '..', '../my-cluster'])(
  'lab down %j is refused, since it would delete another folder',
  async name => {
    labUp()
    await expect(labCommand().parseAsync(['down', name], { from: 'user' })).rejects.toMatchObject({
      code: 2,
      message: `${JSON.stringify(name)} is not the name of a lab. Run \`haywire lab status\` to list the labs.`,
    })
  },
)
