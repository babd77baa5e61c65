// Steps that create and delete accounts, and assert that the cluster keeps them.
import { NoPage } from '../../../access/browser/tab.ts'
import type { ClusterNode } from '../../../cluster.ts'
import { message } from '../../../message.ts'
import { markTexts } from '../../../scenario/steps/matching.ts'
import type { Duration } from '../../../time/duration.ts'
import { expectAcknowledged } from '../../shared/expectations.ts'
import type { Account } from '../access/pages/accounts.ts'
import { mayMakeAccounts } from '../target.ts'
import { type ExpectPageOptions, expectEveryPage } from './pages.ts'
import type { SsmParts } from './parts.ts'
import { storedId } from '../../../history/stored-ids.ts'
import { plain } from '../parse/wording.ts'

/** An account's status on the Accounts page. */
export type Status = 'Active' | 'Pending' | 'not listed'

export async function createAccount(ssm: SsmParts, wanted: { name: string; virtualAccount: string }): Promise<void> {
  if (!mayMakeAccounts(ssm.cluster.target)) return
  const account = withOwnVirtualAccount(wanted)
  ssm.willMake(account.name)
  ssm.virtualAccounts.set(account.name, account.virtualAccount)
  await ssm.story.step(
    message(
      'step.create-and-activate-on-active-server',
      'create and activate the test account “{account}” on the active server',
      {
        account: account.name,
      },
    ),
    () => ssm.gui.createAccount(account, ssm.story.signal),
  )
}

export async function deleteAccount(ssm: SsmParts, name: string): Promise<void> {
  if (!mayMakeAccounts(ssm.cluster.target)) return
  await ssm.story.step(
    message('step.delete-on-active-server', 'delete the test account “{account}” on the active server', {
      account: name,
    }),
    () => ssm.gui.deleteAccount(name, ssm.story.signal),
  )
}

export async function expectAccountsAcknowledged(
  ssm: SsmParts,
  title: string,
  { within, rows }: { within: Duration; rows?: string[] },
): Promise<void> {
  // Without a workload, writes are reported as not checked.
  if (!ssm.cluster.target.workload) return expectEveryPage(ssm)
  await expectAcknowledged(ssm, {
    title,
    thing: 'account',
    list: message('step.list-of-accounts-at-vip', 'the list of accounts at the VIP'),
    lossCheck: storedId('check', 'no-data-loss', 'ssm'),
    within,
    rows,
  })
  await expectEveryPage(ssm)
}

export async function expectNewAccount(
  ssm: SsmParts,
  account: { name: string; virtualAccount: string },
  { on, rows }: { on: ClusterNode; rows?: string[] },
): Promise<void> {
  await ssm.story.expect(
    on
      ? message('step.new-account-on-its-own-address', 'create an account on {node} at its own address', { node: on })
      : message('step.new-account', 'create an account'),
    {
      check: 'accounts-as-documented',
      needs: ['accounts'],
      expected: `${account.name} is created and activated`,
      rows,
      look: async signal => {
        const said = await ssm
          .guiOf(on)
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

export async function expectAccount(
  ssm: SsmParts,
  name: string,
  status: Status,
  { on, ...wait }: ExpectPageOptions = {},
): Promise<void> {
  const gui = on ? ssm.guiOf(on) : ssm.gui
  const virtualAccount = ssm.virtualAccounts.get(name)
  const asMade = (seen: string, account: Pick<Account, 'requestedBy' | 'virtualAccount'>): string =>
    `${seen}, requested by ${account.requestedBy}, Cisco Virtual Account ${account.virtualAccount}`
  const expected =
    status === 'not listed' || virtualAccount === undefined
      ? status
      : asMade(status, { requestedBy: ssm.cluster.target.gui.username, virtualAccount })
  await ssm.story.expect(accountsTitle(name, status !== 'not listed', on), {
    check: 'accounts-as-documented',
    needs: ['accounts'],
    expected: `${name}: ${expected}`,
    ...wait,
    look: async signal => {
      const account = await gui.findAccount(name, signal)
      if (account) markTexts(name)
      const seen =
        account && virtualAccount !== undefined ? asMade(account.status, account) : (account?.status ?? 'not listed')
      return { value: account, satisfied: plain(seen) === plain(expected), observed: `${name}: ${seen}` }
    },
  })
}

/** A virtual account at Cisco belongs to one local account (LIC225306, step 4). */
function withOwnVirtualAccount({ name, virtualAccount }: { name: string; virtualAccount: string }) {
  return { name, virtualAccount: `${virtualAccount} of ${name}` }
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
