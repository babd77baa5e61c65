// `unshare --net node arp-network.ts STEPS` puts this host, two nodes and a router on one bridge, takes the steps, and
// prints the samples of the ARP listener and the output of the commands.
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { listenForArp, type ArpListener } from '../../../harness/probes/arp-listener.ts'
import type { Sample } from '../../../harness/probes/samples.ts'
import type { TargetNode } from '../../../harness/target/target.ts'
import { startClock } from '../../../harness/time/clock.ts'
import { eventually } from '../../../harness/time/eventually.ts'

export type Step = { on: 'host' | 'n1' | 'n2' | 'router'; run: string } | { listen: string } | { untilOwner: string }
export interface Captured {
  samples: Sample[]
  printed: string[]
}

const pids: Record<string, number | undefined> = { host: process.pid }
const run = (on: string, command: string): string =>
  execFileSync('nsenter', ['--net', '--target', String(pids[on]), 'sh', '-ec', command], { encoding: 'utf8' }).trim()

run('host', 'ip link set lo up; ip link add lan up type bridge; ip address add 10.0.0.100/24 dev lan')
for (const [index, name] of ['n1', 'n2', 'router'].entries()) {
  // It ends with this process, when its input closes.
  const holder = spawn('unshare', ['--net', 'sh', '-c', 'echo; exec cat'])
  await once(holder.stdout, 'data')
  pids[name] = holder.pid
  run('host', `ip link add ${name} up master lan type veth peer name eth0 netns ${holder.pid}`)
  run(name, `ip link set eth0 address 02:00:00:00:00:0${index + 1} up; ip address add 10.0.0.${index + 1}/24 dev eth0`)
}

const nodes = [1, 2].map(number => ({ name: `n${number}`, addresses: { public: `10.0.0.${number}` } }) as TargetNode)
const captured: Captured = { samples: [], printed: [] }
const recorder = { clock: startClock(), emit: (sample: Sample) => void captured.samples.push(sample) }
let listener: ArpListener | undefined
for (const step of JSON.parse(process.argv[2] ?? '[]') as Step[]) {
  if ('run' in step) captured.printed.push(run(step.on, step.run))
  else if ('listen' in step)
    listener = await listenForArp({ name: 'web', host: step.listen, port: 80, everyMs: 100 }, nodes, recorder)
  else
    await eventually(
      `a frame of ${step.untilOwner}`,
      async () => {
        const observed = JSON.stringify(captured.samples)
        return { value: undefined, satisfied: observed.includes(`"${step.untilOwner}"`), observed }
      },
      { within: '20s', signal: new AbortController().signal },
    )
}
await listener?.stop()
process.stdout.write(JSON.stringify(captured), () => process.exit(0))
