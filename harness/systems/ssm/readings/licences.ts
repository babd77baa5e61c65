// What Haywire reads about licences, from Smart Licensing and from the REST API.
import type { Reader } from '../../contract/reading.ts'
import { SsmAccounts } from '../workload/accounts.ts'
import type { SsmGui } from '../access/gui.ts'
import {
  describeInventory,
  nothingToCompare,
  usesLicences,
  type Contents,
} from '../expectations/licensing/inventory.ts'
import { licenceRows, usageResult } from '../expectations/licensing/usage.ts'
import { accountList, accountsIn, contentsOf } from '../access/pages/inventory.ts'
import { firstPage } from '../access/pages/paged.ts'
import { SsmRest, type RestLicence } from '../access/rest.ts'
import type { SsmTarget } from '../target.ts'
import { words } from '../labels.ts'
import { type Kind, type Shared, oncePerRound, rowsResult } from './kind.ts'
import { ifReadable, unreadableIn } from '../../../unreadable.ts'
import { licencesUsedBy, OwnProductConsole, whyUntestable } from '../access/own-product.ts'
import { told } from '../facts/values.ts'
import { among } from '../parse/wording.ts'

const centreon = 'the public program centreon/centreon-plugins, src/apps/cisco/ssms/restapi'

export const licenceReadings = {
  // This precedes `inventory-page`, so that their shared page is loaded between the two requests.
  'licence-counts': {
    called: 'the licence counts in Smart Licensing and in the REST API',
    secondLogin: true,
    source: centreon,
    where: usesApi,
    async read(gui, reader) {
      const before = await restLicences(gui, reader)
      const { licences } = await inventoryIn(gui, reader)
      return usageResult(before, licences, await restLicences(gui, reader))
    },
  },
  'inventory-page': {
    called: 'the product instances and licences in Smart Licensing',
    secondLogin: true,
    source: words.smartLicensing.source,
    sameDuringLoss: true,
    async read(gui, reader) {
      const { instances, licences } = await inventoryIn(gui, reader)
      return rowsResult([
        ...instances.map(({ name, productType }) => `${name} ${productType}`).sort(),
        ...licenceRows(licences),
      ])
    },
  },
  'licences-by-rest': {
    called: 'the licences in the REST API',
    source: centreon,
    sameDuringLoss: true,
    where: usesApi,
    async read(gui, reader) {
      const licences = await restLicences(gui, reader)
      return rowsResult(licenceRows(licences.map(row => ({ ...row, purchased: row.quantity }))).sort())
    },
  },
  'alerts-by-rest': {
    called: 'the alerts in the REST API',
    source: centreon,
    where: usesApi,
    // No facts: alerts come and go with usage and with the date.
    async read(gui, reader) {
      const alerts = await restIn(gui, reader).alerts('user', accountOf(reader.target), reader.signal)
      return { told: `${alerts.length} alerts` }
    },
  },
  'virtual-accounts': {
    called: 'the virtual accounts in the REST API',
    source: 'the public program anechai/ciscoSL_On-Prem_account',
    where: usesApi,
    async read(gui, reader) {
      const { target, signal } = reader
      const names = await new SsmAccounts(target, restIn(gui, reader)).listed('', signal)
      return rowsResult(names.filter(name => !name.startsWith(`${target.workload?.prefix}-`)))
    },
  },
} satisfies Record<string, Kind>

export const licensingPrerequisites = {
  'licences-in-use': {
    called: 'the licence usage in Smart Licensing',
    source: words.smartLicensing.source,
    factless: true,
    async read(gui, { signal, target: { licensing, surroundings } }) {
      if (surroundings) return { told: 'scenarios register the simulated products' }
      for await (const account of accountsIn(gui, licensing?.account, signal))
        if (usesLicences(account)) return { told: describeInventory([account]) }
      return { told: '', differs: nothingToCompare }
    },
  },
  'local-account': {
    called: 'the account of `licensing.account`',
    source: 'the target file',
    factless: true,
    where: ({ licensing }) => licensing !== undefined,
    async read(gui, { signal, target: { licensing } }) {
      const inventory = await Array.fromAsync(accountsIn(gui, licensing?.account, signal))
      const status = inventory[0]?.status ?? 'not listed in Accounts'
      return {
        told: describeInventory(inventory),
        ...(among(status, gui.words.active) ? {} : { differs: `${licensing?.account} is ${status}` }),
      }
    },
  },
  'product-instance': {
    called: 'the status of `licensing.product`',
    source: 'Cisco document LIC222992, step 5',
    factless: true,
    where: ({ licensing }) => licensing?.product !== undefined,
    async read(_gui, { access, signal }) {
      const console = new OwnProductConsole(access)
      const shown = await console.status(signal)
      const why = ifReadable(() => whyUntestable(console.product, shown))
      return {
        told: `${told(() => shown.status)}, licences in use: ${told(() => String(licencesUsedBy(shown)))}`,
        ...(why === undefined ? { unreadable: unreadableIn(shown) } : { differs: why }),
      }
    },
  },
} satisfies Record<string, Kind>

const restIn: Shared<SsmRest> = oncePerRound((_gui, { target }) => new SsmRest(target))

/** The first page of one account: all pages of all accounts could take minutes. */
const inventoryIn: Shared<Promise<Contents>> = oncePerRound(async (gui, { target, signal }) => {
  const account = accountOf(target)
  const names = (await accountList(gui, signal)).map(({ name }) => name)
  if (!names.includes(account)) throw new Error(`there is no account ${account}; name one in \`licensing.account\``)
  return contentsOf(gui, account, names, signal, firstPage)
})

function restLicences(gui: SsmGui, reader: Reader<SsmTarget>): Promise<RestLicence[]> {
  return restIn(gui, reader).licences('user', accountOf(reader.target), reader.signal)
}

function accountOf({ licensing, api }: SsmTarget): string {
  return licensing?.account ?? api?.account ?? 'Default'
}

/** Without a workload the user may have no API access, and refused logins could lock the account. */
function usesApi({ workload }: SsmTarget): boolean {
  return workload !== undefined
}
