// What the stand-in says and how long it takes: known from public sources where a link stands beside it, else chosen.

const article =
  'https://cisco.com/c/en/us/support/docs/availability/high-availability/217212-ssm-on-prem-8-x-high-availability-cluste.html'
const upgradeNotes = 'https://github.com/RMProfit/blog' // a transcript of the console, with sudo's question
const newAccount =
  'https://www.cisco.com/c/en/us/support/docs/licensing/common-licensing-issues/how-to/device-management/lic225306-how-can-i-setup-an-on-prem-account-in.html'
const deletion =
  'https://www.cisco.com/c/en/us/support/docs/licensing/common-licensing-issues/how-to/device-management/lic222991-how-can-i-delete-an-on-prem-account.html'
const virtualAccountScript = 'https://github.com/anechai/ciscoSL_On-Prem_account' // creates virtual accounts by REST
const centreon = 'https://github.com/centreon/centreon-plugins' // src/apps/cisco/ssms
const doorkeeper = 'https://github.com/doorkeeper-gem/doorkeeper' // inferred from the form of client ids and of tokens
const votequorum = 'https://manpages.debian.org/bookworm/corosync/votequorum.5.en.html' // a cluster of two waits for all at its start
const registration =
  'https://www.cisco.com/c/en/us/support/docs/licensing/common-licensing-issues/how-to/device-management/lic222992-how-can-i-register-a-device-from-within.html'

type Choice<T> = { is: T; source?: string } // without a source: chosen

const choices = {
  version: { is: '8-202105', source: article },

  // Console
  consoleBanner: { is: 'SSM On-Prem Console', source: upgradeNotes },
  consolePrompt: { is: '>> ', source: upgradeNotes },
  sudoAsksAgainMs: { is: 300_000, source: upgradeNotes }, // sudo's own default; the transcripts show it at each login
  databaseStopped: { is: 'DB service not currently running.', source: article },
  unknownCommand: { is: '*** Unknown syntax: ' },
  clusterName: { is: 'atlantis_ha' },

  // Pages. Their files get these words, too.
  pageTitle: { is: 'Cisco SSM On-Prem' },
  adminPath: { is: '/admin/', source: newAccount },
  loginName: { is: 'User ID' }, // placeholders: no label stands beside a field
  loginPassword: { is: 'Password' },
  loginButton: { is: 'Log In' },
  newAccount: { is: 'New Account', source: article },
  newAccountFields: {
    is: {
      name: '* Local Account Name',
      smartAccount: '* Cisco Smart Account',
      virtualAccount: '* Cisco Virtual Account',
      email: '* Email for notification',
    },
    source: newAccount,
  },
  approve: { is: 'Approve', source: newAccount },
  deactivate: { is: 'Deactivate', source: deletion }, // asks for a reason, then Proceed
  proceed: { is: 'Proceed', source: deletion },
  newVirtualAccount: { is: 'New Local Virtual Account...' },
  haEventColumns: { is: ['Event Time (UTC)', 'Severity', 'Node', 'Description'] },
  ciscoLoginFields: { is: { username: 'Cisco.com ID', password: 'Password' } },
  ciscoAnswerMs: { is: 1_500 },
  pageRefreshMs: { is: 10_000 },
  sessionIdleMs: { is: 600_000 },
  rowsOnAPage: { is: 10, source: article },
  statusReadMs: { is: 5_000 },

  // REST
  apiPrefixes: { is: ['/api/v1', '/backend/api/v1'], source: virtualAccountScript },
  tokenPaths: { is: ['/oauth/token', '/backend/oauth/token'], source: centreon },
  tokenLifeS: { is: 120, source: doorkeeper }, // 7200 there
  listLimit: { is: 50 }, // `limit` and `offset` are known from lists of licences
  virtualAccountDeletion: { is: 'delete' }, // POST …/virtual-accounts/NAME/delete, in the manner of the cloud's interface
  answerMs: { is: 200 },

  // Products
  productPath: { is: '/Transportgateway/services/DeviceRequestHandler', source: article },
  register: { is: 'license smart register idtoken', source: registration },
  productAnswerMs: { is: 1_000 }, // a product returns to its prompt at once, and sends its request in the background

  // Cluster: what the product does in minutes takes seconds here
  waitsForAll: { is: true, source: votequorum },
  bootMs: { is: 4_000 },
  clusterStartMs: { is: 2_500 },
  beatMs: { is: 250 },
  tokenMs: { is: 4_000 },
  promotionMs: { is: 2_000 },
  applicationStartMs: { is: 7_000 },
  applicationStopMs: { is: 1_200 },
  baseBackupMs: { is: 4_000 },
  replicationTimeoutMs: { is: 6_000 },
} satisfies Record<string, Choice<unknown>>

type Choices = typeof choices
export const choice = Object.fromEntries(Object.entries(choices).map(([name, { is }]) => [name, is])) as {
  [name in keyof Choices]: Choices[name]['is']
}
