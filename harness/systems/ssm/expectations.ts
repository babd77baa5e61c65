// What SSM On-Prem shows of its cluster in each state, through console, GUI and wire, as expectations that a scenario
// can write down.
import { NoPage, type Cookies } from '../../access/tab.ts'
import type { ClusterNode } from '../../cluster.ts'
import { message, nested } from '../../message.ts'
import { commandOn, pageTitle } from '../titles.ts'
import type { SsmCluster } from './cluster.ts'
import type { Duration } from '../../time/duration.ts'
import { say, shows, type Partially } from '../../steps/matching.ts'
import type { Story } from '../../steps/story.ts'
import { expectAcknowledged } from '../expectations.ts'
import type { Load } from '../system.ts'
import type { Account } from './pages/accounts.ts'
import { timeoutsFor, type Timeouts } from './limits.ts'
import type { Entered, SsmConsole } from './console.ts'
import { brokenByLinkDown } from './corosync.ts'
import { eventLogs, lostEvents, readEvents } from './pages/event-log.ts'
import type { SsmGui, Way } from './gui.ts'
import type { HaPage } from './pages/high-availability.ts'
import type { HaStatus, Lag } from './parse/ha-status.ts'
import { parseHaTeardown } from './parse/ha-teardown.ts'
import { health } from './health.ts'
import type { Licensing } from './licensing.ts'
import type { NetworkPage } from './pages/network.ts'
import type { ExpectOptions } from '../expectations.ts'
import { masterOf, normalPage, pcsdOf, slaveOf } from './shown.ts'
import { query } from './sql.ts'
import { mayMakeAccounts } from './target.ts'
import { readSystemHealth, type SystemHealth } from './pages/system-health.ts'
import { whoServes } from './who-serves.ts'
import { anyOf, type SsmWord } from './words.ts'
import { serverAt } from './wire.ts'

/** Exit code of pacemaker's commands for what is not there: CRM_EX_NOSUCH, include/crm/common/results.h. */
const noSuchItem = 105

/** Every kind of window that is there without anything done before, and what it then shows. */
const windows: { way: Way; shows: SsmWord[] }[] = [
  { way: [], shows: ['supportCenter', 'accounts'] },
  { way: ['High Availability Status'], shows: ['activeServer'] },
  { way: ['Accounts'], shows: ['accountStatus'] },
  { way: ['Network'], shows: ['networkInterface', 'general'] },
]
/** By the part of High Availability Status, the reading that has seen it on the healthy cluster. */
const readingOf: Record<string, string | undefined> = {
  message: 'ha-sentence',
  tabs: 'ha-tabs',
  systemInformation: 'system-information',
} satisfies Partial<Record<keyof HaPage, string>>
/** Of each kind, one after the other: where one page in four fails, one of these does. */
const rounds = 3

/** Of a page: on that server's own address; at the VIP unless said. */
export interface ExpectPageOptions extends ExpectOptions {
  on?: ClusterNode
}

/** As the page words it. */
export type Status = 'Active' | 'Pending' | 'not listed'

/** What the body of an SSM scenario works with. */
export class Ssm {
  readonly cluster: SsmCluster
  readonly story: Story
  readonly console: SsmConsole
  readonly gui: SsmGui
  readonly workload: Load
  /** accounts at Cisco Software Central, certificates, products and licences */
  readonly licensing: Licensing
  /** tells this run's names from every other's */
  readonly unique: string
  /** how long to wait for what */
  readonly timeouts: Timeouts
  readonly #guiOf: (node: ClusterNode) => SsmGui
  readonly #wasActive: () => string | undefined
  readonly #willMake: (account: string) => void
  readonly #willDestroy: (node: string) => void
  readonly #destroyed: (node: string) => void
  /** of the accounts made here, by name */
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

  /** The active server, as the servers' consoles say themselves; rejects when not exactly one says so. */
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
        `expected exactly one replication master; ${roles.map(({ node, role }) => `${node} says ${role ?? 'that HA is not enabled'}`).join(', ')}`,
      )
    return only.node
  }

  /**
   * Whether the cluster is set to forget failures after a while; pacemaker's own default is that it does not. Rejects
   * when nobody can say.
   */
  async forgetsFailures(node: ClusterNode): Promise<boolean> {
    const { code, stderr } = await this.cluster.access
      .root(node.name)
      .run('cibadmin --query --xpath "//rsc_defaults//nvpair[@name=\'failure-timeout\']"', {
        signal: this.story.signal,
      })
    if (code !== 0 && code !== noSuchItem)
      throw new Error(`whether ${node} forgets failures cannot be told: cibadmin ended with ${code}: ${stderr.trim()}`)
    return code === 0
  }

  /** Whether its link may go down; where not, the history says why that is left out. */
  async comesBackFromLinkDown(node: ClusterNode): Promise<boolean> {
    const why = await brokenByLinkDown(node.name, { access: this.cluster.access, signal: this.story.signal })
    if (why !== undefined)
      await this.story.step(message('step.link-stays-up', 'the link stays up: {why}', { why: nested(why) }), () =>
        Promise.resolve(),
      )
    return why === undefined
  }

  /** Accounts, products and licences on that server's own pages. */
  licensingOn(node: ClusterNode): Licensing {
    return this.licensing.on(this.#guiOf(node))
  }

  /** The server that was active before the run. */
  activeAtFirst(): ClusterNode {
    const name = this.#wasActive()
    if (name === undefined) throw new Error('nobody saw which server was active before the run')
    return this.cluster.node(name)
  }

  /** Whether local accounts can be made, and deleted again. */
  get mayMakeAccounts(): boolean {
    return mayMakeAccounts(this.cluster.target)
  }

  /** Makes and activates it by the GUI, on the active server; nothing where local accounts cannot be made. */
  async createAccount(wanted: { name: string; virtualAccount: string }): Promise<void> {
    if (!this.mayMakeAccounts) return
    const account = withOwnVirtualAccount(wanted)
    this.#willMake(account.name)
    this.#virtualAccounts.set(account.name, account.virtualAccount)
    await this.story.step(
      message('step.create-and-activate-on-active-server', 'create and activate {account} on the active server', {
        account: account.name,
      }),
      () => this.gui.createAccount(account, this.story.signal),
    )
  }

  /** By the GUI, on the active server. */
  async deleteAccount(name: string): Promise<void> {
    if (!this.mayMakeAccounts) return
    await this.story.step(
      message('step.delete-on-active-server', 'delete {account} on the active server', { account: name }),
      () => this.gui.deleteAccount(name, this.story.signal),
    )
  }

  /** A console command that is no fault, since nothing undoes it, with the answer to its question; what was printed. */
  async enter(node: ClusterNode, entered: Entered): Promise<string> {
    return this.story.step(saidOf(node, entered), () => this.console.enter(node, entered, this.story.signal))
  }

  /** Takes the server out of its cluster; what is printed is what the document shows. */
  async tearDown(node: ClusterNode, rows: string[]): Promise<void> {
    this.#willDestroy(node.name)
    await this.#expectTeardown(node, 'yes', true, rows)
    this.#destroyed(node.name)
  }

  /** Begins to take the server out of its cluster, and is cut off by what is done meanwhile. */
  async tearDownCutOff<T>(node: ClusterNode, cutOff: () => Promise<T>): Promise<T> {
    this.#willDestroy(node.name)
    const entered = teardown('yes')
    return this.story.step(
      message('step.and-cut-off', '{step}, and cut off', { step: nested(saidOf(node, entered)) }),
      () => this.console.enterCutOff(node, entered, cutOff, this.story.signal),
    )
  }

  /** Asks for the teardown and gives another answer than `yes`: it ends with that. */
  async expectNoTeardown(node: ClusterNode, answer: string, rows: string[]): Promise<void> {
    await this.#expectTeardown(node, answer, false, rows)
  }

  async #expectTeardown(node: ClusterNode, answer: string, destroyed: boolean, rows: string[]): Promise<void> {
    const entered = teardown(answer)
    const transcript = await this.enter(node, entered)
    await this.story.expect(
      message('step.prints-as-documented', '{step}, prints what the document shows', {
        step: nested(saidOf(node, entered)),
      }),
      {
        check: 'console-as-documented',
        expected: destroyed
          ? message(
              'reason.warning-question-and-each-step',
              'the warning, the question, and each step of the teardown in its order',
            )
          : 'the warning and the question, and nothing else',
        rows,
        look: async () => shows(parseHaTeardown(transcript), { destroyed }),
        evidence: async () => [this.story.keepText(saidOf(node, entered), transcript)],
      },
    )
  }

  /** A newly installed machine in the place of that server. */
  async reinstall(node: ClusterNode): Promise<void> {
    await this.story.step(
      message('step.newly-installed-server-in-place', 'a newly installed server in the place of {node}', { node }),
      async () => {
        const power = this.cluster.access.power(node.name)
        if (!power.reinstall) throw new Error(`nobody can install ${node} anew`)
        await power.reinstall(this.story.signal)
      },
    )
  }

  /** What TAB offers on the console after that text: just that, in any order. */
  async expectCompletions(
    node: ClusterNode,
    text: string,
    expected: string[],
    wait: ExpectOptions = {},
  ): Promise<void> {
    await this.story.expect(message('step.tab-after', 'TAB after {text} on {node}', { text, node }), {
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

  /** `ha_status` on that node says so. */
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

  /** Console, page and wire all show a healthy cluster, whoever is active. */
  async expectSteady(wait: ExpectOptions): Promise<void> {
    await this.#expectHealth('cluster-converges', wait)
  }

  async #expectHealth(check: 'cluster-converges' | 'console-as-documented', wait: ExpectOptions): Promise<void> {
    await this.story.expect(message('step.cluster-steady', 'the cluster is steady'), {
      check,
      expected: message(
        'reason.one-master-and-its-streaming-slave',
        'one master and its streaming slave on the consoles, nothing under way, Normal on the page, and the VIP served by the master',
      ),
      every: '500ms',
      ...wait,
      look: signal => health(this.cluster, this.console, this.gui, signal),
    })
  }

  /**
   * Both consoles say who follows whom, the page says Normal, and nothing is under way any more: soon, where a server
   * has to rejoin first.
   */
  async expectFollows(standby: ClusterNode, active: ClusterNode, { rows }: { rows?: string[] } = {}): Promise<void> {
    const proves = rows ? { rows } : {}
    const pcsd = pcsdOf(this.cluster)
    await this.expectStatus(standby, { ...slaveOf(active), pcsd }, { within: this.timeouts.rejoin, ...proves })
    await this.expectStatus(active, { ...masterOf(standby), pcsd }, { within: this.timeouts.rejoin, ...proves })
    await this.expectPage(normalPage(this.cluster, active), { within: this.timeouts.view, ...proves })
    await this.#expectHealth('console-as-documented', { within: this.timeouts.rejoin })
  }

  /**
   * Whole again, and for as long as a person takes to see that: a standby may take over a second after it streams
   * (containers/ssm/README.md, promotable again).
   */
  async expectHealthy(active: ClusterNode): Promise<void> {
    await this.expectSteady({ within: this.timeouts.rejoin })
    await this.expectVipServedBy(active, { for: '4s' })
  }

  /**
   * An account that is asked for from now on is acknowledged; and whoever serves shows all that were, its
   * predecessor's, too.
   */
  async expectAcknowledged(title: string, { within, rows }: { within: Duration; rows?: string[] }): Promise<void> {
    // The scenario has said that nobody watches writes there.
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

  /** Whoever acknowledges also shows: page after page, not one in between fails. */
  async #expectEveryPage(): Promise<void> {
    const wanted = Array.from({ length: rounds }, () => windows).flat()
    await this.story.expect(
      message('step.pages-in-row-at-vip', '{number} pages in a row at the VIP', { number: wanted.length }),
      {
        check: 'gui-as-documented',
        expected: `${windows.map(nameOf).join(', ')}: each time`,
        look: async signal => {
          const missing: string[] = []
          const read = ({ way, shows }: (typeof windows)[number]): Promise<true> =>
            this.gui.read(way, (seen, words) => shows.some(word => seen.shows(anyOf(words[word]))) || undefined, signal)
          for (const window of wanted)
            await read(window)
              .catch((error: unknown) => {
                // A busy host makes healthy pages late: one that comes the next time was not missing.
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
                : `${missing.length} of ${wanted.length} did not come: ${missing.join('; ')}`,
          }
        },
      },
    )
  }

  /** Somebody logs in beside everybody else, and out again; what is left are cookies that are good for nothing. */
  async logInAndOut(): Promise<Cookies> {
    return this.story.step(message('step.person-logs-in-and-out', 'a person logs in and out'), () =>
      this.gui.logInAndOut(this.story.signal),
    )
  }

  /** Who has logged out stays out, whichever server is asked with the old cookies. */
  async expectLoggedOut(cookies: Cookies): Promise<void> {
    await this.story.expect(message('step.session-that-was-ended', 'a session that was ended'), {
      check: 'gui-as-documented',
      expected: message('reason.no-page-with-its-cookies-but', 'no page with its cookies, but the log-in'),
      look: async signal => {
        const asked = await this.gui.asksToLogIn(cookies, signal)
        return { value: asked, satisfied: asked, observed: asked ? 'the log-in' : 'the workspace' }
      },
    })
  }

  async expectNoStrangers(): Promise<void> {
    await this.story.expect(message('step.log-in-by-name-that-nobody', 'a log-in by a name that nobody has'), {
      check: 'gui-as-documented',
      expected: 'the log-in again',
      within: this.timeouts.view,
      look: async signal => {
        const isIn = await this.gui.letsStrangersIn(signal)
        return { value: isIn, satisfied: !isIn, observed: isIn ? 'the workspace' : 'the log-in' }
      },
    })
  }

  /** What the tab Event Logs of High Availability has told so far, newest first. */
  async events(): Promise<string[]> {
    if (this.cluster.target.unwatched?.['event-log'] !== undefined) return []
    return this.story.step(message('step.read-event-logs', 'read the Event Logs'), () =>
      this.gui.read(eventLogs, readEvents, this.story.signal),
    )
  }

  /** What the Event Logs told before is told still. */
  async expectEvents(before: string[]): Promise<void> {
    await this.story.expect(message('step.event-logs-at-vip', 'Event Logs at the VIP'), {
      check: 'gui-as-documented',
      needs: ['event-log'],
      expected: `the ${before.length} latest events of before, the last of them: ${before[0] ?? 'there was none'}`,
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
              ? `${missing.length} of them are missing, ${missing[0]} for one`
              : doubled.length > 0
                ? `${doubled.length} of them are there more often, ${doubled[0]} for one`
                : `${events.length} events`,
        }
      },
    })
  }

  /** The form of a new account is taken on that server's own pages, and what it waits for is there. */
  async expectNewAccount(
    account: { name: string; virtualAccount: string },
    { on, rows }: { on: ClusterNode; rows?: string[] },
  ): Promise<void> {
    await this.story.expect(
      on
        ? message('step.new-account-on-its-own-address', 'a new account of {node} on its own address', { node: on })
        : message('step.new-account', 'a new account'),
      {
        check: 'accounts-as-documented',
        needs: ['accounts'],
        expected: `${account.name} is made and activated`,
        rows,
        look: async signal => {
          const said = await this.#guiOf(on)
            .createAccount(withOwnVirtualAccount(account), signal)
            .then(
              () => 'made and activated',
              (error: unknown) => {
                if (error instanceof NoPage) return error.message
                throw error
              },
            )
          return { value: said, satisfied: said === 'made and activated', observed: said }
        },
      },
    )
  }

  /**
   * That server's database keeps what is written, tried in its log alone: it is asked where no client can, so nobody
   * else could tell. Needs SQL.
   */
  async expectTakesWrites(node: ClusterNode): Promise<void> {
    await this.story.expect(message('step.database-takes-writes', 'the database of {node} takes writes', { node }), {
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

  /** What the console printed for a command that has been given. */
  async expectSaid(
    node: ClusterNode,
    command: string,
    transcript: string,
    expected: RegExp,
    rows: string[],
  ): Promise<void> {
    await this.story.expect(
      message('step.prints-what-expected', '{command} on {node} prints what is expected', { command, node }),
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

  /** The High Availability Status page at the VIP shows that. */
  async expectPage(whole: Partially<HaPage>, wait: ExpectOptions = {}): Promise<HaPage | undefined> {
    // What the healthy cluster did not show as documented is not asked for.
    const { unwatched = {} } = this.cluster.target
    const parts = Object.entries(whole).map(([part, value]) => ({ part, value, reading: readingOf[part] ?? 'ha-page' }))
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

  /** Somebody whom the product does not know is let in: a session from before a failover says nothing of that. */
  async expectLogIn(wait: ExpectOptions = {}): Promise<void> {
    await this.story.expect(message('step.person-logs-in-at-vip', 'a person logs in at the VIP'), {
      check: 'gui-as-documented',
      expected: message(
        'reason.admin-workspace-with-its-tile-high',
        'the admin workspace with its tile High Availability Status, after the log-in page',
      ),
      ...wait,
      look: async signal => {
        const { title, tiles } = await this.gui.logInAnew(signal)
        // Healthy or not: whoever logs in because something is wrong looks there.
        return {
          value: title,
          satisfied: tiles.includes('High Availability Status'),
          observed: `${title}: ${tiles.join(', ') || 'no tiles'}`,
        }
      },
    })
  }

  /** The admin workspace with its title and tiles. */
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

  /** The panel System Health of the admin workspace. */
  async expectSystemHealth(expected: Partially<SystemHealth>, wait: ExpectOptions = {}): Promise<void> {
    await this.story.expect(pageTitle('System Health'), {
      check: 'gui-as-documented',
      expected: say(expected),
      every: '500ms',
      ...wait,
      look: async signal => shows(await this.gui.read([], readSystemHealth, signal), expected),
    })
  }

  /** The page Network, tab Network Interface. */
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

  /** The web application answers at the VIP, and it is that server's. */
  async expectVipServedBy(node: ClusterNode, wait: ExpectOptions): Promise<void> {
    await this.expectVipServedByOneOf([node], wait)
  }

  /** The web application answers at the VIP, and it is one of those servers'. */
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

  /** Nobody answers at the VIP, and that is what the check promises. */
  async expectVipUnserved(check: 'nothing-stale-promoted' | 'gui-as-documented', wait: ExpectOptions): Promise<void> {
    await this.#expectSilence(message('step.nobody-serves-vip', 'nobody serves the VIP'), this.cluster.vip, check, wait)
  }

  /** No web application on the node's own address: a standby serves none, healthy or not. */
  async expectNoGui(node: ClusterNode, wait: ExpectOptions = {}): Promise<void> {
    await this.#expectSilence(
      message('step.serves-no-gui-on-its-own', '{node} serves no GUI on its own address', { node }),
      node.address('public'),
      'standby-serves-no-gui',
      wait,
    )
  }

  /** The Accounts page lists that account with that status and what it was made with, or does not list it. */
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

/** For people. */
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
 * Releases that tell lags as times leave them empty while there is nothing to write. None, or less than a second, is
 * what others call 0 bytes.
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
