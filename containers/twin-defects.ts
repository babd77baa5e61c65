// Copies planted defects to a twin's nodes and applies them, before the cluster starts or after it has formed.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import type { InjectedFile } from '../harness/engine/archives.ts'
import { filesOf } from './folder-files.ts'
import { DidNotForm, type Lab, type Twin } from './twin.ts'

export interface TwinDefect {
  name: string
  dir: string
  nodes: 'all' | string[]
  when: 'before-start' | 'formed'
}

const planted = '/var/lib/haywire/defects'
const applyProgram = '/usr/lib/haywire/apply-defects'
/** Each defect may take 60 s, plus time for the boot before it. */
const applyLimitMs = 90_000

/** The script that applies defects. Every node has it, and runs it at boot. */
export const applyFile: InjectedFile = {
  path: applyProgram,
  content: readFileSync(join(import.meta.dirname, 'apply-defects.sh')),
  mode: 0o755,
}

export function defectsOn(node: string, defects: TwinDefect[], when: TwinDefect['when']): TwinDefect[] {
  return defects.filter(defect => defect.when === when && (defect.nodes === 'all' || defect.nodes.includes(node)))
}

/** A defect's files, at the path where the node expects them. Defects are applied in the order of their numbers. */
export function defectFiles(twin: Twin, lab: Lab, { dir, name }: TwinDefect, number: number): InjectedFile[] {
  const to = `${planted}/${String(number).padStart(2, '0')}-${name.replaceAll(/[^A-Za-z0-9._-]/g, '-')}`
  return filesOf(dir, to, text => twin.readdress?.(lab, text) ?? text)
}

export async function applyNow(lab: Lab, node: string): Promise<void> {
  await lab.execute(node, ['env', `HAYWIRE_NODE=${node}`, applyProgram])
}

/** Waits until `expected` defects are applied on the node. Throws `DidNotForm` if one fails. */
export async function applied(lab: Lab, node: string, expected: number): Promise<void> {
  const limit = performance.now() + applyLimitMs
  while (expected > 0) {
    lab.signal.throwIfAborted()
    const { output } = await lab.execute(node, [
      'sh',
      '-c',
      `cd ${planted} && for d in */; do [ -e "$d/apply.exit" ] && echo "$d $(cat "$d/apply.exit")"; done; true`,
    ])
    const done = [...output.matchAll(/^(\S+)\/ (\d+)\s*$/gm)]
    const failed = done.find(([, , code]) => code !== '0')
    if (failed) {
      const { output: log } = await lab.execute(node, ['tail', '-n', '20', `${planted}/${failed[1]}/apply.log`])
      throw new DidNotForm(
        `the planted defect ${failed[1]} could not be applied on ${node}: apply.sh exited with ${failed[2]}` +
          (log.trim() === '' ? '' : `:\n${log.trim()}`),
      )
    }
    if (done.length >= expected) return
    if (performance.now() > limit)
      throw new DidNotForm(
        `the planted defects on ${node} were not applied within ${applyLimitMs / 1000} s: ` +
          `${done.length} of ${expected}`,
      )
    await pause(200, undefined, { signal: lab.signal })
  }
}
