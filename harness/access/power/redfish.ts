// The power driver for Redfish. It discovers the system's id and the allowed reset types, so it works with any vendor.
import { z } from 'zod'
import { AccessError, type Power, type PowerState } from '../../access.ts'
import { readSecret, secretRef } from '../secrets.ts'
import type { BmcAnswer } from './bmc-request.ts'
import { withBmcTrial } from './bmc-trial.ts'
import type { Driver } from './driver.ts'
import { RedfishLogin } from './redfish-login.ts'
import { settleMs, switchedBy, type MachineState } from './switching.ts'
import { fingerprint } from '../../target/keys/fields.ts'

const schema = z.strictObject({
  driver: z.literal('redfish').describe('`redfish` controls BMCs through their Redfish API.'),
  username: z.string().min(1).meta({ textKind: 'name', description: 'The Redfish user.' }),
  password: secretRef.describe('The Redfish password, as `env:NAME` or `file:/path`.'),
  settleMs,
  bmcs: z
    .record(
      z.string(),
      z.strictObject({
        url: z
          .url({ protocol: /^https?$/, error: 'must be the address of a BMC, like https://192.0.2.11' })
          .describe("The BMC's URL: `https://192.0.2.11`."),
        certificate: fingerprint
          .optional()
          .describe('The SHA-256 fingerprint of its certificate, if this host does not trust the issuer.'),
        system: z
          .string()
          .min(1)
          .optional()
          .meta({ textKind: 'name', description: 'The id of the system, if the BMC has more than one.' }),
        username: z.string().min(1).optional().meta({ textKind: 'name', description: "This BMC's own Redfish user." }),
        password: secretRef.optional().describe("This BMC's own Redfish password, as `env:NAME` or `file:/path`."),
      }),
    )
    .describe("Each node's BMC, by the node's name."),
})

const link = z.looseObject({ '@odata.id': z.string() })
const rootAnswer = z.looseObject({ Systems: link })
const systemsAnswer = z.looseObject({ Members: z.array(link) })
const systemAnswer = z.looseObject({
  PowerState: z.string().nullish(),
  Actions: z
    .looseObject({
      '#ComputerSystem.Reset': z
        .looseObject({
          target: z.string(),
          'ResetType@Redfish.AllowableValues': z.array(z.string()).optional(),
          '@Redfish.ActionInfo': z.string().optional(),
        })
        .optional(),
    })
    .optional(),
})
const actionInfoAnswer = z.looseObject({
  Parameters: z.array(z.looseObject({ Name: z.string(), AllowableValues: z.array(z.string()).optional() })),
})
const message = z.looseObject({
  MessageId: z.string().optional(),
  Message: z.string().optional(),
  MessageArgs: z.array(z.unknown()).optional(),
})
const errorAnswer = z.looseObject({
  error: z.looseObject({
    code: z.string().optional(),
    message: z.string().optional(),
    '@Message.ExtendedInfo': z.array(message).optional(),
  }),
})

/** The first type that the BMC allows is used. GracefulShutdown is not a power loss, and PushPowerButton may not be. */
const resetTypes: Record<PowerState, string[]> = { on: ['On', 'ForceOn'], off: ['ForceOff'] }

const machineStates: Record<string, MachineState> = {
  On: 'on',
  Off: 'off',
  PoweringOn: 'switching on',
  PoweringOff: 'switching off',
  Paused: 'on',
}

export const redfish = {
  schema,
  can: () => [],
  machineOf({ bmcs }, node) {
    const bmc = bmcs[node]
    if (!bmc) return undefined
    const { origin, pathname } = new URL(bmc.url)
    // One BMC may control all systems of a chassis.
    return `BMC ${origin}${pathname.replace(/\/$/, '')}${bmc.system === undefined ? '' : `, system ${bmc.system}`}`
  },
  plan({ bmcs }, node, action) {
    const request =
      action === 'on' || action === 'off'
        ? `POST ComputerSystem.Reset with ResetType ${resetTypes[action].join(' or ')}`
        : "GET the system's PowerState"
    return `by Redfish at ${bmcs[node]?.url}: ${request}`
  },
  open: redfishPower,
} satisfies Driver<z.infer<typeof schema>>

function redfishPower({ bmcs, settleMs, ...login }: z.infer<typeof schema>, node: string): Power {
  const bmc = bmcs[node]
  if (!bmc) throw new AccessError('missing', `the power driver names no BMC for ${node}`)
  const { url, certificate, username = login.username, password = login.password } = bmc
  const called = `the BMC of ${node} at ${new URL(url).host}`
  const bmcLogin = new RedfishLogin({ called, url, certificate, username, password: () => readSecret(password) })
  let systemPath: string | undefined

  async function ask(path: string, signal: AbortSignal, post?: unknown): Promise<BmcAnswer> {
    const answer = await bmcLogin.ask(path, signal, post)
    if (answer.status >= 200 && answer.status < 300) return answer
    const says = `${answer.status}${saidIn(answer.body)}`
    if (answer.status === 401)
      throw new AccessError(
        'refused-login',
        `${called} refuses the login of ${username}: ` +
          `the user or the password is wrong; Redfish does not say which (${says})`,
      )
    if (answer.status === 403)
      throw new AccessError('refused-login', `${called} denies permission to ${username} (${says})`)
    throw new AccessError(
      'broken',
      `${called} refuses ${post === undefined ? `to show ${path}` : JSON.stringify(post)}: ${says}`,
    )
  }

  async function read<T>(path: string, shape: z.ZodType<T>, signal: AbortSignal): Promise<T> {
    const { body } = await ask(path, signal)
    const parsed = shape.safeParse(jsonIn(body))
    if (parsed.success) return parsed.data
    throw new AccessError(
      'broken',
      `${called} returns invalid Redfish data for ${path}: ${z.prettifyError(parsed.error)}`,
    )
  }

  async function findSystem(signal: AbortSignal): Promise<string> {
    const root = await read('/redfish/v1/', rootAnswer, signal)
    const { Members } = await read(root.Systems['@odata.id'], systemsAnswer, signal)
    const paths = Members.map(member => member['@odata.id'])
    const ids = paths.map(path => path.replace(/\/$/, '').replace(/^.*\//, ''))
    const found = bmc?.system === undefined ? 0 : ids.indexOf(bmc.system)
    const path = paths[found]
    if (path !== undefined && (bmc?.system !== undefined || paths.length === 1)) return path
    const problem = bmc?.system === undefined ? 'does not have exactly one system' : `has no system ${bmc.system}`
    const advice = ids.length > 1 ? '. Choose one with `system`' : ''
    throw new AccessError('missing', `${called} ${problem}; its systems: ${ids.join(', ') || 'none'}${advice}`)
  }

  async function system(signal: AbortSignal): Promise<z.infer<typeof systemAnswer>> {
    return withBmcTrial(
      { address: url, username, password },
      async () => read((systemPath ??= await findSystem(signal)), systemAnswer, signal),
      signal,
    )
  }

  /** The reset request for the wanted state, using a type that the BMC allows. */
  async function resetFor(
    wanted: PowerState,
    signal: AbortSignal,
  ): Promise<{ target: string; post: { ResetType: string } }> {
    const reset = (await system(signal)).Actions?.['#ComputerSystem.Reset']
    if (!reset) throw new AccessError('broken', `${called} offers no reset action for its system`)
    const info = reset['@Redfish.ActionInfo']
    const allowed =
      reset['ResetType@Redfish.AllowableValues'] ??
      (info === undefined
        ? undefined
        : (await read(info, actionInfoAnswer, signal)).Parameters.find(({ Name }) => Name === 'ResetType')
            ?.AllowableValues)
    const type = resetTypes[wanted].find(type => allowed?.includes(type) ?? true)
    if (type !== undefined) return { target: reset.target, post: { ResetType: type } }
    throw new AccessError(
      'broken',
      `${called} cannot switch it ${wanted}: ` +
        `it allows ${allowed?.join(', ') || 'nothing'}, not ${resetTypes[wanted].join(' or ')}`,
    )
  }

  const power = switchedBy(
    {
      called,
      async state(signal) {
        const { PowerState } = await system(signal)
        const state = machineStates[PowerState ?? '']
        if (state) return state
        throw new AccessError('broken', `${called} does not say whether it is on: PowerState is ${PowerState}`)
      },
      async order(wanted, signal) {
        const { target, post } = await resetFor(wanted, signal)
        const { status, location, body } = await ask(target, signal, post)
        return `${status}${saidIn(body)}${location === undefined ? '' : `, see ${location}`}`
      },
    },
    settleMs,
  )
  return {
    status: signal => bmcLogin.during(() => power.status(signal)),
    on: signal => bmcLogin.during(() => power.on(signal)),
    off: signal => bmcLogin.during(() => power.off(signal)),
    requireReturn: signal =>
      bmcLogin.during(async () => {
        await resetFor('on', signal)
      }),
  }
}

/** The error in a response body. Some vendors fill in the message, others only its id. */
function saidIn(body: string): string {
  const parsed = errorAnswer.safeParse(jsonIn(body))
  if (!parsed.success) return ''
  const { code, message, '@Message.ExtendedInfo': details = [] } = parsed.data.error
  const says = details
    .map(({ MessageId, Message, MessageArgs }) =>
      [MessageId, Message ?? MessageArgs?.join(', ')].filter(Boolean).join(': '),
    )
    .join('; ')
  return ` ${says || [code, message].filter(Boolean).join(': ')}`.trimEnd()
}

function jsonIn(body: string): unknown {
  try {
    return JSON.parse(body)
  } catch {
    return undefined
  }
}
