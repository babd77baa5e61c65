// An administrator's changes to hosts, business VMs and the HA switch.
import { longTimeouts } from '../../../access/http/exchange.ts'
import { message, nested } from '../../../message.ts'
import { movingMs } from '../access/api.ts'
import type { ClusterNode } from '../../../cluster.ts'
import type { StepEvent } from '../../../history/history.ts'
import { startVmAction } from '../checks/vm-starts.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import type { Zstack } from './expectations.ts'
import { hostAt, hostsIn } from '../access/hosts.ts'
import { haSwitchPath, type BusinessVm } from '../access/platform.ts'
import { hostsPageRead, settingsPageRead, vmsPageRead } from '../readings/pages.ts'
import { changeHosts, setHaSwitch, startVm } from '../access/web-work.ts'
import { byLevel, expectPlatform, expectVm } from './business-vms.ts'
import { Unreadable } from '../../../unreadable.ts'
import { Unanswered } from '../../../access/unanswered.ts'

/** Sets a VM's HA level to NeverStop and back to None, and expects the platform to report each change. */
export async function expectLevelTaken({ api, story }: Zstack, { uuid, name }: BusinessVm): Promise<void> {
  await story.expect(
    message('step.level-set-to-neverstop-and-taken', 'set the HA level of {vm} to NeverStop, then back to None', {
      vm: nested(name),
    }),
    {
      check: byLevel,
      expected: 'NeverStop, then None',
      acts: true,
      look: async signal => {
        const path = `/vm-instances/${uuid}/ha-levels`
        const found: string[] = []
        try {
          await api.change('POST', path, { params: { level: 'NeverStop' } }, longTimeouts)
          found.push(await api.levelOf(uuid, longTimeouts, signal))
        } finally {
          await api.change('DELETE', path, undefined, longTimeouts)
        }
        found.push(await api.levelOf(uuid, longTimeouts, signal))
        return { value: found, satisfied: found.join() === 'NeverStop,None', observed: found.join(', then ') }
      },
    },
  )
}

/** Enables hosts or puts them into maintenance mode in the web UI, and expects the page and the API to confirm it. */
export async function setHostsByHand(
  zstack: Zstack,
  nodes: readonly ClusterNode[],
  state: 'Enabled' | 'Maintenance',
  { rows }: { rows: string[] },
): Promise<void> {
  const { api, cluster, gui, timeouts } = zstack
  const action = state === 'Enabled' ? 'enable' : 'maintain'
  const title =
    state === 'Enabled'
      ? message('step.enable-in-web-ui', 'enable {nodes} in the web UI', { nodes: nodes.join(', ') })
      : message('step.maintain-in-web-ui', 'put {nodes} into maintenance mode in the web UI', {
          nodes: nodes.join(', '),
        })
  await act(zstack, title, hostsPageRead, {
    async onPage(signal) {
      const hosts = await hostsIn(api, signal)
      const addresses = nodes.map(({ name }) => hostAt(cluster.target, hosts, name).managementIp)
      await changeHosts(gui, addresses, action, signal)
    },
    async byApi(signal) {
      const hosts = await hostsIn(api, signal)
      return nodes.map(({ name }): [string, object] => [
        `/hosts/${hostAt(cluster.target, hosts, name).uuid}`,
        { changeHostState: { stateEvent: action } },
      ])
    },
  })
  const expected = Object.fromEntries(nodes.map(({ name }) => [name, { state }]))
  await zstack.expectHosts(expected, { within: timeouts.hosts, rows })
  await expectPlatform(
    zstack,
    message('step.hosts-by-api', 'the hosts in the API'),
    { hosts: expected },
    { check: 'gui-as-documented', within: zstack.timeouts.shown, rows },
  )
}

/** Sets the global HA switch in the web UI, and expects the API to confirm it. */
export async function setHaSwitchByHand(zstack: Zstack, wanted: boolean, { rows }: { rows: string[] }): Promise<void> {
  await act(
    zstack,
    message('step.set-in-web-ui', 'set {switch} to {value} in the web UI', {
      switch: '云主机高可用全局开关',
      value: String(wanted),
    }),
    settingsPageRead,
    {
      onPage: signal => setHaSwitch(zstack.gui, wanted, signal),
      byApi: async () => [[haSwitchPath, { updateGlobalConfig: { value: String(wanted) } }]],
    },
  )
  await expectPlatform(
    zstack,
    message('step.ha-switch-by-api', 'the HA switch in the API'),
    { haEnabled: wanted },
    { check: 'gui-as-documented', within: zstack.timeouts.shown, rows },
  )
}

/** Expects the platform to refuse to start the VM. Call this while no host is enabled. */
export async function expectStartRefused({ api, story }: Zstack, { uuid, name }: BusinessVm): Promise<void> {
  await story.expect(
    message('step.to-be-started-while-no-host', 'try to start {vm} while no host is enabled', { vm: nested(name) }),
    {
      check: byLevel,
      expected: 'the platform refuses',
      acts: true,
      look: async () => {
        const path = `/vm-instances/${uuid}/actions`
        const outcome = await api.change('PUT', path, { startVmInstance: {} }, longTimeouts)
        const done = outcome.state === 'done'
        if (!done && outcome.code === undefined) throw new Unanswered('the platform', outcome.why)
        return { value: outcome, satisfied: !done, observed: done ? 'the platform started the VM' : outcome.why }
      },
    },
  )
}

/** Starts the VM in the web UI, and expects the platform to report it as running. */
export async function startVmByHand(zstack: Zstack, vm: BusinessVm, { rows }: ExpectOptions = {}): Promise<void> {
  await act(
    zstack,
    message('step.started-by-hand-in-web-ui', 'start {vm} manually in the web UI', { vm: nested(vm.name) }),
    vmsPageRead,
    {
      action: { name: startVmAction, on: vm.uuid },
      onPage: signal => startVm(zstack.gui, vm.name, signal),
      byApi: async () => [[`/vm-instances/${vm.uuid}`, { startVmInstance: {} }]],
    },
  )
  await expectVm(zstack, vm, 'runs', { within: zstack.timeouts.shown, rows })
}

/**
 * Acts in the web UI. If the page was unreadable on the healthy cluster, uses the API and leaves the page unchecked.
 */
async function act(
  { api, cluster, story }: Zstack,
  title: string,
  page: string,
  work: {
    action?: StepEvent['action']
    onPage: (signal: AbortSignal) => Promise<unknown>
    /** The equivalent API requests, as paths and bodies. */
    byApi: (signal: AbortSignal) => Promise<[string, object][]>
  },
): Promise<void> {
  await story.expect(title, {
    check: 'gui-as-documented',
    needs: [page],
    expected: 'an administrator can do it on the page',
    acts: true,
    action: work.action,
    look: async signal => {
      const byApi = async (): Promise<unknown> =>
        Promise.all(
          (await work.byApi(signal)).map(([path, body]) =>
            api.change('PUT', `${path}/actions`, body, longTimeouts, movingMs),
          ),
        )
      if (cluster.target.unwatched?.[page] !== undefined) await byApi()
      else
        await work.onPage(signal).catch(async (error: unknown) => {
          // The next steps expect the effect, and would blame the cluster.
          if (error instanceof Unreadable) await byApi()
          throw error
        })
      return { value: true, satisfied: true, observed: 'done' }
    },
  })
}
