// `npm run hosts`: tries this checkout as an ordinary user on a throw-away host with a current Docker and cgroup v2.
// `npm run hosts -- demo compose` runs only those stages.
import { exitCodes } from '../app/exit.ts'
import { whyNoContainers } from './container-engine.ts'
import { startThrowAwayHost } from './hosts/throw-away-host.ts'
import { say, script, shown } from './stages.ts'

const run = 'npx haywire run --rerun 4'

const stages: Record<string, { command: string; user?: 'root' }> = {
  // The demo also exits 0 on the simulator, which would prove nothing about this host.
  demo: { command: `npm run demo; grep -q '"driver": *"engine"' runs/latest/context.json` },
  ssm: { command: `${run} --short --target ssm-twin` },
  zstack: { command: `${run} --short --target zstack-twin` },
  expressway: { command: `${run} --short --target expressway-twin` },
  pacemaker: { command: `${run} any/primary-partitioned --target pacemaker` },
  compose: { command: `${run} any/primary-power-loss --target examples/compose/target.yaml --yes compose-etcd` },
  contracts: { command: 'npm run contracts -- boot containers compose plain' },
  'own-engine': { command: 'scripts/hosts/beside-docker', user: 'root' },
}

const describeHost = `id; docker compose version
docker info --format 'Docker {{.ServerVersion}}, cgroup v{{.CgroupVersion}}' | grep 'cgroup v2'
echo "controllers: $(cat /sys/fs/cgroup/cgroup.controllers)"`

await script(async () => {
  const asked = process.argv.slice(2)
  if (asked.some(name => !Object.hasOwn(stages, name))) {
    say(`The stages are: ${Object.keys(stages).join(', ')}`)
    return { code: exitCodes.usage }
  }
  const unfit = await whyNoContainers()
  if (unfit !== undefined) {
    say(`The throw-away host is a container, but none can run here: ${unfit}`)
    return { code: exitCodes.unfit }
  }
  const chosen = Object.entries(stages).filter(([name]) => asked.length === 0 || asked.includes(name))
  await using host = await startThrowAwayHost()
  // The demo must install the packages itself.
  const prepare = chosen[0]?.[0] === 'demo' ? describeHost : `${describeHost}\nnpm run doctor`
  if (!(await shown('the host')`${host.shell('dev', prepare)}`).ok) return { code: exitCodes.unfit }
  const counts = { passed: 0, failed: 0, skipped: 0 }
  for (const [name, { command, user = 'dev' }] of chosen) {
    const { ok } = await shown(`${name}, on the host`)`${host.shell(user, command)}`
    counts[ok ? 'passed' : 'failed'] += 1
  }
  await host.keepRuns('runs/hosts')
  return { code: Math.min(counts.failed, 1), counts }
})
