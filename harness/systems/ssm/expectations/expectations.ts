// The object that SSM scenarios work with. It documents each step, and the files beside it implement them.
import type { Cookies } from '../../../access/browser/tab.ts'
import type { ClusterNode } from '../../../cluster.ts'
import type { SsmCluster } from '../cluster.ts'
import type { Duration } from '../../../time/duration.ts'
import type { Partially } from '../../../scenario/steps/matching.ts'
import type { Story } from '../../../scenario/steps/story.ts'
import type { Load } from '../../contract/system.ts'
import { timeoutsFor, type Timeouts } from '../limits.ts'
import type { Entered, SsmConsole } from '../access/console.ts'
import type { SsmGui } from '../access/gui.ts'
import type { HaPage } from '../access/pages/high-availability.ts'
import type { HaStatus } from '../parse/ha-status.ts'
import type { Licensing } from './licensing/index.ts'
import type { NetworkPage } from '../access/pages/network.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import { mayMakeAccounts } from '../target.ts'
import type { SystemHealth } from '../access/pages/system-health.ts'
import {
  type ExpectPageOptions,
  loggedEvents,
  expectEvents,
  expectPage,
  expectWorkspace,
  expectSystemHealth,
  expectNetwork,
} from './pages.ts'
import {
  type Status,
  createAccount,
  deleteAccount,
  expectAccountsAcknowledged,
  expectNewAccount,
  expectAccount,
} from './accounts.ts'
import { activeServer, expectStatus, statusNow, expectMasterDespite } from './roles.ts'
import { forgetsFailures, comesBackFromLinkDown, reinstall, expectTakesWrites } from './servers.ts'
import {
  enter,
  tearDown,
  tearDownCutOff,
  expectNoTeardown,
  expectCompletions,
  expectSaid,
  expectDocumented,
  type DocumentedOutput,
} from './console.ts'
import { expectSteady, expectFollows, expectHealthy } from './recovery.ts'
import { logInAndOut, expectLoggedOut, expectNoStrangers, expectLogIn } from './logins.ts'
import { expectVipServedBy, expectVipServedByOneOf, expectVipUnserved, expectNoGui } from './vip.ts'
import type { SsmParts } from './parts.ts'

/** The `t.ssm` of a scenario: the cluster, with the product's actions and assertions. */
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
  readonly #parts: SsmParts

  constructor(parts: Omit<SsmParts, 'timeouts' | 'virtualAccounts'>) {
    this.cluster = parts.cluster
    this.story = parts.story
    this.console = parts.console
    this.gui = parts.gui
    this.licensing = parts.licensing
    this.workload = parts.workload
    this.unique = parts.unique
    this.timeouts = timeoutsFor(parts.cluster.target)
    this.#parts = { ...parts, timeouts: this.timeouts, virtualAccounts: new Map() }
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
  active(among?: readonly ClusterNode[]): Promise<ClusterNode> {
    return activeServer(this.#parts, among)
  }

  /** Whether the cluster has a `failure-timeout`; by default Pacemaker keeps failures. Rejects if the query fails. */
  forgetsFailures(node: ClusterNode): Promise<boolean> {
    return forgetsFailures(this.#parts, node)
  }

  /** Whether it is safe to take this server's link down. If not, records a step that says why. */
  comesBackFromLinkDown(node: ClusterNode): Promise<boolean> {
    return comesBackFromLinkDown(this.#parts, node)
  }

  /** Like `licensing`, but using the GUI at this server's own address. */
  licensingOn(node: ClusterNode): Licensing {
    return this.licensing.on(this.#parts.guiOf(node))
  }

  /** The server that was active before the run. */
  activeAtFirst(): ClusterNode {
    const name = this.#parts.wasActive()
    if (name === undefined) throw new Error('the server that was active before the run was not recorded')
    return this.cluster.node(name)
  }

  /** Whether local accounts can be created and deleted on this target. */
  get mayMakeAccounts(): boolean {
    return mayMakeAccounts(this.cluster.target)
  }

  /** Creates and activates an account in the GUI. Does nothing unless `mayMakeAccounts`. */
  createAccount(wanted: { name: string; virtualAccount: string }): Promise<void> {
    return createAccount(this.#parts, wanted)
  }

  /** Deletes an account in the GUI. Does nothing unless `mayMakeAccounts`. */
  deleteAccount(name: string): Promise<void> {
    return deleteAccount(this.#parts, name)
  }

  /** Runs a console command, answers its prompt, and returns the output. Unlike a fault, it is never undone. */
  enter(node: ClusterNode, entered: Entered): Promise<string> {
    return enter(this.#parts, node, entered)
  }

  /** Removes the server from its cluster with `ha_teardown`. If the output is not as documented, `ha_status` must show it. */
  tearDown(node: ClusterNode, rows: string[]): Promise<void> {
    return tearDown(this.#parts, node, rows)
  }

  /** Starts `ha_teardown` and interrupts it with `cutOff`. */
  tearDownCutOff<T>(node: ClusterNode, cutOff: () => Promise<T>): Promise<T> {
    return tearDownCutOff(this.#parts, node, cutOff)
  }

  /** Answers `ha_teardown` with something other than `yes`, and expects it to stop there. */
  expectNoTeardown(node: ClusterNode, answer: string, rows: string[]): Promise<void> {
    return expectNoTeardown(this.#parts, node, answer, rows)
  }

  /** Replaces the server with a fresh installation. */
  reinstall(node: ClusterNode): Promise<void> {
    return reinstall(this.#parts, node)
  }

  /** Expects these tab completions on the console, in any order. It may offer more. */
  expectCompletions(node: ClusterNode, text: string, expected: string[], wait?: ExpectOptions): Promise<void> {
    return expectCompletions(this.#parts, node, text, expected, wait)
  }

  /** Expects `ha_status` on this node to match. */
  expectStatus(node: ClusterNode, expected: Partially<HaStatus>, wait?: ExpectOptions): Promise<HaStatus | undefined> {
    return expectStatus(this.#parts, node, expected, wait)
  }

  /** Reads `ha_status` once, at a moment when it may be out of date. Undefined if it cannot be read then. */
  statusNow(node: ClusterNode): Promise<HaStatus | undefined> {
    return statusNow(this.#parts, node)
  }

  /**
   * Expects the survivor of a switchover to be master, whatever failed actions it lists (SSM-16) and whatever its role
   * line said `early`, right after the stop (SSM-17). Records both.
   */
  expectMasterDespite(survivor: ClusterNode, early: HaStatus | undefined): Promise<void> {
    return expectMasterDespite(this.#parts, survivor, early)
  }

  /** Expects the consoles, the page and the VIP to show a healthy cluster, whichever server is active. */
  expectSteady(wait: ExpectOptions): Promise<void> {
    return expectSteady(this.#parts, wait)
  }

  /** Waits until both consoles show these roles, the page shows Normal, and no transition is in progress. */
  expectFollows(standby: ClusterNode, active: ClusterNode, options?: { rows?: string[] }): Promise<void> {
    return expectFollows(this.#parts, standby, active, options)
  }

  /**
   * Waits for a healthy cluster, then expects this server to keep the VIP for 4 s. A standby is eligible for promotion
   * only a second after it starts streaming (containers/ssm/README.md, "promotable again").
   */
  expectHealthy(active: ClusterNode): Promise<void> {
    return expectHealthy(this.#parts, active)
  }

  /**
   * Expects a new account to be acknowledged, and the active server to list every acknowledged account, including those
   * from before a failover.
   */
  expectAcknowledged(title: string, options: { within: Duration; rows?: string[] }): Promise<void> {
    return expectAccountsAcknowledged(this.#parts, title, options)
  }

  /** Logs in with a separate session and out again. Returns the ended session's cookies. */
  logInAndOut(): Promise<Cookies> {
    return logInAndOut(this.#parts)
  }

  /** Expects an ended session's cookies to be rejected, whichever server is active. */
  expectLoggedOut(cookies: Cookies): Promise<void> {
    return expectLoggedOut(this.#parts, cookies)
  }

  expectNoStrangers(): Promise<void> {
    return expectNoStrangers(this.#parts)
  }

  /** The entries in the Event Logs tab of High Availability Status, newest first. */
  events(): Promise<string[]> {
    return loggedEvents(this.#parts)
  }

  /** Expects the Event Logs to still contain these earlier entries. */
  expectEvents(before: string[]): Promise<void> {
    return expectEvents(this.#parts, before)
  }

  /** Expects that an account can be created and activated in the GUI at this server's own address. */
  expectNewAccount(
    account: { name: string; virtualAccount: string },
    options: { on: ClusterNode; rows?: string[] },
  ): Promise<void> {
    return expectNewAccount(this.#parts, account, options)
  }

  /**
   * Expects this server's database to commit a write, which goes only to its log. Use it while no client can reach the
   * server. Needs SQL access.
   */
  expectTakesWrites(node: ClusterNode): Promise<void> {
    return expectTakesWrites(this.#parts, node)
  }

  /** Expects the output of a console command that has already run to match. */
  expectSaid(node: ClusterNode, command: string, transcript: string, expected: RegExp, rows: string[]): Promise<void> {
    return expectSaid(this.#parts, node, command, transcript, expected, rows)
  }

  /**
   * Compares that output with the documented phrases by their words. Other wording is reported as not checked, so prove
   * the command by its effect. An error message, or a refusal in other words, is inconclusive.
   */
  expectDocumented(
    node: ClusterNode,
    command: string,
    transcript: string,
    documented: DocumentedOutput,
  ): Promise<void> {
    return expectDocumented(this.#parts, node, command, transcript, documented)
  }

  /** Expects the High Availability Status page at the VIP to match. */
  expectPage(page: Partially<HaPage>, wait?: ExpectOptions): Promise<HaPage | undefined> {
    return expectPage(this.#parts, page, wait)
  }

  /** Expects a fresh login to work. A session from before a failover does not prove that. */
  expectLogIn(wait?: ExpectOptions): Promise<void> {
    return expectLogIn(this.#parts, wait)
  }

  /** Expects the admin workspace to have this title and these tiles. */
  expectWorkspace(expected: { title: string; tiles: string[] }, options?: ExpectPageOptions): Promise<void> {
    return expectWorkspace(this.#parts, expected, options)
  }

  /** Expects the System Health panel of the admin workspace to match. */
  expectSystemHealth(expected: Partially<SystemHealth>, wait?: ExpectOptions): Promise<void> {
    return expectSystemHealth(this.#parts, expected, wait)
  }

  /** Expects the Network Interface tab of the Network page to match. */
  expectNetwork(expected: Partially<NetworkPage>, options?: ExpectPageOptions): Promise<void> {
    return expectNetwork(this.#parts, expected, options)
  }

  /** Expects this server's web application to answer at the VIP. */
  expectVipServedBy(node: ClusterNode, wait: ExpectOptions): Promise<void> {
    return expectVipServedBy(this.#parts, node, wait)
  }

  /** Expects the web application of one of these servers to answer at the VIP. */
  expectVipServedByOneOf(nodes: ClusterNode[], wait: ExpectOptions): Promise<void> {
    return expectVipServedByOneOf(this.#parts, nodes, wait)
  }

  /** Expects no answer at the VIP. The result counts towards `check`. */
  expectVipUnserved(check: 'nothing-stale-promoted' | 'gui-as-documented', wait: ExpectOptions): Promise<void> {
    return expectVipUnserved(this.#parts, check, wait)
  }

  /** Expects no GUI at the node's own address. A standby never serves one, healthy or not. */
  expectNoGui(node: ClusterNode, wait?: ExpectOptions): Promise<void> {
    return expectNoGui(this.#parts, node, wait)
  }

  /** Expects the Accounts page to list the account with this status and its original details, or not to list it. */
  expectAccount(name: string, status: Status, options?: ExpectPageOptions): Promise<void> {
    return expectAccount(this.#parts, name, status, options)
  }
}
