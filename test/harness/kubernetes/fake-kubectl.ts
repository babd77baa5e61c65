// A kubectl on the PATH for one test. It is a shell script, so a call takes a few milliseconds.
import { appendFileSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { onTestFinished, vi } from 'vitest'
import { quote } from '../../../harness/access.ts'
import { membersOf } from '../../../harness/kubernetes/members.ts'
import type { Pod } from '../../../harness/kubernetes/objects.ts'
import type { KubernetesAccess, Target } from '../../../harness/target/target.ts'

/** `script` is shell code. It gets kubectl's stdin, and its words after the context and the namespace. */
export type Reply = { json: unknown } | { stdout: string } | { error: string } | { script: string }

export interface FakeKubectl {
  access: KubernetesAccess & { attachment: string }
  /** attached, with a node for each of the first pods */
  target: Target
  folder: string
  /** Answers the calls whose words contain `pattern`, where `*` is any text and `$` the end. The last rule wins. */
  on: (pattern: string, reply: Reply) => void
  /** adds or changes a pod, in lists and watches */
  put: (pod: Pod) => void
  remove: (name: string) => void
  /** the words of each call, after the context and the namespace */
  calls: () => string[]
  /** the stdin of the calls that no `script` answered */
  inputs: () => string[]
}

/** A ready pod of the StatefulSet `db`. `db-0` has the address 127.0.0.10 and runs on `worker-0`. */
export function fakePod(name: string, changes: { [Part in keyof Pod]?: Partial<Pod[Part]> } = {}): Pod {
  const index = Number(/\d+$/.exec(name)?.[0] ?? 0)
  const ownerReferences = [{ kind: 'StatefulSet', name: 'db', uid: 'uid-db', controller: true }]
  return {
    metadata: { name, uid: `uid-${name}`, labels: { app: 'db' }, ownerReferences, ...changes.metadata },
    spec: { nodeName: `worker-${index}`, containers: [{ name: 'db', image: 'db:1' }], ...changes.spec },
    status: {
      phase: 'Running',
      podIP: `127.0.0.${10 + index}`,
      conditions: [{ type: 'Ready', status: 'True' }],
      containerStatuses: [
        { name: 'db', containerID: `containerd://${name}`, ready: true, restartCount: 0, state: { running: {} } },
      ],
      ...changes.status,
    },
  }
}

/** Call it inside a test. A call without a rule fails. */
export function fakeKubectl(first: Pod[] = ['db-0', 'db-1', 'db-2'].map(name => fakePod(name))): FakeKubectl {
  const folder = mkdtempSync(join(tmpdir(), 'kubectl-'))
  const write = (name: string, text: string): void => {
    writeFileSync(join(folder, 'draft'), text, { mode: 0o755 })
    renameSync(join(folder, 'draft'), join(folder, name))
  }
  const records = (name: string): string[] => readFileSync(join(folder, name), 'utf8').split('\0').filter(Boolean)
  const rules = ['*) echo "unexpected call: $*" >&2; exit 1;;']
  const on: FakeKubectl['on'] = (pattern, reply) => {
    rules.unshift(`*${pattern.split('*').map(quote).join('*')}*) ${scriptOf(reply)}\n;;`)
    write('rules', `case "$*$" in\n${rules.join('\n')}\nesac`)
  }
  const pods = new Map(first.map(pod => [pod.metadata.name, pod]))
  let version = 1
  const list = (): void =>
    write('pods', JSON.stringify({ metadata: { resourceVersion: `${version}` }, items: [...pods.values()] }))
  const change = (type: string, pod: Pod): void => {
    version += 1
    const object = { ...pod, metadata: { ...pod.metadata, resourceVersion: `${version}` } }
    if (type === 'DELETED') pods.delete(pod.metadata.name)
    else pods.set(pod.metadata.name, object)
    list()
    appendFileSync(join(folder, 'events'), `${JSON.stringify({ type, object })}\n`)
  }

  for (const name of ['calls', 'inputs', 'events']) write(name, '')
  write('kubectl', `#!/bin/sh\nhere=${quote(folder)}; shift 2; printf '%s\\0' "$*" >>"$here/calls"; . "$here/rules"`)
  list()
  for (const kind of ['services', 'endpointslices']) on(`get ${kind}`, { json: { items: [] } })
  on('config view', { stdout: 'https://192.0.2.1:6443' })
  on('/statefulsets/db$', { json: { metadata: {} } })
  on('get --raw /api$', { json: {} })
  on('/namespaces/db$', { json: { metadata: { uid: 'uid-db' } } })
  on('get --raw */pods?', { script: 'cat "$here/pods"' })
  on('get --raw */pods?*watch=true', {
    script: 'from=${3#*resourceVersion=}; exec tail -s 0.02 --pid=$PPID -fn "+${from%%&*}" "$here/events"',
  })
  const { PATH } = process.env
  vi.stubEnv('PATH', `${folder}:${PATH}`)

  const attachment = basename(folder).slice(-6).toLowerCase()
  const access = { context: 'test', namespace: 'db', selector: 'app=db', attachment }
  const nodes = first.map(({ metadata: { name }, spec, status }) => ({
    name,
    addresses: { public: status.podIP ?? '' },
    console: { prompt: '$' },
    pod: { name, container: spec.containers[0].name, worker: spec.nodeName ?? '' },
  }))
  const target = { name: 'db', system: 'generic', kubernetes: access, nodes, bounds: {} } as unknown as Target
  onTestFinished(() => {
    membersOf(target).close()
    vi.stubEnv('PATH', PATH)
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 })
  })
  return {
    access,
    target,
    folder,
    on,
    put: pod => change('MODIFIED', pod),
    remove: name => change('DELETED', pods.get(name) ?? fakePod(name)),
    calls: () => records('calls').filter(call => !call.startsWith('config view')),
    inputs: () => records('inputs'),
  }
}

function scriptOf(reply: Reply): string {
  if ('script' in reply) return reply.script
  const keepInput = `printf '%s\\0' "$(cat)" >>"$here/inputs"`
  if ('error' in reply) return `${keepInput}; printf '%s\\n' ${quote(reply.error)} >&2; exit 1`
  return `${keepInput}; printf %s ${quote('json' in reply ? JSON.stringify(reply.json) : reply.stdout)}`
}
