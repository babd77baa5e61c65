// `npm run kubernetes`: starts a real Kubernetes in containers, tests Haywire on it, and removes it.
import { delimiter, join } from 'node:path'
import { exitCodes } from '../app/exit.ts'
import { abandonedLabs, labDir, labsUp } from '../app/targets/twins.ts'
import { startKubernetes, stopKubernetes, type KubernetesLab } from '../containers/kubernetes/lab.ts'
import { openEngine } from '../harness/engine/open.ts'
import { identityOf } from '../harness/host/process-identity.ts'
import { whyNoContainers } from './container-engine.ts'
import { deploy, examples } from './kubernetes/examples.ts'
import { runNightly, stages } from './kubernetes/nightly.ts'
import { programs, providePrograms } from './kubernetes/programs.ts'
import { interrupted, say, script, type Ending } from './stages.ts'

const usage = `npm run kubernetes                               up, test and down
npm run kubernetes -- up                         starts the lab, and leaves it running
npm run kubernetes -- deploy EXAMPLE [NAMESPACE] ${Object.keys(examples).join(', ')}
npm run kubernetes -- test [STAGE...]            ${Object.keys(stages).join(', ')}
npm run kubernetes -- down                       removes the lab`

const name = 'kubernetes'
const dir = labDir(name)
const bin = join(programs, 'bin')
// With these, kubectl neither reads nor writes ~/.kube.
const variables = { KUBECONFIG: join(dir, 'kubeconfig'), KUBECACHEDIR: join(dir, 'cache') }

await script(async () => {
  const [command, ...words] = process.argv.slice(2)
  const work = workOf(command, words)
  if (!work) return { code: exitCodes.usage, next: usage }
  const starts = command === undefined || command === 'up'
  const unfit = (starts ? await providePrograms() : undefined) ?? (await whyNoContainers())
  if (unfit !== undefined) return { code: exitCodes.unfit, next: `The Kubernetes lab cannot run here: ${unfit}` }
  const engine = await openEngine(say)
  const isUp = (await labsUp()).some(lab => lab.name === name) && !(await abandonedLabs()).includes(name)
  if (starts && isUp)
    return { code: exitCodes.unfit, next: 'The lab is up already. To remove it, run: npm run kubernetes -- down' }
  if (!starts && !isUp && command !== 'down')
    return { code: exitCodes.unfit, next: 'The lab is not up. To start it, run: npm run kubernetes -- up' }
  Object.assign(process.env, variables, { PATH: [bin, process.env.PATH].join(delimiter) })
  return work({ engine, name, dir, programs, say, signal: interrupted, owner: undefined })
})

function workOf(command: string | undefined, words: string[]): ((lab: KubernetesLab) => Promise<Ending>) | undefined {
  if (command === undefined) return upTestAndDown
  if (command === 'up' && words.length === 0) return up
  if (command === 'down' && words.length === 0) return down
  if (command === 'test' && words.every(word => Object.hasOwn(stages, word))) return lab => test(lab, words)
  const [example = '', namespace = example] = words
  if (command !== 'deploy' || !Object.hasOwn(examples, example) || !/^[a-z0-9-]+$/.test(namespace)) return undefined
  return async lab => {
    const target = await deploy(lab, examples[example as keyof typeof examples], namespace)
    return target === undefined ? { code: 1 } : { code: 0, next: `A target with the workers' power: ${target}` }
  }
}

async function upTestAndDown(lab: KubernetesLab): Promise<Ending> {
  // If this process is killed, `haywire heal` or the next start removes the lab.
  await up({ ...lab, owner: identityOf(process.pid) })
  const { code, counts } = await downOnError(lab, test(lab, []))
  return { code: (await down(lab)).code || code, counts }
}

async function up(lab: KubernetesLab): Promise<Ending> {
  await down(lab)
  await downOnError(lab, startKubernetes(lab))
  const exports = Object.entries({ ...variables, PATH: `${bin}:$PATH` }).map(([key, to]) => `export ${key}="${to}"`)
  return { code: 0, next: ['The lab is up, with the context `lab`. To use it:', ...exports].join('\n  ') }
}

async function test(lab: KubernetesLab, asked: string[]): Promise<Ending> {
  const counts = await runNightly(lab, asked)
  return { code: Math.min(counts.failed, 1), counts }
}

async function down(lab: KubernetesLab): Promise<Ending> {
  const changed = await stopKubernetes(lab)
  if (changed.length > 0) say(["This host's sysctls changed while the lab was up:", ...changed].join('\n  '))
  return { code: Math.min(changed.length, 1) }
}

async function downOnError<T>(lab: KubernetesLab, work: Promise<T>): Promise<T> {
  try {
    return await work
  } catch (error) {
    await down(lab)
    throw error
  }
}
