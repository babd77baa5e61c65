// The actions and assertions that an SSM scenario performs through the console, the GUI and the network.
import { NoPage, type Cookies } from '../../../access/browser/tab.ts'
import type { ClusterNode } from '../../../cluster.ts'
import { message, nested } from '../../../message.ts'
import { commandOn, pageTitle } from '../../../scenario/titles.ts'
import type { SsmCluster } from '../cluster.ts'
import type { Duration } from '../../../time/duration.ts'
import { say, shows, type Partially } from '../../../scenario/steps/matching.ts'
import type { Story } from '../../../scenario/steps/story.ts'
import { expectAcknowledged } from '../../shared/expectations.ts'
import type { Load } from '../../contract/system.ts'
import type { Account } from '../access/pages/accounts.ts'
import { timeoutsFor, type Timeouts } from '../limits.ts'
import type { Entered, SsmConsole } from '../access/console.ts'
import { brokenByLinkDown } from '../corosync.ts'
import { eventLogs, lostEvents, readEvents } from '../access/pages/event-log.ts'
import type { SsmGui, Way } from '../access/gui.ts'
import type { HaPage } from '../access/pages/high-availability.ts'
import type { HaStatus, Lag } from '../parse/ha-status.ts'
import { parseHaTeardown } from '../parse/ha-teardown.ts'
import { health } from '../health.ts'
import type { Licensing } from './licensing/index.ts'
import type { NetworkPage } from '../access/pages/network.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import { masterOf, normalPage, pcsdOf, slaveOf } from './shown.ts'
import { query } from '../access/sql.ts'
import { mayMakeAccounts, readsGui } from '../target.ts'
import { readSystemHealth, type SystemHealth } from '../access/pages/system-health.ts'
import { whoServes } from '../access/who-serves.ts'
import { anyOf, type SsmWord } from '../labels.ts'
import { serverAt } from '../access/wire.ts'

/** Pacemaker's exit code for a missing item: CRM_EX_NOSUCH, include/crm/common/results.h. */
const noSuchItem = 105

/** The windows that need no setup, and words that each must show. */
const windows: { way: Way; shows: SsmWord[] }[] = [
  { way: [], shows: ['supportCenter', 'accounts'] },
  { way: ['High Availability Status'], shows: ['activeServer'] },
  { way: ['Accounts'], shows: ['accountStatus'] },
  { way: ['Network'], shows: ['networkInterface', 'general'] },
]
/** For each part of the High Availability Status page, the reading that verifies it on the healthy cluster. */
const readingOf: Record<string, string | undefined> = {
  message: 'ha-sentence',
  tabs: 'ha-tabs',
  systemInformation: 'system-information',
} satisfies Partial<Record<keyof HaPage, string>>
/** How often each window is loaded: enough to catch a server that fails one page in four. */
const rounds = 3

/** Options for a page assertion. `on` reads the page at that server's own address instead of the VIP. */
export interface ExpectPageOptions extends ExpectOptions {
  on?: ClusterNode
}

/** An account's status on the Accounts page. */
export type Status = 'Active' | 'Pending' | 'not listed'

/** The argument of an SSM scenario's body: the cluster, with the product's actions and assertions. */
export class Ssm {
  readonly cluster: SsmCluster
  readonly story: Story
  readonly console: SsmConsole
  readonly gui: SsmGui
  readonly workload: Load
  /** Actions and assertions for synchronization, certificates, products and licences. */
  readonly licensing: Licensing
  /** A suffix that makes names unique to this run. */
  readonly unique: string
  /** Timeouts to pass as `within`. */
  readonly timeouts: Timeouts
  readonly #guiOf: (node: ClusterNode) => SsmGui
  readonly #wasActive: () => string | undefined
  readonly #willMake: (account: string) => void
  readonly #willDestroy: (node: string) => void
  readonly #destroyed: (node: string) => void
  /** The virtual account of each account created here, by account name. */
  readonly #virtualAccounts = new Map<string, string>()

  constructor({
    cluster,
    story,
    console,
    gui,
    guiOf,
    licensing,
    workload,
    unique,
    wasActive,
    willMake,
    willDestroy,
    destroyed,
  }: {
    cluster: SsmCluster
    story: Story
    console: SsmConsole
    gui: SsmGui
    guiOf: (node: ClusterNode) => SsmGui
    licensing: Licensing
    workload: Load
    unique: string
    wasActive: () => string | undefined
    willMake: (account: string) => void
    willDestroy: (node: string) => void
    destroyed: (node: string) => void
  }) {
    this.cluster = cluster
    this.timeouts = timeoutsFor(cluster.target)
    this.story = story
    this.console = console
    this.gui = gui
    this.licensing = licensing
    this.workload = workload
    this.unique = unique
    this.#guiOf = guiOf
    this.#wasActive = wasActive
    this.#willMake = willMake
    this.#willDestroy = willDestroy
    this.#destroyed = destroyed
  }

  /** @deprecated Use `timeouts`. */
  get patience(): Timeouts {
    return this.timeouts
  }

  /** @deprecated Use `expectHealthy`. */
  expectWhole(active: ClusterNode): Promise<void> {
    return this.expectHealthy(active)
  }

  /** The active server according to the consoles. Rejects unless exactly one reports that it is master. */
  async active(): Promise<ClusterNode> {
    const roles = await Promise.all(
      this.cluster.nodes.map(async node => ({
        node,
        role: (await this.console.haStatus(node, this.story.signal)).status.replication?.role,
      })),
    )
    const masters = roles.filter(({ role }) => role === 'master')
    const [only, ...more] = masters
    if (!only || more.length > 0)
      throw new Error(
        'expected exactly one replication master; ' +
          roles.map(({ node, role }) => `${node} says ${role ?? 'that HA is not enabled'}`).join(', '),
      )
    return only.node
  }

  /** Whether the cluster has a `failure-timeout`; by default Pacemaker keeps failures. Rejects if the query fails. */
  async forgetsFailures(node: ClusterNode): Promise<boolean> {
    const { code, stderr } = await this.cluster.access
      .root(node.name)
      .run('cibadmin --query --xpath "//rsc_defaults//nvpair[@name=\'failure-timeout\']"', {
        signal: this.story.signal,
      })
    if (code !== 0 && code !== noSuchItem)
      throw new Error(`cannot read the failure-timeout on ${node}: cibadmin exited with code ${code}: ${stderr.trim()}`)
    return code === 0
  }

  /** Whether it is safe to take this server's link down. If not, records a step that says why. */
  async comesBackFromLinkDown(node: ClusterNode): Promise<boolean> {
    const why = await brokenByLinkDown(node.name, { access: this.cluster.access, signal: this.story.signal })
    if (why !== undefined)
      await this.story.step(message('step.link-stays-up', 'the link stays up: {why}', { why: nested(why) }), () =>
        Promise.resolve(),
      )
    return why === undefined
  }

  /** Like `licensing`, but using the GUI at this server's own address. */
  licensingOn(node: ClusterNode): Licensing {
    return this.licensing.on(this.#guiOf(node))
  }

  /** The server that was active before the run. */
  activeAtFirst(): ClusterNode {
    const name = this.#wasActive()
    if (name === undefined) throw new Error('the server that was active before the run was not recorded')
    return this.cluster.node(name)
  }

  /** Whether local accounts can be created and deleted on this target. */
  get mayMakeAccounts(): boolean {
    return mayMakeAccounts(this.cluster.target)
  }

  /** Creates and activates an account in the GUI. Does nothing unless `mayMakeAccounts`. */
  async createAccount(wanted: { name: string; virtualAccount: string }): Promise<void> {
    if (!this.mayMakeAccounts) return
    const account = withOwnVirtualAccount(wanted)
    this.#willMake(account.name)
    this.#virtualAccounts.set(account.name, account.virtualAccount)
    await this.story.step(
      message(
        'step.create-and-activate-on-active-server',
        'create and activate the test account “{account}” on the active server',
        {
          account: account.name,
        },
      ),
      () => this.gui.createAccount(account, this.story.signal),
    )
  }

  /** Deletes an account in the GUI. Does nothing unless `mayMakeAccounts`. */
  async deleteAccount(name: string): Promise<void> {
    if (!this.mayMakeAccounts) return
    await this.story.step(
      message('step.delete-on-active-server', 'delete the test account “{account}” on the active server', {
        account: name,
      }),
      () => this.gui.deleteAccount(name, this.story.signal),
    )
  }

  /** Runs a console command, answers its prompt, and returns the output. Unlike a fault, it is never undone. */
  async enter(node: ClusterNode, entered: Entered): Promise<string> {
    return this.story.step(saidOf(node, entered), () => this.console.enter(node, entered, this.story.signal))
  }

  /** Removes the server from its cluster with `ha_teardown`, and expects the documented output. */
  async tearDown(node: ClusterNode, rows: string[]): Promise<void> {
    this.#willDestroy(node.name)
    await this.#expectTeardown(node, 'yes', true, rows)
    this.#destroyed(node.name)
  }

  /** Starts `ha_teardown` and interrupts it with `cutOff`. */
  async tearDownCutOff<T>(node: ClusterNode, cutOff: () => Promise<T>): Promise<T> {
    this.#willDestroy(node.name)
    const entered = teardown('yes')
    return this.story.step(
      message('step.and-cut-off', '{step}, interrupted', { step: nested(saidOf(node, entered)) }),
      () => this.console.enterCutOff(node, entered, cutOff, this.story.signal),
    )
  }

  /** Answers `ha_teardown` with something other than `yes`, and expects it to stop there. */
  async expectNoTeardown(node: ClusterNode, answer: string, rows: string[]): Promise<void> {
    await this.#expectTeardown(node, answer, false, rows)
  }

  async #expectTeardown(node: ClusterNode, answer: string, destroyed: boolean, rows: string[]): Promise<void> {
    const entered = teardown(answer)
    const transcript = await this.enter(node, entered)
    await this.story.expect(
      message('step.prints-as-documented', '{step}: the output is as documented', {
        step: nested(saidOf(node, entered)),
      }),
      {
        check: 'console-as-documented',
        expected: destroyed
          ? message('reason.warning-question-and-each-step', 'the warning, the prompt, and each teardown step in order')
          : 'the warning and the question, and nothing else',
        rows,
        look: async () => shows(parseHaTeardown(transcript), { destroyed }),
        evidence: async () => [this.story.keepText(saidOf(node, entered), transcript)],
      },
    )
  }

  /** Replaces the server with a fresh installation. */
  async reinstall(node: ClusterNode): Promise<void> {
    await this.story.step(message('step.newly-installed-server-in-place', 'reinstall {node}', { node }), async () => {
      const power = this.cluster.access.power(node.name)
      if (!power.reinstall) throw new Error(`the power driver of ${node} cannot reinstall it`)
      await power.reinstall(this.story.signal)
    })
  }

  /** Expects exactly these tab completions on the console, in any order. */
  async expectCompletions(
    node: ClusterNode,
    text: string,
    expected: string[],
    wait: ExpectOptions = {},
  ): Promise<void> {
    await this.story.expect(message('step.tab-after', 'tab completion of {text} on {node}', { text, node }), {
      check: 'console-as-documented',
      expected: expected.toSorted().join(' '),
      ...wait,
      look: async signal => {
        const offered = (await this.console.completions(node, text, signal)).toSorted()
        return {
          value: offered,
          satisfied: offered.join(' ') === expected.toSorted().join(' '),
          observed: offered.join(' '),
        }
      },
    })
  }

  /** Expects `ha_status` on this node to match. */
  async expectStatus(
    node: ClusterNode,
    expected: Partially<HaStatus>,
    wait: ExpectOptions = {},
  ): Promise<HaStatus | undefined> {
    return this.story.expect(commandOn('ha_status', node), {
      check: 'console-as-documented',
      expected: say(expected),
      every: '500ms',
      ...wait,
      look: async signal => {
        const { status } = await this.console.haStatus(node, signal)
        return shows(withPlainLags(status), expected)
      },
    })
  }

  /** Reads `ha_status` once, at a moment when it may be out of date. Undefined if it cannot be read then. */
  statusNow(node: ClusterNode): Promise<HaStatus | undefined> {
    return this.story.step(commandOn('ha_status', node), async () => {
      if (this.story.dryRun) return undefined
      return (await this.console.haStatus(node, this.story.signal).catch(() => undefined))?.status
    })
  }

  /**
   * Expects the survivor of a switchover to be master, whatever failed actions it lists (SSM-16) and whatever its role
   * line said `early`, right after the stop (SSM-17). Records both.
   */
  async expectMasterDespite(survivor: ClusterNode, early: HaStatus | undefined): Promise<void> {
    await this.story.expect(
      message('step.master-despite', '{node} is master, despite failed actions or an outdated role line', {
        node: survivor,
      }),
      {
        check: 'console-as-documented',
        expected: 'replication master',
        rows: ['SSM-16', ...(early || this.story.dryRun ? ['SSM-17'] : [])],
        look: async signal => {
          const { replication, failedActions } = (await this.console.haStatus(survivor, signal)).status
          const failed = [...(early?.failedActions ?? []), ...failedActions].map(
            ({ operation, node, reason }) => `${operation} on ${node} (${reason})`,
          )
          return {
            value: replication,
            satisfied: replication?.role === 'master',
            observed:
              `role ${replication?.role ?? 'none'}; right after the stop: ${early?.replication?.role ?? 'not read'}; ` +
              `failed actions: ${[...new Set(failed)].join(', ') || 'none'}`,
          }
        },
      },
    )
  }

  /** Expects the consoles, the page and the VIP to show a healthy cluster, whichever server is active. */
  async expectSteady(wait: ExpectOptions): Promise<void> {
    await this.#expectHealth('cluster-converges', wait)
  }

  async #expectHealth(check: 'cluster-converges' | 'console-as-documented', wait: ExpectOptions): Promise<void> {
    await this.story.expect(message('step.cluster-healthy', 'the cluster is healthy'), {
      check,
      expected: message(
        'reason.one-master-and-its-streaming-slave',
        'one master that serves the VIP, a streaming slave, no transition in progress, and Normal on the page',
      ),
      every: '500ms',
      ...wait,
      look: signal => health(this.cluster, this.console, this.gui, signal),
    })
  }

  /** Waits until both consoles show these roles, the page shows Normal, and no transition is in progress. */
  async expectFollows(standby: ClusterNode, active: ClusterNode, { rows }: { rows?: string[] } = {}): Promise<void> {
    const proves = rows ? { rows } : {}
    const pcsd = pcsdOf(this.cluster)
    await this.expectStatus(standby, { ...slaveOf(active), pcsd }, { within: this.timeouts.rejoin, ...proves })
    await this.expectStatus(active, { ...masterOf(standby), pcsd }, { within: this.timeouts.rejoin, ...proves })
    await this.expectPage(normalPage(this.cluster, active), { within: this.timeouts.view, ...proves })
    await this.#expectHealth('console-as-documented', { within: this.timeouts.rejoin })
  }

  /**
   * Waits for a healthy cluster, then expects this server to keep the VIP for 4 s. A standby is eligible for promotion
   * only a second after it starts streaming (containers/ssm/README.md, "promotable again").
   */
  async expectHealthy(active: ClusterNode): Promise<void> {
    await this.expectSteady({ within: this.timeouts.rejoin })
    await this.expectVipServedBy(active, { for: '4s' })
  }

  /**
   * Expects a new account to be acknowledged, and the active server to list every acknowledged account, including those
   * from before a failover.
   */
  async expectAcknowledged(title: string, { within, rows }: { within: Duration; rows?: string[] }): Promise<void> {
    // Without a workload, writes are reported as not checked.
    if (!this.cluster.target.workload) return this.#expectEveryPage()
    await expectAcknowledged(this, {
      title,
      thing: 'account',
      list: message('step.list-of-accounts-at-vip', 'the list of accounts at the VIP'),
      lossCheck: 'no-acknowledged-account-lost',
      within,
      rows,
    })
    await this.#expectEveryPage()
  }

  /** Expects a series of page loads to succeed without a single failure. */
  async #expectEveryPage(): Promise<void> {
    const wanted = Array.from({ length: rounds }, () => windows).flat()
    await this.story.expect(
      message('step.pages-in-row-at-vip', '{number} pages in a row load at the VIP', { number: wanted.length }),
      {
        check: 'gui-as-documented',
        needs: ['ha-page'],
        expected: `${windows.map(nameOf).join(', ')}: each time`,
        look: async signal => {
          const missing: string[] = []
          const read = ({ way, shows }: (typeof windows)[number]): Promise<true> =>
            this.gui.read(way, (seen, words) => shows.some(word => seen.shows(anyOf(words[word]))) || undefined, signal)
          for (const window of wanted)
            await read(window)
              .catch((error: unknown) => {
                // A busy host can delay a healthy page, so retry a timeout once.
                if (error instanceof NoPage && isLate(error)) return read(window)
                throw error
              })
              .catch((error: unknown) => {
                if (!(error instanceof NoPage)) throw error
                missing.push(`${nameOf(window)}: ${error.message}`)
              })
          return {
            value: missing,
            satisfied: missing.length === 0,
            observed:
              missing.length === 0
                ? message('reason.all-of-them', 'all {number}', { number: wanted.length })
                : `${missing.length} of ${wanted.length} failed to load: ${missing.join('; ')}`,
          }
        },
      },
    )
  }

  /** Logs in with a separate session and out again. Returns the ended session's cookies. */
  async logInAndOut(): Promise<Cookies> {
    if (!readsGui(this.cluster.target)) return []
    return this.story.step(message('step.person-logs-in-and-out', 'a user logs in and out'), () =>
      this.gui.logInAndOut(this.story.signal),
    )
  }

  /** Expects an ended session's cookies to be rejected, whichever server is active. */
  async expectLoggedOut(cookies: Cookies): Promise<void> {
    await this.story.expect(message('step.session-that-was-ended', 'a logged-out session is rejected'), {
      check: 'gui-as-documented',
      needs: ['ha-page'],
      expected: message('reason.no-page-with-its-cookies-but', 'its cookies lead only to the login page'),
      look: async signal => {
        const asked = await this.gui.asksToLogIn(cookies, signal)
        return { value: asked, satisfied: asked, observed: asked ? 'the login page' : 'the workspace' }
      },
    })
  }

  async expectNoStrangers(): Promise<void> {
    await this.story.expect(message('step.log-in-by-name-that-nobody', 'an unknown user cannot log in'), {
      check: 'gui-as-documented',
      needs: ['ha-page'],
      expected: 'the login page again',
      within: this.timeouts.view,
      look: async signal => {
        const isIn = await this.gui.letsStrangersIn(signal)
        return { value: isIn, satisfied: !isIn, observed: isIn ? 'the workspace' : 'the login page' }
      },
    })
  }

  /** The entries in the Event Logs tab of High Availability Status, newest first. */
  async events(): Promise<string[]> {
    if (this.cluster.target.unwatched?.['event-log'] !== undefined) return []
    return this.story.step(message('step.read-event-logs', 'read the Event Logs'), () =>
      this.gui.read(eventLogs, readEvents, this.story.signal),
    )
  }

  /** Expects the Event Logs to still contain these earlier entries. */
  async expectEvents(before: string[]): Promise<void> {
    await this.story.expect(message('step.event-logs-at-vip', 'Event Logs at the VIP'), {
      check: 'gui-as-documented',
      needs: ['event-log'],
      expected: `the ${before.length} earlier events, the newest being: ${before[0] ?? 'none'}`,
      within: this.timeouts.view,
      look: async signal => {
        const events = await this.gui.read(eventLogs, readEvents, signal)
        const timesIn = (list: string[], event: string): number => list.filter(each => each === event).length
        const missing = lostEvents(before, events)
        const doubled = before.filter(event => timesIn(events, event) > timesIn(before, event))
        return {
          value: missing,
          satisfied: before.length > 0 && missing.length + doubled.length === 0,
          observed:
            missing.length > 0
              ? `${missing.length} of them are missing, for example ${missing[0]}`
              : doubled.length > 0
                ? `${doubled.length} of them are duplicated, for example ${doubled[0]}`
                : `${events.length} events`,
        }
      },
    })
  }

  /** Expects that an account can be created and activated in the GUI at this server's own address. */
  async expectNewAccount(
    account: { name: string; virtualAccount: string },
    { on, rows }: { on: ClusterNode; rows?: string[] },
  ): Promise<void> {
    await this.story.expect(
      on
        ? message('step.new-account-on-its-own-address', 'create an account on {node} at its own address', { node: on })
        : message('step.new-account', 'create an account'),
      {
        check: 'accounts-as-documented',
        needs: ['accounts'],
        expected: `${account.name} is created and activated`,
        rows,
        look: async signal => {
          const said = await this.#guiOf(on)
            .createAccount(withOwnVirtualAccount(account), signal)
            .then(
              () => 'created and activated',
              (error: unknown) => {
                if (error instanceof NoPage) return error.message
                throw error
              },
            )
          return { value: said, satisfied: said === 'created and activated', observed: said }
        },
      },
    )
  }

  /**
   * Expects this server's database to commit a write, which goes only to its log. Use it while no client can reach the
   * server. Needs SQL access.
   */
  async expectTakesWrites(node: ClusterNode): Promise<void> {
    await this.story.expect(message('step.database-takes-writes', 'the database of {node} accepts writes', { node }), {
      check: 'writes-stall-shorter-than-bound',
      expected: 'a running database that commits',
      look: async signal => {
        const lsn = await query(
          this.cluster.access.root(node.name),
          'postgres',
          "select pg_logical_emit_message(true, 'haywire', 'is anybody there')",
          signal,
        )
        return { value: lsn, satisfied: true, observed: `it has written up to ${lsn}` }
      },
    })
  }

  /** Expects the output of a console command that has already run to match. */
  async expectSaid(
    node: ClusterNode,
    command: string,
    transcript: string,
    expected: RegExp,
    rows: string[],
  ): Promise<void> {
    await this.story.expect(
      message('step.prints-what-expected', '{command} on {node} prints the expected output', { command, node }),
      {
        check: 'console-as-documented',
        expected: String(expected),
        rows,
        look: async () => ({
          value: transcript,
          satisfied: expected.test(transcript),
          observed: JSON.stringify(transcript),
        }),
        evidence: async () => [this.story.keepText(`${command} on ${node}`, transcript)],
      },
    )
  }

  /** Expects the High Availability Status page at the VIP to match. */
  async expectPage(page: Partially<HaPage>, wait: ExpectOptions = {}): Promise<HaPage | undefined> {
    // Skip the parts that even the healthy cluster did not show as documented.
    const { unwatched = {} } = this.cluster.target
    const parts = Object.entries(page).map(([part, value]) => ({ part, value, reading: readingOf[part] ?? 'ha-page' }))
    const watched = parts.filter(({ reading }) => unwatched[reading] === undefined)
    const expected: Partially<HaPage> = Object.fromEntries(watched.map(({ part, value }) => [part, value]))
    return this.story.expect(message('step.high-availability-status-at-vip', 'High Availability Status at the VIP'), {
      check: 'gui-as-documented',
      needs: (watched.length > 0 ? watched : parts).map(({ reading }) => reading),
      expected: say(expected),
      every: '500ms',
      ...wait,
      look: async signal => shows(await this.gui.haPage(signal), expected),
    })
  }

  /** Expects a fresh login to work. A session from before a failover does not prove that. */
  async expectLogIn(wait: ExpectOptions = {}): Promise<void> {
    await this.story.expect(message('step.person-logs-in-at-vip', 'a user logs in at the VIP'), {
      check: 'gui-as-documented',
      needs: ['ha-page'],
      expected: message(
        'reason.admin-workspace-with-its-tile-high',
        'the login page, then the admin workspace with the High Availability Status tile',
      ),
      ...wait,
      look: async signal => {
        const { title, tiles } = await this.gui.logInAnew(signal)
        // The tile must be there even when the cluster is degraded, which is when operators need it.
        return {
          value: title,
          satisfied: tiles.includes('High Availability Status'),
          observed: `${title}: ${tiles.join(', ') || 'no tiles'}`,
        }
      },
    })
  }

  /** Expects the admin workspace to have this title and these tiles. */
  async expectWorkspace(
    expected: { title: string; tiles: string[] },
    { on, ...wait }: ExpectPageOptions = {},
  ): Promise<void> {
    const gui = on ? this.#guiOf(on) : this.gui
    await this.story.expect(
      on
        ? message('step.admin-workspace-on-its-own-address', 'the admin workspace of {node} on its own address', {
            node: on,
          })
        : message('step.admin-workspace', 'the admin workspace'),
      {
        check: 'gui-as-documented',
        needs: ['workspace-tiles'],
        expected: say(expected),
        ...wait,
        look: async signal => shows(await gui.workspace(signal), expected),
      },
    )
  }

  /** Expects the System Health panel of the admin workspace to match. */
  async expectSystemHealth(expected: Partially<SystemHealth>, wait: ExpectOptions = {}): Promise<void> {
    await this.story.expect(pageTitle('System Health'), {
      check: 'gui-as-documented',
      expected: say(expected),
      every: '500ms',
      ...wait,
      look: async signal => shows(await this.gui.read([], readSystemHealth, signal), expected),
    })
  }

  /** Expects the Network Interface tab of the Network page to match. */
  async expectNetwork(expected: Partially<NetworkPage>, { on, ...wait }: ExpectPageOptions = {}): Promise<void> {
    const gui = on ? this.#guiOf(on) : this.gui
    await this.story.expect(
      on
        ? message('step.its-own-address', '{page} of {node} on its own address', { page: 'Network', node: on })
        : pageTitle('Network'),
      {
        check: 'gui-as-documented',
        needs: ['network-page'],
        expected: say(expected),
        ...wait,
        look: async signal => shows(await gui.network(signal), expected),
      },
    )
  }

  /** Expects this server's web application to answer at the VIP. */
  async expectVipServedBy(node: ClusterNode, wait: ExpectOptions): Promise<void> {
    await this.expectVipServedByOneOf([node], wait)
  }

  /** Expects the web application of one of these servers to answer at the VIP. */
  async expectVipServedByOneOf(nodes: ClusterNode[], wait: ExpectOptions): Promise<void> {
    const names = nodes.map(({ name }) => name).join(' or ')
    await this.story.expect(message('step.vip-served', 'the VIP is served by {nodes}', { nodes: nested(names) }), {
      check: 'gui-as-documented',
      expected: message('reason.answered', '{url} answered by {node}', {
        url: `https://${this.cluster.vip}`,
        node: names,
      }),
      ...wait,
      look: async signal => {
        const answer = await whoServes(this, signal)
        return { value: answer, satisfied: nodes.some(({ name }) => name === answer.server), observed: answer.observed }
      },
    })
  }

  /** Expects no answer at the VIP. The result counts towards `check`. */
  async expectVipUnserved(check: 'nothing-stale-promoted' | 'gui-as-documented', wait: ExpectOptions): Promise<void> {
    await this.#expectSilence(
      message('step.nobody-serves-vip', 'no server serves the VIP'),
      this.cluster.vip,
      check,
      wait,
    )
  }

  /** Expects no GUI at the node's own address. A standby never serves one, healthy or not. */
  async expectNoGui(node: ClusterNode, wait: ExpectOptions = {}): Promise<void> {
    await this.#expectSilence(
      message('step.serves-no-gui-on-its-own', '{node} serves no GUI on its own address', { node }),
      node.address('public'),
      'standby-serves-no-gui',
      wait,
    )
  }

  /** Expects the Accounts page to list the account with this status and its original details, or not to list it. */
  async expectAccount(name: string, status: Status, { on, ...wait }: ExpectPageOptions = {}): Promise<void> {
    const gui = on ? this.#guiOf(on) : this.gui
    const virtualAccount = this.#virtualAccounts.get(name)
    const asMade = (seen: string, account: Pick<Account, 'requestedBy' | 'virtualAccount'>): string =>
      `${seen}, requested by ${account.requestedBy}, Cisco Virtual Account ${account.virtualAccount}`
    const expected =
      status === 'not listed' || virtualAccount === undefined
        ? status
        : asMade(status, { requestedBy: this.cluster.target.gui.username, virtualAccount })
    await this.story.expect(accountsTitle(name, status !== 'not listed', on), {
      check: 'accounts-as-documented',
      needs: ['accounts'],
      expected: `${name}: ${expected}`,
      ...wait,
      look: async signal => {
        const account = await gui.findAccount(name, signal)
        const seen =
          account && virtualAccount !== undefined ? asMade(account.status, account) : (account?.status ?? 'not listed')
        return { value: account, satisfied: seen === expected, observed: `${name}: ${seen}` }
      },
    })
  }

  async #expectSilence(title: string, address: string, check: string, wait: ExpectOptions): Promise<void> {
    await this.story.expect(title, {
      check,
      expected: `no answer at https://${address}`,
      ...wait,
      look: async signal => {
        const answer = await serverAt(address, this.cluster.target, signal)
        return { value: answer, satisfied: answer.silent, observed: answer.observed }
      },
    })
  }
}

function isLate({ message }: NoPage): boolean {
  return message === 'timeout' || message.startsWith('not within')
}

/** A virtual account at Cisco belongs to one local account (LIC225306, step 4). */
function withOwnVirtualAccount({ name, virtualAccount }: { name: string; virtualAccount: string }) {
  return { name, virtualAccount: `${virtualAccount} of ${name}` }
}

function nameOf({ way }: { way: Way }): string {
  return String(way.at(-1) ?? 'the workspace')
}

function teardown(answer: string): Entered {
  return { command: 'ha_teardown', answer: { question: "Enter 'yes' to continue:", text: answer } }
}

/** The step title for a console command. */
function saidOf(node: ClusterNode, { command, answer }: Entered): string {
  return answer === undefined
    ? commandOn(command, node)
    : message('step.answered', '{command} on {node}, answered {answer}', {
        command,
        node,
        answer: JSON.stringify(answer.text),
      })
}

function accountsTitle(account: string, isListed: boolean, node: ClusterNode | undefined): string {
  if (!node)
    return isListed
      ? message('step.accounts-lists', 'Accounts lists {account}', { account })
      : message('step.accounts-does-not-list', 'Accounts does not list {account}', { account })
  return isListed
    ? message('step.accounts-on-its-own-address-lists', 'Accounts of {node} on its own address lists {account}', {
        node,
        account,
      })
    : message(
        'step.accounts-on-its-own-address-does',
        'Accounts of {node} on its own address does not list {account}',
        { node, account },
      )
}

/**
 * Normalizes lags. Some releases report them as durations, empty while idle. An empty lag or one below a second
 * corresponds to 0 bytes in other releases.
 */
function withPlainLags(status: HaStatus): HaStatus {
  const plain = (lag: Lag): Lag => (lag === null || (typeof lag === 'string' && lag.startsWith('00:00:00')) ? 0 : lag)
  const { replication } = status
  return replication === null
    ? status
    : {
        ...status,
        replication: {
          ...replication,
          toStandby: replication.toStandby.map(standby => ({
            ...standby,
            writeLag: plain(standby.writeLag),
            flushLag: plain(standby.flushLag),
            replayLag: plain(standby.replayLag),
          })),
        },
      }
}
