// The single-page application: the administration workspace below /admin/, the licensing workspace below /.
const choice = JSON.parse(document.getElementById('choices').textContent)
const app = document.getElementById('app')
const admin = location.pathname.startsWith('/admin')
let timers = []

/** An element: `h('div.pane', { onclick }, 'text', child)`. */
function h(kind, ...children) {
  const [tag, ...classes] = kind.split('.')
  const element = document.createElement(tag)
  if (classes.length > 0) element.className = classes.join(' ')
  for (const child of children.flat()) {
    if (child?.constructor === Object) Object.assign(element, child)
    else if (child !== undefined && child !== false) element.append(child)
  }
  return element
}

async function ask(path, body) {
  const options = body && {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify(body),
  }
  const response = await fetch(`/backend/ui/${path}`, options)
  if (response.status === 401 && path !== 'login') return logIn()
  const answer = await response.json().catch(() => ({}))
  if (!response.ok) throw new Error(answer.message ?? 'The server is not available. Please try again later.')
  return answer
}

function every(milliseconds, work) {
  timers.push(setInterval(() => work().catch(() => {}), milliseconds))
}

function logIn() {
  for (const timer of timers) clearInterval(timer)
  timers = []
  const name = h('input', { type: 'text', placeholder: choice.loginName, autocomplete: 'off' })
  const password = h('input', { type: 'password', placeholder: choice.loginPassword })
  const message = h('p.bad')
  const form = h(
    'form.login',
    h('h3', 'Smart Software Manager On-Prem'),
    name,
    password,
    h('select', h('option', 'English'), h('option', '日本語'), h('option', '한국어')),
    h('button.btn', choice.loginButton),
    message,
    {
      onsubmit(event) {
        event.preventDefault()
        ask('login', { username: name.value, password: password.value }).then(
          () => workspace(),
          error => (message.textContent = error.message),
        )
      },
    },
  )
  app.replaceChildren(form)
  return new Promise(() => {}) // what asked has nobody to tell
}

const dateTime = text => {
  const [, year, , day, time] = /(\d+)-(\d+)-(\d+)T([\d:]+)/.exec(text) ?? []
  return `${year}-${new Date(text).toLocaleString('en', { month: 'short', timeZone: 'UTC' })}-${day} ${time}`
}

function table(heads, rows) {
  const cells = rows.map(row =>
    h(
      'tr',
      row.map(cell => h('td', cell)),
    ),
  )
  return h(
    'table',
    h(
      'thead',
      h(
        'tr',
        heads.map(head => h('th', head)),
      ),
    ),
    h('tbody', cells),
  )
}

/** A list that the server hands out in pages. */
async function paged(name, heads, row, more = '') {
  const place = h('div')
  async function show(page) {
    const list = await ask(`list/${name}?page=${page}${more}`)
    const go = (text, to) => to >= 1 && to <= list.pages && h('a', `${text} `, { onclick: () => show(to) })
    const foot =
      list.pages === 1
        ? `Showing All ${list.total} Records`
        : `Showing Page ${list.page} of ${list.pages} (${list.total} Records) `
    place.replaceChildren(
      table(heads, list.rows.map(row)),
      h('p', foot, go('‹ Previous', page - 1), go('Next ›', page + 1)),
    )
  }
  await show(1)
  return place
}

/** Tabs that are made when they are opened. */
function tabbed(tabs) {
  const pane = h('div.pane')
  const heads = Object.keys(tabs).map(name => h('li', name, { onclick: () => show(name) }))
  async function show(name) {
    for (const head of heads) head.className = head.textContent === name ? 'on' : ''
    const content = h('div', 'Loading…') // a late answer must not fill another tab
    pane.replaceChildren(content)
    content.replaceChildren(await tabs[name](() => show(name)).catch(error => h('p.note', error.message)))
  }
  void show(Object.keys(tabs)[0])
  return [h('ul.tabs', heads), pane]
}

function openWindow(title, tabs) {
  for (const other of document.querySelectorAll('.window')) if (other.title === title) other.remove()
  const close = () => frame.remove()
  const frame = h('div.window', { title }, h('h4', title, h('i', '✕', { onclick: close })), tabbed(tabs))
  document.querySelector('.windows').prepend(frame)
}

function actions(entries, title = 'Actions') {
  return h('a', `${title} ▾`, {
    onclick(event) {
      document.querySelector('.menu')?.remove()
      const menu = h(
        'div.menu',
        Object.entries(entries).map(([name, onclick]) => h('div', name, { onclick })),
      )
      event.target.after(menu)
      setTimeout(() => addEventListener('click', () => menu.remove(), { once: true }))
    },
  })
}

function dialog(title, fields, button, send) {
  const inputs = Object.fromEntries(
    Object.keys(fields).map(name => [name, h('input', { type: name === 'password' ? name : 'text' })]),
  )
  const message = h('p.bad')
  const close = () => box.remove()
  const submit = () =>
    send(Object.fromEntries(Object.entries(inputs).map(([name, input]) => [name, input.value]))).then(
      close,
      error => (message.textContent = error.message),
    )
  const box = h(
    'div.dialog',
    h(
      'div',
      h('h3', title),
      Object.entries(fields).map(([name, label]) => h('div.field', h('span', label), inputs[name])),
      message,
      h('a', 'Cancel ', { onclick: close }),
      h('span.btn', button, { onclick: submit }),
    ),
  )
  app.append(box)
}

const gigabytes = bytes => `${(bytes / 2 ** 30).toFixed(2)} GB`

async function host() {
  const place = h('div')
  async function show() {
    const ha = await ask('ha?refresh')
    const [active, standby] = ha.servers
    const server = ({ role, public: address, node, heartbeat, state }) =>
      h(
        'div',
        h('h3', role),
        h('div', 'public address ', h('br'), `(${address})`),
        h('div', `${node} (${heartbeat})`),
        h(state === 'Active' ? 'span.pill.active' : 'span.pill', state),
      )
    const row = (name, value) => [name, value, name, '--']
    place.replaceChildren(
      h(
        'div.row',
        ha.normal
          ? h('div', h('h3', h('span.ok', '✔ '), 'Normal'), 'The status of the high availability cluster is normal.')
          : h('div', h('h3', h('span.warn', '⚠ '), 'Degraded'), `The cluster is degraded ${ha.reason}`),
        h(
          'div',
          h('h3', 'Heartbeat'),
          'Connection status: ',
          h(ha.heartbeat ? 'span.ok' : 'span.bad', ha.heartbeat ? 'Connected' : 'Disconnected'),
        ),
      ),
      h('p', `VIP ${ha.vip}`),
      h('div.row', server(active), h('div', ha.heartbeat ? '━━━━━━' : '━━ ⊘ ━━'), server(standby)),
      h('h3', 'System Information'),
      table(
        ['Active Server', '', 'Standby Server', ''],
        [
          row('Physical Memory', gigabytes(ha.memory)),
          row('Disk Space', gigabytes(ha.disk)),
          row('Current Version', ha.version),
        ],
      ),
    )
  }
  await show()
  every(choice.pageRefreshMs, async () => place.isConnected && show())
  return place
}

async function haEvents() {
  return paged('haEvents', choice.haEventColumns, row => [dateTime(row.time), row.severity, row.node, row.description])
}

const accountTabs = {
  async Accounts(again) {
    const act = (name, action, body = {}) => ask(`accounts/${encodeURIComponent(name)}/${action}`, body).then(again)
    const list = await paged(
      'accounts',
      ['Account', 'Requested By', 'Cisco Smart Account', 'Cisco Virtual Account', 'Account Status', 'Actions'],
      ({ name, requestedBy, smartAccount, virtualAccount, status }) => {
        const off = {
          [choice.deactivate]: () =>
            dialog(`Deactivate ${name}`, { reason: 'Reason' }, choice.proceed, fields =>
              act(name, 'deactivate', fields),
            ),
        }
        const on = {
          Activate: () => act(name, 'activate'),
          Delete: () => dialog(`Delete ${name}?`, {}, 'OK', () => act(name, 'delete')),
        }
        return [name, requestedBy, smartAccount, virtualAccount, status, actions(status === 'Active' ? off : on)]
      },
    )
    const create = () =>
      dialog(choice.newAccount, choice.newAccountFields, 'Submit', values => ask('requests', values).then(again))
    return h('div', h('span.btn', choice.newAccount, { onclick: create }), list)
  },
  'Account Requests': again =>
    paged('requests', ['Account', 'Requested By', 'Cisco Virtual Account', 'Status', 'Actions'], row => {
      const decide = action => ask(`requests/${encodeURIComponent(row.name)}/${action}`, {}).then(again)
      const menu = {
        [choice.approve]: () => dialog(`Register ${row.name} with Cisco`, {}, choice.proceed, () => decide('approve')),
        Reject: () => decide('reject'),
      }
      return [row.name, row.requestedBy, row.virtualAccount, row.status, actions(menu)]
    }),
  'Event Log': () =>
    paged('accountEvents', ['Message', 'Account', 'User', 'Time'], row => [
      row.message,
      row.account,
      row.user,
      dateTime(row.time),
    ]),
}

const synchronizationTabs = {
  Accounts: again =>
    paged(
      'accounts',
      ['Name', 'Satellite Name', 'Last Synchronization', 'Synchronization Due', 'Alerts', 'Actions'],
      ({ name, virtualAccount, synchronized, alert = 'Synchronization Successful' }) => {
        const due = new Date(Date.parse(synchronized) + 30 * 86_400_000).toISOString()
        const start = login => ask(`accounts/${encodeURIComponent(name)}/synchronize`, login)
        const askForLogin = () =>
          dialog('Log in to Cisco', choice.ciscoLoginFields, 'Submit', login => start(login).then(again))
        const now = () => start({}).then(({ login }) => (login ? askForLogin() : again()))
        const menu = actions({ 'Standard Synchronization Now...': now })
        return [name, virtualAccount, dateTime(synchronized), dateTime(due), alert, menu]
      },
    ),
}

const widgets = {
  'High Availability Status': () => openWindow('High Availability', { Host: host, 'Event Logs': haEvents }),
  Accounts: () => openWindow('Accounts', accountTabs),
  Synchronization: () => openWindow('Synchronization', synchronizationTabs),
  Users: () =>
    openWindow('Users', {
      Users: () => paged('users', ['Name', 'Email', 'Role'], row => [row.name, row.email, row.role]),
    }),
  Security: () =>
    openWindow('Security', {
      Certificates: async () => {
        const change = () =>
          dialog('Browser Certificate', { name: 'Host Common Name' }, 'Save', values => ask('certificate', values))
        return h('div', 'Host Common Name ', h('span.btn', 'Change', { onclick: change }))
      },
    }),
  Network: () =>
    openWindow('Network', {
      'Network Interface': async () => {
        const { enabled } = await ask('ha?refresh')
        return h('div', h('b', 'ens192'), h('p.ok', 'Connected'), h('a', enabled ? 'View Interface' : 'Edit Interface'))
      },
    }),
  'Support Center': () =>
    openWindow('Support Center', { 'System Logs': async () => h('pre', (await ask('log')).text) }),
  'API Toolkit': () =>
    openWindow('API Toolkit', {
      'API Credentials': async () => {
        const { id, secret } = await ask('client')
        return table(['Name', 'Client ID', 'Client Secret'], [['default', id, secret]])
      },
    }),
}

/** The licensing workspace shows one window of one local account, which a menu at the top selects. */
async function licensing(chosen, open) {
  const names = (await ask('list/accounts')).rows.filter(row => row.status === 'Active').map(row => row.name)
  const account = chosen ?? names[0]
  const own = `&account=${encodeURIComponent(account)}`
  const others = names.filter(name => name !== account).map(name => [name, () => licensing(name, open)])
  const links = ['Smart Licensing', 'Manage Account'].map(name =>
    h('div.widget', h('a', name, { onclick: () => licensing(account, name) })),
  )
  document.querySelector('.account').replaceChildren(actions(Object.fromEntries(others), account))
  document.querySelector('.widgets').replaceChildren(...links)
  document.querySelector('.windows').replaceChildren()

  const alert = 'Insufficient Licenses'
  const inventory = {
    General: async () => h('p', 'Product Instance Registration Tokens'),
    Licenses: () =>
      paged(
        'licenses',
        ['License', 'Billing', 'Purchased', 'In Use', 'Substitution', 'Balance', 'Alerts', 'Actions'],
        ({ name, purchased, inUse }) => [name, 'Prepaid', purchased, inUse, '', purchased - inUse, alert, 'Actions'],
        own,
      ),
    'Product Instances': () =>
      paged(
        'products',
        ['Name', 'Product Type', 'Last Contact', 'Alerts', 'Actions'],
        ({ name, type, contacted }) => [name, type, dateTime(contacted), '', 'Actions'],
        own,
      ),
  }
  const smartLicensing = {
    Alerts: () => paged('licenses', ['Severity', 'Message', 'Source'], row => ['Major', alert, row.name], own),
    Inventory: async () => h('div', h('h3', 'Local Virtual Account: Default'), tabbed(inventory)),
  }
  const manageAccount = {
    'Local Virtual Accounts': async again => {
      const send = values => ask(`virtual-accounts/${encodeURIComponent(account)}`, values).then(again)
      const fields = { name: '* Name', description: 'Description' }
      const create = () => dialog('New Local Virtual Account', fields, 'Save', send)
      const list = await paged('virtualAccounts', ['Name', 'Description'], row => [row.name, row.description], own)
      return h('div', h('span.btn', choice.newVirtualAccount, { onclick: create }), list)
    },
  }
  if (open) openWindow(open, open === 'Smart Licensing' ? smartLicensing : manageAccount)
}

async function health(place) {
  const { name, version, uptime, load, memory, users } = await ask('health?refresh')
  const clock = seconds => new Date(seconds * 1000).toISOString().slice(11, 19)
  place.replaceChildren(
    h('h3', 'System Health'),
    h('p', h('b', 'Good'), h('br'), 'Your machine is working well'),
    table(
      [],
      [
        ['Server Name', name],
        ['Version', version],
        ['Uptime', `${Math.floor(uptime / 86_400)} days`],
      ],
    ),
    h('b', 'Resource Monitor Percentage'),
    table(
      [],
      [
        ['CPU', `${Math.min(100, Math.round(load * 50))}`],
        ['RAM', `${Math.round(memory * 100)}`],
      ],
    ),
    h('b', 'Connected Users'),
    table(
      [],
      users.map(user => [user.name, clock(user.seconds)]),
    ),
  )
}

async function workspace() {
  const { enabled } = await ask('ha')
  const names = Object.keys(widgets).filter(name => enabled || !name.startsWith('High'))
  const aside = h('div.health')
  const leave = () => ask('logout', {}).then(logIn)
  const other = admin
    ? h('a', 'Licensing Workspace', { href: '/' })
    : h('a', 'Admin Workspace', { href: '/admin/#/mainview' })
  app.replaceChildren(
    h(
      'header',
      h('b', 'Smart Software Manager On-Prem'),
      h('span', 'Logged in'),
      other,
      h('span.account'),
      h('a', 'Log Out', { onclick: leave }),
    ),
    h(
      'div.desk',
      h(
        'div.widgets',
        names.map(name => h('div.widget', name, { onclick: widgets[name] })),
      ),
      h('div.windows'),
      aside,
    ),
  )
  if (!admin) {
    aside.remove()
    return licensing()
  }
  location.hash = '/mainview'
  await health(aside)
  every(10_000, () => health(aside))
}

// The application may still be starting behind the web server.
async function begin() {
  app.replaceChildren(h('p', 'Loading…'))
  await workspace().catch(() => void setTimeout(() => void begin(), 3000))
}
void begin()
