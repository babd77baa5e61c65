// Makes the name of a stopped container fail at once on Haywire's own engine, as it does on an engine with DNS.
// That engine routes nothing outside, so a forwarded lookup would wait for 10 s. Erlang and Sentinel block meanwhile,
// and the cluster would be blamed for it.

type Services = Record<string, object>

/** With `ndots` and no search domain, Docker does not forward a name without a dot. 1 is the resolver's default. */
const noForwarding = { dns_opt: ['ndots:1'], dns_search: ['.'] }

/** A service with one of these has its own idea of DNS, or may inherit one. */
const ownSettings = ['dns', 'dns_opt', 'dns_search', 'network_mode', 'extends']

/** Adds the settings to `override`. `files` has the content of the project's compose files. */
export function withLocalNames(
  files: { services?: unknown }[],
  override?: { services?: Services },
): object | undefined {
  const definitions = files.flatMap(({ services }) => Object.entries<unknown>(Object(services)))
  const services = { ...override?.services }
  for (const [name, own] of Map.groupBy(definitions, ([service]) => service))
    if (!own.some(([, keys]) => ownSettings.some(key => key in Object(keys))))
      services[name] = { ...noForwarding, ...services[name] }
  // Compose 1 refuses a file without services.
  return Object.keys(services).length > 0 ? { ...override, services } : undefined
}
