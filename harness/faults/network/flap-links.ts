// Link flaps: cuts all links of a node for some milliseconds, repeatedly, as a switch port reset or a live migration
// does. Each flap is timed on the node.
import { nameOf, type NodeLike } from '../../cluster.ts'
import type { Fault, FaultKind } from '../../fault.ts'
import { faultStep, optional, takes } from '../../fault-step.ts'
import { message } from '../../message.ts'
import { arm, disarmByHand, onlyIfArmed, undoFile } from '../armed-undo.ts'
import { nft } from './partition/nft.ts'
import { requireSessionSurvives, survey, whyNotIsolate, type Plan } from './partition/survey.ts'
import { lockFile, parseBlips, resultFile, rulesFile, timedCuts } from './partition/timed.ts'
import { goneAndPassing, takeAway, plannedRules } from './partition/undoing.ts'
import { asRoot, unlessOff } from '../on-node.ts'
import { hasFirewall } from './partition/ports.ts'
import { storedId } from '../../history/stored-ids.ts'
import { anyLease } from '../planned.ts'
import { assumedLinks } from './partition/assumed.ts'
import { orInPod } from './in-pod.ts'

/** A flap that overruns by more than this is not proven, in ms: the host was too busy to end it. */
const slackMs = 250

/** How long the script may still run after its undo is gone, in ms: one flap or pause, plus nft's answer. */
const scriptEndsWithinMs = 10_000

interface LinkFlaps {
  /** the length of each flap, in ms */
  widthsMs: number[]
  /** the pause between two flaps, in ms */
  pauseMs: number
  plan?: Plan
}

/**
 * Cuts all links of the node briefly, in both directions, once for each length in ms: `flapLinks(node, [5, 50, 500])`.
 */
export function flapLinks(
  node: NodeLike,
  widthsMs: number[],
  { pauseMs = 700 }: { pauseMs?: number } = {},
): Fault<LinkFlaps> {
  return {
    kind: storedId('fault', 'flap-links'),
    node: nameOf(node),
    parameters: { widthsMs, pauseMs },
    title: message(
      'fault.cut-off-from-every-network-times',
      'flap all links of {node} {number} times, for {least} to {most} ms',
      { node: nameOf(node), number: widthsMs.length, least: Math.min(...widthsMs), most: Math.max(...widthsMs) },
    ),
  }
}

const onNode: FaultKind<LinkFlaps> = {
  name: storedId('fault', 'flap-links'),
  what: 'Link flaps: cuts all network links of a node several times, for some milliseconds each.',
  details: 'Each flap is timed on the node. The minimum is about 5 ms, which nft needs to load and remove a table.',
  effect: () => 'blips',
  needs: ['root-shell', 'nft'],
  step: faultStep({
    parameters: { down: takes.listOf(takes.milliseconds), pause: optional(takes.milliseconds) },
    make: (node, { down, pause }) => flapLinks(node, down, { pauseMs: pause }),
  }),
  hazards: target => (hasFirewall(target) && !target.kubernetes ? [whyNotIsolate] : []),
  examples: [
    {
      name: 'blips',
      says: 'has flapping links',
      code: node => `flapLinks(${node}, [20, 100, 500])`,
      imports: 'flapLinks',
      since: 1,
      order: 6,
      isOver: true,
    },
  ],

  async prepare(parameters, node, context) {
    const plan = await survey({}, node, context)
    requireSessionSurvives(plan, node)
    await asRoot(
      node,
      `for tool in bash flock; do command -v $tool >/dev/null || { echo "there is no $tool" >&2; exit 1; }; done\n${nft.check({ lease: context.lease, direction: 'both', manner: 'drop', plan })}`,
      context,
    )
    return { ...parameters, plan }
  },

  async inject({ widthsMs, pauseMs, plan }, node, context) {
    if (!plan) throw new Error('the links of the node are not known: call prepare first')
    const { lease, deadlineMs } = context
    await asRoot(node, arm({ lease, undo: nft.end(lease, 'drop'), afterMs: deadlineMs }), context)
    context.armed(`the node ends an unfinished flap automatically after ${deadlineMs} ms`)
    const lastsMs = widthsMs.reduce((sum, widthMs) => sum + widthMs + pauseMs, 0)
    const cuts = `${onlyIfArmed(lease)}\n${timedCuts({ lease, widthsMs, pauseMs, plan })}`
    await asRoot(node, cuts, { ...context, lastsMs })
  },

  async prove({ widthsMs, plan }, node, context) {
    if (!plan) return { proven: false, why: 'the links of the node are not known' }
    const flapLinks = parseBlips(await asRoot(node, `cat ${resultFile(context.lease)}`, context))
    const links = plan.links.flatMap(({ known }, index) => (known && known.peers.length > 0 ? [index] : []))
    const missed = flapLinks.filter(({ counted }) =>
      links.some(
        index => (counted.get(`packets_out_${index}`) ?? 0) + (counted.get(`questions_out_${index}`) ?? 0) === 0,
      ),
    )
    const said =
      `requested and measured, in ms: ` +
      `${flapLinks.map(({ widthMs, leastMs, mostMs }) => `${widthMs}: ${leastMs.toFixed(1)} to ${mostMs.toFixed(1)}`).join(', ')}`
    const wide = flapLinks.filter(({ widthMs, mostMs }) => mostMs > widthMs + slackMs)
    if (links.length === 0)
      return { proven: false, why: `no peer is known on any link of ${node} to send a test packet to` }
    if (flapLinks.length !== widthsMs.length)
      return { proven: false, why: `${flapLinks.length} of ${widthsMs.length} flaps happened; ${said}` }
    if (wide.length > 0)
      return {
        proven: false,
        why: `${wide.length} of ${flapLinks.length} flaps lasted more than ${slackMs} ms too long; ${said}`,
      }
    return missed.length === 0
      ? {
          proven: true,
          evidence:
            `in each of ${flapLinks.length} flaps, test packets were dropped on every link with a known peer; ` +
            `${said}`,
        }
      : {
          proven: false,
          why: `in ${missed.length} of ${flapLinks.length} flaps, some link dropped no test packet; ${said}`,
        }
  },

  async heal(_parameters, node, context) {
    // A script that outlived its command can start no new flap. Wait for it, so that the current flap ends first.
    await unlessOff(node, context, () =>
      asRoot(
        node,
        `rm -f ${rulesFile(context.lease)} ${undoFile(context.lease)}; flock -w ${Math.ceil(scriptEndsWithinMs / 1000)} ${lockFile(context.lease)} true`,
        context,
      ),
    )
    await takeAway(nft.end(context.lease, 'drop'), node, context)
  },

  async proveHealed({ plan }, node, context) {
    return plan
      ? goneAndPassing(nft.whetherThere(context.lease, 'drop'), plan, node, context)
      : { proven: true, evidence: 'it was never injected' }
  },

  plan({ widthsMs, pauseMs }, node, target) {
    const rules = nft.begin({
      lease: anyLease,
      direction: 'both',
      manner: 'drop',
      plan: assumedLinks({}, node, target),
    })
    const begin = `for ${widthsMs.join(', ')} ms in turn, ${pauseMs} ms apart: ${rules}`
    return plannedRules(node, { begin, counters: nft.counters(anyLease, 'drop'), end: nft.end(anyLease, 'drop') })
  },

  undo: (_parameters, node, lease) => `as root on ${node}: ${nft.undo(lease, 'drop')}; ${disarmByHand(lease)}`,
}

export const flapLinksKind = orInPod(onNode)
