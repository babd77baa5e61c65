// Its own hold is over before the failover.
import { partition } from './partition.ts'

export default partition((part, signal) => part.hold('5s', signal).then(() => part.heal()))
