// Assertions about which server answers at the VIP and at a server's own address.
import type { ClusterNode } from '../../../cluster.ts'
import { message, nested } from '../../../message.ts'
import type { PollResult } from '../../../time/eventually.ts'
import { overlappingPolls } from '../../../time/overlapping-polls.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import { whoServes } from '../access/who-serves.ts'
import { serverAt, type SsmAnswer } from '../access/server-at.ts'
import type { SsmParts } from './parts.ts'

export async function expectVipServedBy(ssm: SsmParts, node: ClusterNode, wait: ExpectOptions): Promise<void> {
  await expectVipServedByOneOf(ssm, [node], wait)
}

export async function expectVipServedByOneOf(ssm: SsmParts, nodes: ClusterNode[], wait: ExpectOptions): Promise<void> {
  const names = nodes.map(({ name }) => name).join(' or ')
  await ssm.story.expect(message('step.vip-served', 'the VIP is served by {nodes}', { nodes: nested(names) }), {
    check: 'gui-as-documented',
    expected: message('reason.answered', '{url} answered by {node}', {
      url: `https://${ssm.cluster.vip}`,
      node: names,
    }),
    ...wait,
    look: async signal => {
      const answer = await whoServes(ssm, signal)
      return { value: answer, satisfied: nodes.some(({ name }) => name === answer.server), observed: answer.observed }
    },
  })
}

export async function expectVipUnserved(
  ssm: SsmParts,
  check: 'nothing-stale-promoted' | 'gui-as-documented',
  wait: ExpectOptions,
): Promise<void> {
  await expectSilence(ssm, message('step.nobody-serves-vip', 'no server serves the VIP'), ssm.cluster.vip, check, wait)
}

export async function expectNoGui(ssm: SsmParts, node: ClusterNode, wait: ExpectOptions = {}): Promise<void> {
  await expectSilence(
    ssm,
    message('step.serves-no-gui-on-its-own', '{node} serves no GUI on its own address', { node }),
    node.address('public'),
    'standby-serves-no-gui',
    wait,
  )
}

async function expectSilence(
  ssm: SsmParts,
  title: string,
  address: string,
  check: string,
  wait: ExpectOptions,
): Promise<void> {
  const ask = async (signal: AbortSignal): Promise<PollResult<SsmAnswer>> => {
    const answer = await serverAt(address, ssm.cluster.target, signal)
    return { value: answer, satisfied: answer.silent, observed: answer.observed }
  }
  // A request that is under way when its address is removed hangs, possibly for longer than the silence lasts.
  using overlapping = overlappingPolls(ask)
  await ssm.story.expect(title, {
    check,
    expected: `no answer at https://${address}`,
    ...wait,
    look: wait.within && !wait.for ? overlapping.poll : ask,
  })
}
