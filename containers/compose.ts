// Generates docker-compose.yml from the twins' definitions, for starting them manually. Run it with `npm run compose`.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { stringify } from 'yaml'
import { ownDiskFile } from '../harness/engine/disks/programs.ts'
import { labels, mtuOption, type ContainerNeeds } from '../harness/engine/engine.ts'
import { latestTag } from '../harness/engine/images.ts'
import { hostOf } from '../harness/engine/subnets.ts'
import { allTwins } from './index.ts'
import { dataDiskFiles } from './own-disk.ts'
import { addressIn, variantOf, unbuilt } from './twin-lab.ts'
import { firstVariant, shortName, type Variant, type Lab, type LabFile, type Twin } from './twin.ts'

const password = 'Haywire-1'
/** The twin that starts without `--profile`. */
const [usual] = allTwins
const credentialsFolder = '/credentials'

/** The services, networks and volumes of one twin. */
interface Part {
  services: Record<string, unknown>
  networks: Record<string, unknown>
  volumes: Record<string, unknown>
}

export function composeFile(): string {
  const stands = allTwins.map((twin, index) => stand(twin, index))
  const parts = stands.map(partOf)
  const content = {
    services: Object.assign({}, ...parts.map(({ services }) => services)) as unknown,
    networks: Object.assign({}, ...parts.map(({ networks }) => networks)) as unknown,
    volumes: Object.assign({}, ...parts.map(({ volumes }) => volumes)) as unknown,
  }
  return `${header(stands)}${stringify(content, { lineWidth: 0, aliasDuplicateObjects: false })}`
}

/** A twin with its subnets, which docker-compose reads from environment variables. */
interface Stand {
  twin: Twin
  lab: Lab
  demonstration: Variant
  subnets: Record<string, string>
}

function stand(twin: Twin, index: number): Stand {
  const name = firstVariant(twin)
  const demonstration = variantOf(twin, name)
  // Outside the ranges that Haywire's own runs use, with room for ten networks per twin.
  const subnets = Object.fromEntries(
    Object.keys(demonstration.networks).map((network, place) => [
      network,
      `\${${variable(twin, network)}:-10.93.${index * 10 + place}}.0/24`,
    ]),
  )
  const address = addressIn(demonstration, subnets)
  const lab: Lab = {
    ...unbuilt(twin, name),
    password,
    address,
    ssh: (machine, user) => ({ host: address(machine), port: 22, user, hostKey: '' }),
  }
  return { twin, lab, demonstration, subnets }
}

function variable({ system }: Twin, what: string): string {
  return `${system}_${what}`.toUpperCase().replaceAll('-', '_')
}

/** Prefixes a name with its twin's system, except for the default twin. */
function named(twin: Twin, what: string): string {
  return twin === usual ? what : `${twin.system}-${what}`
}

function header(stands: Stand[]): string {
  const lines = [
    'Starts the twins (simulated clusters) manually: docker compose up -d (v2), or docker-compose up -d (v1.29).',
    'Generated from containers/ by `npm run compose`. Do not edit.',
    '',
    ...stands.flatMap(({ twin, lab, subnets }) => [
      `${twin.system}${twin === usual ? '' : `: docker compose --profile ${twin.system} up -d`}`,
      ...twin
        .describe(twin.target(lab), { key: 'KEY', password, root: true })
        .map(line => `  ${withoutVariables(line)}`),
      `  KEY      the file "id" in the volume "${named(twin, 'credentials')}"`,
      ...Object.entries(subnets).map(
        ([network, subnet]) =>
          `  network  ${variable(twin, network)}=${withoutVariables(subnet).replace('.0/24', '')} ` +
          'is the prefix of a /24 that must be free on this host',
      ),
      '',
    ]),
    'image     `npx haywire engine start` builds the images without a registry, and prints their DOCKER_HOST',
    'remove    docker compose down --volumes (with the same --profile)',
  ]
  return lines.map(line => `# ${line}`.trimEnd()).join('\n') + '\n'
}

function withoutVariables(text: string): string {
  return text.replaceAll(/\$\{\w+:-(.*?)\}/g, '$1')
}

/** Of these files, a twin that runs without Haywire needs only the one that mounts its disk. */
const diskPaths = dataDiskFiles([]).map(({ path }) => path)

function partOf({ twin, lab, demonstration, subnets }: Stand): Part {
  const credentials = named(twin, 'credentials')
  const own = { [labels.ours]: 'container', [labels.lab]: 'by-hand' }
  const common = {
    image: latestTag(shortName(twin)),
    ...(twin === usual ? {} : { profiles: [twin.system] }),
    labels: own,
  }
  const machine = (name: string, networks: readonly string[], needs: ContainerNeeds, files: readonly LabFile[]) => {
    const { environment, script } = filesFrom(
      files.filter(({ path }) => !diskPaths.includes(path)),
      twin,
    )
    return {
      ...common,
      hostname: name,
      depends_on: { [credentials]: { condition: 'service_completed_successfully' } },
      environment,
      command: ['/bin/sh', '-c', `${script}exec "$$@"`, 'sh', ...(needs.command ?? commandOf(twin)).map(escaped)],
      volumes: [
        ...(needs.mounts ?? []),
        ...Object.entries(needs.volumes ?? {}).map(([volume, path]) => `${named(twin, volume)}:${path}`),
        `${credentials}:${credentialsFolder}:ro`,
        // Mount this script, as it is too long to inline for each node.
        ...(files.includes(ownDiskFile) ? [`./harness/engine/disks/programs/own-disk:${ownDiskFile.path}:ro`] : []),
      ],
      // The gateway is on the first network, so its interface comes first.
      networks: Object.fromEntries(
        networks.map((network, place) => [
          named(twin, network),
          { ipv4_address: lab.address(name, network), priority: 1000 - 100 * place },
        ]),
      ),
      ...described(needs),
    }
  }
  const nodes = demonstration.nodes.map(name => twin.node(lab, name))
  const around = twin.around?.(lab) ?? []
  const volumes = [
    credentials,
    ...nodes.flatMap(({ needs }) => Object.keys(needs.volumes ?? {}).map(each => named(twin, each))),
  ]
  return {
    services: {
      [credentials]: { ...common, ...makingCredentials(twin, lab) },
      ...Object.fromEntries(
        nodes.map(({ name, networks, needs, files }) => [name, machine(name, networks, needs, files)]),
      ),
      ...Object.fromEntries(
        around.map(({ name, network, capabilities = [], command, files }) => [
          named(twin, name),
          machine(name, [network], { capabilities, command, tmpfs: ['/run', '/tmp'] }, files),
        ]),
      ),
    },
    networks: Object.fromEntries(
      Object.entries(demonstration.networks).map(([name, { internal = false, gateway = 1, mtu }]) => [
        named(twin, name),
        {
          ...(internal ? { internal } : {}),
          ...(mtu === undefined ? {} : { driver_opts: { [mtuOption]: mtu } }),
          ipam: { config: [{ subnet: subnets[name], gateway: hostOf(subnets[name] ?? '', gateway) }] },
          labels: { [labels.ours]: 'network', [labels.lab]: 'by-hand' },
        },
      ]),
    ),
    volumes: Object.fromEntries(volumes.map(volume => [volume, {}])),
  }
}

/** The service that generates keys and certificates once, before anything else starts. */
function makingCredentials(twin: Twin, lab: Lab): Record<string, unknown> {
  const words = twin.certified?.(lab)
  const script = [
    'set -e',
    `cd ${credentialsFolder}`,
    "[ -e id.pub ] || ssh-keygen -q -t ed25519 -N '' -f id",
    "[ -e host-key.pub ] || ssh-keygen -q -t ed25519 -N '' -f host-key",
    ...(words ? [`[ -e certified ] || { sh /tls.sh . ${words.join(' ')}; touch certified; }`] : []),
  ]
  return {
    build: {
      context: `./containers/${twin.system}`,
      // Build on the host's network, as containers of Haywire's own engine cannot reach Debian's mirrors.
      network: 'host',
      args: { BASE: '${HAYWIRE_BASE:-debian:bookworm-slim}' },
    },
    entrypoint: ['/bin/sh', '-c'],
    command: [script.join('\n')],
    volumes: [
      `${named(twin, 'credentials')}:${credentialsFolder}`,
      ...(words ? [`./containers/${twin.system}/tls.sh:/tls.sh:ro`] : []),
    ],
    network_mode: 'none',
  }
}

/** A script that installs a machine's files at startup, with their contents passed in environment variables. */
function filesFrom(files: readonly LabFile[], twin: Twin): { environment: Record<string, string>; script: string } {
  const environment: Record<string, string> = {}
  const lines = files.flatMap((file, index) => {
    const mode = file.mode.toString(8)
    if ('from' in file) return `install -D -m ${mode} ${credentialsFolder}/${file.from} ${file.path}`
    // Let the user override the password with an environment variable.
    environment[`FILE_${index}`] = String(file.content).replaceAll(
      password,
      `\${${variable(twin, 'admin-password')}:-${password}}`,
    )
    return [`install -D -m ${mode} /dev/null ${file.path}`, `printf %s "$$FILE_${index}" > ${file.path}`]
  })
  return { environment, script: ['set -e', ...lines, ''].join('\n') }
}

function described(needs: ContainerNeeds): Record<string, unknown> {
  const fields = {
    cap_add: needs.capabilities,
    tmpfs: needs.tmpfs,
    security_opt: needs.securityOptions,
    shm_size: needs.shmMiB === undefined ? undefined : `${needs.shmMiB}m`,
    devices: needs.devices?.map(path => `${path}:${path}`),
    device_cgroup_rules: needs.deviceRules,
    sysctls: needs.sysctls,
    init: needs.init,
  }
  return Object.fromEntries(
    Object.entries(fields).filter(([, value]) => value !== undefined && !(Array.isArray(value) && value.length === 0)),
  )
}

/** The image's CMD, which a service loses when it sets its own command. */
function commandOf({ folder }: Twin): string[] {
  const [, command = '[]'] = /^CMD (\[.*\])$/m.exec(readFileSync(join(folder, 'Dockerfile'), 'utf8')) ?? []
  return JSON.parse(command) as string[]
}

function escaped(word: string): string {
  return word.replaceAll('$', '$$$$')
}

if (import.meta.main) writeFileSync(join(import.meta.dirname, '..', 'docker-compose.yml'), composeFile())
