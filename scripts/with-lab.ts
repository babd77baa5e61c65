// `with-lab.ts TWIN COMMAND…` runs a command against a new lab, with its target file in HAYWIRE_CONTRACT_TARGET.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { listenForInterrupts } from '../app/run/interrupts.ts'
import { targetFileText } from '../app/targets/target-file.ts'
import { knownTwin, labDir } from '../app/targets/twins.ts'
import { runChild } from '../bootstrap/child.mjs'

const [twin = '', command = '', ...words] = process.argv.slice(2)
const say = (line: string): void => void process.stderr.write(`${line}\n`)
const interrupts = listenForInterrupts(say)
const lab = await knownTwin(twin).up({ defects: [], say, signal: interrupts.interrupted, wanted: ['database-disk'] })
try {
  const file = join(labDir(lab.target.name), 'target.yaml')
  writeFileSync(file, targetFileText({ ...lab.target, twin: false }), { mode: 0o600 })
  const { code } = await runChild(command, words, { ...process.env, HAYWIRE_CONTRACT_TARGET: file })
  process.exitCode = code ?? 1
} finally {
  await lab.down()
  interrupts.stop()
}
