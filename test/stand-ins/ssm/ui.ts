// What the pages ask the application. Who is logged in is known to this server alone: after a takeover, log in again.
import { randomBytes } from 'node:crypto'
import { readFileSync, statfsSync } from 'node:fs'
import { freemem, loadavg, totalmem } from 'node:os'
import { choice } from './choices.ts'
import type { Cluster } from './cluster.ts'
import type { Change, Database, Row } from './database.ts'
import { onDisk } from './disk.ts'
import { newVirtualAccount } from './rest.ts'
import { certificate } from './rows.ts'
import { settings } from './settings.ts'
import type { Answer, Request } from './web.ts'

const ok = (json: unknown = {}): Answer => ({ status: 200, json })
const no = (message: string): Answer => ({ status: 422, json: { message } })

export class Ui {
  private readonly cluster: Cluster
  private readonly database: Database
  private readonly sessions = new Map<string, { since: number; used: number }>()
  private readonly monitor: NodeJS.Timeout
  private ha: unknown

  constructor(cluster: Cluster, database: Database) {
    this.cluster = cluster
    this.database = database
    this.ha = this.status()
    this.monitor = setInterval(() => (this.ha = this.status()), choice.statusReadMs)
  }

  close(): void {
    clearInterval(this.monitor)
  }

  async answer({ method, path, query, body, headers }: Request): Promise<Answer> {
    const [what = '', name = '', action = ''] = path.slice('/backend/ui/'.length).split('/').map(decodeURIComponent)
    const id = /_atlantis_session=(\w+)/.exec(headers.cookie ?? '')?.[1] ?? ''
    if (what === 'login') return this.login(body)
    const session = this.sessions.get(id)
    if (!session || Date.now() - session.used > choice.sessionIdleMs) return { status: 401 }
    // The page refreshes itself: that does not count as use.
    if (!query.has('refresh')) session.used = Date.now()

    if (what === 'logout') this.sessions.delete(id)
    if (what === 'logout') return ok()
    if (method === 'GET' && what === 'ha') return ok(this.ha)
    if (method === 'GET' && what === 'health') return ok(this.health())
    if (method === 'GET' && what === 'log')
      return ok({ text: readFileSync(onDisk('/var/log/messages'), 'utf8').slice(-20_000) })
    if (method === 'GET' && what === 'client') return ok(settings.client)
    if (method === 'GET' && what === 'list') return ok(this.list(name, query))
    if (method !== 'POST') return { status: 404 }
    if (what === 'requests' && !name) return this.request(body)
    if (what === 'requests') return this.decide(name, action)
    if (what === 'accounts') return this.change(name, action, body)
    if (what === 'virtual-accounts') return newVirtualAccount(name, body, this.cluster, this.database)
    if (what === 'certificate') return this.save([certificate(String(body.name))])
    return { status: 404 }
  }

  private login({ username, password }: Request['body']): Answer {
    if (username !== 'admin' || password !== settings.password)
      return { status: 401, json: { message: 'Invalid credentials' } }
    const id = randomBytes(16).toString('hex')
    this.sessions.set(id, { since: Date.now(), used: Date.now() })
    return { ...ok(), headers: { 'Set-Cookie': `_atlantis_session=${id}; path=/; secure; HttpOnly` } }
  }

  private async save(changes: Change[]): Promise<Answer> {
    await this.cluster.commit(changes)
    return ok()
  }

  private event(account: string, message: string): Change {
    const row = { account, message, user: 'admin', time: new Date().toISOString() }
    return { table: 'accountEvents', key: `${row.time} ${account}`, row }
  }

  private async request({ name, smartAccount, virtualAccount, email }: Request['body']): Promise<Answer> {
    if (!name || !smartAccount || !virtualAccount || !email) return no('Please fill in all required fields.')
    const taken = [...this.database.rows('accounts'), ...this.database.rows('requests')]
    if (taken.some(row => row.name === name)) return no('An account with this name already exists.')
    if (taken.some(row => row.virtualAccount === virtualAccount)) {
      return no('The Cisco Virtual Account is associated with another Local Account.')
    }
    const row = { name, smartAccount, virtualAccount, requestedBy: email, status: 'Pending' }
    return this.save([{ table: 'requests', key: name as string, row }, this.event(name as string, 'Account requested')])
  }

  private async decide(name: string, action: string): Promise<Answer> {
    const request = this.database.row('requests', name)
    if (!request) return no('The request does not exist.')
    const gone = { table: 'requests', key: name, row: null }
    if (action !== 'approve') return this.save([gone, this.event(name, 'Account request rejected')])
    const row = { ...request, status: 'Active', synchronized: new Date().toISOString() }
    const standard = { account: name, name: 'Default', description: '', isDefault: true }
    return this.save([
      gone,
      { table: 'accounts', key: name, row },
      { table: 'virtualAccounts', key: `${name}/Default`, row: standard },
      this.event(name, 'Account registered'),
    ])
  }

  private async change(name: string, action: string, { reason, ...login }: Request['body']): Promise<Answer> {
    const account = this.database.row('accounts', name)
    if (!account) return no('The account does not exist.')
    const changed = (row: Row | null, message: string): Promise<Answer> =>
      this.save([{ table: 'accounts', key: name, row }, this.event(name, message)])
    if (action === 'synchronize') return this.synchronize(account, login)
    if (action === 'activate') return changed({ ...account, status: 'Active' }, 'Account activated')
    if (action === 'deactivate' && !reason) return no('Please enter a reason.')
    if (action === 'deactivate') return changed({ ...account, status: 'Inactive' }, `Account deactivated: ${reason}`)
    if (action !== 'delete') return { status: 404 }
    if (account.status !== 'Inactive') return no('Deactivate the account first.')
    const virtual = this.database.rows('virtualAccounts').filter(row => row.account === name)
    await this.save(virtual.map(row => ({ table: 'virtualAccounts', key: `${name}/${String(row.name)}`, row: null })))
    return changed(null, 'Account deleted')
  }

  /** Asks for a Cisco login if the account has no access token, and keeps the token that Cisco then issues. */
  private async synchronize(account: Row, { username, password }: Request['body']): Promise<Answer> {
    if (!account.hasAccessToken && !username) return ok({ login: true })
    if (username && (username !== account.requestedBy || password !== settings.ciscoPassword))
      return no('Cisco did not accept this login.')
    const name = String(account.name)
    const isCutOff = settings.broken === 'standby-cannot-synchronize' && settings.me.name === 'secondary-node'
    const alert = isCutOff ? 'Synchronization Failed' : 'Synchronization Successful'
    const row = { ...account, hasAccessToken: true, alert: 'Synchronization In Progress' }
    setTimeout(() => {
      const done = { ...row, alert, ...(isCutOff ? {} : { synchronized: new Date().toISOString() }) }
      void this.save([{ table: 'accounts', key: name, row: done }, this.event(name, alert)]).catch(() => undefined)
    }, choice.ciscoAnswerMs)
    return this.save([{ table: 'accounts', key: name, row }])
  }

  private list(table: string, query: URLSearchParams): unknown {
    const [account, search] = [query.get('account'), query.get('search')?.toLowerCase() ?? '']
    const rows = this.database
      .rows(table)
      .filter(
        row =>
          (!account || row.account === account) &&
          ((row.name as string | undefined) ?? '').toLowerCase().includes(search),
      )
    if (table.endsWith('Events')) rows.reverse()
    const pages = Math.max(1, Math.ceil(rows.length / choice.rowsOnAPage))
    const page = Math.min(pages, Number(query.get('page') ?? 1))
    const from = (page - 1) * choice.rowsOnAPage
    return { rows: rows.slice(from, from + choice.rowsOnAPage), total: rows.length, page, pages }
  }

  private health(): unknown {
    const users = [...this.sessions.values()].map(({ since }) => ({
      name: 'admin',
      seconds: (Date.now() - since) / 1000,
    }))
    const [load = 0] = loadavg()
    return {
      name: settings.me.name,
      version: choice.version,
      uptime: process.uptime(),
      load,
      memory: 1 - freemem() / totalmem(),
      users,
    }
  }

  private status(): unknown {
    const { cluster } = this
    if (!cluster.enabled) return { enabled: false }
    const lies = settings.broken === 'page-lies'
    const member = cluster.peerIsMember || lies
    const heartbeat = cluster.heartbeat || lies
    const normal = member && heartbeat && (cluster.sender?.synced || lies)
    const reason = member ? 'The database is not replicated' : 'One of the cluster nodes is offline'
    const { me, peer, vip } = settings
    const standby = normal ? 'Standby' : 'Degraded'
    const disk = statfsSync('/')
    return {
      enabled: true,
      normal,
      reason,
      heartbeat,
      vip,
      servers: [
        { role: 'Active Server', public: me.public, node: me.name, heartbeat: me.heartbeat, state: 'Active' },
        { role: 'Standby Server', public: peer.public, node: peer.name, heartbeat: peer.heartbeat, state: standby },
      ],
      version: choice.version,
      memory: totalmem(),
      disk: disk.bavail * disk.bsize,
    }
  }
}
