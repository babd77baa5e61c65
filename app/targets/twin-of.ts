// Reads `twinOf` in a cluster folder's target file: the product whose twin supplies the nodes.
import { z } from 'zod'
import { lastOctetOf } from '../../containers/generic/networks.ts'
import { asGenericCluster, networkIn } from '../../containers/generic/product-twin.ts'
import { allTwins } from '../../containers/index.ts'
import type { Twin, Variant } from '../../containers/twin.ts'
import type { GenericTarget } from '../../harness/systems/generic/target.ts'
import { ExitError, exitCodes } from '../exit.ts'

export const twinOfSchema = z
  .enum(allTwins.map(({ system }) => system))
  .describe("In a cluster folder without a Dockerfile: the product whose twin runs as this generic cluster's nodes.")

/** Throws ExitError 2 unless the product has a twin with the target's nodes and addresses. */
export function productTwinFor(value: unknown, target: GenericTarget, folder: string, file: string): Twin {
  const product = productCalled(value, file)
  const variants = Object.entries(product.demonstrations)
  const fitting = variants.filter(([, variant]) => fits(variant, target))
  if (fitting.length > 0) return asGenericCluster(product, Object.fromEntries(fitting), target, folder)
  throw wrongNodes(product, file)
}

/** For a file that is not validated yet, because the schema cannot tell which of the twin's networks is `public`. */
export function requirePublicAddresses(value: unknown, { nodes }: { nodes?: unknown }, file: string): void {
  const hasPublic = (node: { addresses?: object } | null): boolean =>
    Object.keys(node?.addresses ?? {}).some(network => network.toLowerCase() === 'public')
  if (Array.isArray(nodes) && !nodes.some(hasPublic)) throw wrongNodes(productCalled(value, file), file)
}

function productCalled(value: unknown, file: string): Twin {
  const product = allTwins.find(({ system, name }) => [system, name].includes(String(value).toLowerCase()))
  if (!product)
    throw new ExitError(exitCodes.usage, `${file}: \`twinOf\` must be one of: ${twinOfSchema.options.join(', ')}`)
  return product
}

function wrongNodes(product: Twin, file: string): ExitError {
  return new ExitError(
    exitCodes.usage,
    [
      `${file}: the nodes must have the names that they have in ${product.name}, and addresses with the same ` +
        'last numbers:',
      ...Object.values(product.demonstrations).slice(0, 1).flatMap(addressLines),
    ].join('\n'),
  )
}

function fits(variant: Variant, { nodes }: GenericTarget): boolean {
  return (
    nodes.length === variant.nodes.length &&
    nodes.every(
      ({ name, addresses }) =>
        variant.nodes.includes(name) &&
        Object.entries(addresses).every(
          ([network, address]) =>
            variant.networks[networkIn(variant, network) ?? '']?.hosts[name] === lastOctetOf(address),
        ),
    )
  )
}

function addressLines({ networks }: Variant): string[] {
  return Object.entries(networks).map(([network, { hosts }], index) => {
    const listed = Object.entries(hosts).map(([name, last]) => `${name} .${last}`)
    const isRenamed = index === 0 && network !== 'public'
    return `  ${isRenamed ? `${network}, which you must call public` : network}: ${listed.join(', ')}`
  })
}
