// Gives a new pod with a generated name to a member that has lost its pod. The processes of a run see changes at
// different times, so they append their claims to one file, in which the first valid claim wins.
import { appendFileSync, mkdirSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { readIfThere } from '../host/read-file.ts'
import { stateDir } from '../host/state.ts'
import type { TargetNode } from '../target/target.ts'
import { mayBeMember, workloadOf } from './membership.ts'
import type { PodList } from './pod-watch.ts'

interface Claim {
  node: string
  from?: string
  to: string
  /** of the list that had the new pod. An older list lacks it without its being gone */
  version: string
}

/** The name of each member's latest pod. */
export function podNamesOf(nodes: TargetNode[], list: PodList, attachment: string | undefined): Map<string, string> {
  let claims: Claim[] = nodes.flatMap(({ name, pod }) => (pod ? { node: name, to: pod.name, version: '0' } : []))
  if (attachment !== undefined && nodes.some(({ pod }) => pod?.replacedBy)) {
    const path = pathOf(attachment)
    for (;;) {
      claims = withClaimsIn(path, claims)
      const next = nodes.map(node => claimFor(node, claims, list)).find(Boolean)
      if (!next) break
      mkdirSync(dirname(path), { recursive: true })
      appendFileSync(path, `${JSON.stringify(next)}\n`)
    }
  }
  return new Map(claims.map(({ node, to }) => [node, to]))
}

export function forgetSuccessors(attachment: string): void {
  rmSync(pathOf(attachment), { force: true })
}

function pathOf(attachment: string): string {
  return join(stateDir(), 'attachments', `${attachment}.successors`)
}

function withClaimsIn(path: string, known: Claim[]): Claim[] {
  const claims = [...known]
  for (const line of (readIfThere(path) ?? '').split('\n').slice(0, -1)) {
    const claim = JSON.parse(line) as Claim
    if (latestOf(claim.node, claims)?.to === claim.from && isFree(claim.to, claims)) claims.push(claim)
  }
  return claims
}

function claimFor({ name: node, pod }: TargetNode, claims: Claim[], { pods, version }: PodList): Claim | undefined {
  const latest = latestOf(node, claims)
  if (!latest || BigInt(version) < BigInt(latest.version)) return undefined
  const live = [...pods.values()]
    .filter(each => mayBeMember(each) && workloadOf(each) === pod?.replacedBy)
    .map(({ metadata }) => metadata.name)
  const to = live.find(name => isFree(name, claims))
  return to === undefined || live.includes(latest.to) ? undefined : { node, from: latest.to, to, version }
}

function latestOf(node: string, claims: Claim[]): Claim | undefined {
  return claims.findLast(claim => claim.node === node)
}

function isFree(pod: string, claims: Claim[]): boolean {
  return claims.every(({ to }) => to !== pod)
}
