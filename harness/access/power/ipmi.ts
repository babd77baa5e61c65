// The power driver for IPMI 2.0, which controls a BMC with `ipmitool`.
import { z } from 'zod'
import { AccessError, type Power } from '../../access.ts'
import { readSecret, secretRef } from '../secrets.ts'
import { withBmcTrial } from './bmc-trial.ts'
import type { Driver } from './driver.ts'
import { runProgram } from './program.ts'
import { settleMs, switchedBy } from './switching.ts'

const usualPort = 623

const schema = z.strictObject({
  driver: z.literal('ipmi').describe('`ipmi` controls BMCs with `ipmitool`.'),
  username: z.string().min(1).meta({ textKind: 'name', description: 'The IPMI user.' }),
  password: secretRef.describe('The IPMI password, as `env:NAME` or `file:/path`.'),
  cipherSuite: z.int().min(1).max(17).optional().describe('The cipher suite. Default: 3, or 17 if the BMC refuses 3.'),
  settleMs,
  bmcs: z
    .record(
      z.string(),
      z.strictObject({
        host: z.string().min(1).meta({ textKind: 'name', description: "The BMC's host name or address." }),
        port: z.int().min(1).max(65535).default(usualPort).describe("The BMC's UDP port."),
        username: z.string().min(1).optional().meta({ textKind: 'name', description: "This BMC's own IPMI user." }),
        password: secretRef.optional().describe("This BMC's own IPMI password, as `env:NAME` or `file:/path`."),
      }),
    )
    .describe("Each node's BMC, by the node's name."),
})

/**
 * Many BMCs hang for 10 s when asked for their cipher suites, so ipmitool is given one. Most support 3; some only 17.
 */
const usualSuites = [3, 17]

export const ipmi = {
  schema,
  can: () => [],
  machineOf({ bmcs }, node) {
    const bmc = bmcs[node]
    return bmc && `BMC ${bmc.host}${bmc.port === usualPort ? '' : `:${bmc.port}`}`
  },
  plan({ bmcs, username, cipherSuite = 3 }, node, action) {
    const bmc = { host: 'BMC', port: usualPort, username, ...bmcs[node] }
    return `on the test host: ${ipmitool(bmc, cipherSuite, action).join(' ')}`
  },
  open: ipmiPower,
} satisfies Driver<z.infer<typeof schema>>

function ipmiPower({ bmcs, cipherSuite, settleMs, ...login }: z.infer<typeof schema>, node: string): Power {
  const bmc = bmcs[node]
  if (!bmc) throw new AccessError('missing', `the power driver names no BMC for ${node}`)
  const { host, port, username = login.username, password = login.password } = bmc
  const called = `the BMC of ${node} at ${host}:${port}`
  const suites = cipherSuite === undefined ? [...usualSuites] : [cipherSuite]

  async function chassisPower(command: 'status' | 'on' | 'off', signal: AbortSignal): Promise<string> {
    const [suite = 3, next] = suites
    try {
      return await withSuite(suite, command, signal)
    } catch (error) {
      if (!(error instanceof SuiteRefused) || next === undefined) throw error
      const printed = await withSuite(next, command, signal)
      suites.shift()
      return printed
    }
  }

  async function withSuite(suite: number, command: string, signal: AbortSignal): Promise<string> {
    const secret = readSecret(password)
    const { code, killedBy, stdout, stderr } = await runProgram(ipmitool({ host, port, username }, suite, command), {
      called,
      env: { LC_ALL: 'C', IPMI_PASSWORD: secret, IPMITOOL_PASSWORD: secret },
      signal,
    })
    if (code === 0) return stdout.trim()
    if (suiteRefused.test(stderr)) {
      const tried = cipherSuite === undefined ? usualSuites.join(' and no ') : String(suite)
      throw new SuiteRefused('broken', `${called} has no cipher suite ${tried}: set cipherSuite to one that it has`)
    }
    const known = reasons.find(({ says }) => says.test(stderr))
    if (known) throw new AccessError(known.kind, `${called} ${known.means(username)}`)
    const said = withoutNoise(stderr || stdout)
    if (stderr.includes('Unable to establish IPMI') && said.split('\n').every(line => silence.test(line)))
      throw new AccessError(
        'timeout',
        `${called} does not answer: it is dead, unreachable, or has IPMI over LAN switched off`,
      )
    throw new AccessError(
      lostReply.test(said) ? 'timeout' : 'broken',
      `${called}: ipmitool chassis power ${command} exited with ${code ?? killedBy}: ${said || 'no output'}`,
    )
  }

  return switchedBy(
    {
      called,
      async state(signal) {
        const printed = await withBmcTrial(
          { address: `${host}:${port}`, username, password },
          () => chassisPower('status', signal),
          signal,
        )
        const [, state] = /^Chassis Power is (on|off)$/m.exec(printed) ?? []
        if (state === 'on' || state === 'off') return state
        throw new AccessError('broken', `${called} does not say whether it is on: ${JSON.stringify(printed)}`)
      },
      order: async (wanted, signal) => JSON.stringify(await chassisPower(wanted, signal)),
    },
    settleMs,
  )
}

function ipmitool(
  { host, port, username }: { host: string; port: number; username: string },
  suite: number,
  command: string,
): [string, ...string[]] {
  const to = ['-I', 'lanplus', '-H', host, '-p', String(port), '-U', username, '-C', String(suite)]
  // The operator role is enough to control power. Only -v prints why a session could not be opened.
  return ['ipmitool', ...to, '-L', 'OPERATOR', '-E', '-v', 'chassis', 'power', command]
}

class SuiteRefused extends AccessError {}

// ipmitool's messages for a refused session, from src/plugins/lanplus/lanplus_strings.c and from older versions.
const suiteRefused =
  /(invalid|no matching) (authentication|integrity|confidentiality) (algorithm|payload)|no (matching )?cipher suite/i

/** The only lines that ipmitool prints if the BMC never sent anything. */
const silence =
  /^(?:Get Auth Capabilities error|Error issuing Get Channel Authentication Capabilities request|Error: Unable to establish IPMI.*)$/

/** The BMC answered at first but a later reply was lost, so a retry may help. */
const lostReply = /no response from|Timeout in open session response/i

const reasons: {
  says: RegExp
  kind: AccessError['kind']
  means: (username: string) => string
}[] = [
  {
    says: /HMAC is invalid/,
    kind: 'refused-login',
    means: username => `refuses the login: the password of ${username} is wrong`,
  },
  {
    says: /unauthorized name|invalid name length/,
    kind: 'refused-login',
    means: username => `refuses the login: the user ${username} does not exist or may not use IPMI`,
  },
  {
    says: /unauthorized role|invalid role/,
    kind: 'refused-login',
    means: username => `refuses the login: ${username} needs the operator role to control power`,
  },
  {
    says: /insufficient resources/,
    kind: 'broken',
    means: () => 'has no free session: wait a few minutes, or until other users log out',
  },
]

/** Removes the lines that `-v` prints on every call. */
function withoutNoise(text: string): string {
  return text
    .split('\n')
    .filter(line => !/^(Loading IANA|IANA PEN|Running Get|Invalid completion code|Discovered IPMB|Get HPM)/.test(line))
    .join('\n')
    .trim()
}
