// Prompts for a fence agent, and for the options that its own metadata requires.
import { runAgent, secretOption } from '../../../harness/access/power/fence-agent.ts'
import type { Answers } from './answers.ts'

interface AgentOption {
  name: string
  description: string
  isRequired: boolean
  usual: string | undefined
}

/** Agents mark neither as required if there is another way to log in. */
const loginOptions = ['username', 'password']

export async function askFenceAgent(nodes: string[], answers: Answers): Promise<void> {
  await answers.ask({ key: 'power.agent', asks: 'Fence agent, such as fence_vmware_rest or fence_pve' })
  const options = await optionsOfAgent(String(answers.get('power.agent')))
  // An agent for a BMC can take its address as the plug.
  const isForBmc = options.some(({ name }) => name === 'port_as_ip')
  const ownKey = isForBmc ? 'ip' : 'plug'
  const hasLogin = isForBmc || options.some(({ name, isRequired }) => name === 'username' && isRequired)
  for (const { name, description, isRequired, usual } of options) {
    const isAsked = isRequired || ['region', 'ssl'].includes(name) || (hasLogin && loginOptions.includes(name))
    if (!isAsked || ['action', 'plug', ownKey].includes(name)) continue
    const secret = secretOption.test(name) && { secret: true as const }
    // Some agents send the password in plain text by default.
    await answers.ask({ key: `power.options.${name}`, asks: description, ...secret }, name === 'ssl' ? 'true' : usual)
  }
  const plugs: Record<string, unknown> = {}
  for (const node of nodes) {
    const question = isForBmc ? `Address of the BMC of ${node}` : `Plug of ${node}: its VM, instance or outlet`
    const answer = await answers.text(question, `--set power.plugs.${node}=…`)
    plugs[node] = isForBmc ? { ip: answer } : answer
  }
  answers.set('power.plugs', plugs)
}

/** Without the deprecated names. Empty if the agent cannot be run, which the test of the finished file reports. */
export async function optionsOfAgent(agent: string): Promise<AgentOption[]> {
  const how = { called: agent, signal: new AbortController().signal }
  const { stdout } = await runAgent(agent, { action: 'metadata' }, how).catch(() => ({ stdout: '' }))
  return [...stdout.matchAll(/<parameter name="([\w-]+)"([^>]*)>(.*?)<\/parameter>/gs)].flatMap(
    ([, name = '', attributes = '', body = '']) =>
      attributes.includes('deprecated="1"')
        ? []
        : {
            name,
            description: /<shortdesc[^>]*>([^<]+)/.exec(body)?.[1]?.trim() ?? name,
            isRequired: attributes.includes('required="1"'),
            usual: /<content [^>]*default="([^"]+)"/.exec(body)?.[1],
          },
  )
}
