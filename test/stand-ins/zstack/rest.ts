// The REST API as zstackio/zstack's RestServer.java answers it: changes are jobs, queries answer at once, errors are 503.
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'
import { ApiError } from './api-error.ts'
import type { Cloud } from './cloud.ts'
import type { Database, Row } from './database.ts'
import { query } from './query.ts'
import { resources } from './resources.ts'
import { managementNode } from './seed.ts'
import type { Sessions } from './sessions.ts'
import { uuid as newUuid } from './uuid.ts'

type Body = Record<string, unknown> & { systemTags?: string[] }
type Call = { method: string; path: string[]; parameters: URLSearchParams; body: Body }
type Answer = object | undefined

export type Server = {
  database: Database
  cloud: Cloud
  sessions: Sessions
  log: (level: string, text: string) => void
  /** Tomcat takes connections long before the application answers them. */
  application: Promise<void>
  ready: () => boolean
}

const baseOf = ({ socket }: IncomingMessage) => `http://${socket.localAddress?.replace('::ffff:', '')}:8080/zstack`

export function serveRest(server: Server) {
  const { database, sessions } = server
  createServer({ keepAliveTimeout: 20_000 }, (request, response) => {
    response.on('error', () => undefined)
    void handle(request, response).catch((error: Error) => {
      server.log('WARN', `failed to handle API to ${request.url}: ${error.stack}`)
      send(response, 500, error.message)
    })
  }).listen(8080)

  async function handle(request: IncomingMessage, response: ServerResponse) {
    await server.application
    const { pathname, searchParams: parameters } = new URL(request.url!, baseOf(request))
    const text = await textOf(request)
    const method = request.method!
    if (pathname === '/zstack/api' && method !== 'GET') return send(response, 200, oldApi(text))
    if (!pathname.startsWith('/zstack/v1/'))
      return send(
        response,
        404,
        '<html><head><title>Apache Tomcat/7.0.82 - Error report</title></head><body><h1>HTTP Status 404</h1></body></html>',
      )
    const path = decodeURIComponent(pathname.slice('/zstack/v1/'.length)).split('/')
    if (path[0] === 'api-jobs') return jobState(response, method, path[1]!)
    let body: Body
    try {
      body = text ? (JSON.parse(text) as Body) : {}
    } catch (error) {
      return send(response, 500, (error as Error).message)
    }
    const call = { method, path, parameters, body }
    const known = open(call) ?? signedIn(call)
    if (!known) return send(response, 404, `no api mapping to /v1/${path.join('/')}`)
    const isOpen = open(call) !== undefined
    const authorization = request.headers.authorization?.trim()
    if (!isOpen && authorization === undefined) return send(response, 400, "missing header 'Authorization'")
    if (!isOpen && !authorization!.startsWith('OAuth')) return send(response, 400, "Authorization type must be 'OAuth'")
    const work = async () => {
      if (!server.ready()) throw notReady()
      if (!isOpen) sessions.check(authorization!.slice('OAuth'.length).trim())
      return await known.run()
    }
    if (known.now) return await answerNow(response, work)
    const job = (request.headers['x-job-uuid'] as string | undefined) ?? newUuid()
    if (job.length !== 32) return send(response, 400, "Invalid header[X-Job-UUID], it must be a UUID with '-' stripped")
    startJob(response, job, work)
  }

  async function answerNow(response: ServerResponse, work: () => Promise<Answer>) {
    try {
      await sleep(10 + Math.random() * 30)
      send(response, 200, await work())
    } catch (error) {
      if (error instanceof TypeError) send(response, 400, error.message)
      else send(response, 503, { error: errorBody(error) })
    }
  }

  /** A job is written down before it starts: one whose server died stays `processing` for good. */
  function startJob(response: ServerResponse, job: string, work: () => Promise<Answer>) {
    database.save('jobs', { uuid: job, state: 'processing' })
    send(response, 202, { location: `${baseOf(response.req)}/v1/api-jobs/${job}` })
    void (async () => {
      await sleep(100 + Math.random() * 300)
      const result = await work().then(
        answer => ({ answer }),
        (error: Error) => ({ error: errorBody(error) }),
      )
      database.save('jobs', { uuid: job, state: 'done', ...result })
    })()
  }

  function jobState(response: ServerResponse, method: string, uuid: string) {
    if (method !== 'GET') return send(response, 405, 'only GET method is allowed for querying job status')
    const job = database.find('jobs', uuid)
    if (!job) return send(response, 404, 'the job has been expired')
    if (job.state === 'processing') return send(response, 202, '')
    if (job.error) return send(response, 503, { error: job.error })
    return send(response, 200, job.answer as Answer)
  }

  /** The API before REST, which zstack-ctl still asks: its result is text with JSON in it. */
  function oldApi(text: string) {
    if (!text.includes('APIIsReadyToGoMsg')) return 'unknown message'
    const reply = {
      managementNodeId: managementNode,
      success: server.ready(),
      ...(server.ready() ? {} : { error: notReady().body }),
    }
    const result = JSON.stringify({ 'org.zstack.header.apimediator.APIIsReadyToGoReply': reply })
    const now = dated(Date.now())
    return { state: 'Done', createdDate: now, finishedDate: now, result }
  }

  /** What needs no session. */
  function open({ method, path, body, parameters }: Call): Route | undefined {
    const where = `${method} ${path.join('/')}`
    if (where === 'PUT accounts/login') return sync(() => ({ inventory: sessions.login(body.logInByAccount as never) }))
    if (where === 'GET login/control/captcha') return sync(() => sessions.captcha())
    if (where === 'GET captcha/refresh') return sync(() => sessions.captcha(parameters.get('uuid') ?? undefined))
    if (where === 'GET management-nodes/ready') return sync(() => ({ managementNodeId: managementNode }))
    if (where === 'PUT management-nodes/actions' && 'getVersion' in body) return sync(() => ({ version: '3.0.0' }))
    if (where === 'PUT management-nodes/actions' && 'getCurrentTime' in body)
      return sync(() => ({ currentTime: { MillionSeconds: Date.now(), Seconds: Math.floor(Date.now() / 1000) } }))
    if (method === 'DELETE' && path[0] === 'accounts' && path[1] === 'sessions')
      return sync(() => sessions.logout(path[2]!))
    if (method === 'GET' && path[1] === 'sessions' && path[3] === 'valid')
      return sync(() => ({ validSession: sessions.isValid(path[2]!) }))
    return undefined
  }

  function signedIn(call: Call): Route | undefined {
    return special(call) ?? plain(call)
  }

  function special({ method, path, body }: Call): Route | undefined {
    const { cloud } = server
    const [kind, uuid, what] = path
    const action = (name: string) => method === 'PUT' && path.at(-1) === 'actions' && name in body
    const asked = (name: string) => (body[name] ?? {}) as Record<string, string | undefined>
    if (kind === 'hosts' && action('changeHostState'))
      return job(async () => ({
        inventory: await cloud.changeHostState(must('hosts', uuid!).uuid, asked('changeHostState').stateEvent!),
      }))
    if (kind === 'hosts' && action('reconnectHost'))
      return job(async () => {
        await cloud.connect(must('hosts', uuid!).uuid)
        return { inventory: must('hosts', uuid!) }
      })
    if (kind === 'global-configurations' && action('updateGlobalConfig'))
      return job(() => {
        const id = `${uuid}/${what}`
        if (!database.find(kind, id))
          throw new ApiError('SYS.1007', `no global configuration[category: ${uuid}, name: ${what}] found`)
        return { inventory: database.change(kind, id, { value: String(asked('updateGlobalConfig').value) }) }
      })
    if (kind === 'tags' && method === 'DELETE')
      return job(() => {
        for (const table of ['user-tags', 'system-tags']) if (database.find(table, uuid!)) database.remove(table, uuid!)
        return undefined
      })
    if (kind !== 'vm-instances') return undefined
    const vm = () => must(kind, uuid!)
    if (path.length === 1 && method === 'POST') return job(async () => ({ inventory: await createVm(body) }))
    if (path.length === 2 && method === 'DELETE')
      return job(async () => {
        // A destroyed VM stays in the list until it is expunged.
        if (database.find(kind, uuid!)?.state === 'Running') await cloud.stopVm(uuid!)
        if (database.find(kind, uuid!)) database.change(kind, uuid!, { state: 'Destroyed' })
        return undefined
      })
    if (action('expungeVmInstance'))
      return job(() => {
        if (vm().state !== 'Destroyed') throw new ApiError('SYS.1006', `vm[uuid:${uuid}] is not Destroyed`)
        database.remove(kind, uuid!)
        return undefined
      })
    if (action('recoverVmInstance'))
      return job(() => ({ inventory: database.change(kind, vm().uuid, { state: 'Stopped' }) }))
    if (action('startVmInstance'))
      return job(async () => {
        noteStop(vm().uuid, false)
        return { inventory: await cloud.startVm(uuid!, asked('startVmInstance').hostUuid) }
      })
    if (action('stopVmInstance'))
      return job(async () => {
        // A VM of the level NeverStop starts again, unless `stopHA` is said.
        if (asked('stopVmInstance').stopHA === 'true') noteStop(vm().uuid, true)
        return { inventory: await cloud.stopVm(vm().uuid) }
      })
    if (action('rebootVmInstance'))
      return job(async () => {
        const { hostUuid } = vm()
        await cloud.stopVm(uuid!)
        return { inventory: await cloud.startVm(uuid!, hostUuid as string) }
      })
    if (action('migrateVm'))
      return job(async () => ({ inventory: await cloud.migrateVm(vm().uuid, asked('migrateVm').hostUuid) }))
    if (what === 'migration-target-hosts') return sync(() => ({ inventories: cloud.migrationTargets(vm().uuid) }))
    if (what !== 'ha-levels') return undefined
    if (method === 'GET') return sync(() => ({ level: database.find('ha-levels', vm().uuid)?.level ?? 'None' }))
    if (method === 'DELETE')
      return job(() => {
        database.remove('ha-levels', uuid!)
        return undefined
      })
    return job(() => ({
      inventory: { level: database.save('ha-levels', { uuid: vm().uuid, level: asked('params').level }).level },
    }))
  }

  function noteStop(uuid: string, stoppedForGood: boolean) {
    const level = database.find('ha-levels', uuid)
    if (level && Boolean(level.stoppedForGood) !== stoppedForGood)
      database.save('ha-levels', { ...level, stoppedForGood })
  }

  async function createVm(body: Body) {
    const given = (body.params ?? {}) as Record<string, unknown>
    need('CreateVmInstance', ['name', 'instanceOfferingUuid', 'imageUuid', 'l3NetworkUuids'], given)
    const offering = must('instance-offerings', String(given.instanceOfferingUuid))
    must('images', String(given.imageUuid))
    const [l3NetworkUuid] = given.l3NetworkUuids as string[]
    const [cluster] = database.rows('clusters')
    const vm = create('vm-instances', given, {
      type: 'UserVm',
      state: 'Stopped',
      platform: 'Linux',
      hypervisorType: 'KVM',
      defaultL3NetworkUuid: l3NetworkUuid,
      cpuNum: offering.cpuNum,
      memorySize: offering.memorySize,
      zoneUuid: cluster!.zoneUuid,
      clusterUuid: cluster!.uuid,
      vmNics: [
        {
          uuid: newUuid(),
          l3NetworkUuid,
          ip: `10.20.1.${database.rows('vm-instances').length % 250}`,
          deviceId: 0,
        },
      ],
      allVolumes: [
        {
          uuid: newUuid(),
          name: `ROOT-for-${given.name}`,
          type: 'Root',
          deviceId: 0,
        },
      ],
    })
    return await server.cloud.startVm(vm.uuid, given.hostUuid as string | undefined)
  }

  function plain({ method, path, parameters, body }: Call): Route | undefined {
    const kind = Object.keys(resources)
      .sort((a, b) => b.length - a.length)
      .find(kind => `${path.join('/')}/`.startsWith(`${kind}/`))
    if (!kind) return undefined
    const resource = resources[kind]!
    const [uuid, what, ...more] = path.slice(kind.split('/').length)
    if (more.length > 0) return undefined
    if (method === 'GET' && !what)
      return sync(() => {
        const found = query(database.rows(kind), uuid ? new URLSearchParams({ q: `uuid=${uuid}` }) : parameters)
        const type = `org.zstack.header.${resource.package}.${resource.name}Inventory`
        const schema = Object.fromEntries((found.inventories ?? []).map((_, i) => [`inventories[${i}]`, type]))
        return { ...found, schema }
      })
    if (method === 'POST' && resource.needs && path.join('/') === (resource.createdAt ?? kind))
      return job(() => {
        const given = (body.params ?? {}) as Record<string, unknown>
        need(`Create${resource.name}`, resource.needs!, given)
        const { password, ...columns } = given
        const row = create(kind, columns, resource.gives ?? {})
        if (password) database.save('passwords', { uuid: row.uuid, hash: password })
        return { inventory: row }
      })
    if (method === 'DELETE' && uuid && !what)
      return job(() => {
        // Who deletes what is not there has success, too.
        if (database.find(kind, uuid)) database.remove(kind, uuid)
        return undefined
      })
    const update = body[`update${resource.name}`] as Record<string, unknown> | undefined
    const state = body[`change${resource.name}State`] as { stateEvent: string } | undefined
    if (method !== 'PUT' || what !== 'actions') return undefined
    if (update) return job(() => ({ inventory: database.change(kind, must(kind, uuid!).uuid, update) }))
    if (state)
      return job(() => ({
        inventory: database.change(kind, must(kind, uuid!).uuid, {
          state: state.stateEvent === 'enable' ? 'Enabled' : 'Disabled',
        }),
      }))
    return undefined
  }

  function create(kind: string, given: Record<string, unknown>, defaults: Record<string, unknown>) {
    // A client may choose the new resource's uuid; for a tag, the same word names what is tagged.
    const tags = resources[kind]!.needs?.includes('resourceUuid')
    const { resourceUuid, ...others } = given
    const now = Date.now()
    return database.save(kind, {
      ...defaults,
      ...(tags ? given : others),
      uuid: tags || !resourceUuid ? newUuid() : (resourceUuid as string),
      createDate: now,
      lastOpDate: now,
    })
  }

  function must(kind: string, uuid: string): Row {
    const row = database.find(kind, uuid)
    if (row) return row
    throw new ApiError(
      'SYS.1003',
      `invalid field[uuid], resource[uuid:${uuid}, type:${resources[kind]!.name}VO] not found`,
    )
  }
}

type Route = { now: boolean; run: () => Answer | Promise<Answer> }
const sync = (run: Route['run']): Route => ({ now: true, run })
const job = (run: Route['run']): Route => ({ now: false, run })

function need(message: string, fields: string[], given: Record<string, unknown>) {
  const missing = fields.find(field => given[field] === undefined || given[field] === null)
  if (missing)
    throw new ApiError('SYS.1007', `field[${missing}] of message[API${message}Msg] is mandatory, can not be null`)
}

function notReady() {
  return new ApiError('SYS.1010', `management node[uuid:${managementNode}] is not ready yet`)
}

function errorBody(error: unknown) {
  return error instanceof ApiError ? error.body : new ApiError('SYS.1000', (error as Error).message).body
}

async function textOf(request: IncomingMessage) {
  const chunks: Buffer[] = []
  for await (const chunk of request) chunks.push(chunk as Buffer)
  return Buffer.concat(chunks).toString()
}

/** No Content-Type, and an empty body where there is nothing to tell. */
function send(response: ServerResponse, status: number, answer: Answer | string) {
  const body = typeof answer === 'string' ? answer : answer ? JSON.stringify(answer, datesAsGsonWritesThem) : ''
  response.writeHead(status, { Server: 'Apache-Coyote/1.1', 'Content-Length': Buffer.byteLength(body) })
  response.end(body)
}

function datesAsGsonWritesThem(key: string, value: unknown) {
  return /Date$|^heartBeat$/.test(key) && typeof value === 'number' ? dated(value) : value
}

/** `Jul 28, 2017 3:58:52 PM`, in the server's time zone. */
function dated(ms: number) {
  const text = new Date(ms).toLocaleString('en-US', { dateStyle: 'medium', timeStyle: 'medium' })
  return text.replace(/(\d{4}),/, '$1').replaceAll('\u202f', ' ')
}
