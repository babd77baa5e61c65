// The `Access` to nodes that are pods.
import type { Access } from '../../access.ts'
import { followAddresses } from '../../kubernetes/addresses.ts'
import { powerOfPods } from './power.ts'
import { withPodShells } from './shells.ts'

/** Replaces the parts of `access` that need SSH or a machine. Devices keep theirs. */
export function throughPods<A extends Access>(access: A): A {
  void followAddresses(access.target)
  return withPodShells({ ...access, ...powerOfPods(access) })
}
