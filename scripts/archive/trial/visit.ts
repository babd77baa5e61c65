// A field engineer's day on the bare host, as in docs/guides/offline.md: from the archive and a spreadsheet to a signed
// report. scripts/try-archive.ts starts it in the simulator's lab, as `visit.ts HOST ARCHIVE test|shell`.
import { deepEqual, doesNotMatch, equal, match, ok } from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { cp, readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { parse, stringify } from 'yaml'
import { $, type ProcessPromise } from 'zx/core'
import { commandLine } from '../../../app/run/rerun-command.ts'
import { openSite } from './site.ts'

const [host = '', archive = '', mode] = process.argv.slice(2)
const kept = 'runs/archive'
using site = await openSite(host, archive)

if (mode === 'shell') {
  const shell = site.asUser('exec bash')
  // `script` gives the shell a controlling terminal.
  await $({ stdio: 'inherit', nothrow: true })`${process.stdin.isTTY ? onTerminal(shell) : shell}`
} else {
  await rm(kept, { recursive: true, force: true })
  try {
    await install()
    await writePlan()
    await runPlan()
    await signReports()
    deepEqual(site.proxied, [])
    // The same variables do divert a program that Haywire has not started.
    await type('"my tools"/*/runtime/bin/curl -s http://203.0.113.1:8080/')
    equal(site.proxied.length, 1)
  } finally {
    if (existsSync(join(site.home, 'runs'))) await cp(join(site.home, 'runs'), kept, { recursive: true })
  }
}

async function install(): Promise<void> {
  equal(await type('id -u; command -v node npm chromium ssh curl openssl python3 fc-list sudo || :'), '4242\n')
  await type('sha256sum --check haywire-*.sha256')
  await type('mkdir -p "my tools" .local/bin; tar -xzf haywire-*.tar.gz -C "my tools"; chmod -R a-w "my tools"')
  await type('ln -s ~/"my tools"/*/bin/haywire .local/bin/')
  // No user may ping in a new network namespace.
  match(await type('haywire doctor --fix'), /^ready; optional and missing: Java, ping$/m)
  await type('haywire target check site.yaml')
}

async function writePlan(): Promise<void> {
  await type('haywire import "my tools"/*/examples/plans/ssm-cases.csv --out plan.yaml')
  const file = join(site.home, 'plan.yaml')
  const plan = parse(await readFile(file, 'utf8')) as { cases: { id: string }[] }
  const steps = parse(await readFile(join(import.meta.dirname, 'automated.yaml'), 'utf8')) as Record<string, object[]>
  const cases = plan.cases.map(each =>
    each.id in steps ? { ...each, byHand: undefined, steps: steps[each.id] } : each,
  )
  await writeFile(file, stringify({ ...plan, cases }))
}

/** Types `pass` or `done` at each question. Nobody really performs the manual steps. */
async function runPlan(): Promise<void> {
  const command = 'TERM=dumb haywire run plan.yaml --target site.yaml --yes license-servers --json > result.json'
  const running = start(command, onTerminal(site.asUser(command)))
  let unread = ''
  let isAnswering = false
  running.stdout.on('data', (data: Buffer) => {
    unread += String(data)
    // A prompt is printed again after each line of progress.
    if (isAnswering && unread.includes('Photo file'))
      [isAnswering, unread] = [false, unread.split('Photo file').at(-1) ?? '']
    const answer = isAnswering ? undefined : /Type (pass|done) \//.exec(unread)?.[1]
    if (answer === undefined) return
    isAnswering = true
    running.stdin.write(`${answer}\r测试脚本\r\r\r`)
  })
  doesNotMatch(await running.text(), /\bnpx\b/)
  const { cases } = JSON.parse(await readFile(join(site.home, 'result.json'), 'utf8')) as {
    cases: { id: string; result: string; attested: boolean }[]
  }
  deepEqual(
    cases.map(({ result }) => result),
    Array<string>(10).fill('pass'),
  )
  deepEqual(
    cases.flatMap(({ id, attested }) => (attested ? [] : id)),
    ['5.1', '5.2', '5.8'],
  )
}

async function signReports(): Promise<void> {
  const openssl = '"my tools"/*/runtime/bin/openssl'
  await type(`${openssl} genpkey -algorithm ed25519 -out key.pem; ${openssl} pkey -in key.pem -pubout -out public.pem`)
  for (const language of ['en', 'zh']) {
    const folder = `runs/report-${language}`
    const said = await type(`haywire acceptance-report latest --key key.pem --language ${language} --out ${folder}`)
    const pdf = await readFile(join(site.home, folder, 'book.pdf'))
    for (const font of ['DejaVuSans', 'WenQuanYiMicroHei']) ok(pdf.includes(font), `${folder}/book.pdf lacks ${font}`)
    const verify = `${/^check +(haywire verify .*)/m.exec(said)?.[1]} --public-key public.pem`
    await type(verify)
    await writeFile(join(site.home, folder, 'book.pdf'), pdf.subarray(1))
    match(await type(`${verify} || echo "exit $?"`), /^exit 1$/m)
    await writeFile(join(site.home, folder, 'book.pdf'), pdf)
  }
}

/** Returns what the command prints. Rejects if it fails, or tells the user to run a program that is not there. */
async function type(command: string): Promise<string> {
  const printed = await start(command, site.asUser(command)).text()
  doesNotMatch(printed, /\b(?:npx|npm|apt-get)\b/)
  return printed
}

function start(command: string, words: string[]): ProcessPromise {
  process.stderr.write(`\n$ ${command}\n`)
  const running = $({ quiet: true, stdio: 'pipe' })`${words} 2>&1`
  running.stdout.pipe(process.stderr)
  return running
}

function onTerminal(words: string[]): string[] {
  return ['script', '--quiet', '--return', '--command', commandLine(words), '/dev/null']
}
