// A pair of SSM On-Prem servers, with the VIP at which clients reach the active one.
import { Cluster } from '../../cluster.ts'
import type { SsmTarget } from './target.ts'

export class SsmCluster extends Cluster<SsmTarget> {
  get vip(): string {
    return this.target.vip
  }
}
