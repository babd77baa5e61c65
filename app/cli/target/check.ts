// `haywire target check`: tests a target file against its cluster, and lists the scenarios that can run.
import { Command, Option } from 'commander'
import { KeptBrowser, logOutOnInterrupt } from '../../../harness/access/browser/browser.ts'
import { count } from '../../../reports/say.ts'
import { requireKnownLimits, type CatalogueEntry } from '../../catalogue/catalogue.ts'
import { writeWhole } from '../../../harness/host/write-whole.ts'
import { withFullPowerControl } from '../../catalogue/capabilities.ts'
import { chooseFor } from '../../catalogue/choose.ts'
import { withDefaultBlastRadius } from '../../catalogue/consent.ts'
import { whyUnlimited } from '../../catalogue/outage-limits.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { requireServices } from '../../targets/compose/require-services.ts'
import { attach, type AttachOptions } from '../../targets/containers/attach.ts'
import { findingName, type TargetFinding } from '../../targets/inspect.ts'
import { locatedIfReachable } from '../../targets/reachable.ts'
import { withShardsIfFound } from '../../targets/shards.ts'
import { readTargetFile } from '../../targets/target-file.ts'
import { onEach, withPrograms } from '../../targets/inspect-as-root.ts'
import { readAll, uncheckedBy, type ReadingFound, type ReadOptions } from '../../scenario/readings.ts'
import { additionsTo, reachOf, type Addition, type RunnableScenarios } from '../../catalogue/would-add.ts'
import { accessTo, replacedIn, systemOf } from '../../../harness/systems/index.ts'
import { dataNodesOf, type Target } from '../../../harness/target/target.ts'
import { describeAccepted, proposalsFor, writeAccepted, type Accepted } from './accept.ts'
import { describeRepairs } from './unreadable.ts'
import { askAt } from './ask.ts'
import { displayIds } from '../../../harness/history/stored-ids.ts'
import { jsonText } from '../../../reports/plain-ids.ts'
import { footprintOf } from '../../catalogue/preview/footprint.ts'
import { surveyed } from '../../targets/kubernetes/survey.ts'
import { untestedIn, untestedLines } from '../../../harness/target/untested.ts'
import { plain, withControlsEscaped } from '../../../reports/redact.ts'
import { replayCheck } from '../../targets/saved-check/replay.ts'
import { saveCheck, type Witness } from '../../targets/saved-check/save.ts'
import { requireRecorded } from '../../targets/saved-check/taped-tests.ts'
import { inspectOfferingTrust, withTrusted, type Confirm } from './trust.ts'
import { parseSource, readLimited } from '../../input/source.ts'

export function checkCommand(): Command {
  return new Command('check')
    .description('test a target file against its cluster and list the scenarios that can run; injects no faults')
    .argument('[file]', 'the target file; optional with --from')
    .option('--accept', 'add the `labels` and `notChecked` entries that this cluster needs to the file')
    .option('--yes <name>', 'on Kubernetes: confirm, with the name of the target, that Haywire may add its helpers')
    .option('--save <file>', 'also write what was read and judged to this file, for a bug report')
    .addOption(
      new Option('--from <file>', 'read the answers in a file of --save, and not the cluster').conflicts([
        'save',
        'accept',
      ]),
    )
    .option('--json', 'print the result as JSON')
    .addHelpText(
      'after',
      '\nExit codes: 0 everything in the file works, 2 the file is invalid, 3 something does not work, ' +
        '4 the file of --from lacks an answer.',
    )
    .action(check)
}

async function confirmAtTerminal(question: string): Promise<boolean> {
  using asker = askAt(process.stdin, process.stderr)
  return await asker.confirm(question)
}

interface Options {
  yes?: string
  json?: boolean
  accept?: boolean
  save?: string
  from?: string
}

async function check(file: string | undefined, options: Options, command: Command): Promise<void> {
  const { json, save, from } = options
  const print = (line: string): void => void (json ? process.stderr : process.stdout).write(`${plain(line)}\n`)
  if (from !== undefined) return replayCheck(from, file, (target, name) => testTarget(target, name, options, print))
  if (file === undefined) command.error("error: missing required argument 'file'")
  const target = readTargetFile(file)
  const checking = (witness: Witness): Promise<void> => checkCluster(target, file, options, witness)
  return save === undefined ? checking({ print }) : saveCheck(save, { file, target, print }, checking)
}

async function checkCluster(read: Target, file: string, options: Options, { print, opened }: Witness): Promise<void> {
  const { json, yes } = options
  const written = await locatedIfReachable(read)
  await requireServices(written)
  await requireKnownLimits(Object.keys(written.bounds), written.system)
  const confirm = process.stdin.isTTY && process.stderr.isTTY && !json ? confirmAtTerminal : undefined
  if (written.kubernetes && yes !== written.name) await askToAttach(written, print, confirm)
  await using attached = await attach(written, { say: print, signal: new AbortController().signal, confirm })
  const target = await withShardsIfFound(attached.target, { say: print, signal: new AbortController().signal })
  using _logout = logOutOnInterrupt()
  if (yes === target.name) for (const line of footprintOf(target)) print(line)
  opened?.(target)
  // A saved check has one answer to each request, so its tests cannot be repeated.
  await testTarget(target, file, options, print, options.save === undefined ? confirm : undefined)
}

async function testTarget(
  written: Target,
  file: string,
  options: Options,
  print: Witness['print'],
  confirm?: Confirm,
): Promise<void> {
  const { json, accept } = options
  const { findings, trusted } = await inspectOfferingTrust(
    written,
    {
      found: finding => print(describeFinding(finding)),
      say: print,
      signal: new AbortController().signal,
    },
    confirm,
  )
  const target = trusted ? { ...written, trustedCertificates: trusted } : written
  if (trusted) {
    writeWhole(file, withTrusted(parseSource(readLimited(file), file).document, trusted))
    print(`\nadded to ${file}: trustedCertificates`)
  }
  const untested = untestedIn(target)
  for (const line of untestedLines(untested)) print(line)
  const healthy = findings.some(({ what, works }) => what === 'health' && works)
  const broken = findings.filter(({ works }) => !works)
  // The owner can then repair all of them at once.
  const isOnlyWording = broken.length > 0 && broken.every(({ unreadable, notRecorded }) => unreadable ?? notRecorded)
  const read = healthy || isOnlyWording ? await readInPeace(target, print) : nothingRead
  // What a broken cluster shows must not end up in the file.
  const { readings, accepted } = healthy ? read : { ...read, accepted: nothingRead.accepted }
  const open = readings.filter(({ reading }) => target.unwatched?.[reading] === undefined)
  for (const line of [...describeVersions(target, readings), ...describeRepairs(findings, open, accepted)]) print(line)
  if (accept && !healthy) print(`\n--accept adds nothing to ${file} until the check finds the cluster healthy`)
  const unlisted = Object.entries<string>(accepted.unwatched).filter(([name]) => target.unwatched?.[name] === undefined)
  const additions = { ...accepted, unwatched: Object.fromEntries(unlisted) }
  const proposals = describeAccepted(additions)
  if (proposals.length > 0) {
    if (accept) writeAccepted(file, additions)
    const heading = accept ? 'added to' : 'runs will not check what differs; `--accept` adds this to'
    print([`\n${heading} ${file}:`, ...proposals].join('\n  '))
  }
  // A run uses only the labels that are in the file.
  const { words, unwatched } = accept ? accepted : { words: {}, unwatched: uncheckedBy(readings) }
  const scenarios = await chooseFor([], { system: target.system, real: target }, {})
  // If the root shell works and only a program is missing, a run can do without that program.
  const first = broken
    .filter(({ what, programs }) => what === 'console' || what === 'pages' || (what === 'root' && !programs))
    .map(findingName)
  const unreached = broken.flatMap(({ what, node }) => (what === 'console' ? [node] : []))
  // The node's other parts may work once its console does.
  const working = withoutBroken(
    withFullPowerControl({
      ...(target.compose ? target : withDefaultBlastRadius(target)),
      words: { ...target.words, ...words },
      unwatched: { ...target.unwatched, ...replacedIn(target), ...unwatched },
    }),
    findings.filter(({ node }) => node === undefined || !unreached.includes(node)),
  )
  const reach = await reachOf(working, scenarios)
  const wouldAdd = await additionsTo(working, scenarios, programsOn(findings))
  print(`\n${describeReach(reach, wouldAdd, first)}`)
  const edits = editsBeforeRun(working, scenarios)
  for (const edit of edits) print(`\n${edit}`)
  if (json) {
    const works = broken.length === 0
    const result = { target: target.name, works, findings, readings, ...accepted, ...reachNow(reach, first), wouldAdd }
    const more = { ...(untested.length > 0 && { untested }), ...(edits.length > 0 && { edits }) }
    process.stdout.write(`${withControlsEscaped(jsonText({ ...result, ...more }))}\n`)
  }
  requireRecorded(findings, readings)
  if (broken.length > 0) throw new ExitError(exitCodes.unfit, sayNotReady(broken, file))
  const differing = readings.filter(({ differs, unreadable }) => differs ?? unreadable).length
  const passed = `${count(findings.length, 'test')} of ${file} passed`
  const doubt = differing > 0 ? `, ${count(differing, 'reading')} differed` : ''
  if (edits.length > 0) print(`\nINCOMPLETE: ${passed}${doubt}, but a run needs the keys above`)
  else if (reach.runs.length === 0)
    print(`\nINCOMPLETE: ${passed}${doubt}, but no built-in scenario can run with these keys`)
  else print(`\nREADY: ${passed}${doubt}, and ${count(reach.runs.length, 'scenario')} can run`)
}

/** Without these, a run does not start, or leaves out the faults of every data node. */
function editsBeforeRun(target: Target, scenarios: CatalogueEntry[]): string[] {
  const { nodeHealth } = systemOf(target)
  const [lacking] = dataNodesOf(target.nodes).flatMap(({ name }) => nodeHealth?.lacks(target, name) ?? [])
  const unseen = lacking && `Haywire breaks a node only if it can see that node return. Add ${lacking}.`
  return [unseen, whyUnlimited(target, scenarios)].filter(edit => edit !== undefined)
}

/** An ephemeral container cannot be removed from a pod, so even a check needs consent. */
async function askToAttach(
  target: Target,
  print: (line: string) => void,
  confirm: AttachOptions['confirm'],
): Promise<void> {
  for (const line of footprintOf(await surveyed(target))) print(line)
  if (await confirm?.('The check injects no faults. Add these helpers?')) return
  throw new ExitError(
    exitCodes.usage,
    `the check adds these helpers, but injects no faults. Confirm with --yes ${target.name}.`,
  )
}

const nothingRead = { readings: [], accepted: { words: {}, unwatched: {} } }

/** Takes every reading that scenarios use, on the healthy cluster. */
async function readInPeace(
  target: Target,
  print: (line: string) => void,
): Promise<{ readings: ReadingFound[]; accepted: Accepted }> {
  const browser = new KeptBrowser()
  const { signal } = new AbortController()
  const read = async (target: Target, more: Pick<ReadOptions, 'only' | 'found'>): Promise<ReadingFound[]> => {
    const access = accessTo(target)
    try {
      return await readAll(target, { access, browser, signal, keepsOutput: true, ...more })
    } finally {
      await access.close()
    }
  }
  try {
    const readings = await read(target, { found: finding => print(describeReading(finding)) })
    const accepted = await proposalsFor(target, readings, (renamed, names) =>
      read(renamed, { only: ({ name }) => names.has(name) }),
    )
    return { readings: readings.map(({ facts: _, ...reading }) => reading), accepted }
  } finally {
    await browser.close()
  }
}

function describeReading({ called, node, told, differs, unreadable, notRecorded, source }: ReadingFound): string {
  const subject = node === undefined ? called : `${called} of ${node}`
  if (notRecorded) return `NOT RECORDED  ${subject}: ${told}`
  const problem = differs ?? unreadable?.map(({ why }) => why).join('\n')
  return problem === undefined
    ? `reads  ${subject}${told === '' ? '' : `: ${told}`}`
    : `DIFFERS  ${subject}: ${problem.replaceAll('\n', '\n         ')}\n         expected by ${source}`
}

function describeVersions(target: Target, readings: ReadingFound[]): string[] {
  const { modelled } = systemOf(target)
  const shown = [...new Set(readings.flatMap(({ version }) => version ?? []))].join(', ')
  return modelled ? [`\nHaywire was modelled on ${modelled}.${shown && ` This cluster shows version ${shown}.`}`] : []
}

export function sayNotReady(broken: TargetFinding[], file: string): string {
  return `NOT READY: ${count(broken.length, 'test')} of ${file} failed: ${broken.map(findingName).join(', ')}`
}

export function describeFinding(finding: TargetFinding): string {
  const refusals = (finding.hazards ?? []).map(
    ({ faults, why }) => `will not inject ${displayIds('fault', faults).join(', ')}: ${why}`,
  )
  const details = [finding.told, ...refusals].join('\n').replaceAll('\n', '\n       ')
  return `${finding.works ? 'works' : finding.notRecorded ? 'NOT RECORDED' : 'FAILS'}  ${findingName(finding)}: ${details}`
}

/** The programs that every node has. Undefined if no root shell works. */
function programsOn(findings: TargetFinding[]): string[] | undefined {
  return onEach(findings.flatMap(({ what, programs }) => (what === 'root' && programs ? [programs] : [])))
}

/** No run can start without every console, and the health check needs the web UI. */
function reachNow({ runs, skipped, promises }: RunnableScenarios, broken: string[]): RunnableScenarios {
  if (broken.length === 0) return { runs, skipped, promises }
  const why = `fix this first: ${broken.join(', ')}`
  return { runs: [], skipped: [...runs.map(id => ({ id, why })), ...skipped], promises: [] }
}

/** The target without the parts that do not work. */
function withoutBroken(target: Target, findings: TargetFinding[]): Target {
  const broken = (what: TargetFinding['what']): boolean =>
    findings.some(finding => !finding.works && finding.what === what)
  const { power, client, upgrade, dataDirectories, ...rest } = target
  return withPrograms(
    {
      ...rest,
      hazards: findings.flatMap(({ hazards = [] }) => hazards),
      ...(power === undefined || broken('power') ? {} : { power }),
      ...(upgrade === undefined || broken('upgrade.version') ? {} : { upgrade }),
      ...(dataDirectories === undefined || broken('dataDirectories') ? {} : { dataDirectories }),
      ...(client === undefined || broken('client') ? {} : { client }),
    },
    programsOn(findings),
  )
}

/** `broken`: the parts without which no scenario can run. */
function describeReach({ runs, skipped }: RunnableScenarios, wouldAdd: Addition[], broken: string[]): string {
  const [first, ...more] = wouldAdd.map(({ things, scenarios, promises: checks }) => {
    const added = [
      ...(scenarios.length > 0 ? [count(scenarios.length, 'scenario')] : []),
      ...(checks.length > 0
        ? [`the check${checks.length === 1 ? '' : 's'} ${displayIds('check', checks).join(', ')}`]
        : []),
    ]
    return `${things.join(' and ')} would add ${added.join(' and ')}`
  })
  const scenarios = count(runs.length + skipped.length, 'scenario')
  const list = runs.length > 0 ? `: ${displayIds('scenario', runs).join(', ')}` : ''
  return [
    broken.length === 0
      ? `${runs.length} of ${scenarios} can run${list}`
      : `none of ${scenarios} can run until this is fixed: ${broken.join(', ')}\nthen ${runs.length} can${list}`,
    ...(first === undefined ? [] : [first]),
    ...more.map(line => `then ${line}`),
  ].join('\n')
}
