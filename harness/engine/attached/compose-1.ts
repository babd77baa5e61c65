// Rewrites the content of a current compose file for Compose 1.29, which Debian 12 has. Its meaning stays the same.
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'

type Keys = Record<string, unknown>

/** These do not change what runs after `compose up`. `*` is any key or item. */
const withoutEffect = [
  'name',
  'version',
  ...['develop', 'attach', 'healthcheck.start_interval', 'depends_on.*.restart', 'ports.*.name', 'ports.*.app_protocol']
    .concat(['cache_to', 'tags', 'provenance', 'sbom'].map(key => `build.${key}`))
    .map(path => `services.*.${path}`),
]

/** Compose 1 has no equivalent of these. */
const impossible = [
  'include',
  'configs.*.content',
  'configs.*.environment',
  'secrets.*.environment',
  ...['post_start', 'pre_stop', 'env_file.*.format', 'volumes.*.volume.subpath', 'networks.*.interface_name']
    .concat(['dockerfile_inline', 'additional_contexts', 'secrets', 'ssh'].map(key => `build.${key}`))
    .map(path => `services.*.${path}`),
]

/** Compose 1 refuses `${A:+b}`, and gives `${A:-${B}}` a wrong value. */
const newerVariable = /\$\{(\w+)(?::?\+|:?[-?][^}"]*\$[{\w])/g

const booleans = new Map(Object.entries({ yes: true, on: true, no: false, off: false }))

/** What the file uses and Compose 1 cannot do. */
export function beyondCompose1(content: Keys): string[] {
  const keys = impossible.flatMap(path => placesOf(path, content)).map(({ path }) => `\`${path}\``)
  const variables = JSON.stringify(content).replaceAll('$$', '').matchAll(newerVariable)
  return [...keys, ...new Set(variables.map(([, name]) => `the nested or conditional value of \`$${name}\``))]
}

/** `folder` is that of the project, and `files` has the content of all its files. */
export function forCompose1(original: Keys, { folder, files }: { folder: string; files: Keys[] }): Keys {
  const configs = Object.assign({}, ...files.map(file => file.configs)) as Keys
  // Unlike structuredClone, this separates the services that share a YAML anchor.
  const content = JSON.parse(JSON.stringify(original)) as Keys
  const change = (path: string, to: (value: unknown, parent: Keys) => unknown): void => {
    for (const { parent, key } of placesOf(path, content)) {
      parent[key] = to(parent[key], parent)
      if (parent[key] === undefined) delete parent[key]
    }
  }
  for (const path of withoutEffect) change(path, () => undefined)
  for (const map of ['environment', 'labels', 'build.args'])
    change(`services.*.${map}.*`, value => (typeof value === 'boolean' ? String(value) : value))
  // Compose 1 converts the text `yes` for its other booleans.
  for (const path of ['services.*.init', 'networks.*.enable_ipv6'])
    change(path, value => booleans.get(String(value).toLowerCase()) ?? value)
  for (const key of ['command', 'entrypoint']) change(`services.*.${key}`, value => value ?? undefined)
  // An override, or a service that extends another, may inherit its context.
  change('services.*.build', (build, service) =>
    isKeys(build) && original === files[0] && !service.extends ? { context: '.', ...build } : build,
  )
  change('services.*.pull_policy', policy => (policy === 'missing' ? 'if_not_present' : policy))
  change('services.*.depends_on.*.required', required => (required === true ? undefined : required))
  change('services.*.ports.*', port => (isKeys(port) ? shortPort(port) : port))
  change('services.*.volumes.*', mount => (isKeys(mount) ? withoutCreation(mount) : mount))
  change('services.*.env_file', files => (Array.isArray(files) ? files.flatMap(file => envFile(file, folder)) : files))
  // Compose 1 accepts `configs`, but mounts nothing.
  change('services.*.configs', (used, service) => {
    service.volumes = [service.volumes ?? [], [used].flat().flatMap(one => configMount(one, configs, folder))].flat()
  })
  return content
}

/**
 * Compose 1 resolves the paths of a service that another one extends from the place of the file, so a copy needs
 * absolute ones. Changes `content`, and returns the paths that a variable hides.
 */
export function anchorPaths(content: Keys, folder: string): string[] {
  const hidden: string[] = []
  for (const { parent: extending } of placesOf('services.*.extends', content)) {
    const { service, file } = isKeys(extending.extends) ? extending.extends : ({ service: extending.extends } as Keys)
    const base: unknown = file === undefined && Object(content.services)[String(service)]
    const paths = ['build', 'build.context', 'env_file', 'env_file.*', 'volumes.*', 'volumes.*.source']
    for (const { parent, key, path } of paths.flatMap(each => placesOf(each, base))) {
      const value = parent[key]
      const relative = path.startsWith('volumes') ? /^\./ : /^[^/~][^:]*$/
      if (typeof value !== 'string') continue
      if (value.startsWith('$')) hidden.push(`a variable in \`${path}\` of the extended service ${String(service)}`)
      else if (relative.test(value)) parent[key] = `${folder}/${value}`
    }
  }
  return hidden
}

function placesOf(pattern: string, parent: unknown): { parent: Keys; key: string; path: string }[] {
  if (!isKeys(parent)) return []
  const [first, rest] = pattern.split(/\.(.*)/)
  return Object.keys(parent)
    .filter(key => first === '*' || key === first)
    .flatMap(key =>
      rest === undefined
        ? { parent, key, path: key }
        : placesOf(rest, parent[key]).map(place => ({ ...place, path: `${key}.${place.path}` })),
    )
}

/** Only the short form can have an address or a range. */
function shortPort(port: Keys): string {
  const { host_ip: address, published = '', target, protocol = 'tcp' } = port as Record<string, string | undefined>
  const onHost = address === undefined ? published : `${address}:${published}`
  return `${onHost === '' ? '' : `${onHost}:`}${target}/${protocol}`
}

/** The short form creates a missing folder, and the long one does not. */
function withoutCreation(mount: Keys): unknown {
  const { create_host_path: creates, ...bind } = Object(mount.bind) as Keys
  if (creates === undefined) return mount
  if (creates !== true) return { ...mount, bind }
  const options = [mount.read_only === true ? 'ro' : 'rw', ...Object.values(bind).map(String)]
  return `${String(mount.source).replace(/^(?=\w)/, './')}:${String(mount.target)}:${options.join(',')}`
}

function envFile(file: unknown, folder: string): unknown[] {
  if (!isKeys(file)) return [file]
  const path = String(file.path)
  return file.required === false && !/^~|\$/.test(path) && !existsSync(resolve(folder, path)) ? [] : [path]
}

function configMount(used: unknown, configs: Keys, folder: string): Keys[] {
  const { source, target = source } = isKeys(used) ? used : ({ source: used } as Keys)
  const { file } = Object(configs[String(source)]) as Keys
  if (typeof file !== 'string') return []
  const path = /^[$~]/.test(file) ? file : resolve(folder, file)
  return [{ type: 'bind', source: path, target: resolve('/', String(target)), read_only: true }]
}

function isKeys(value: unknown): value is Keys {
  return typeof value === 'object' && value !== null
}
