// Runs a product's twin as a generic cluster: the target file alone describes it, and only its administrator logs in.
import type { GenericTarget } from '../../harness/systems/generic/target.ts'
import { hasConsole } from '../../harness/target/target.ts'
import { asAppliance, describedTarget } from '../twin-up.ts'
import { firstVariant, type Twin, type Variant } from '../twin.ts'
import { withPathsIn } from './paths.ts'
import { readdressed } from './networks.ts'

/** `variants` are those of the product whose nodes and addresses the file has. */
export function asGenericCluster(
  product: Twin,
  variants: Twin['demonstrations'],
  written: GenericTarget,
  folder: string,
): Twin {
  return {
    ...product,
    label: written.name,
    system: written.system,
    demonstrations: variants,
    // A generic scenario cannot ask for a product's extras.
    alwaysWanted: [...product.extras, ...(isRootLogin(product) ? [] : [asAppliance])],
    target(lab) {
      const { nodes } = product.target(lab)
      const address = (of: string, network = 'public'): string =>
        lab.address(of, networkIn(variants[lab.demonstration], network))
      const there = JSON.parse(readdressed(JSON.stringify(written), written, { address })) as GenericTarget
      return {
        ...withPathsIn(there, { secrets: lab.dir, modules: folder }),
        name: lab.name,
        twin: true,
        twinOf: product.system,
        nodes: there.nodes.map(({ root: _, ...node }) => {
          const ssh = nodes.find(({ name }) => name === node.name)?.ssh
          return { ...node, ssh, ...(ssh?.user === 'root' && !hasConsole(node) && { root: ssh }) }
        }),
      }
    },
    describe: ({ nodes }, { key, password }) => [
      ...nodes.map(({ name, ssh }) => `console  ssh -i ${key} ${ssh?.user}@${ssh?.host}   # ${name}`),
      `password ${password}`,
    ],
  }
}

/** A generic cluster's `public` network is the twin's first. */
export function networkIn(variant: Variant | undefined, written: string): string | undefined {
  return written === 'public' ? Object.keys(variant?.networks ?? {})[0] : written
}

function isRootLogin(product: Twin): boolean {
  return describedTarget(product, firstVariant(product)).nodes.some(({ ssh }) => ssh?.user === 'root')
}
