// The node and the primary that a command, a URL or an expected text may refer to.
import { addressOf, hostOf, type TargetNode } from '../target/target.ts'
import type { Moment, NamedCheck, Source } from './keys.ts'
import { withVariables, type Written } from '../text/variables.ts'
import { eachNode, namesItsNode } from '../endpoints/addresses.ts'
import { bracketed } from '../text/ip-address.ts'
import { keepsLine } from '../text/line-filter.ts'

/** Where and when a source is read. */
export interface Place {
  /** absent if the source is read once for the whole cluster */
  node?: TargetNode | undefined
  primary?: TargetNode | undefined
  /** further placeholders, whose names begin with HAYWIRE_ */
  variables?: Record<string, string> | undefined
}

export function variablesAt({ node, primary, variables }: Place): Record<string, string> {
  return {
    ...(node && { HAYWIRE_NODE: node.name, HAYWIRE_ADDRESS: addressOf(node) }),
    ...(primary && { HAYWIRE_PRIMARY: primary.name, HAYWIRE_PRIMARY_ADDRESS: addressOf(primary) }),
    ...variables,
  }
}

/** Replaces `$HAYWIRE_PRIMARY` and the like, as a shell does in a command. */
export function filledIn(text: string, place: Place, written?: Written): string {
  return withVariables(text, variablesAt(place), written)
}

/** Whether `only` and `ignore` keep a line. */
export function lineFilter(check: Pick<NamedCheck, 'only' | 'ignore'>, place: Place): (line: string) => boolean {
  return keepsLine(check, variablesAt(place))
}

/** `remembered` encodes the remembered values. Without it, the URL is only fit to be shown. */
export function urlAt(url: string, place: Place, remembered: Written = value => value): string {
  const { node, primary } = place
  const hosts = {
    ...(node && { HAYWIRE_ADDRESS: hostOf(node) }),
    ...(primary && { HAYWIRE_PRIMARY_ADDRESS: hostOf(primary) }),
  }
  const withHost = url
    .replace(eachNode, '$1$${HAYWIRE_ADDRESS}')
    .replace(/^\w+:\/\/[^/?#]*/, origin => withVariables(origin, hosts, bracketed))
  return filledIn(withHost, place, (value, at) => (at.isRemembered ? remembered(value, at) : bracketed(value)))
}

/** A page at one address is also read for each node if its steps or expected texts name the node. */
export function isOnEachNode(source: Source): boolean {
  const { command, clientCommand, url, page } = source
  return command !== undefined || eachNode.test(clientCommand ?? url ?? page ?? '') || namesItsNode(textsOf(source))
}

/** Whether it has a placeholder for the primary. */
export function usesPrimary(check: NamedCheck): boolean {
  return /\bHAYWIRE_PRIMARY/.test(textsOf(check))
}

export function refersToPrimary(check: NamedCheck): boolean {
  return usesPrimary(check) || check.primary !== undefined || check.on === 'primary' || check.on === 'standbys'
}

/** By default, only a check about the primary holds during a fault: any other may rightly show the fault. */
export function momentsOf(check: NamedCheck): Moment[] {
  return (
    check.when?.filter(moment => moment !== 'step' && moment !== 'precondition') ??
    (refersToPrimary(check) ? ['before', 'during', 'after'] : ['before', 'after'])
  )
}

export function isPrecondition({ when }: NamedCheck): boolean {
  return when?.includes('precondition') ?? false
}

/** Whether it says nothing about the product, and so is no GUI or CLI check. */
export function isOnlyPrecondition(check: NamedCheck): boolean {
  return isPrecondition(check) && momentsOf(check).length === 0
}

function textsOf(source: Source): string {
  return JSON.stringify({ ...source, change: undefined })
}

export function serverNameAt(serverName: string, { node }: Place): string {
  return serverName.replace(/\bNODE\b/, node?.name ?? 'NODE')
}
